package dev.hedgerow.cypher.ast;

/** What a text says: a query, or a command that changes the schema or the catalog. */
public sealed interface Statement permits Query, Definition, Statement.Hinted {
    /** The query of a statement that is no command. */
    default Query query() {
        return (Query) this;
    }

    /**
     * A query with planner hints. They change no result, and the caller is told that they are not
     * followed.
     */
    record Hinted(Query query, Position firstHint) implements Statement {}
}
