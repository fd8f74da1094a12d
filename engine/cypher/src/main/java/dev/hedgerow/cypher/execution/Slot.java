package dev.hedgerow.cypher.execution;

/**
 * The place of a variable in the rows of a query.
 *
 * @param index from 0, unique in the query
 */
public record Slot(int index, Kind kind) {
    /** What the slot holds. */
    public enum Kind {
        /** The number of a node, or {@link dev.hedgerow.cypher.GraphData#NONE}. */
        NODE,
        /** The number of a relationship, or {@link dev.hedgerow.cypher.GraphData#NONE}. */
        RELATIONSHIP,
        /** An integer that is never null. */
        INTEGER,
        /** Any value, as an object. */
        VALUE
    }

    /** Whether the value is a number without an object, as those of nodes and relationships. */
    public boolean isEntity() {
        return kind != Kind.VALUE;
    }
}
