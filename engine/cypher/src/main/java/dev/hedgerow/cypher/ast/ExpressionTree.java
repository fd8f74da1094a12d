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
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.Reduce;
import dev.hedgerow.cypher.ast.Expression.Slice;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Searches expressions and replaces parts of them. Subqueries and patterns are not entered. */
public final class ExpressionTree {
    private ExpressionTree() {}

    /**
     * Replaces expressions, the outermost first.
     *
     * @param replacement returns null for an expression that stays; then its operands are visited
     */
    public static Expression replace(
            Expression expression, Function<Expression, @Nullable Expression> replacement) {
        Expression replaced = replacement.apply(expression);
        if (replaced != null) {
            return replaced;
        }
        Function<Expression, Expression> inner = each -> replace(each, replacement);
        return switch (expression) {
            case Literal _, Parameter _, Variable _, CountAll _ -> expression;
            case Subquery _, PatternComprehension _ -> expression;
            case PropertyAccess(Expression target, String property, Position at) ->
                    new PropertyAccess(inner.apply(target), property, at);
            case Subscript(Expression target, Expression index, Position at) ->
                    new Subscript(inner.apply(target), inner.apply(index), at);
            case Slice(Expression target, Expression from, Expression to) ->
                    new Slice(inner.apply(target), optional(from, inner), optional(to, inner));
            case FunctionCall(String name, boolean distinct, List<Expression> list, Position at) ->
                    new FunctionCall(name, distinct, all(list, inner), at);
            case ListLiteral(List<Expression> items) -> new ListLiteral(all(items, inner));
            case MapLiteral map -> entries(map, inner);
            case BinaryOperation(var operator, Expression left, Expression right, Position at) ->
                    new BinaryOperation(operator, inner.apply(left), inner.apply(right), at);
            case Comparison(List<Expression> terms, var operators, Position at) ->
                    new Comparison(all(terms, inner), operators, at);
            case UnaryOperation(var operator, Expression operand, Position at) ->
                    new UnaryOperation(operator, inner.apply(operand), at);
            case LabelPredicate(Expression target, LabelExpression labels, Position at) ->
                    new LabelPredicate(inner.apply(target), labels, at);
            case CaseExpression each -> branches(each, inner);
            case ListComprehension(Variable variable, Expression list, var where, var result) ->
                    new ListComprehension(
                            variable,
                            inner.apply(list),
                            optional(where, inner),
                            optional(result, inner));
            case Quantifier(var kind, Variable variable, Expression list, Expression where) ->
                    new Quantifier(kind, variable, inner.apply(list), optional(where, inner));
            case Reduce(Variable sum, Expression initial, Variable each, var list, var step) ->
                    new Reduce(
                            sum, inner.apply(initial), each, inner.apply(list), inner.apply(step));
            case MapProjection projection -> items(projection, inner);
        };
    }

    /** The variables that an expression uses, without those that its list expressions introduce. */
    public static Set<String> outerVariables(Expression expression) {
        var names = new HashSet<String>();
        LocalVariables.addOuter(expression, names);
        return names;
    }

    /** The direct parts of an expression. */
    public static List<Expression> operands(Expression expression) {
        var operands = new ArrayList<Expression>();
        var _ = hasOperand(expression, each -> !operands.add(each));
        return operands;
    }

    /** Whether the expression or a part of it satisfies the condition. */
    public static boolean contains(
            @Nullable Expression expression, Predicate<Expression> condition) {
        return expression != null
                && (condition.test(expression)
                        || hasOperand(expression, each -> contains(each, condition)));
    }

    private static boolean hasOperand(Expression expression, Predicate<Expression> condition) {
        return switch (expression) {
            case Literal _, Parameter _, Variable _, CountAll _ -> false;
            case Subquery _, PatternComprehension _ -> false;
            case PropertyAccess(Expression target, _, _) -> condition.test(target);
            case Subscript(Expression target, Expression index, _) ->
                    condition.test(target) || condition.test(index);
            case Slice(Expression target, Expression from, Expression to) ->
                    condition.test(target) || test(from, condition) || test(to, condition);
            case FunctionCall call -> any(call.arguments(), condition);
            case ListLiteral(List<Expression> items) -> any(items, condition);
            case MapLiteral map -> any(map.entries().values(), condition);
            case BinaryOperation(_, Expression left, Expression right, _) ->
                    condition.test(left) || condition.test(right);
            case Comparison comparison -> any(comparison.terms(), condition);
            case UnaryOperation(_, Expression operand, _) -> condition.test(operand);
            case LabelPredicate(Expression target, _, _) -> condition.test(target);
            case CaseExpression cases ->
                    test(cases.subject(), condition)
                            || cases.branches().stream()
                                    .anyMatch(each ->
                                            condition.test(each.condition())
                                                    || condition.test(each.result()))
                            || test(cases.otherwise(), condition);
            case ListComprehension(_, Expression list, var where, var result) ->
                    condition.test(list) || test(where, condition) || test(result, condition);
            case Quantifier(_, _, Expression list, Expression where) ->
                    condition.test(list) || test(where, condition);
            case Reduce reduce ->
                    any(List.of(reduce.initial(), reduce.list(), reduce.step()), condition);
            case MapProjection projection ->
                    condition.test(projection.target())
                            || projection.items().stream()
                                    .anyMatch(each ->
                                            each instanceof MapProjection.Entry entry
                                                    && condition.test(entry.value()));
        };
    }

    private static boolean test(@Nullable Expression operand, Predicate<Expression> condition) {
        return operand != null && condition.test(operand);
    }

    private static boolean any(Collection<Expression> operands, Predicate<Expression> condition) {
        for (Expression operand : operands) {
            if (condition.test(operand)) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable Expression optional(
            @Nullable Expression expression, Function<Expression, Expression> inner) {
        return expression == null ? null : inner.apply(expression);
    }

    private static List<Expression> all(
            List<Expression> expressions, Function<Expression, Expression> inner) {
        return expressions.stream().map(inner).toList();
    }

    private static Expression entries(MapLiteral map, Function<Expression, Expression> inner) {
        var entries = new LinkedHashMap<String, Expression>();
        map.entries().forEach((key, value) -> entries.put(key, inner.apply(value)));
        return new MapLiteral(entries);
    }

    private static Expression branches(
            CaseExpression expression, Function<Expression, Expression> inner) {
        return new CaseExpression(
                optional(expression.subject(), inner),
                expression.branches().stream()
                        .map(each ->
                                new CaseExpression.Branch(
                                        inner.apply(each.condition()), inner.apply(each.result())))
                        .toList(),
                optional(expression.otherwise(), inner));
    }

    private static Expression items(
            MapProjection projection, Function<Expression, Expression> inner) {
        Expression target = inner.apply(projection.target());
        return new MapProjection(
                target instanceof Variable variable ? variable : projection.target(),
                projection.items().stream()
                        .map(each ->
                                each instanceof MapProjection.Entry(String key, Expression value)
                                        ? new MapProjection.Entry(key, inner.apply(value))
                                        : each)
                        .toList());
    }
}
