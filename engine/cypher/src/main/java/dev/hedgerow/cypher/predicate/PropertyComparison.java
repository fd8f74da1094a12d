package dev.hedgerow.cypher.predicate;

import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Comparisons;
import org.jspecify.annotations.Nullable;

/**
 * Compares a property with a value that is the same for all rows of a batch.
 *
 * @param vector the number of the vector for the property's values
 */
public record PropertyComparison(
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
        int matched =
                operator == ComparisonOperator.EQUAL
                        ? property.select(execution, batch, TextMatch.Kind.EQUALS, other, rows)
                        : -1;
        if (matched >= 0) {
            return matched;
        }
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
        int less = operator.accepts(-1) ? 1 : 0;
        int equal = operator.accepts(0) ? 1 : 0;
        int greater = operator.accepts(1) ? 1 : 0;
        int count = 0;
        // without branches, which a predicate that keeps half of the rows would mispredict
        for (int row = 0; row < size; row++) {
            long value = integers[row];
            rows[count] = row;
            count +=
                    ((value < other ? 1 : 0) & less)
                            | ((value == other ? 1 : 0) & equal)
                            | ((value > other ? 1 : 0) & greater);
        }
        if (!values.hasNulls()) {
            return count;
        }
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (!values.isNull(rows[i])) {
                rows[kept++] = rows[i];
            }
        }
        return kept;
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
