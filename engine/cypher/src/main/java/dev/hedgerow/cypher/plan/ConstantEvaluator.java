package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.optimizer.ReferencedVariables;
import dev.hedgerow.kernel.DurationValue;
import java.time.temporal.Temporal;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates an expression without variables once in an execution, such as {@code $day +
 * duration('P1M')} or {@code COUNT { (:Person) }}.
 *
 * @param number of the constant in the plan's layout
 * @param readsGraph whether a change of the graph can change the value
 */
record ConstantEvaluator(int number, Evaluator evaluator, boolean readsGraph) implements Evaluator {
    /** Whether an expression has the same value for all rows, and needs some work. */
    static boolean isConstant(Expression expression) {
        return needsWork(expression)
                && !ExpressionTree.contains(expression, each -> !isConstantPart(each));
    }

    static boolean needsWork(Expression expression) {
        return expression instanceof BinaryOperation || expression instanceof FunctionCall;
    }

    private static boolean isConstantPart(Expression part) {
        return switch (part) {
            case Literal _, Parameter _, MapLiteral _, BinaryOperation _ -> true;
            case FunctionCall call -> !ReferencedVariables.isRandom(call);
            default -> false;
        };
    }

    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        Object known = execution.constant(number);
        if (known != null) {
            return known;
        }
        Object value = evaluator.value(execution, batch, row);
        boolean fixed = !readsGraph || execution.graph().writer().isEmpty();
        if (value != null && fixed && isSmall(value)) {
            execution.keepConstant(number, value);
        }
        return value;
    }

    /** Lists and texts can be large, so they are computed again instead of being kept. */
    private static boolean isSmall(Object value) {
        return value instanceof Temporal
                || value instanceof DurationValue
                || value instanceof Number
                || value instanceof Boolean;
    }
}
