package dev.hedgerow.cypher;

import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.ArgumentRow;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.PlanTable;
import dev.hedgerow.cypher.execution.Profile;
import dev.hedgerow.cypher.execution.QueryPlan.Column;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.plan.QueryPlanner.Planned;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Container;
import dev.hedgerow.kernel.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An analysed and planned query. Immutable and thread-safe; it runs any number of times, on any
 * graph version with its schema.
 */
public final class PreparedQuery {
    private final Planned planned;
    private final QueryMode mode;
    private final Environment environment;

    PreparedQuery(Planned planned, QueryMode mode, Environment environment) {
        this.planned = planned;
        this.mode = mode;
        this.environment = environment;
    }

    /** The names of the columns. */
    public List<String> columns() {
        return mode == QueryMode.RUN
                ? planned.plan().columns().stream().map(Column::name).toList()
                : PlanTable.columns(mode == QueryMode.PROFILE);
    }

    /** Whether the query changes the graph. */
    public boolean isUpdate() {
        return mode != QueryMode.EXPLAIN && planned.plan().isUpdate();
    }

    /**
     * Runs the query.
     *
     * @param parameters values of the types that {@link GraphData} names
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for a value that an operation
     *     does not accept; DEADLINE_EXCEEDED; CANCELLED; LIMIT_EXCEEDED
     */
    public void run(
            GraphData graph,
            Map<String, @Nullable Object> parameters,
            QueryLimits limits,
            RowSink sink) {
        var _ = measure(graph, parameters, limits, sink);
    }

    /**
     * The same.
     *
     * @return the memory for rows and lists that the query kept at one time, about
     */
    public long measure(
            GraphData graph,
            Map<String, @Nullable Object> parameters,
            QueryLimits limits,
            RowSink sink) {
        if (mode == QueryMode.EXPLAIN) {
            sendAll(PlanTable.rows(planned.plan(), null), sink);
            return 0;
        }
        var budget =
                new Budget(
                        environment.clock(),
                        environment.clock().deadline(limits.timeout()),
                        limits.maxBytes(),
                        limits.cancellation(),
                        limits.account());
        var context = new CallContext(budget, environment.clock(), environment.random());
        graph.writer().ifPresent(writer -> writer.begin(budget::check));
        var execution = new Execution(graph, parameters, context, planned.layout());
        if (mode == QueryMode.PROFILE) {
            var profile = new Profile(environment.clock());
            execution.profile(profile);
            execute(execution, _ -> true);
            sendAll(PlanTable.rows(planned.plan(), profile), sink);
        } else {
            execute(execution, sink);
        }
        budget.close();
        return budget.peak();
    }

    /** The plan in rows: the name of a step, indented in subqueries, and its details. */
    public List<List<@Nullable Object>> plan() {
        return PlanTable.rows(planned.plan(), null);
    }

    private static void sendAll(List<List<@Nullable Object>> rows, RowSink sink) {
        for (List<@Nullable Object> row : rows) {
            if (!sink.accept(row)) {
                return;
            }
        }
    }

    private void execute(Execution execution, RowSink sink) {
        try {
            Operator operator =
                    planned.plan().operator(new ArgumentRow(execution.batch(1)), execution);
            operator.open();
            for (Batch batch = operator.next(); batch != null; batch = operator.next()) {
                if (!send(execution, batch, sink)) {
                    return;
                }
            }
        } catch (StackOverflowError _) {
            throw CypherError.UNSUPPORTED.at(
                    Position.START, "The query or one of its values is nested too deeply.");
        } catch (RuntimeException e) {
            throw CypherError.placed(e, Position.START);
        } finally {
            execution.end();
        }
    }

    /** Returns whether more rows are wanted. */
    private boolean send(Execution execution, Batch batch, RowSink sink) {
        List<Column> columns = planned.plan().columns();
        for (int row = 0; row < batch.size() && !columns.isEmpty(); row++) {
            var values = new ArrayList<@Nullable Object>(columns.size());
            for (Column column : columns) {
                values.add(
                        Container.element(
                                value(execution.graph(), batch, row, column.slot()),
                                execution.budget()));
            }
            if (!sink.accept(values)) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable Object value(GraphData graph, Batch batch, int row, Slot slot) {
        if (!slot.isEntity()) {
            return batch.values(slot.index())[row];
        }
        long number = batch.entities(slot.index())[row];
        if (number == GraphData.NONE) {
            return null;
        }
        return slot.kind() == Slot.Kind.NODE
                ? new NodeValue(graph, number)
                : new RelationshipValue(graph, number);
    }
}
