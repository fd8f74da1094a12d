package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Coercion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value for a typed property. It remembers the last list, which IN gets for many rows.
 *
 * @param number of that list among the constants in the plan's layout
 */
record CoercionEvaluator(int number, Evaluator evaluator, Coercion coercion) implements Evaluator {
    private record Converted(List<?> list, @Nullable Object result) {}

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        Object value = evaluator.value(execution, batch, row);
        if (!(value instanceof List<?> list)) {
            return coercion.apply(value);
        }
        if (execution.constant(number) instanceof Converted last && last.list() == list) {
            return last.result();
        }
        execution.budget().visit(list);
        Object result = coercion.apply(list);
        execution.keepConstant(number, new Converted(list, result));
        return result;
    }
}
