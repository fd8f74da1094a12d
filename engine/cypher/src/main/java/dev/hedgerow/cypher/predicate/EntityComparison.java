package dev.hedgerow.cypher.predicate;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import org.jspecify.annotations.Nullable;

/** Whether two slots have the same node, or the same relationship; or whether they do not. */
public record EntityComparison(Slot left, Slot right, boolean equal) implements Evaluator {
    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        long first = batch.entities(left.index())[row];
        long second = batch.entities(right.index())[row];
        return first == GraphData.NONE || second == GraphData.NONE
                ? null
                : (Object) ((first == second) == equal);
    }

    @Override
    public int select(Execution execution, Batch batch, int[] rows) {
        long[] first = batch.entities(left.index());
        long[] second = batch.entities(right.index());
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            if ((first[row] == second[row]) == equal
                    && first[row] != GraphData.NONE
                    && second[row] != GraphData.NONE) {
                rows[count++] = row;
            }
        }
        return count;
    }
}
