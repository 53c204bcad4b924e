package io.vapscan.admission;

import io.vapscan.cel.value.NullValue;
import io.vapscan.object.GroupVersionKind;
import io.vapscan.object.LabelSelector;
import io.vapscan.object.Metadata;
import io.vapscan.policy.ParamRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects that can be params, by kind; those of a kind by namespace and name. What is never asked for is never held:
 * among the candidates may be everything that is scanned.
 */
public final class ParamIndex {

    /** So many answers are kept: a server is asked about any namespace. */
    private static final int MOST_QUERIES = 50_000;

    private final List<Map<String, Object>> written;
    private final Holder holder;
    private final Map<GroupVersionKind, SortedMap<String, Map<String, Object>>> byKind = new ConcurrentHashMap<>();
    private final Map<List<?>, List<Optional<Map<String, Object>>>> selected = new ConcurrentHashMap<>();

    private final Map<Object, Map<String, SharedValues.SharedValue>> values =
            Collections.synchronizedMap(new IdentityHashMap<>(2));
    private volatile Values last = new Values(NullValue.NULL, Map.of());

    /** Makes of an object what a server holds. */
    @FunctionalInterface
    public interface Holder {

        /**
         * What a server answers when it is asked for an object in a version of its kind.
         *
         * @param written the object as written, in any version
         * @param kind the kind in the version that is asked for
         * @return the object in that version, or null where there is none
         */
        @Nullable
        Map<String, Object> hold(Map<String, Object> written, GroupVersionKind kind);
    }

    /** What variables came to that read nothing but these params. */
    private record Values(Object params, Map<String, SharedValues.SharedValue> byKey) {}

    private ParamIndex(List<Map<String, Object>> written, Holder holder) {
        this.written = written;
        this.holder = holder;
    }

    /** Indexes objects as a server holds them; the last of a namespace and name counts. */
    public static ParamIndex of(List<Map<String, Object>> objects) {
        return of(objects, (object, kind) -> Metadata.kindOf(object).equals(kind) ? object : null);
    }

    /**
     * Indexes objects; the last of a namespace and name counts.
     *
     * @param written the objects as written
     * @param holder makes of one what a server holds
     */
    public static ParamIndex of(List<Map<String, Object>> written, Holder holder) {
        return new ParamIndex(List.copyOf(written), holder);
    }

    /** What variables came to that read nothing but these params, by the variables' keys; shared by all threads. */
    Map<String, SharedValues.SharedValue> values(Object params) {
        Values known = last;
        if (known.params != params || known.byKey.isEmpty()) {
            known = new Values(params, values.computeIfAbsent(params, p -> new ConcurrentHashMap<>()));
            last = known;
        }
        return known.byKey;
    }

    /**
     * Those that a binding names or selects, by namespace and name.
     *
     * @param kind in the version that is asked for: a server serves an object in every version of its kind
     * @param namespace null for a kind that has none
     */
    List<Optional<Map<String, Object>>> selected(GroupVersionKind kind, @Nullable String namespace, ParamRef ref) {
        List<?> query = Arrays.asList(kind, namespace, ref.name(), ref.selector());
        List<Optional<Map<String, Object>>> known = selected.get(query);
        if (known == null) {
            SortedMap<String, Map<String, Object>> all = byKind.computeIfAbsent(kind, this::find);
            known = selected(ref, (namespace == null ? all : all.subMap(namespace + "\0", namespace + "\1")).values());
            if (selected.size() < MOST_QUERIES) {
                selected.put(query, known);
            }
        }
        return known;
    }

    private static List<Optional<Map<String, Object>>> selected(ParamRef ref, Collection<Map<String, Object>> among) {
        LabelSelector selector = ref.name().isEmpty() ? ref.labelSelector() : null;
        List<Optional<Map<String, Object>>> found = new ArrayList<>();
        for (Map<String, Object> param : among) {
            if (ref.name().isEmpty()
                    ? selector != null && selector.matches(Metadata.labels(param))
                    : Metadata.name(param).equals(ref.name())) {
                found.add(Optional.of(param));
            }
        }
        return List.copyOf(found);
    }

    private SortedMap<String, Map<String, Object>> find(GroupVersionKind kind) {
        // No name has a NUL: so the order is by namespace, then by name.
        SortedMap<String, Map<String, Object>> byName = new TreeMap<>();
        for (Map<String, Object> object : written) {
            Map<String, Object> held = isOfKind(object, kind) ? holder.hold(object, kind) : null;
            if (held != null) {
                byName.put(Metadata.namespace(held) + "\0" + Metadata.name(held), held);
            }
        }
        return byName;
    }

    private static boolean isOfKind(Map<String, Object> object, GroupVersionKind kind) {
        GroupVersionKind own = Metadata.kindOf(object);
        return own.kind().equals(kind.kind()) && own.group().equals(kind.group());
    }
}
