package dev.hedgerow.cypher;

/** A warning about a part of a query. Line and column start at 1. */
public record Notification(Kind kind, String message, int line, int column) {
    /** What it is about. The first three are names that an open graph does not have. */
    public enum Kind {
        LABEL,
        RELATIONSHIP_TYPE,
        PROPERTY,
        /** A comparison, property or pattern that the schema of a typed graph makes impossible. */
        IMPOSSIBLE,
        /**
         * Like {@link #IMPOSSIBLE}, but only for this value of a parameter, whose type is right.
         */
        IMPOSSIBLE_VALUE,
        /** A {@code USING} that the planner does not follow. */
        HINT
    }
}
