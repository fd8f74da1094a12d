package dev.hedgerow.cypher.parallel;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.JoinOperator;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import java.util.Objects;

/**
 * Returns the entities of one morsel.
 *
 * @param morsel the slot of the argument row that has them, as an array
 */
public record MorselScan(Slot morsel, Slot entity) implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.of(morsel);
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(entity);
    }

    @Override
    public String description() {
        return "Morsel";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new JoinOperator(input, carried, execution) {
            private long[] entities = {};
            private int used;

            @Override
            protected boolean begin(Batch in, int row) {
                entities = (long[]) Objects.requireNonNull(in.values(morsel.index())[row]);
                used = 0;
                return true;
            }

            @Override
            protected int fill(Batch in, int row, Batch out, int from) {
                int count = Math.min(entities.length - used, out.capacity() - from);
                System.arraycopy(entities, used, out.entities(entity.index()), from, count);
                used += count;
                return from + count;
            }
        };
    }
}
