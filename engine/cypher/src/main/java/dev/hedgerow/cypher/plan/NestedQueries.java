package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.Assignments;
import dev.hedgerow.cypher.Entities;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Definition;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.execution.CountedWriter;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.ResultCursor;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.NestedQuery;
import dev.hedgerow.cypher.function.StatementContext;
import dev.hedgerow.cypher.optimizer.Statistics;
import dev.hedgerow.cypher.parser.CypherParser;
import dev.hedgerow.cypher.parser.QueryMode;
import dev.hedgerow.cypher.plan.QueryPlanner.Planned;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.semantic.FlowAnalysis;
import dev.hedgerow.cypher.semantic.QueryAnalyzer;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans the nested queries of one statement, which usually run once for each row. */
public final class NestedQueries implements NestedQuery.Factory {
    private static final int TREE_BYTES = 64;
    private static final long TREE_BYTES_MAX = 32 << 20;
    private static final int PLANS_MAX = 16;
    private static final int KEPT_TEXT_MAX = 10_000;

    private final Procedures procedures;
    private final SequencedMap<Object, Prepared> plans = new LinkedHashMap<>();

    /**
     * @param fromEntities the assignments if a parameter has an entity
     */
    private record Prepared(
            Planned planned,
            List<Expression.Parameter> parameters,
            Assignments assignments,
            Assignments fromEntities) {}

    public NestedQueries(Procedures procedures) {
        this.procedures = procedures;
    }

    @Override
    public NestedQuery open(
            CallContext outer, NestedQuery.Text text, @Nullable CountedWriter writer) {
        StatementContext statement = outer.statement().nested();
        outer.budget().check();
        List<String> variables =
                text.bindsVariables() ? List.copyOf(text.parameters().keySet()) : List.of();
        List<Object> key = List.of(text.cypher(), variables);
        Prepared prepared =
                Objects.requireNonNullElseGet(
                        plans.get(key), () -> plan(outer, text.cypher(), variables));
        if (text.cypher().length() <= KEPT_TEXT_MAX) {
            plans.put(key, prepared);
        }
        if (plans.size() > PLANS_MAX) {
            plans.pollFirstEntry();
        }
        Execution.requireParameters(prepared.parameters(), text.parameters());
        Planned planned = prepared.planned();
        QueryPlan plan = planned.plan();
        if (plan.isUpdate() && writer == null) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "Cannot run a query that changes the graph from a read-only function or procedure. Use apoc.cypher.doIt, apoc.do.when or apoc.do.case.");
        }
        var execution =
                new Execution(
                        outer.graph(),
                        text.parameters(),
                        outer.with(outer.budget().nested(), statement),
                        planned.layout());
        if (plan.isUpdate() && writer != null) {
            execution.writeFor(writer);
            writer.addAssignments(
                    Entities.anyIn(text.parameters(), _ -> true)
                            ? prepared.fromEntities()
                            : prepared.assignments());
        }
        return new Run(plan, execution);
    }

    private Prepared plan(CallContext context, String cypher, List<String> variables) {
        Budget budget = context.budget();
        budget.admit(Math.min(TREE_BYTES_MAX, (long) TREE_BYTES * cypher.length()));
        QueryMode.Text parts = QueryMode.of(cypher);
        CypherParser.Parsed parsed = CypherParser.parse(parts.query(), budget);
        if (parsed.statement() instanceof Definition
                || parts.mode() != QueryMode.RUN
                || !parsed.databases().isEmpty()) {
            throw refused();
        }
        Query query = withVariables(parsed.statement().query(), variables);

        QueryAnalyzer.Analysis analysis =
                QueryAnalyzer.check(query, context.graph().vocabulary(), procedures, budget);
        if (!analysis.batches().isEmpty() || analysis.calls().contains(Procedure.Mode.SCHEMA)) {
            throw refused();
        }
        return new Prepared(
                QueryPlanner.nested(
                        query,
                        new Statistics(context.graph(), Set.of(), budget),
                        procedures,
                        budget),
                parsed.parameters(),
                FlowAnalysis.of(query, false).assignments(),
                FlowAnalysis.of(query, true).assignments());
    }

    private static HedgerowException refused() {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                "Cypher passed as a string to a procedure or function cannot change the schema or databases, or contain IN TRANSACTIONS, USE, EXPLAIN or PROFILE. Run it as a separate statement.");
    }

    private static Query withVariables(Query query, List<String> names) {
        if (names.isEmpty()) {
            return query;
        }
        Position at = Position.START;
        List<Projection.Item> items =
                names.stream()
                        .map(each ->
                                new Projection.Item(new Expression.Parameter(each, at), each, at))
                        .toList();
        var parts = new ArrayList<>(query.parts());
        var clauses = new ArrayList<>(parts.getFirst().clauses());
        clauses.addFirst(
                new Clause.With(
                        new Projection(false, false, items, List.of(), null, null, at), null));
        parts.set(0, new Query.Part(clauses));
        return new Query(parts, query.distinct());
    }

    private static final class Run implements NestedQuery {
        private final QueryPlan plan;
        private final Execution execution;
        private @Nullable ResultCursor rows;

        Run(QueryPlan plan, Execution execution) {
            this.plan = plan;
            this.execution = execution;
        }

        @Override
        public void finish() {
            execution.finish();
        }

        @Override
        public List<String> columns() {
            return plan.columns().stream().map(QueryPlan.Column::name).toList();
        }

        private ResultCursor rows() {
            if (rows == null) {
                rows = new ResultCursor(plan, execution);
            }
            return rows;
        }

        @Override
        public boolean hasNext() {
            return rows().hasNext();
        }

        @Override
        public MapValue next() {
            List<@Nullable Object> values = rows().next();
            var row = new MapValue();
            for (int i = 0; i < values.size(); i++) {
                row.put(plan.columns().get(i).name(), values.get(i), execution.budget());
            }
            return row;
        }

        @Override
        public void close() {
            execution.end();
            execution.budget().close();
        }
    }
}
