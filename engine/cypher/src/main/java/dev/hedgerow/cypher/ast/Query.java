package dev.hedgerow.cypher.ast;

import java.util.List;

/**
 * A query: one part, or several that {@code UNION} combines.
 *
 * @param distinct whether equal rows of different parts are returned once
 */
public record Query(List<Part> parts, boolean distinct) implements Statement {
    public Query {
        parts = List.copyOf(parts);
    }

    /** Clauses that run one after the other. */
    public record Part(List<Clause> clauses) {
        public Part {
            clauses = List.copyOf(clauses);
        }

        /** Whether it ends with {@code RETURN}. */
        public boolean returnsRows() {
            return clauses.getLast() instanceof Clause.Return last && !last.isFinish();
        }
    }
}
