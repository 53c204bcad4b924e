package io.vapscan.edit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vapscan.manifest.Chunks;
import io.vapscan.manifest.Document;
import io.vapscan.manifest.ManifestReader;
import io.vapscan.manifest.Manifests;
import io.vapscan.manifest.Position;
import io.vapscan.object.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Items of a List that are edited by themselves become what they become within the whole List. */
class PieceTest {

    private static final int ITEMS = 12;
    private static final String HEAD = "apiVersion: v1\nkind: List\n";
    private static final List<Fix> FIXES = List.of(
            new Fix("", "spec.containers[0].securityContext.capabilities.drop[0]", "ALL", ""),
            new Fix("", "spec.hostname", "other", ""),
            new Fix("", "status.phase", "Pending", ""),
            new Fix("", "spec.hostPID", null, ""));

    private static String items() {
        return IntStream.range(0, ITEMS).mapToObj(i -> """
                - apiVersion: v1
                  kind: Pod
                  metadata:
                    name: pod-%d # é
                  spec:
                    hostname: é
                    hostPID: true
                    containers:
                    - name: c
                      image: |
                        app

                # between
                """.formatted(i)).collect(Collectors.joining());
    }

    static Stream<String> lists() {
        String block = HEAD + "items:\n" + items();
        Map<String, Object> tree =
                new TreeMap<>(Map.of("apiVersion", "v1", "kind", "List", "items", Manifests.of(block)));
        return Stream.of(
                block,
                block.strip(),
                "items:\n" + items().indent(2) + HEAD,
                block.replace("List", "PodList").replace("apiVersion: v1\n  kind: Pod\n  ", ""),
                JsonText.indented(tree),
                JsonText.compact(tree));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void filesAreEditedAsAWhole(String list) {
        byte[] expected = bytes(list);
        assertThat(pieces(list)).hasSize(ITEMS);
        FileEdit file = new FileEdit(bytes("a: b\n---\n" + list));
        for (int i = 0; i < ITEMS; i++) {
            FileEdit.Target target = file.objects().get(i);
            assertThat(target.document()).isEqualTo(1);
            FixPlan.of(FIXES, target.tree(), true).steps().forEach(step -> file.apply(target, step.edit()));
            expected = edited(expected, i);
        }
        assertThat(text(file.content()))
                .isEqualTo("a: b\n---\n" + text(expected))
                .doesNotContain("hostPID");
    }

    @ParameterizedTest
    @MethodSource("lists")
    void changesForEditorsStandWhereTheItemDoes(String list) {
        ObjectEdit edits = new ObjectEdit(bytes(list));
        for (int i = 0; i < ITEMS; i++) {
            Document item = item(bytes(list), i);
            List<TextEdit> changes = new ArrayList<>(edits.of(item.source().start(), item.object(), FIXES));
            Collections.reverse(changes);
            StringBuilder made = new StringBuilder(list);
            changes.forEach(
                    change -> made.replace(offset(list, change.from()), offset(list, change.to()), change.text()));
            assertThat(made).hasToString(text(edited(bytes(list), i)));
        }
    }

    @Test
    void listsWhoseItemsDependOnEachOtherStayWhole() {
        String block = HEAD + "items:\n" + items();
        assertThat(pieces(block + "- a: &x 1\n- a: *x\n")).hasSize(1);
        assertThat(pieces(block + "- a: \"one\n- text\"\n")).hasSize(1);
    }

    private static List<Piece> pieces(String list) {
        return Piece.of(bytes(list), Chunks.of(bytes(list)).get(0));
    }

    private static byte[] edited(byte[] list, int index) {
        Document item = item(list, index);
        byte[] edited = list;
        for (FixPlan.Step step : FixPlan.of(FIXES, item.object(), true).steps()) {
            edited = ((Edited.Changed) YamlEdit.apply(edited, item.source().start(), step.edit())).content();
        }
        return edited;
    }

    private static Document item(byte[] list, int index) {
        return (Document) new ManifestReader().read("", list).get(index);
    }

    private static int offset(String text, Position at) {
        return text.lines()
                        .limit(at.line() - 1)
                        .mapToInt(line -> line.length() + 1)
                        .sum()
                + at.column()
                - 1;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
