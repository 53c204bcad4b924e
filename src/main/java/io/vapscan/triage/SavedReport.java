package io.vapscan.triage;

import io.vapscan.object.Fields;
import io.vapscan.scan.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The failures of a JSON or YAML report in Kubescape's v2 layout, ours or Kubescape's own.
 *
 * @param findings in the report's order
 * @param messages whether every finding has its message; Kubescape's have the paths of fields only
 */
public record SavedReport(List<Finding> findings, boolean messages) {

    private static final List<String> LISTS = List.of("results", "resources");
    private static final String API = "/api=";

    /** What came of reading. */
    public sealed interface Result {}

    /** A report. */
    public record Saved(SavedReport report) implements Result {}

    /** No report: why, one line. */
    public record Unreadable(String text) implements Result {}

    /**
     * Reads a report.
     *
     * @param path its file, as the user named it
     * @param tree the report, with or without the elements of its results
     * @param results what fails in these
     */
    public static Result read(String path, Map<String, Object> tree, List<SavedResult> results) {
        if (!tree.containsKey("results") || !tree.containsKey("summaryDetails")) {
            return new Unreadable(path + ": this is no report in Kubescape's v2 layout; write one with -f json");
        }
        for (String key : LISTS) {
            // An older report may lack a list, or have null for an empty one; of anything else it would look as if
            // nothing failed.
            if (tree.get(key) != null && !(tree.get(key) instanceof List)) {
                return new Unreadable(path + ": " + key + " is no list, as reports have it; write one with -f json");
            }
        }
        Map<String, String> files = new HashMap<>();
        for (Map<String, Object> resource : Fields.maps(tree, "resources")) {
            files.put(Fields.string(resource, "resourceID"), Fields.string(resource, "source", "relativePath"));
        }
        return new Saved(of(results, files, Fields.map(tree, "summaryDetails", "controls")));
    }

    /**
     * A report of these results.
     *
     * @param files where each object stands, by its id
     * @param controls what a summary says of controls, by their ids, for results that name no severity
     */
    public static SavedReport of(List<SavedResult> results, Map<String, String> files, Map<String, Object> controls) {
        List<Finding> findings = new ArrayList<>();
        boolean messages = true;
        for (SavedResult result : results) {
            String id = result.resourceId();
            int api = id.indexOf(API);
            String identity = api < 0 ? id : id.substring(api + API.length());
            String title = title(identity);
            for (SavedResult.Failure failure : result.failures()) {
                messages &= failure.isMessage();
                findings.add(new Finding(
                        failure.control(),
                        failure.name(),
                        severity(failure, controls),
                        title,
                        files.getOrDefault(id, ""),
                        failure.line(),
                        failure.evidence(),
                        identity));
            }
        }
        return new SavedReport(List.copyOf(findings), messages);
    }

    /** The object's title from {@code group/version/namespace/kind/name}. */
    private static String title(String identity) {
        String[] parts = identity.split("/", 5);
        if (parts.length < 5) {
            return identity;
        }
        return parts[3] + " " + (parts[2].isEmpty() ? "" : parts[2] + "/") + parts[4];
    }

    private static Severity severity(SavedResult.Failure failure, Map<String, Object> controls) {
        String written = failure.severity().isEmpty()
                ? Fields.string(controls, failure.control(), "severity")
                : failure.severity();
        return Severity.named(written).orElse(Severity.UNKNOWN);
    }
}
