package io.vapscan.remedy;

import io.vapscan.admission.Reads;
import io.vapscan.object.FieldSyntax;
import io.vapscan.object.Lists;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A place in an object, be there a value or not. Immutable; searches look places up all the time, so it keeps its hash. */
public final class FieldPath {

    /** The object itself. */
    public static final FieldPath ROOT = new FieldPath(List.of());

    private final Object[] steps;
    private final int hash;

    /**
     * A place.
     *
     * @param steps field names (String) and list indexes (Integer); empty for the object itself
     */
    public FieldPath(List<Object> steps) {
        this(steps.toArray(new Object[0]), steps.hashCode());
    }

    private FieldPath(Object[] steps, int hash) {
        this.steps = steps;
        this.hash = hash;
    }

    /** Its field names and list indexes; not to be changed. */
    public List<Object> steps() {
        return Arrays.asList(steps);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FieldPath path && path.hash == hash && Arrays.equals(path.steps, steps);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** Reads what {@link #toString} writes; empty for any other text. */
    public static Optional<FieldPath> parse(String text) {
        return FieldSyntax.parse(text).map(FieldPath::new);
    }

    /** A field of the value at this place. */
    FieldPath child(String field) {
        return with(field);
    }

    /** An element of the list at this place. */
    FieldPath element(int index) {
        return with(index);
    }

    private FieldPath with(Object step) {
        Object[] longer = new Object[steps.length + 1];
        System.arraycopy(steps, 0, longer, 0, steps.length);
        longer[steps.length] = step;
        return new FieldPath(longer, 31 * hash + step.hashCode());
    }

    /** The place around this one; the object itself is around itself. */
    FieldPath parent() {
        Object[] fewer = Arrays.copyOf(steps, Math.max(0, steps.length - 1));
        return new FieldPath(fewer, Arrays.hashCode(fewer));
    }

    /** The last field name or index, or null for the object itself. */
    @Nullable
    Object last() {
        return steps.length == 0 ? null : steps[steps.length - 1];
    }

    /** Whether this is in the other place, and not that place itself. */
    boolean isWithin(FieldPath other) {
        int common = other.steps.length;
        return steps.length > common && Arrays.equals(steps, 0, common, other.steps, 0, common);
    }

    /** Whether what appears, goes or changes at any of these places may make a difference to who reads that. */
    static boolean areRead(List<FieldPath> places, Reads reads) {
        return Lists.any(places, place -> reads.touchedBy(place.steps()));
    }

    /** The value there, Java's null where there is none. */
    public @Nullable Object in(@Nullable Object object) {
        return FieldSyntax.at(object, steps());
    }

    /** As {@link FieldSyntax#text}. */
    @Override
    public String toString() {
        return FieldSyntax.text(steps());
    }
}
