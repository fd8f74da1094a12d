package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.value.Budget;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a statement shares with the queries that it runs from strings. */
public final class StatementContext {
    private static final int DEPTH_MAX = 8;

    private final String text;
    private final Dbms dbms;
    private final GraphHistory history;
    private final NestedQuery.Factory queries;
    private final Budget budget;
    private final int depth;
    private final @Nullable StatementContext outer;
    private final Map<Class<?>, Object> shared = new HashMap<>();

    /**
     * @param budget of the whole statement
     */
    public StatementContext(
            String text,
            Dbms dbms,
            GraphHistory history,
            NestedQuery.Factory queries,
            Budget budget) {
        this(text, dbms, history, queries, budget, null);
    }

    private StatementContext(
            String text,
            Dbms dbms,
            GraphHistory history,
            NestedQuery.Factory queries,
            Budget budget,
            @Nullable StatementContext outer) {
        this.text = text;
        this.dbms = dbms;
        this.history = history;
        this.queries = queries;
        this.budget = budget;
        this.outer = outer;
        this.depth = outer == null ? 0 : outer.depth + 1;
    }

    /** The statement as its caller has sent it. */
    public String text() {
        return text;
    }

    public Dbms dbms() {
        return dbms;
    }

    public GraphHistory history() {
        return history;
    }

    public NestedQuery.Factory queries() {
        return queries;
    }

    /** The context of a query in a string of this one. */
    public StatementContext nested() {
        if (depth == DEPTH_MAX) {
            throw CypherError.UNSUPPORTED.of(
                    "Queries passed as strings, as to apoc.cypher.run, are nested more than %d levels deep."
                            .formatted(DEPTH_MAX));
        }
        return new StatementContext(text, dbms, history, queries, budget, this);
    }

    /**
     * The one object of a type for the whole statement, which grows by some bytes until that ends.
     */
    public <T> T shared(Class<T> type, Supplier<T> first, long bytes) {
        if (outer != null) {
            return outer.shared(type, first, bytes);
        }
        budget.reserve(bytes);
        return type.cast(shared.computeIfAbsent(type, _ -> first.get()));
    }
}
