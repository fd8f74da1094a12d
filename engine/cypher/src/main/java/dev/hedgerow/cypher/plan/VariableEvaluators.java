package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import org.jspecify.annotations.Nullable;

/** Evaluators that read slots. */
final class VariableEvaluators {
    private VariableEvaluators() {}

    static Evaluator variable(Slot slot) {
        int index = slot.index();
        return switch (slot.kind()) {
            case VALUE -> (_, batch, row) -> batch.values(index)[row];
            case INTEGER -> new NumberSlot(index);
            case NODE ->
                    (execution, batch, row) -> {
                        long number = batch.entities(index)[row];
                        return number == GraphData.NONE
                                ? null
                                : new NodeValue(execution.graph(), number);
                    };
            case RELATIONSHIP ->
                    (execution, batch, row) -> {
                        long number = batch.entities(index)[row];
                        return number == GraphData.NONE
                                ? null
                                : new RelationshipValue(execution.graph(), number);
                    };
        };
    }

    /** The number of the entity in a slot, which counts and hashes faster than the entity. */
    static CompiledExpression number(Slot entity, String text) {
        return new CompiledExpression(new NumberSlot(entity.index()), SlotBits.of(entity), text);
    }

    /** Reads numbers that are not negative, and {@link GraphData#NONE} as null. */
    private record NumberSlot(int index) implements Evaluator {
        @Override
        public @Nullable Object value(Execution execution, Batch batch, int row) {
            long number = batch.entities(index)[row];
            return number == GraphData.NONE ? null : (Object) number;
        }

        @Override
        public boolean isNumeric(Execution execution) {
            return true;
        }

        @Override
        public void read(Execution execution, Batch batch, ValueVector into) {
            long[] numbers = batch.entities(index);
            into.begin(ValueVector.Kind.INTEGERS, batch.size());
            System.arraycopy(numbers, 0, into.integers(), 0, batch.size());
            for (int row = 0; row < batch.size(); row++) {
                if (numbers[row] == GraphData.NONE) {
                    into.setNull(row);
                }
            }
        }
    }
}
