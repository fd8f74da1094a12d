package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.value.Container;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.HeapSize;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An expression with the slots that it reads.
 *
 * @param text the expression in short, for plans
 */
public record CompiledExpression(Evaluator evaluator, BitSet reads, String text) {
    /**
     * Computes the values of a slot for all rows of a batch, and reserves memory for large ones.
     */
    public void compute(Slot slot, Batch batch, Execution execution, Reservation memory) {
        @Nullable Object[] column = batch.values(slot.index());
        long bytes = 0;
        for (int row = 0; row < batch.size(); row++) {
            Object value = evaluator.value(execution, batch, row);
            column[row] = value;
            // the values of a batch can be large, although each of them fits
            if (Batch.isLarge(value)) {
                long size = size(value);
                memory.reserve(size);
                bytes += size;
                execution.budget().step(size >>> 6);
            }
        }
        execution.observe(batch.size(), bytes);
    }

    /** A stored list is measured in full, because its first elements say nothing about the rest. */
    private static long size(@Nullable Object value) {
        return value instanceof List<?> list
                        && !(list instanceof Container)
                        && !ValueSizes.isPacked(list)
                ? HeapSize.of(list)
                : ValueSizes.of(value);
    }
}
