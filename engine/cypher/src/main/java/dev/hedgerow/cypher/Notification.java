package dev.hedgerow.cypher;

/** A name that the query reads and an open graph does not have. Line and column start at 1. */
public record Notification(Kind kind, String message, int line, int column) {
    /** What the name stands for. */
    public enum Kind {
        LABEL,
        RELATIONSHIP_TYPE,
        PROPERTY,
        /** No name, but a {@code USING} that the planner does not follow. */
        HINT
    }
}
