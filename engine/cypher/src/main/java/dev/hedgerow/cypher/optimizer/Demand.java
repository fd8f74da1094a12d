package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.CountAll;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.semantic.Aggregates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the consumer of a pattern's matches needs of them.
 *
 * @param variables those whose values it reads; no matter for {@link Kind#ROWS}
 * @param top its order and limit, if an index could provide that order
 */
public record Demand(Kind kind, Set<String> variables, @Nullable Top top) {
    public static final Demand ROWS = new Demand(Kind.ROWS, Set.of(), null);

    /** Assumed for a {@code SKIP} or {@code LIMIT} that is a parameter. */
    private static final double PAGE = 100;

    /** How duplicates matter. */
    public enum Kind {
        /** It reads each row. */
        ROWS,
        /** It needs only the number of equal rows. */
        COUNTS,
        /** It ignores duplicates. */
        DISTINCT
    }

    /** The first so many rows in the order of a property. */
    public record Top(String variable, String property, boolean descending, double rows) {}

    /** The demand of {@code WITH} or {@code RETURN}. */
    public static Demand of(Projection projection) {
        var expressions = new ArrayList<Expression>();
        projection.items().forEach(each -> expressions.add(each.expression()));
        projection.order().forEach(each -> expressions.add(each.expression()));
        var aggregates = new ArrayList<Expression>();
        var variables = new HashSet<String>();
        for (Expression expression : expressions) {
            Expression read =
                    ExpressionTree.replace(
                            expression,
                            each -> {
                                if (Aggregates.isAggregate(each)) {
                                    aggregates.add(each);
                                }
                                // a variable of the pattern is never null, so this counts rows
                                return isCount(each)
                                                && each instanceof FunctionCall call
                                                && call.arguments().getFirst() instanceof Variable
                                        ? new CountAll()
                                        : null;
                            });
            variables.addAll(ReferencedVariables.of(read));
        }
        if (aggregates.isEmpty() && !projection.distinct()) {
            return new Demand(Kind.ROWS, Set.of(), top(projection));
        }
        return projection.all() || variables.contains(ReferencedVariables.ALL)
                ? ROWS
                : new Demand(kind(aggregates), variables, null);
    }

    /** The same for a pattern that is matched for many rows, which no index orders together. */
    public Demand unordered() {
        return new Demand(kind, variables, null);
    }

    /** What some aggregates need. */
    public static Kind kind(Collection<Expression> aggregates) {
        Predicate<Expression> ignoresDuplicates =
                each ->
                        each instanceof FunctionCall call
                                && (call.distinct()
                                        || call.name().equals("min")
                                        || call.name().equals("max"));
        if (aggregates.stream().allMatch(ignoresDuplicates)) {
            return Kind.DISTINCT;
        }
        return aggregates.stream().allMatch(ignoresDuplicates.or(Demand::isCount))
                ? Kind.COUNTS
                : Kind.ROWS;
    }

    private static boolean isCount(Expression aggregate) {
        return aggregate instanceof CountAll
                || (aggregate instanceof FunctionCall call
                        && call.name().equals("count")
                        && !call.distinct());
    }

    private static @Nullable Top top(Projection projection) {
        if (projection.order().isEmpty() || projection.limit() == null) {
            return null;
        }
        Projection.SortItem first = projection.order().getFirst();
        Expression key =
                ExpressionTree.replace(
                        projection.renamed(first.expression()),
                        part ->
                                projection.items().stream()
                                        .filter(item ->
                                                part instanceof Variable(String name, _)
                                                        && item.name().equals(name))
                                        .map(Projection.Item::expression)
                                        .findFirst()
                                        .orElse(null));
        return key instanceof PropertyAccess(Variable(String name, _), String property, _)
                ? new Top(
                        name,
                        property,
                        first.descending(),
                        rows(projection.skip()) + rows(projection.limit()))
                : null;
    }

    /** About the value of a {@code SKIP} or {@code LIMIT}. */
    public static double rows(@Nullable Expression count) {
        return count == null
                ? 0
                : count instanceof Literal(Long value) ? Math.max(0, value.doubleValue()) : PAGE;
    }
}
