package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.QuantifierKind;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.operator.EntityScan;
import dev.hedgerow.cypher.operator.RangeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sargable predicate (Selinger et al., SIGMOD 1979): it confines one property to ranges, given a
 * value that does not depend on the property's entity.
 *
 * @param property or one of the names in angle brackets that {@link EntityScan} defines
 * @param unless the bound says nothing where this is true, as in {@code $x IS NULL OR n.p = $x}
 */
public record Bound(
        String property, RangeKind kind, Expression value, @Nullable Expression unless) {
    private static final int ALTERNATIVES_MAX = 32;
    private static final Literal TRUE = new Literal(true);

    boolean isIdentity() {
        return EntityScan.isIdentity(property);
    }

    /**
     * The bounds that a condition implies for a variable, in disjunctive normal form: all bounds of
     * at least one list hold. An empty list says nothing.
     */
    static List<List<Bound>> implied(Expression condition, String variable) {
        var bounds = new ArrayList<Bound>();
        switch (condition) {
            case Comparison(List<Expression> terms, var operators, _)
                    when operators.equals(List.of(ComparisonOperator.EQUAL))
                            && terms.contains(TRUE)
                            && property(terms.get(1 - terms.indexOf(TRUE)), variable) == null -> {
                return implied(terms.get(1 - terms.indexOf(TRUE)), variable);
            }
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
            case UnaryOperation(var operator, Expression operand, _)
                    when operator == UnaryOperator.NOT -> {
                return impliedByNegation(operand, variable);
            }
            case CaseExpression(var subject, var branches, var otherwise) -> {
                return implied(disjunction(subject, branches, otherwise), variable);
            }
            case FunctionCall(String name, _, List<Expression> arguments, _)
                    when name.equals("coalesce")
                            && arguments.size() == 2
                            && isNeverTrue(arguments.getLast()) -> {
                return implied(arguments.getFirst(), variable);
            }
            case BinaryOperation(var operator, Expression left, Expression right, _) -> {
                switch (operator) {
                    case IN -> add(bounds, variable, left, RangeKind.IN, right);
                    case STARTS_WITH -> add(bounds, variable, left, RangeKind.PREFIX, right);
                    case OR -> {
                        return impliedByAny(PathPredicates.disjuncts(condition), variable);
                    }
                    case AND -> {
                        return and(implied(left, variable), implied(right, variable));
                    }
                    default -> {}
                }
            }
            case FunctionCall(String name, _, List<Expression> arguments, _)
                    when EntityScan.isLabels("<" + name + ">")
                            && EntityScan.IDENTITY.equals(identity(arguments.getFirst(), variable))
                            && isIndependent(arguments.getLast(), variable) ->
                    bounds.add(
                            new Bound(
                                    "<" + name + ">", RangeKind.EQUAL, arguments.getLast(), null));
            case Quantifier quantifier -> addMembership(bounds, variable, quantifier);
            default -> {}
        }
        return List.of(bounds);
    }

    /** {@code any(x IN list WHERE n.p = x)} */
    private static void addMembership(List<Bound> bounds, String variable, Quantifier quantifier) {
        if (quantifier
                        instanceof
                        Quantifier(
                                var kind,
                                Variable element,
                                Expression list,
                                Comparison(var terms, var operators, _))
                && kind == QuantifierKind.ANY
                && operators.equals(List.of(ComparisonOperator.EQUAL))
                && terms.contains(element)
                && !element.name().equals(variable)) {
            add(bounds, variable, terms.get(1 - terms.indexOf(element)), RangeKind.IN, list);
        }
    }

    /**
     * De Morgan's laws hold with null, too. {@code NOT a < b} is not {@code a >= b}, because of
     * NaN.
     */
    private static List<List<Bound>> impliedByNegation(Expression operand, String variable) {
        return switch (operand) {
            case Comparison(var terms, var operators, Position at)
                    when operators.equals(List.of(ComparisonOperator.NOT_EQUAL)) ->
                    implied(new Comparison(terms, List.of(ComparisonOperator.EQUAL), at), variable);
            case UnaryOperation(var operator, Expression inner, _)
                    when operator == UnaryOperator.NOT ->
                    implied(inner, variable);
            case BinaryOperation(var operator, Expression left, Expression right, Position at)
                    when operator == BinaryOperator.AND || operator == BinaryOperator.OR ->
                    implied(
                            new BinaryOperation(
                                    operator == BinaryOperator.AND
                                            ? BinaryOperator.OR
                                            : BinaryOperator.AND,
                                    new UnaryOperation(UnaryOperator.NOT, left, at),
                                    new UnaryOperation(UnaryOperator.NOT, right, at),
                                    at),
                            variable);
            default -> List.of(List.of());
        };
    }

    /** A condition that holds where a {@code CASE} is true, and perhaps elsewhere. */
    private static Expression disjunction(
            @Nullable Expression subject,
            List<CaseExpression.Branch> branches,
            @Nullable Expression otherwise) {
        Expression any = isNeverTrue(otherwise) ? null : otherwise;
        for (CaseExpression.Branch branch : branches) {
            if (!isNeverTrue(branch.result())) {
                Expression chosen =
                        subject == null
                                ? branch.condition()
                                : new Comparison(
                                        List.of(subject, branch.condition()),
                                        List.of(ComparisonOperator.EQUAL),
                                        Position.START);
                any =
                        either(
                                any,
                                new BinaryOperation(
                                        BinaryOperator.AND,
                                        chosen,
                                        branch.result(),
                                        Position.START));
            }
        }
        return any == null ? TRUE : any;
    }

    private static boolean isNeverTrue(@Nullable Expression value) {
        return value == null || (value instanceof Literal && !value.equals(TRUE));
    }

    static Expression either(@Nullable Expression left, Expression right) {
        return left == null
                ? right
                : new BinaryOperation(BinaryOperator.OR, left, right, Position.START);
    }

    /**
     * A disjunct that is decided before the seek, such as {@code $x IS NULL}, suspends the others.
     */
    private static List<List<Bound>> impliedByAny(List<Expression> disjuncts, String variable) {
        var all = new ArrayList<List<Bound>>();
        Expression guard = null;
        for (Expression disjunct : disjuncts) {
            if (isIndependent(disjunct, variable)) {
                guard = either(guard, disjunct);
            } else {
                all.addAll(implied(disjunct, variable));
            }
        }
        if (guard == null) {
            return or(all);
        }
        Expression unless = guard;
        var known = new HashSet<String>();
        all.forEach(list -> list.forEach(each -> known.addAll(ReferencedVariables.of(each.value))));
        if (all.isEmpty() || !known.containsAll(ReferencedVariables.of(unless))) {
            return List.of(List.of());
        }
        return or(all).stream()
                .map(list ->
                        list.stream()
                                .map(each ->
                                        new Bound(
                                                each.property,
                                                each.kind,
                                                each.value,
                                                either(each.unless, unless)))
                                .toList())
                .toList();
    }

    private static List<List<Bound>> or(List<List<Bound>> all) {
        for (Bound strict : all.size() == 2 ? all.getFirst() : List.<Bound>of()) {
            // keyset pagination: a < x OR (a = x AND …) is one range
            boolean below = strict.kind == RangeKind.BELOW;
            if ((below || strict.kind == RangeKind.ABOVE)
                    && strict.unless == null
                    && all.getLast()
                            .contains(
                                    new Bound(
                                            strict.property,
                                            RangeKind.EQUAL,
                                            strict.value,
                                            null))) {
                return List.of(
                        List.of(
                                new Bound(
                                        strict.property,
                                        below ? RangeKind.AT_MOST : RangeKind.AT_LEAST,
                                        strict.value,
                                        null)));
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
        if (kind == null) {
            return;
        }
        boolean isEquality = kind == RangeKind.EQUAL || kind == RangeKind.IN;
        Expression unless = null;
        Expression bound = value;
        if (value instanceof FunctionCall(String name, _, List<Expression> arguments, Position at)
                && name.equals("coalesce")
                && arguments.size() == 2) {
            // n.p = coalesce($x, n.p)
            if (!isIndependent(value, variable)) {
                bound = arguments.getFirst();
                unless = new UnaryOperation(UnaryOperator.IS_NULL, bound, at);
            }
        }
        if (!isIndependent(bound, variable)) {
            return;
        }
        String identity = isEquality ? identity(access, variable) : null;
        String property = identity != null ? identity : property(access, variable);
        if (property != null) {
            bounds.add(new Bound(property, kind, bound, unless));
        } else if (isEquality
                && unless == null
                && access instanceof ListLiteral(List<Expression> items)) {
            for (int i = 0; i < items.size(); i++) {
                add(bounds, variable, items.get(i), kind, element(value, kind, i));
            }
        }
    }

    /** What {@code [n.a, n.b] = value} or {@code [n.a, n.b] IN value} says about one element. */
    private static Expression element(Expression value, RangeKind kind, long index) {
        var tuple = new Variable("tuple", Position.START);
        var element =
                new Subscript(
                        kind == RangeKind.IN ? tuple : value, new Literal(index), Position.START);
        return kind == RangeKind.IN ? new ListComprehension(tuple, value, null, element) : element;
    }

    private static boolean isIndependent(Expression value, String variable) {
        return Collections.disjoint(
                ReferencedVariables.of(value),
                List.of(variable, ReferencedVariables.ALL, ReferencedVariables.RANDOM));
    }

    /**
     * What stands for the property if an expression identifies the entity of a variable, or null.
     */
    private static @Nullable String identity(Expression access, String variable) {
        List<Expression> entity = List.of(new Variable(variable, Position.START));
        if (access instanceof FunctionCall call && call.arguments().equals(entity)) {
            return switch (call.name()) {
                case "elementid" -> EntityScan.IDENTITY;
                case "id" -> EntityScan.NUMBER;
                default -> null;
            };
        }
        return entity.contains(access) ? EntityScan.IDENTITY : null;
    }

    /** The property of a variable that an expression reads, or null. */
    static @Nullable String property(Expression access, String variable) {
        return switch (access) {
            case PropertyAccess(Variable(String name, _), String property, _)
                    when name.equals(variable) && !property.startsWith("<") ->
                    property;
            case Subscript(Variable(String name, _), Literal(String property), _)
                    when name.equals(variable) && !property.startsWith("<") ->
                    property;
            default -> null;
        };
    }
}
