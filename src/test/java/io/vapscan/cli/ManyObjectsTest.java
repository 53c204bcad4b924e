package io.vapscan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vapscan.manifest.Manifests;
import io.vapscan.object.Fields;
import io.vapscan.object.JsonTree;
import io.vapscan.report.ReportFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans of more objects than one batch holds: what they leave undone because nobody asks for it is missed by nobody. */
class ManyObjectsTest {

    private static final int PODS = 900;

    /** So many of the first pass. */
    private static final int CLEAN = 200;

    /** Two of severity High and two of Medium, which each of the others fails, with a fix. */
    private static final String CONTROLS = "C-0038,C-0041,C-0034,C-0016";

    @TempDir
    private Path folder;

    @BeforeEach
    void writePods() throws IOException {
        Files.createDirectory(folder.resolve("in"));
        for (int i = 0; i < PODS; i++) {
            write("in/" + (1000 + i) + ".yaml", """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: pod-%1$d, namespace: team-%2$d}
                    spec:
                      hostPID: %3$b
                      hostNetwork: %3$b
                      automountServiceAccountToken: %3$b
                      containers:
                      - {name: c%1$d, image: app, securityContext: {allowPrivilegeEscalation: %3$b}}
                    """.formatted(i, i % 10, i >= CLEAN));
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"JSON", "YAML", "PRETTY"})
    void aFormatIsTheSameAloneAsWhereEverythingIsFoundOut(ReportFormat format) throws IOException {
        assertThat(scan("-f", format.text() + ",json", "-o", file("both"), "--jobs=1")
                        .code())
                .isZero();
        assertThat(scan("-f", format.text(), "--jobs=3").out())
                .isEqualTo(Files.readString(folder.resolve("both." + format.extension())));
    }

    @Test
    void sarifHasFixesForTheFirstFindingsThatAreShown() throws IOException {
        assertThat(fixed(scan("-f", "sarif")))
                .hasSize(1000)
                .startsWith("Pod team-0/pod-200")
                .endsWith("Pod team-9/pod-449");
        assertThat(fixed(scan("-f", "sarif", "--jobs=1", "--min-severity=high")))
                .hasSize(1000)
                .endsWith("Pod team-9/pod-699");
        String exceptions =
                write("ex.yaml", exception("old", "name: 'pod-[2-7].*'", "C-.*") + "  actions: [disable]\n");
        assertThat(fixed(scan("-f", "sarif", "--jobs=1", "--exceptions", exceptions)))
                .hasSize(400);
    }

    private static List<String> fixed(Run sarif) throws IOException {
        return Fields.maps(Fields.maps(JsonTree.of(sarif.out()), "runs").get(0), "results").stream()
                .filter(result -> result.containsKey("fixes"))
                .map(result -> Fields.string(result, "message", "text").split(":")[0])
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prometheus", "admission", "pretty"})
    void nothingIsNewSinceAScanOfTheSame(String format) {
        scan("-f", "json", "-o", file("base.json"));
        Run run = scan("-f", format, "--baseline", file("base.json"), "--baseline-fail-on-new");
        assertThat(run.code()).as(run.err()).isZero();
    }

    @Test
    void aReportThatIsCutOffIsNoReportOfFewerFindings() throws IOException {
        String whole = scan("-f", "json").out();
        Run run = Run.of("diff", write("base.json", whole), write("head.json", whole.substring(0, whole.length() / 2)));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).containsPattern("head.json:\\d+:\\d+: ");
    }

    @Test
    void eachExceptionFindsItsObjects() throws IOException {
        scan("--generate-exceptions", file("all.json"));
        String own = write(
                "own.yaml",
                exception("name", "name: POD-300", "c-0041")
                        + exception("namespace", "namespace: team-1", "C-00(38|41)")
                        + exception("pattern", "name: 'pod-30.'", "C-0016")
                        + exception("elsewhere", "name: pod-300, namespace: team-1", "C-0041"));
        Run run =
                scan("--exceptions", file("all.json"), "--exceptions", own, "--audit-exceptions", "--fail-on-findings");
        assertThat(run.code()).isZero();
        assertThat(run.err().lines().filter(line -> line.endsWith(": used, 4 findings")))
                .hasSize(PODS - CLEAN);
        assertThat(run.err())
                .contains(
                        "name: used, 1 finding\n",
                        "namespace: used, 140 findings",
                        "pattern: used, 10 findings",
                        "elsewhere: unused");
    }

    @Test
    void exceptionsMayBeLongerThanAManifest() throws IOException {
        String all = write("long.yaml", exception("all", "kind: Pod", "C-.*") + "#".repeat(17 << 20) + "\n");
        assertThat(scan("--exceptions", all, "--fail-on-findings").code()).isZero();
    }

    @Test
    void eachNamespaceHasItsOwnParams() throws IOException {
        String policy = Manifests.policy(
                "p",
                "paramKind: {apiVersion: v1, kind: ConfigMap}\nvalidations: [{expression: 'params.metadata.namespace == request.namespace'}]");
        for (String namespace : List.of("team", "team-1", "team-10", "team-2")) {
            policy += "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: " + namespace + "}}\n";
        }
        assertThat(Run.of("scan", "-p", write("policy.yaml", policy), file("in"))
                        .out())
                .contains("failed 720, passed 180");
    }

    private static String exception(String name, String attributes, String control) {
        return "- name: %s\n  resources: [{attributes: {%s}}]\n  posturePolicies: [{controlID: '%s'}]\n"
                .formatted(name, attributes, control);
    }

    private Run scan(String... options) {
        return Run.of(Stream.concat(Stream.of("scan", "control", CONTROLS, file("in")), Stream.of(options))
                .toArray(String[]::new));
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
