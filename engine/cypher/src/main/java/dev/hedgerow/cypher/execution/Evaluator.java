package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.ValueVector;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a compiled expression for a batch of rows. It has no state, so executions can share it.
 */
@FunctionalInterface
public interface Evaluator {
    /** The value for one row. */
    @Nullable Object value(Execution execution, Batch batch, int row);

    /** Whether {@link #read} returns numbers without objects. */
    default boolean isNumeric(Execution execution) {
        return false;
    }

    /** The values for all rows of a batch. */
    default void read(Execution execution, Batch batch, ValueVector into) {
        into.begin(ValueVector.Kind.OBJECTS, batch.size());
        for (int row = 0; row < batch.size(); row++) {
            into.set(row, value(execution, batch, row));
        }
    }

    /**
     * The texts for all rows of a batch, as {@link GraphData.PropertyReader#codes} returns them.
     */
    default @Nullable TextCodes codes(Execution execution, Batch batch, int[] into) {
        return null;
    }

    /**
     * Finds the rows for which a condition is true.
     *
     * @param rows gets their numbers in ascending order
     * @return how many there are
     */
    default int select(Execution execution, Batch batch, int[] rows) {
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            if (Conditions.isTrue(value(execution, batch, row))) {
                rows[count++] = row;
            }
        }
        return count;
    }
}
