package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.QuantifierKind;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.operator.RangeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sargable predicate (Selinger et al., SIGMOD 1979): it confines one property to ranges, given a
 * value that does not depend on the property's entity.
 */
public record Bound(String property, RangeKind kind, Expression value) {
    private static final int ALTERNATIVES_MAX = 32;

    /**
     * The bounds that a condition implies for a variable, in disjunctive normal form: all bounds of
     * at least one list hold. An empty list says nothing.
     */
    static List<List<Bound>> implied(Expression condition, String variable) {
        var bounds = new ArrayList<Bound>();
        switch (condition) {
            case Comparison(List<Expression> terms, var operators, _) -> {
                for (int i = 0; i < operators.size(); i++) {
                    add(bounds, variable, terms.get(i), kind(operators.get(i)), terms.get(i + 1));
                    add(
                            bounds,
                            variable,
                            terms.get(i + 1),
                            kind(operators.get(i).swapped()),
                            terms.get(i));
                }
            }
            case UnaryOperation(var operator, Comparison(var terms, var operators, Position at), _)
                    when operator == UnaryOperator.NOT
                            && operators.equals(List.of(ComparisonOperator.NOT_EQUAL)) -> {
                return implied(
                        new Comparison(terms, List.of(ComparisonOperator.EQUAL), at), variable);
            }
            case BinaryOperation(var operator, Expression left, Expression right, _) -> {
                switch (operator) {
                    case IN -> add(bounds, variable, left, RangeKind.IN, right);
                    case STARTS_WITH -> add(bounds, variable, left, RangeKind.PREFIX, right);
                    case OR -> {
                        return or(implied(left, variable), implied(right, variable));
                    }
                    case AND -> {
                        return and(implied(left, variable), implied(right, variable));
                    }
                    default -> {}
                }
            }
            case Quantifier(
                            var kind,
                            Variable element,
                            Expression list,
                            Comparison(var terms, var operators, _))
                    when kind == QuantifierKind.ANY
                            && operators.equals(List.of(ComparisonOperator.EQUAL))
                            && terms.contains(element)
                            && !element.name().equals(variable) ->
                    add(
                            bounds,
                            variable,
                            terms.get(1 - terms.indexOf(element)),
                            RangeKind.IN,
                            list);
            default -> {}
        }
        return List.of(bounds);
    }

    private static List<List<Bound>> or(List<List<Bound>> left, List<List<Bound>> right) {
        List<List<Bound>> all = Stream.concat(left.stream(), right.stream()).toList();
        for (Bound strict : all.size() == 2 ? all.getFirst() : List.<Bound>of()) {
            // keyset pagination: a < x OR (a = x AND …) is one range
            boolean below = strict.kind == RangeKind.BELOW;
            if ((below || strict.kind == RangeKind.ABOVE)
                    && all.getLast()
                            .contains(new Bound(strict.property, RangeKind.EQUAL, strict.value))) {
                return List.of(
                        List.of(
                                new Bound(
                                        strict.property,
                                        below ? RangeKind.AT_MOST : RangeKind.AT_LEAST,
                                        strict.value)));
            }
        }
        return all.size() > ALTERNATIVES_MAX || all.contains(List.<Bound>of())
                ? List.of(List.of())
                : all;
    }

    /** Both; if that gives too many alternatives, only the first. */
    static List<List<Bound>> and(List<List<Bound>> left, List<List<Bound>> right) {
        if (left.size() * right.size() > ALTERNATIVES_MAX) {
            return left;
        }
        return left.stream()
                .flatMap(first ->
                        right.stream()
                                .map(second ->
                                        Stream.concat(first.stream(), second.stream()).toList()))
                .toList();
    }

    private static @Nullable RangeKind kind(ComparisonOperator operator) {
        return switch (operator) {
            case EQUAL -> RangeKind.EQUAL;
            case LESS -> RangeKind.BELOW;
            case LESS_OR_EQUAL -> RangeKind.AT_MOST;
            case GREATER -> RangeKind.ABOVE;
            case GREATER_OR_EQUAL -> RangeKind.AT_LEAST;
            case NOT_EQUAL -> null;
        };
    }

    private static void add(
            List<Bound> bounds,
            String variable,
            Expression access,
            @Nullable RangeKind kind,
            Expression value) {
        String property = property(access, variable);
        if (property == null || kind == null) {
            return;
        }
        Set<String> names = ReferencedVariables.of(value);
        if (Collections.disjoint(
                names, List.of(variable, ReferencedVariables.ALL, ReferencedVariables.RANDOM))) {
            bounds.add(new Bound(property, kind, value));
        }
    }

    /** The property of a variable that an expression reads, or null. */
    static @Nullable String property(Expression access, String variable) {
        return switch (access) {
            case PropertyAccess(Variable(String name, _), String property, _)
                    when name.equals(variable) ->
                    property;
            case Subscript(Variable(String name, _), Literal(String property), _)
                    when name.equals(variable) ->
                    property;
            default -> null;
        };
    }
}
