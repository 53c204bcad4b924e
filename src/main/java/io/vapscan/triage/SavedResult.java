package io.vapscan.triage;

import io.vapscan.object.Fields;
import io.vapscan.object.Lists;
import io.vapscan.object.PostureRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What fails in one element of a saved report's {@code results}.
 *
 * @param resourceId the object's id in that report
 * @param failures in their order
 */
public record SavedResult(String resourceId, List<Failure> failures) {

    /**
     * A {@link Finding} as far as a result tells it.
     *
     * @param severity as written; empty where only the report's summary has it
     * @param isMessage whether the evidence is a message, and not paths
     */
    public record Failure(String control, String name, String severity, int line, String evidence, boolean isMessage) {}

    /** Reads an element. */
    public static SavedResult of(Map<String, Object> result) {
        List<Failure> failures = new ArrayList<>();
        for (Map<String, Object> control : Fields.maps(result, "controls")) {
            for (Map<String, Object> rule : Fields.maps(control, "rules")) {
                if (PostureRules.fails(control, rule)) {
                    add(control, rule, failures);
                }
            }
        }
        return new SavedResult(Fields.string(result, "resourceID"), failures);
    }

    private static void add(Map<String, Object> control, Map<String, Object> rule, List<Failure> failures) {
        List<String> messages = Lists.mapped(
                Fields.maps(rule, "vapscan", "violations"), violation -> Fields.string(violation, "message"));
        Long line = Fields.integer(rule, "vapscan", "line");
        for (String evidence : messages.isEmpty() ? List.of(paths(rule)) : messages) {
            // What is said of a control is said again for each object.
            failures.add(new Failure(
                    Fields.string(control, "controlID").intern(),
                    Fields.string(control, "name").intern(),
                    Fields.string(control, "severity").intern(),
                    line == null ? 0 : line.intValue(),
                    evidence,
                    !messages.isEmpty()));
        }
    }

    private static String paths(Map<String, Object> rule) {
        List<String> paths = new ArrayList<>();
        for (Map<String, Object> path : Fields.maps(rule, "paths")) {
            for (String kind : List.of("failedPath", "reviewPath", "deletePath")) {
                paths.add(Fields.string(path, kind));
            }
            paths.add(Fields.string(path, "fixPath", "path"));
        }
        paths.removeIf(String::isEmpty);
        return String.join(", ", paths);
    }
}
