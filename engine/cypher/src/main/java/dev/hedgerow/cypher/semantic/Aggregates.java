package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.CountAll;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.function.FunctionLibrary;
import org.jspecify.annotations.Nullable;

/** The functions that compute one value from many rows. */
public final class Aggregates {
    private Aggregates() {}

    /** Whether the expression is an aggregate itself. */
    public static boolean isAggregate(Expression expression) {
        return expression instanceof CountAll
                || (expression instanceof FunctionCall call
                        && FunctionLibrary.isAggregate(call.name()));
    }

    /** Whether the expression or a part of it is an aggregate. */
    public static boolean isIn(@Nullable Expression expression) {
        return ExpressionTree.contains(expression, Aggregates::isAggregate);
    }
}
