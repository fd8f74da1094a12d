package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Reduce;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AllReduceExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AllReduceExpressionValidArgumentsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.InterpolatedStringLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NormalizeFunctionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PropertyExistsPredicateContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShortestPathExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShortestPathPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VectorDistanceFunctionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VectorFunctionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VectorNormFunctionContext;

/** Builds the functions that have a syntax of their own, by rewriting them to other expressions. */
final class SpecialForms {
    private final PatternBuilder patterns;
    private final ExpressionBuilder expressions;

    SpecialForms(PatternBuilder patterns, ExpressionBuilder expressions) {
        this.patterns = patterns;
        this.expressions = expressions;
    }

    Expression expression(ParserRuleContext context, Position at) {
        return switch (context) {
            case NormalizeFunctionContext call ->
                    call(
                            "normalize",
                            at,
                            expressions.expression(call.expression()),
                            ExpressionBuilder.keyword(call.normalForm(), "NFC"));
            case VectorFunctionContext call when call.vectorCoordinateType().FLOAT32() == null ->
                    throw SourcePositions.unsupported(
                            call.vectorCoordinateType(), "Vector coordinates must be FLOAT32.");
            case VectorFunctionContext call ->
                    call(
                            "vector",
                            at,
                            expressions.expression(call.expression(0)),
                            expressions.expression(call.expression(1)),
                            new Literal("FLOAT32"));
            case VectorDistanceFunctionContext call ->
                    call(
                            "vector_distance",
                            at,
                            expressions.expression(call.expression(0)),
                            expressions.expression(call.expression(1)),
                            ExpressionBuilder.keyword(call.vectorDistanceMetric(), ""));
            case VectorNormFunctionContext call ->
                    call(
                            "vector_norm",
                            at,
                            expressions.expression(call.expression()),
                            ExpressionBuilder.keyword(call.vectorNormDistanceMetric(), ""));
            case PropertyExistsPredicateContext call -> {
                Variable entity = ExpressionBuilder.variable(call.variable());
                var property =
                        new PropertyAccess(
                                entity, ExpressionBuilder.nonEmpty(call.propertyKeyName()), at);
                yield unlessNull(
                        List.of(entity),
                        new UnaryOperation(UnaryOperator.IS_NOT_NULL, property, at),
                        at);
            }
            case AllReduceExpressionContext call
                    when call.allReduceExpressionValidArguments() != null ->
                    allReduce(call.allReduceExpressionValidArguments(), at);
            case AllReduceExpressionContext call ->
                    throw SourcePositions.unsupported(
                            call, "Write allReduce(sum = 0, x IN list | sum + x, predicate).");
            case ShortestPathExpressionContext call -> shortest(call.shortestPathPattern(), at);
            case InterpolatedStringLiteralContext text ->
                    interpolated(text.getRuleContext(ParserRuleContext.class, 0), at);
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private static Expression call(String name, Position at, Expression... arguments) {
        return new FunctionCall(name, false, List.of(arguments), at);
    }

    private static Expression unlessNull(
            List<Variable> variables, Expression otherwise, Position at) {
        return new CaseExpression(
                null,
                variables.stream()
                        .map(each ->
                                new CaseExpression.Branch(
                                        new UnaryOperation(UnaryOperator.IS_NULL, each, at),
                                        new Literal(null)))
                        .toList(),
                otherwise);
    }

    /** A reduction of pairs: the accumulator, and whether the predicate has held so far. */
    private Expression allReduce(AllReduceExpressionValidArgumentsContext context, Position at) {
        var pair = new Variable(patterns.variable(null, " pair"), at);
        Variable accumulator = ExpressionBuilder.variable(context.variable(0));
        Expression held = element(pair, 1, at);
        Expression next =
                let(
                        accumulator,
                        element(pair, 0, at),
                        expressions.expression(context.expression(2)),
                        at);
        var holds =
                new BinaryOperation(
                        BinaryOperator.AND,
                        held,
                        expressions.expression(context.expression(3)),
                        at);
        var failed = new CaseExpression.Branch(ExpressionBuilder.negated(true, held, at), pair);
        var step =
                new CaseExpression(
                        null,
                        List.of(failed),
                        let(accumulator, next, new ListLiteral(List.of(accumulator, holds)), at));
        var first =
                new ListLiteral(
                        List.of(expressions.expression(context.expression(0)), new Literal(true)));
        return element(
                new Reduce(
                        pair,
                        first,
                        ExpressionBuilder.variable(context.variable(1)),
                        expressions.expression(context.expression(1)),
                        step),
                1,
                at);
    }

    private static Expression let(
            Variable variable, Expression value, Expression body, Position at) {
        return element(
                new ListComprehension(variable, new ListLiteral(List.of(value)), null, body),
                0,
                at);
    }

    private static Expression element(Expression list, long index, Position at) {
        return new Subscript(list, new Literal(index), at);
    }

    private Expression shortest(ShortestPathPatternContext context, Position at) {
        var path = new Variable(patterns.variable(null, " path"), at);
        Pattern pattern = patterns.shortest(path.name(), context);
        List<Variable> ends =
                pattern.nodes().stream()
                        .map(each -> new Variable(each.variable(), each.position()))
                        .toList();
        if (ends.stream().anyMatch(each -> each.name().startsWith(" "))) {
            throw SourcePositions.unsupported(
                    context,
                    "Outside of MATCH, both end nodes must be bound variables. Find the two nodes with an earlier MATCH.");
        }
        var paths = new PatternComprehension(pattern, null, path);
        return unlessNull(
                ends, context.ALL_SHORTEST_PATHS() != null ? paths : element(paths, 0, at), at);
    }

    private Expression interpolated(ParserRuleContext context, Position at) {
        List<ParserRuleContext> parts = context.getRuleContexts(ParserRuleContext.class);
        if (parts.size() > ExpressionBuilder.OPERANDS_MAX) {
            throw SourcePositions.unsupported(
                    context,
                    "The string has too many parts (more than %,d). Split it into several interpolated strings."
                            .formatted(ExpressionBuilder.OPERANDS_MAX));
        }
        Expression text = new Literal("");
        for (ParserRuleContext part : parts) {
            ExpressionContext inner = part.getRuleContext(ExpressionContext.class, 0);
            String quoted = "'" + part.getText().replaceAll("(\\\\\\\\)|\\\\([{}])", "$1$2") + "'";
            text =
                    new BinaryOperation(
                            BinaryOperator.ADD,
                            text,
                            inner == null
                                    ? new Literal(Literals.text(quoted, at))
                                    : call("tostring", at, expressions.expression(inner)),
                            at);
        }
        return text;
    }
}
