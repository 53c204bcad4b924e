package io.vapscan.scan;

import io.vapscan.admission.Detail;

/**
 * How much is found out about each object. Each step takes several times as long as the one before it, so whoever reads a report
 * asks for no more than it shows, and a scan goes as far as {@link #and all of them together} ask.
 *
 * @param detail what is asked of each verdict
 * @param explanation how far failures are explained
 */
public record Depth(Detail detail, Explanation explanation) {

    /** That an object fails; nobody asks what is said of it. */
    public static final Depth OUTCOMES = new Depth(Detail.OUTCOMES, Explanation.NONE);

    /** And what is said of it. */
    public static final Depth MESSAGES = new Depth(Detail.MESSAGES, Explanation.NONE);

    /** And what judging it costs. */
    public static final Depth COSTS = new Depth(Detail.COSTS, Explanation.NONE);

    /** Messages and {@link Explanation#SOME_PLACES}. */
    public static final Depth SOME_PLACES = new Depth(Detail.MESSAGES, Explanation.SOME_PLACES);

    /** Messages and {@link Explanation#PLACES}. */
    public static final Depth PLACES = new Depth(Detail.MESSAGES, Explanation.PLACES);

    /** Messages and {@link Explanation#SOME_FIXES}. */
    public static final Depth SOME_FIXES = new Depth(Detail.MESSAGES, Explanation.SOME_FIXES);

    /** Messages and {@link Explanation#FIXES}. */
    public static final Depth FIXES = new Depth(Detail.MESSAGES, Explanation.FIXES);

    /** All that can be found out. */
    public static final Depth ALL = FIXES.and(COSTS);

    /** How many findings {@link Explanation#SOME_FIXES} promises fixes for. */
    public static final int FIRST_FIXES = 1000;

    /** How far failures are explained; each includes those before it. */
    public enum Explanation {
        /** Not at all. */
        NONE,
        /** By which fields, for the first objects only: who reads further has other formats. */
        SOME_PLACES,
        /** By which fields. */
        PLACES,
        /**
         * And what change would help, in the order of objects, until {@link Depth#FIRST_FIXES} findings have {@link Paths#hasFix a fix}
         * and {@link Paths#at a place}. Whether later objects have any depends on the threads: nobody may show them.
         */
        SOME_FIXES,
        /** And what change would help, for all objects. */
        FIXES
    }

    /** As far as either goes. */
    public Depth and(Depth other) {
        return new Depth(further(detail, other.detail), further(explanation, other.explanation));
    }

    private static <E extends Enum<E>> E further(E one, E other) {
        return one.compareTo(other) < 0 ? other : one;
    }
}
