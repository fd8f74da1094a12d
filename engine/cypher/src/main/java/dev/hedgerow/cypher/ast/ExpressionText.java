package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.CountAll;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.MapProjection;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Short texts of expressions, for plans and warnings. The end of a long expression is left out. */
public final class ExpressionText {
    private static final int LENGTH_MAX = 200;

    private ExpressionText() {}

    /** The names of a condition. */
    public static String of(@Nullable LabelExpression labels) {
        return labels == null
                ? ""
                : labels.names()
                        .map(LabelExpression.Name::name)
                        .collect(Collectors.joining("|", ":", ""));
    }

    public static String of(Expression expression) {
        return switch (expression) {
            case Literal(String text) -> "'" + text + "'";
            case Literal(Object value) -> String.valueOf(value);
            case Parameter(String name, _) -> "$" + name;
            case Variable(String name, _) -> name.strip();
            case PropertyAccess(Expression target, String name, _) -> of(target) + "." + name;
            case BinaryOperation(var operator, Expression left, Expression right, _) ->
                    list(List.of(left, right), " " + operator + " ");
            case Comparison comparison -> {
                var text = new StringBuilder(of(comparison.terms().getFirst()));
                for (int i = 0; i < comparison.operators().size(); i++) {
                    if (text.length() > LENGTH_MAX) {
                        text.append(" …");
                        break;
                    }
                    text.append(' ')
                            .append(comparison.operators().get(i))
                            .append(' ')
                            .append(of(comparison.terms().get(i + 1)));
                }
                yield text.toString();
            }
            // only a conversion, which the query does not show, has such a name
            case FunctionCall call when call.name().contains(" ") ->
                    of(call.arguments().getFirst());
            case FunctionCall call -> call.name() + "(" + list(call.arguments(), ", ") + ")";
            case UnaryOperation(var operator, Expression operand, _) ->
                    unary(operator, of(operand));
            case LabelPredicate(Expression target, var labels, _) -> of(target) + of(labels);
            case ListLiteral(var items) -> "[" + list(items, ", ") + "]";
            case Subscript(Expression target, Expression index, _) ->
                    "%s[%s]".formatted(of(target), of(index));
            case Subquery subquery ->
                    subquery.kind() == Expression.SubqueryKind.PATTERN
                            ? "(pattern)"
                            : subquery.kind() + " {…}";
            case PatternComprehension _, ListComprehension _ -> "[…]";
            case MapLiteral _, MapProjection _ -> "{…}";
            case CaseExpression _ -> "CASE … END";
            case CountAll _ -> "count(*)";
            default -> "…";
        };
    }

    private static String list(List<Expression> expressions, String separator) {
        var text = new StringBuilder();
        for (int i = 0; i < expressions.size(); i++) {
            text.append(i == 0 ? "" : separator);
            if (text.length() > LENGTH_MAX) {
                return text.append('…').toString();
            }
            text.append(of(expressions.get(i)));
        }
        return text.toString();
    }

    private static String unary(UnaryOperator operator, String operand) {
        return switch (operator) {
            case NOT -> "NOT " + operand;
            case NEGATE -> "-" + operand;
            case PLUS -> "+" + operand;
            case IS_NULL -> operand + " IS NULL";
            case IS_NOT_NULL -> operand + " IS NOT NULL";
        };
    }
}
