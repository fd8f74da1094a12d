package dev.hedgerow.cypher.predicate;

import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Comparisons;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares two properties. Integer columns are compared as vectors.
 *
 * @param leftVector the number of the vector for the values of the left property
 */
public record PropertyPairComparison(
        EntityProperty left,
        ComparisonOperator operator,
        EntityProperty right,
        int leftVector,
        int rightVector)
        implements Evaluator {
    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        Object first = left.value(execution, batch, row);
        execution.budget().visit(first);
        return Comparisons.holds(operator, first, right.value(execution, batch, row));
    }

    @Override
    public int select(Execution execution, Batch batch, int[] rows) {
        if (!left.isNumeric(execution) || !right.isNumeric(execution)) {
            return Evaluator.super.select(execution, batch, rows);
        }
        ValueVector first = execution.vector(leftVector);
        ValueVector second = execution.vector(rightVector);
        left.read(execution, batch, first);
        right.read(execution, batch, second);
        boolean integers =
                first.kind() == ValueVector.Kind.INTEGERS
                        && second.kind() == ValueVector.Kind.INTEGERS;
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            boolean holds =
                    integers
                            ? !first.isNull(row)
                                    && !second.isNull(row)
                                    && operator.accepts(
                                            Long.compare(
                                                    first.integers()[row], second.integers()[row]))
                            : Objects.equals(
                                    Comparisons.holds(operator, first.get(row), second.get(row)),
                                    true);
            rows[count] = row;
            count += holds ? 1 : 0;
        }
        return count;
    }
}
