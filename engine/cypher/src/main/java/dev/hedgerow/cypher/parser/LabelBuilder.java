package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.DynamicLabels;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Position;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnyLabelContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DynamicAnyAllExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DynamicLabelContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelExpression2Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelExpression4Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelNameContext;

/** Builds label expressions. Their dynamic parts become {@linkplain DynamicLabels predicates}. */
final class LabelBuilder {
    private LabelBuilder() {}

    /** What the labels of an entity must satisfy: both parts, of which one can be absent. */
    record Condition(@Nullable LabelExpression constant, @Nullable Expression dynamic) {
        static final Condition NONE = new Condition(null, null);

        /** The dynamic part with another predicate. */
        @Nullable Expression and(@Nullable Expression where, Position at) {
            if (dynamic == null || where == null) {
                return dynamic == null ? where : dynamic;
            }
            return new BinaryOperation(BinaryOperator.AND, dynamic, where, at);
        }

        /** Both parts as one predicate. */
        Expression predicate(Expression entity, Position at) {
            return Objects.requireNonNull(
                    and(constant == null ? null : new LabelPredicate(entity, constant, at), at));
        }
    }

    /**
     * @param context a label expression or one of its operands
     */
    static Condition of(
            @Nullable ParserRuleContext context, Expression entity, ExpressionBuilder expressions) {
        if (context == null) {
            return Condition.NONE;
        }
        Position at = SourcePositions.of(context);
        switch (context) {
            case LabelNameContext name -> {
                return new Condition(
                        new LabelExpression.Name(
                                ExpressionBuilder.nonEmpty(name.symbolicNameString()), at),
                        null);
            }
            case AnyLabelContext _ -> {
                return new Condition(new LabelExpression.Any(), null);
            }
            case DynamicLabelContext label -> {
                DynamicAnyAllExpressionContext dynamic = label.dynamicAnyAllExpression();
                return new Condition(
                        null,
                        new FunctionCall(
                                dynamic.ANY() != null
                                        ? DynamicLabels.HAS_ANY
                                        : DynamicLabels.HAS_ALL,
                                false,
                                List.of(entity, expressions.expression(dynamic.expression())),
                                at));
            }
            default -> {}
        }
        List<Condition> operands =
                context.getRuleContexts(ParserRuleContext.class).stream()
                        .map(each -> of(each, entity, expressions))
                        .toList();
        if (context instanceof LabelExpression2Context negation
                && negation.EXCLAMATION_MARK().size() % 2 == 1) {
            Condition operand = operands.getFirst();
            return operand.dynamic() == null && operand.constant() != null
                    ? new Condition(new LabelExpression.Not(operand.constant()), null)
                    : new Condition(
                            null,
                            ExpressionBuilder.negated(true, operand.predicate(entity, at), at));
        }
        return operands.size() == 1
                ? operands.getFirst()
                : combined(context instanceof LabelExpression4Context, operands, entity, at);
    }

    private static Condition combined(
            boolean isOr, List<Condition> operands, Expression entity, Position at) {
        List<LabelExpression> constants =
                operands.stream().flatMap(each -> Stream.ofNullable(each.constant())).toList();
        List<Expression> dynamic =
                operands.stream().flatMap(each -> Stream.ofNullable(each.dynamic())).toList();
        if (isOr) {
            return dynamic.isEmpty()
                    ? new Condition(new LabelExpression.Or(constants), null)
                    : new Condition(
                            null,
                            balanced(
                                    BinaryOperator.OR,
                                    operands.stream()
                                            .map(each -> each.predicate(entity, at))
                                            .toList(),
                                    at));
        }
        return new Condition(
                constants.isEmpty()
                        ? null
                        : constants.size() == 1
                                ? constants.getFirst()
                                : new LabelExpression.And(constants),
                dynamic.isEmpty() ? null : balanced(BinaryOperator.AND, dynamic, at));
    }

    private static Expression balanced(
            BinaryOperator operator, List<Expression> operands, Position at) {
        int half = operands.size() / 2;
        return half == 0
                ? operands.getFirst()
                : new BinaryOperation(
                        operator,
                        balanced(operator, operands.subList(0, half), at),
                        balanced(operator, operands.subList(half, operands.size()), at),
                        at);
    }
}
