package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies predicates of later clauses into the {@code MATCH} that binds their variables, where they
 * can start a seek: through {@code WITH} and its aliases, {@code UNWIND} and {@code OPTIONAL
 * MATCH}. The original stays. A null-rejecting predicate makes an {@code OPTIONAL MATCH} an inner
 * join (Galindo-Legaria and Rosenthal, "Outerjoin Simplification and Reordering", TODS 1997).
 */
public final class PredicatePushdown {
    private static final int PREDICATES_MAX = 64;

    private PredicatePushdown() {}

    /**
     * Rewrites the clauses of a query.
     *
     * @param isOuter whether a variable has a value before the first clause
     */
    public static List<Clause> apply(
            List<Clause> clauses, Predicate<String> isOuter, Budget budget) {
        var result = new ArrayList<>(clauses);
        List<Expression> pushed = List.of();
        for (int at = TotalPredicates.firstDeletion(clauses) - 1; at >= 0; at--) {
            budget.step(PREDICATES_MAX);
            switch (clauses.get(at)) {
                case Clause.With with -> pushed = through(with, pushed);
                case Clause.Unwind(_, Variable element) ->
                        pushed = without(pushed, element.name()::equals);
                case Match match -> {
                    if (pushed.isEmpty() && at == 0) {
                        continue;
                    }
                    var before = new Earlier(clauses.subList(0, at), isOuter, budget);
                    Match narrowed = into(match, pushed, before);
                    result.set(at, narrowed);
                    pushed =
                            without(
                                    narrowed.optional() ? pushed : plus(pushed, narrowed),
                                    name -> !before.binds(name));
                }
                default -> pushed = List.of();
            }
        }
        return result;
    }

    /** The clauses before some clause. */
    private record Earlier(List<Clause> clauses, Predicate<String> isOuter, Budget budget) {
        /** Whether a variable certainly has a value after them. */
        boolean binds(String name) {
            for (Clause clause : clauses.reversed()) {
                budget.step();
                switch (clause) {
                    case Match match when names(match).contains(name) -> {
                        return true;
                    }
                    case Clause.Unwind(_, Variable element) when element.name().equals(name) -> {
                        return true;
                    }
                    case Clause.With(Projection projection, _)
                            when item(projection, name) != null || !projection.all() -> {
                        return item(projection, name) != null;
                    }
                    default -> {}
                }
            }
            return false;
        }

        /** Whether a variable certainly has none. */
        boolean lacks(String name) {
            budget.step(clauses.size());
            return !binds(name)
                    && !isOuter.test(name)
                    && clauses.stream()
                            .allMatch(each ->
                                    each instanceof Match
                                            || each instanceof Clause.With
                                            || each instanceof Clause.Unwind);
        }
    }

    private static Set<String> names(Match match) {
        return match.patterns().stream().flatMap(Pattern::variables).collect(Collectors.toSet());
    }

    private static @Nullable Expression item(Projection projection, String name) {
        return projection.items().stream()
                .filter(each -> each.name().equals(name))
                .map(Projection.Item::expression)
                .findFirst()
                .orElse(null);
    }

    private static List<Expression> without(
            List<Expression> predicates, Predicate<String> variable) {
        return predicates.stream()
                .filter(each -> ReferencedVariables.of(each).stream().noneMatch(variable))
                .toList();
    }

    private static List<Expression> plus(List<Expression> pushed, Match match) {
        if (TotalPredicates.guardsConstants(match.where())) {
            return List.of();
        }
        var all = new ArrayList<>(pushed);
        all.addAll(PathPredicates.conjuncts(match.where()));
        for (Pattern pattern : match.patterns()) {
            pattern.nodes()
                    .forEach(node ->
                            all.addAll(
                                    QueryGraph.conditions(
                                            node.variable(), node.properties(), null)));
        }
        return candidates(all.stream());
    }

    private static List<Expression> candidates(Stream<Expression> predicates) {
        return predicates
                .filter(each -> TotalPredicates.test(each, _ -> true))
                .distinct()
                .limit(PREDICATES_MAX)
                .toList();
    }

    /** The predicates on the rows before a projection. {@code SKIP} and {@code LIMIT} stop them. */
    private static List<Expression> through(Clause.With with, List<Expression> pushed) {
        Projection projection = with.projection();
        if (projection.skip() != null
                || projection.limit() != null
                || TotalPredicates.guardsConstants(with.where())) {
            return List.of();
        }
        Stream<Expression> own =
                candidates(PathPredicates.conjuncts(with.where()).stream()).stream()
                        .map(projection::renamed);
        return candidates(
                Stream.concat(own, pushed.stream())
                        .filter(each ->
                                ReferencedVariables.of(each).stream()
                                        .allMatch(name -> isCopy(item(projection, name))))
                        .map(each ->
                                ExpressionTree.replace(
                                        each,
                                        part ->
                                                part instanceof Variable(String name, _)
                                                        ? item(projection, name)
                                                        : null)));
    }

    /** Whether a column only renames a variable or a property. */
    private static boolean isCopy(@Nullable Expression item) {
        return item == null
                || item instanceof Variable
                || item instanceof Parameter
                || item instanceof Literal
                || item instanceof PropertyAccess(Variable _, _, _);
    }

    private static Match into(Match match, List<Expression> pushed, Earlier before) {
        Set<String> names = names(match);
        var entities = new HashSet<String>();
        for (Pattern pattern : match.patterns()) {
            pattern.nodes().forEach(each -> entities.add(each.variable()));
            pattern.relationships().stream()
                    .filter(each -> each.length() == null && !pattern.isSelected())
                    .forEach(each -> entities.add(each.variable()));
        }
        List<Expression> taken =
                without(
                                pushed,
                                name ->
                                        names.contains(name)
                                                ? !entities.contains(name)
                                                : !before.binds(name))
                        .stream()
                        .filter(each -> TotalPredicates.test(each, entities::contains))
                        .filter(each -> !ReferencedVariables.among(each, entities).isEmpty())
                        .toList();
        boolean inner =
                !match.optional()
                        || taken.stream()
                                .anyMatch(each ->
                                        rejectsNull(
                                                each,
                                                name ->
                                                        entities.contains(name)
                                                                && before.lacks(name)));
        if (!inner) {
            return match;
        }
        Expression where = match.where();
        for (Expression each : taken) {
            where =
                    where == null
                            ? each
                            : new BinaryOperation(
                                    BinaryOperator.AND, where, each, match.position());
        }
        return new Match(false, match.patterns(), where, match.position());
    }

    /** Whether a predicate is not true if one of some variables is null. */
    private static boolean rejectsNull(Expression predicate, Predicate<String> variables) {
        Predicate<Expression> isNull =
                each ->
                        (each instanceof PropertyAccess access ? access.target() : each)
                                        instanceof Variable(String name, _)
                                && variables.test(name);
        return switch (predicate) {
            case Comparison comparison -> comparison.terms().stream().anyMatch(isNull);
            case UnaryOperation(var operator, Expression operand, _) ->
                    operator == UnaryOperator.IS_NOT_NULL && isNull.test(operand);
            case BinaryOperation(var operator, Expression left, _, _) ->
                    !operator.isLogical() && isNull.test(left);
            default -> false;
        };
    }
}
