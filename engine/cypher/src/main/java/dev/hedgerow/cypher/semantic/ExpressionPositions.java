package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Position;
import org.jspecify.annotations.Nullable;

/** ExpressionPositions of expressions in the text of the query. */
public final class ExpressionPositions {
    private ExpressionPositions() {}

    /** The position of the expression, or of its first part that has one. */
    public static Position of(Expression expression) {
        var found = new Position[] {Position.START};
        var _ =
                ExpressionTree.contains(
                        expression,
                        each -> {
                            Position position = own(each);
                            if (position != null) {
                                found[0] = position;
                            }
                            return position != null;
                        });
        return found[0];
    }

    private static @Nullable Position own(Expression expression) {
        return switch (expression) {
            case Variable(_, Position at) -> at;
            case Parameter(_, Position at) -> at;
            case PropertyAccess(_, _, Position at) -> at;
            case Subscript(_, _, Position at) -> at;
            case FunctionCall(_, _, _, Position at) -> at;
            case BinaryOperation(_, _, _, Position at) -> at;
            case Comparison(_, _, Position at) -> at;
            case UnaryOperation(_, _, Position at) -> at;
            case LabelPredicate(_, _, Position at) -> at;
            case Subquery(_, _, Position at) -> at;
            default -> null;
        };
    }
}
