package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.value.Comparisons;
import org.jspecify.annotations.Nullable;

/** Evaluators that read slots, and the comparisons that read whole batches of a property. */
final class VariableEvaluators {
    private VariableEvaluators() {}

    static Evaluator variable(Slot slot) {
        int index = slot.index();
        return switch (slot.kind()) {
            case VALUE -> (_, batch, row) -> batch.values(index)[row];
            case INTEGER -> new IntegerSlot(index);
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

    private record IntegerSlot(int index) implements Evaluator {
        @Override
        public Object value(Execution execution, Batch batch, int row) {
            return batch.entities(index)[row];
        }

        @Override
        public boolean isNumeric(Execution execution) {
            return true;
        }

        @Override
        public void read(Execution execution, Batch batch, ValueVector into) {
            into.begin(ValueVector.Kind.INTEGERS, batch.size());
            System.arraycopy(batch.entities(index), 0, into.integers(), 0, batch.size());
        }
    }

    /**
     * A property of a node or relationship.
     *
     * @param property its number in the plan
     */
    record EntityProperty(Slot entity, int property) implements Evaluator {
        @Override
        public @Nullable Object value(Execution execution, Batch batch, int row) {
            long number = batch.entities(entity.index())[row];
            return number == GraphData.NONE ? null : execution.reader(property).get(number);
        }

        @Override
        public boolean isNumeric(Execution execution) {
            return execution.reader(property).isNumeric();
        }

        @Override
        public void read(Execution execution, Batch batch, ValueVector into) {
            execution.reader(property).read(batch.entities(entity.index()), batch.size(), into);
        }

        @Override
        public @Nullable TextCodes codes(Execution execution, Batch batch, int[] into) {
            return execution
                    .reader(property)
                    .codes(batch.entities(entity.index()), batch.size(), into);
        }
    }

    /**
     * Compares a property with a value that is the same for all rows of a batch.
     *
     * @param vector the number of the vector for the property's values
     */
    record PropertyComparison(
            EntityProperty property, ComparisonOperator operator, Evaluator constant, int vector)
            implements Evaluator {
        @Override
        public @Nullable Object value(Execution execution, Batch batch, int row) {
            Object value = property.value(execution, batch, row);
            execution.budget().visit(value);
            return Comparisons.holds(operator, value, constant.value(execution, batch, row));
        }

        @Override
        public int select(Execution execution, Batch batch, int[] rows) {
            Object other = constant.value(execution, batch, 0);
            if (!(other instanceof Number)) {
                // texts and lists are read one by one, because a batch of them can be large
                return Evaluator.super.select(execution, batch, rows);
            }
            ValueVector values = execution.vector(vector);
            property.read(execution, batch, values);
            if (other instanceof Long number && values.kind() == ValueVector.Kind.INTEGERS) {
                return selectIntegers(values, number, batch.size(), rows);
            }
            if (other instanceof Number number
                    && !(number instanceof java.math.BigDecimal)
                    && values.kind() == ValueVector.Kind.FLOATS
                    && Math.abs(number.doubleValue()) < 1L << 53) {
                return selectFloats(values, number.doubleValue(), batch.size(), rows);
            }
            int count = 0;
            for (int row = 0; row < batch.size(); row++) {
                Boolean holds = Comparisons.holds(operator, values.get(row), other);
                if (holds != null && holds) {
                    rows[count++] = row;
                }
            }
            return count;
        }

        private int selectIntegers(ValueVector values, long other, int size, int[] rows) {
            long[] integers = values.integers();
            int count = 0;
            for (int row = 0; row < size; row++) {
                if (operator.accepts(Long.compare(integers[row], other)) && !values.isNull(row)) {
                    rows[count++] = row;
                }
            }
            return count;
        }

        private int selectFloats(ValueVector values, double other, int size, int[] rows) {
            double[] floats = values.floats();
            int count = 0;
            for (int row = 0; row < size; row++) {
                double value = floats[row];
                boolean holds =
                        switch (operator) {
                            case EQUAL -> value == other;
                            case NOT_EQUAL -> value != other;
                            case LESS -> value < other;
                            case LESS_OR_EQUAL -> value <= other;
                            case GREATER -> value > other;
                            case GREATER_OR_EQUAL -> value >= other;
                        };
                if (holds && !values.isNull(row)) {
                    rows[count++] = row;
                }
            }
            return count;
        }
    }
}
