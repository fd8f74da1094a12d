package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Definition;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.ResultCursor;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.StatementContext;
import dev.hedgerow.cypher.optimizer.Statistics;
import dev.hedgerow.cypher.parser.CypherParser;
import dev.hedgerow.cypher.parser.QueryMode;
import dev.hedgerow.cypher.plan.QueryPlanner;
import dev.hedgerow.cypher.plan.QueryPlanner.Planned;
import dev.hedgerow.cypher.semantic.QueryAnalyzer;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A query in a string, which runs inside of another: on its version of the graph and its thread,
 * within its deadline and memory. It can write only through the writer of a procedure that the
 * outer query has declared as one that writes, so the outer query's rights cover it.
 */
public final class NestedQuery implements AutoCloseable {
    private static final int TREE_BYTES = 64;
    private static final long TREE_BYTES_MAX = 32 << 20;

    private final Execution execution;
    private final QueryPlan plan;
    private @Nullable ResultCursor rows;

    /**
     * @param bindsVariables whether each parameter is also a variable
     */
    public record Text(
            String cypher, Map<String, @Nullable Object> parameters, boolean bindsVariables) {}

    /**
     * @param writer the execution that gets its changes; null if it must only read
     */
    public NestedQuery(CallContext outer, Text text, @Nullable Execution writer) {
        StatementContext statement = outer.statement().nested();
        outer.budget().check();
        List<String> variables =
                text.bindsVariables() ? List.copyOf(text.parameters().keySet()) : List.of();
        Planned planned =
                statement.plan(
                        text.cypher(), variables, () -> plan(outer, text.cypher(), variables));
        this.plan = planned.plan();
        if (plan.isUpdate() && writer == null) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The query in the string changes the graph, and its function or procedure only reads. Use apoc.cypher.doIt, apoc.do.when or apoc.do.case.");
        }
        this.execution =
                new Execution(
                        outer.graph(),
                        text.parameters(),
                        outer.with(outer.budget().nested(), statement),
                        planned.layout());
        if (plan.isUpdate() && writer != null) {
            execution.writeFor(writer);
        }
    }

    private static Planned plan(CallContext context, String cypher, List<String> variables) {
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
        Procedures procedures = context.statement().procedures();
        QueryAnalyzer.Analysis analysis =
                QueryAnalyzer.check(query, context.graph().vocabulary(), procedures, budget);
        if (!analysis.batches().isEmpty() || analysis.calls().contains(Procedure.Mode.SCHEMA)) {
            throw refused();
        }
        return QueryPlanner.nested(
                query, new Statistics(context.graph(), Set.of(), budget), procedures, budget);
    }

    private static HedgerowException refused() {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                "A query in a string cannot change the schema or databases, commit by itself, or have USE, EXPLAIN or PROFILE. Send it as a statement of its own.");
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

    /**
     * Makes the rows of a query those of a procedure with one column. One that only reads runs as
     * they are needed.
     */
    public static void emit(
            Call call, Text text, boolean mayWrite, Function<MapValue, @Nullable Object> column) {
        var query =
                new NestedQuery(
                        call.execution().context(), text, mayWrite ? call.execution() : null);
        if (mayWrite) {
            try (query) {
                query.forEach(row -> call.emit(column.apply(row)));
                query.execution.finish();
            }
            return;
        }
        call.stream(
                new Call.Cursor() {
                    @Override
                    public boolean hasNext() {
                        return query.hasNext();
                    }

                    @Override
                    public List<@Nullable Object> next() {
                        List<@Nullable Object> row =
                                Collections.singletonList(column.apply(query.next()));
                        call.reserve(ValueSizes.of(row));
                        return row;
                    }

                    @Override
                    public void close() {
                        query.close();
                    }
                });
    }

    public List<String> columns() {
        return plan.columns().stream().map(QueryPlan.Column::name).toList();
    }

    private ResultCursor rows() {
        if (rows == null) {
            rows = new ResultCursor(plan, execution);
        }
        return rows;
    }

    public boolean hasNext() {
        return rows().hasNext();
    }

    /** The next row, in the order of its columns. */
    public MapValue next() {
        List<@Nullable Object> values = rows().next();
        var row = new MapValue();
        for (int i = 0; i < values.size(); i++) {
            row.put(plan.columns().get(i).name(), values.get(i), execution.budget());
        }
        return row;
    }

    public void forEach(Consumer<MapValue> action) {
        while (hasNext()) {
            action.accept(next());
        }
    }

    /** Returns its memory and files. */
    @Override
    public void close() {
        execution.end();
        execution.budget().close();
    }
}
