package io.vapscan.triage;

import io.vapscan.object.Fields;
import io.vapscan.object.Lists;
import io.vapscan.scan.ControlInfo;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Controls that an exception is for; all that is given has to match.
 *
 * @param id the control's id
 * @param name its name
 * @param framework a framework that holds it
 * @param rule a rule of it
 */
record ControlChoice(
        @Nullable NamePattern id,
        @Nullable NamePattern name,
        @Nullable NamePattern framework,
        @Nullable NamePattern rule) {

    static ControlChoice of(Map<String, Object> tree) throws MalformedException {
        ControlChoice choice = new ControlChoice(
                pattern(tree, "controlID"),
                pattern(tree, "controlName"),
                pattern(tree, "frameworkName"),
                pattern(tree, "ruleName"));
        if (choice.id == null && choice.name == null && choice.framework == null && choice.rule == null) {
            throw new MalformedException("posturePolicies: an entry without controlID, controlName, frameworkName or"
                    + " ruleName names no control");
        }
        return choice;
    }

    /** Kubescape writes {@code controlID}; {@code controlId} is a common slip, and no other key is meant by it. */
    private static @Nullable NamePattern pattern(Map<String, Object> tree, String field) throws MalformedException {
        String exact = Fields.string(tree, field);
        String written = exact.isEmpty() && field.equals("controlID") ? Fields.string(tree, "controlId") : exact;
        return written.isEmpty() ? null : NamePattern.of(field, written);
    }

    boolean matches(ControlInfo control, String ruleName) {
        return (id == null || id.matches(control.id()))
                && (name == null || name.matches(control.name()))
                && (framework == null || Lists.any(control.frameworks(), framework::matches))
                && (rule == null || rule.matches(ruleName));
    }
}
