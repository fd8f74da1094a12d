package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes predicates that cannot fail, whatever the row is. Only these may be evaluated earlier
 * than the query says: {@code 10 / n.x > 1} must not meet a row that an earlier clause removes.
 */
final class TotalPredicates {
    private TotalPredicates() {}

    /**
     * @param isEntity whether a variable is known to be a node or relationship
     */
    static boolean test(Expression condition, Predicate<String> isEntity) {
        return switch (condition) {
            case Comparison comparison ->
                    comparison.terms().stream().allMatch(each -> isValue(each, isEntity));
            case LabelPredicate(Variable(String name, _), _, _) -> isEntity.test(name);
            case UnaryOperation(var operator, Expression operand, _) ->
                    switch (operator) {
                        case NOT -> test(operand, isEntity);
                        case IS_NULL, IS_NOT_NULL -> isValue(operand, isEntity);
                        case NEGATE, PLUS -> false;
                    };
            case BinaryOperation(var operator, Expression left, Expression right, _) ->
                    switch (operator) {
                        case AND, OR, XOR -> test(left, isEntity) && test(right, isEntity);
                        case STARTS_WITH, ENDS_WITH, CONTAINS ->
                                isValue(left, isEntity) && isValue(right, isEntity);
                        case IN ->
                                isValue(left, isEntity)
                                        && (right instanceof ListLiteral
                                                ? isValue(right, isEntity)
                                                : isConstant(right));
                        default -> false;
                    };
            default -> false;
        };
    }

    /** Whether a predicate has a part like {@code $day <> ''}, which may guard later constants. */
    static boolean guardsConstants(@Nullable Expression where) {
        return PathPredicates.conjuncts(where).stream()
                .anyMatch(each -> ReferencedVariables.of(each).isEmpty());
    }

    /** The index of the first clause after which reading a property can fail, or the size. */
    static int firstDeletion(List<Clause> clauses) {
        return (int) clauses.stream().takeWhile(each -> !deletes(each)).count();
    }

    private static boolean deletes(Clause clause) {
        return switch (clause) {
            case Clause.Delete _ -> true;
            case Clause.CallProcedure call ->
                    Procedures.STANDARD.find(call.name()).filter(Procedure::isUpdate).isPresent();
            case Clause.Foreach loop -> loop.clauses().stream().anyMatch(TotalPredicates::deletes);
            case Clause.CallSubquery call ->
                    call.query().parts().stream()
                            .flatMap(each -> each.clauses().stream())
                            .anyMatch(TotalPredicates::deletes);
            default -> false;
        };
    }

    private static boolean isValue(Expression value, Predicate<String> isEntity) {
        return switch (value) {
            case Variable _ -> true;
            case PropertyAccess(Variable(String name, _), _, _) -> isEntity.test(name);
            case FunctionCall(String name, _, List<Expression> arguments, _)
                    when (name.equals("elementid") || name.equals("id"))
                            && arguments.getFirst() instanceof Variable entity ->
                    isEntity.test(entity.name());
            case FunctionCall(String name, _, List<Expression> arguments, _)
                    when name.equals("coalesce") ->
                    arguments.stream().allMatch(each -> isValue(each, isEntity));
            case ListLiteral(List<Expression> items) ->
                    items.stream().allMatch(each -> isValue(each, isEntity));
            default -> isConstant(value);
        };
    }

    /** A constant such as {@code date($day)} fails for all rows or for none. */
    private static boolean isConstant(Expression value) {
        return ReferencedVariables.of(value).isEmpty()
                && !ExpressionTree.contains(
                        value,
                        each ->
                                each instanceof Subquery
                                        || (each instanceof BinaryOperation(var operator, _, _, _)
                                                && (operator == BinaryOperator.DIVIDE
                                                        || operator == BinaryOperator.MODULO)));
    }
}
