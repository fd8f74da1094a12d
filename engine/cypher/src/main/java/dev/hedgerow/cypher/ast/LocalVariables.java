package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.Reduce;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Variable;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The variables that list comprehensions, quantifiers and {@code reduce} introduce. One can have
 * the name of an outer variable. A projection replaces outer expressions by columns, and must not
 * replace these.
 */
final class LocalVariables {
    private LocalVariables() {}

    /** Adds the names of the outer variables that an expression uses. */
    static void addOuter(Expression expression, Set<String> names) {
        addOuter(expression, Set.of(), names);
    }

    private static void addOuter(
            @Nullable Expression expression, Set<String> local, Set<String> names) {
        if (expression == null) {
            return;
        }
        var _ =
                ExpressionTree.replace(
                        expression,
                        each -> {
                            switch (each) {
                                case Variable(String name, _) -> {
                                    if (!local.contains(name)) {
                                        names.add(name);
                                    }
                                }
                                case ListComprehension(
                                                var own,
                                                var list,
                                                var where,
                                                var result) -> {
                                    addOuter(list, local, names);
                                    addOuter(where, with(local, own), names);
                                    addOuter(result, with(local, own), names);
                                }
                                case Quantifier(_, var own, var list, var where) -> {
                                    addOuter(list, local, names);
                                    addOuter(where, with(local, own), names);
                                }
                                case Reduce(var sum, var initial, var own, var list, var step) -> {
                                    addOuter(initial, local, names);
                                    addOuter(list, local, names);
                                    addOuter(step, with(local, sum, own), names);
                                }
                                default -> {
                                    return null;
                                }
                            }
                            return each;
                        });
    }

    private static Set<String> with(Set<String> names, Variable... more) {
        var all = new HashSet<>(names);
        for (Variable each : more) {
            all.add(each.name());
        }
        return all;
    }

    /** Whether an expression introduces variables. */
    static boolean isIn(Expression expression) {
        return ExpressionTree.contains(
                expression,
                each ->
                        each instanceof ListComprehension
                                || each instanceof Quantifier
                                || each instanceof Reduce);
    }

    /**
     * Gives local variables another name, which no variable of a query can have.
     *
     * @param outer whether an outer variable or a column has the name
     */
    static Expression renamed(Expression expression, Predicate<String> outer) {
        return ExpressionTree.replace(
                expression,
                each ->
                        switch (each) {
                            case ListComprehension(var own, var list, var where, var result)
                                    when outer.test(own.name()) && !hasSubquery(where, result) ->
                                    new ListComprehension(
                                            fresh(own),
                                            renamed(list, outer),
                                            replaced(where, outer, own),
                                            replaced(result, outer, own));
                            case Quantifier(var kind, var own, var list, var where)
                                    when outer.test(own.name()) && !hasSubquery(where) ->
                                    new Quantifier(
                                            kind,
                                            fresh(own),
                                            renamed(list, outer),
                                            replaced(where, outer, own));
                            case Reduce(var sum, var initial, var own, var list, var step)
                                    when (outer.test(sum.name()) || outer.test(own.name()))
                                            && !hasSubquery(step) ->
                                    new Reduce(
                                            fresh(sum),
                                            renamed(initial, outer),
                                            fresh(own),
                                            renamed(list, outer),
                                            Objects.requireNonNull(
                                                    replaced(step, outer, sum, own)));
                            default -> null;
                        });
    }

    /** Subqueries keep their names, so the variables that they use keep theirs. */
    private static boolean hasSubquery(@Nullable Expression... expressions) {
        return Stream.of(expressions)
                .anyMatch(expression ->
                        ExpressionTree.contains(
                                expression,
                                each ->
                                        each instanceof Subquery
                                                || each instanceof PatternComprehension));
    }

    private static Variable fresh(Variable variable) {
        return new Variable(" " + variable.name(), variable.position());
    }

    /** The expression with other names for these variables. */
    private static @Nullable Expression replaced(
            @Nullable Expression expression, Predicate<String> outer, Variable... variables) {
        if (expression == null) {
            return null;
        }
        Set<String> names = with(Set.of(), variables);
        // an inner variable with one of these names gets its own name first
        return ExpressionTree.replace(
                renamed(expression, outer.or(names::contains)),
                each ->
                        each instanceof Variable variable && names.contains(variable.name())
                                ? fresh(variable)
                                : null);
    }
}
