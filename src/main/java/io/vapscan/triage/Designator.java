package io.vapscan.triage;

import io.vapscan.object.Fields;
import io.vapscan.scan.ScannedObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Objects that an exception is for: all attributes have to match. {@code name}, {@code kind}, {@code namespace}, {@code
 * cluster} and {@code path} are the object's own; every other attribute is a label. Files belong to no cluster: its name is
 * empty there.
 */
record Designator(Map<String, NamePattern> attributes) {

    static Designator of(Map<String, Object> tree) throws MalformedException {
        String type = Fields.string(tree, "designatorType");
        if (!type.isEmpty() && !type.equalsIgnoreCase("Attributes") && !type.equalsIgnoreCase("Attribute")) {
            throw new MalformedException("resources: designatorType " + type + " is not known; use Attributes");
        }
        Map<String, NamePattern> attributes = new LinkedHashMap<>();
        for (Map.Entry<String, Object> entry : Fields.map(tree, "attributes").entrySet()) {
            if (!(entry.getValue() instanceof String text)) {
                throw new MalformedException("resources: attribute " + entry.getKey() + " is no string");
            }
            if (!text.isEmpty()) {
                attributes.put(entry.getKey(), NamePattern.of("attribute " + entry.getKey(), text));
            }
        }
        if (attributes.isEmpty()) {
            throw new MalformedException("resources: an entry without attributes names no object");
        }
        return new Designator(attributes);
    }

    /** What it is looked up by: one of the {@link #keys} of every object that it matches. */
    List<String> key() {
        return List.of(literal("namespace"), literal("name"));
    }

    /** An object's namespace and name, and either or both left open. */
    static List<List<String>> keys(ScannedObject object) {
        String namespace = NamePattern.folded(namespace(object));
        String name = NamePattern.folded(object.name());
        return List.of(List.of(namespace, name), List.of(namespace, ""), List.of("", name), List.of("", ""));
    }

    private String literal(String attribute) {
        NamePattern pattern = attributes.get(attribute);
        String literal = pattern == null ? null : pattern.literal();
        return literal == null ? "" : literal;
    }

    private static String namespace(ScannedObject object) {
        return object.namespace().isEmpty() ? "default" : object.namespace();
    }

    boolean matches(ScannedObject object) {
        for (Map.Entry<String, NamePattern> entry : attributes.entrySet()) {
            if (!matches(entry.getKey(), entry.getValue(), object)) {
                return false;
            }
        }
        return true;
    }

    private static boolean matches(String attribute, NamePattern pattern, ScannedObject object) {
        return switch (attribute) {
            case "name" -> pattern.matches(object.name());
            case "kind" -> pattern.matches(object.kind().kind());
            case "namespace" -> pattern.matches(namespace(object));
            case "cluster" -> pattern.matches("");
            case "path" -> pattern.matches(object.source().path());
            default ->
                Fields.map(object.object(), "metadata", "labels").get(attribute) instanceof String label
                        && pattern.matches(label);
        };
    }
}
