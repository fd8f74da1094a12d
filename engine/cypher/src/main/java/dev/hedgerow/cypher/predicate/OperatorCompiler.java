package dev.hedgerow.cypher.predicate;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.Operators;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Chooses the evaluators of comparisons, and of operators that evaluate both operands. */
public final class OperatorCompiler {
    private final IntSupplier vectors;
    private final IntSupplier constants;

    /**
     * @param vectors gives the number of a new vector of the plan
     * @param constants gives the number of a new constant of the plan
     */
    public OperatorCompiler(IntSupplier vectors, IntSupplier constants) {
        this.vectors = vectors;
        this.constants = constants;
    }

    private static boolean isConstant(Expression expression) {
        return expression instanceof Literal || expression instanceof Parameter;
    }

    /** For all operators except the logical ones and {@code =~}. */
    public Evaluator binary(BinaryOperation operation, Evaluator left, Evaluator right) {
        if (operation.operator() == BinaryOperator.IN) {
            boolean isLiteral =
                    operation.right() instanceof ListLiteral(List<Expression> items)
                            && items.stream().allMatch(OperatorCompiler::isConstant);
            return new ListMembership(
                    left, right, isLiteral, constants.getAsInt(), operation.position());
        }
        Evaluator general =
                (x, batch, row) -> {
                    Object first = left.value(x, batch, row);
                    Object second = right.value(x, batch, row);
                    try {
                        return Operators.apply(operation.operator(), first, second, x.budget());
                    } catch (RuntimeException e) {
                        throw CypherError.placed(e, operation.position());
                    }
                };
        TextMatch.Kind kind =
                switch (operation.operator()) {
                    case STARTS_WITH -> TextMatch.Kind.STARTS_WITH;
                    case ENDS_WITH -> TextMatch.Kind.ENDS_WITH;
                    case CONTAINS -> TextMatch.Kind.CONTAINS;
                    default -> null;
                };
        return kind != null
                        && left instanceof EntityProperty property
                        && isConstant(operation.right())
                ? new TextPredicate(property, kind, right, general)
                : general;
    }

    /**
     * @param terms the evaluators of the comparison's terms
     * @param slots the slot of a variable
     */
    public Evaluator comparison(
            Comparison comparison, List<Evaluator> terms, Function<String, Slot> slots) {
        if (terms.size() > 2) {
            return chain(terms, comparison.operators());
        }
        Evaluator left = terms.getFirst();
        Evaluator right = terms.getLast();
        ComparisonOperator operator = comparison.operators().getFirst();
        if (left instanceof EntityProperty property && isConstant(comparison.terms().getLast())) {
            return new PropertyComparison(property, operator, right, vectors.getAsInt());
        }
        if (right instanceof EntityProperty property && isConstant(comparison.terms().getFirst())) {
            return new PropertyComparison(property, operator.swapped(), left, vectors.getAsInt());
        }
        if (left instanceof EntityProperty first && right instanceof EntityProperty second) {
            return new PropertyPairComparison(
                    first, operator, second, vectors.getAsInt(), vectors.getAsInt());
        }
        if ((operator == ComparisonOperator.EQUAL || operator == ComparisonOperator.NOT_EQUAL)
                && comparison.terms().getFirst() instanceof Variable(String first, _)
                && comparison.terms().getLast() instanceof Variable(String second, _)
                && slots.apply(first).isEntity()
                && slots.apply(first).kind() == slots.apply(second).kind()) {
            return new EntityComparison(
                    slots.apply(first), slots.apply(second), operator == ComparisonOperator.EQUAL);
        }
        return (x, batch, row) -> {
            Object first = left.value(x, batch, row);
            x.budget().visit(first);
            return Comparisons.holds(operator, first, right.value(x, batch, row));
        };
    }

    private static Evaluator chain(List<Evaluator> terms, List<ComparisonOperator> operators) {
        return (x, batch, row) -> {
            boolean unknown = false;
            Object left = terms.getFirst().value(x, batch, row);
            for (int i = 0; i < operators.size(); i++) {
                Object right = terms.get(i + 1).value(x, batch, row);
                x.budget().visit(left);
                Boolean holds = Comparisons.holds(operators.get(i), left, right);
                if (holds == null) {
                    unknown = true;
                } else if (!holds) {
                    return false;
                }
                left = right;
            }
            return unknown ? null : (Boolean) true;
        };
    }
}
