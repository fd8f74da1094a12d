package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import org.jspecify.annotations.Nullable;

/**
 * A semi join or anti join for the predicate {@code (a)-[:TYPE]->(b)} with two known nodes.
 *
 * @param wanted false for the negated predicate
 * @param state the number of the constant that keeps the hashed lists in an execution
 */
public record Connected(
        Slot from,
        Slot to,
        @Nullable LabelExpression types,
        Direction direction,
        boolean wanted,
        int state)
        implements Evaluator {
    public Connected negated() {
        return new Connected(from, to, types, direction, !wanted, state);
    }

    private Connections connections(Execution execution) {
        Connections connections = (Connections) execution.constant(state);
        if (connections == null) {
            connections = new Connections(types, direction, execution);
            execution.keepConstant(state, connections);
        }
        connections.refresh(execution.changes());
        return connections;
    }

    private boolean holds(
            Connections connections, long source, int sourceUses, long target, int targetUses) {
        if (source == GraphData.NONE || target == GraphData.NONE) {
            return !wanted;
        }
        connections.open(source, sourceUses, target, targetUses);
        return (connections.next() != GraphData.NONE) == wanted;
    }

    @Override
    public Object value(Execution execution, Batch batch, int row) {
        return holds(
                connections(execution),
                batch.entities(from.index())[row],
                1,
                batch.entities(to.index())[row],
                1);
    }

    @Override
    public int select(Execution execution, Batch batch, int[] rows) {
        Connections connections = connections(execution);
        long[] sources = batch.entities(from.index());
        long[] targets = batch.entities(to.index());
        var sourceRuns = new Runs();
        var targetRuns = new Runs();
        int size = batch.size();
        int count = 0;
        for (int row = 0; row < size; row++) {
            if (holds(
                    connections,
                    sources[row],
                    sourceRuns.left(sources, row, size),
                    targets[row],
                    targetRuns.left(targets, row, size))) {
                rows[count++] = row;
            }
        }
        return count;
    }
}
