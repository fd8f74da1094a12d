package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.value.Container;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** The rows of a plan, which runs as they are read. A plan without columns has none. */
public final class ResultCursor implements Iterator<List<@Nullable Object>> {
    private final List<QueryPlan.Column> columns;
    private final Execution execution;
    private final Operator operator;
    private @Nullable Batch batch;
    private int row;
    private boolean hasEnded;

    public ResultCursor(QueryPlan plan, Execution execution) {
        this.columns = plan.columns();
        this.execution = execution;
        this.operator = plan.operator(new ArgumentRow(execution.batch(1)), execution);
        operator.open();
    }

    @Override
    public boolean hasNext() {
        while (!hasEnded && (batch == null || row == batch.size() || columns.isEmpty())) {
            batch = operator.next();
            row = 0;
            hasEnded = batch == null;
        }
        return !hasEnded;
    }

    @Override
    public List<@Nullable Object> next() {
        if (!hasNext() || batch == null) {
            throw new NoSuchElementException();
        }
        var values = new ArrayList<@Nullable Object>(columns.size());
        for (QueryPlan.Column column : columns) {
            values.add(
                    Container.element(
                            value(execution.graph(), batch, row, column.slot()),
                            execution.budget()));
        }
        row++;
        return values;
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
