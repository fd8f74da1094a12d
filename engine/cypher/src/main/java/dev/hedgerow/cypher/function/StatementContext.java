package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.plan.QueryPlanner.Planned;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.procedure.VirtualGraph;
import dev.hedgerow.cypher.value.Budget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a statement shares with the queries that it runs from strings. */
public final class StatementContext {
    private static final int DEPTH_MAX = 8;
    private static final int PLANS_MAX = 16;
    private static final int KEPT_TEXT_MAX = 10_000;

    private final Dbms dbms;
    private final Procedures procedures;
    private final Budget budget;
    private final int depth;
    private final @Nullable StatementContext outer;
    private final SequencedMap<Object, Planned> plans = new LinkedHashMap<>();
    private @Nullable VirtualGraph virtual;

    /**
     * @param budget of the whole statement
     */
    public StatementContext(Dbms dbms, Procedures procedures, Budget budget) {
        this(dbms, procedures, budget, null);
    }

    private StatementContext(
            Dbms dbms, Procedures procedures, Budget budget, @Nullable StatementContext outer) {
        this.dbms = dbms;
        this.procedures = procedures;
        this.budget = budget;
        this.outer = outer;
        this.depth = outer == null ? 0 : outer.depth + 1;
    }

    public Dbms dbms() {
        return dbms;
    }

    public Procedures procedures() {
        return procedures;
    }

    /** The context of a query in a string of this one. */
    public StatementContext nested() {
        if (depth == DEPTH_MAX) {
            throw CypherError.UNSUPPORTED.of(
                    "Queries in strings are nested more than %d levels deep.".formatted(DEPTH_MAX));
        }
        return new StatementContext(dbms, procedures, budget, this);
    }

    /** The plan of a nested query, which usually runs once for each row. */
    public Planned plan(String text, List<String> variables, Supplier<Planned> planner) {
        if (outer != null) {
            return outer.plan(text, variables, planner);
        }
        List<Object> key = List.of(text, variables);
        Planned plan = plans.get(key);
        if (plan == null) {
            plan = planner.get();
            if (text.length() <= KEPT_TEXT_MAX) {
                plans.put(key, plan);
            }
            if (plans.size() > PLANS_MAX) {
                plans.pollFirstEntry();
            }
        }
        return plan;
    }

    /** The graph for a new virtual entity, which stays in memory until the statement ends. */
    public VirtualGraph virtual(long bytes) {
        if (outer != null) {
            return outer.virtual(bytes);
        }
        budget.reserve(bytes);
        if (virtual == null) {
            virtual = new VirtualGraph();
        }
        return virtual;
    }
}
