package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.Reduce;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Projection.Item;
import dev.hedgerow.cypher.ast.Projection.SortItem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks {@code WITH} and {@code RETURN}. */
final class ProjectionAnalyzer {
    private final ExpressionAnalyzer expressions;

    ProjectionAnalyzer(ExpressionAnalyzer expressions) {
        this.expressions = expressions;
    }

    /**
     * Checks the projection and returns its columns; afterwards only they and the imports exist.
     */
    List<String> check(Projection projection, @Nullable Expression where, Variables variables) {
        boolean grouped = projection.items().stream().anyMatch(each -> isGrouped(each));
        var keys = new ArrayList<Expression>();
        projection.items().stream()
                .map(Item::expression)
                .filter(each -> !Aggregates.isIn(each))
                .forEach(keys::add);
        variables.imports().forEach(name -> keys.add(new Variable(name, projection.position())));
        var names =
                new LinkedHashSet<>(
                        projection.all()
                                ? variables.names().stream().sorted().toList()
                                : List.<String>of());
        projection.items().forEach(each -> names.add(each.name()));
        Variables columns = columns(projection, variables, keys);
        projection
                .order()
                .forEach(each -> expressions.coercions().noteRepeatedColumns(each.expression()));
        if (where != null) {
            expressions.coercions().noteRepeatedColumns(where);
        }
        Variables visible = columns.copy();
        if (!grouped && !projection.distinct()) {
            visible.addMissing(variables);
        }
        for (SortItem item : projection.order()) {
            order(projection, item.expression(), grouped, keys, visible, variables);
        }
        count(projection.skip(), "SKIP");
        count(projection.limit(), "LIMIT");
        if (where != null) {
            expressions.checkCondition(projection.renamed(where), visible);
        }
        variables.replaceBy(columns);
        return List.copyOf(names);
    }

    private static boolean isGrouped(Item item) {
        return Aggregates.isIn(item.expression());
    }

    private Variables columns(Projection projection, Variables variables, List<Expression> keys) {
        Variables columns = variables.onlyImports();
        var names = new HashSet<String>();
        if (projection.all()) {
            for (String name : variables.names().stream().sorted().toList()) {
                columns.put(name, variables.type(new Variable(name, projection.position())));
                columns.narrow(name, variables.shape(name));
                names.add(name);
            }
        }
        for (Item item : projection.items()) {
            expressions.check(item.expression(), variables);
            if (variables.isImported(item.name())
                    && !item.expression().equals(new Variable(item.name(), item.position()))) {
                throw CypherError.VARIABLE_ALREADY_BOUND.at(
                        item.position(),
                        "'%s' is a variable of the outer query. Choose another name."
                                .formatted(item.name()));
            }
            if (isGrouped(item)) {
                checkGrouped(item.expression(), keys);
            }
            if (!names.add(item.name()) && !projection.all()) {
                throw CypherError.COLUMN_NAME_CONFLICT.at(
                        item.position(),
                        "Two columns have the name '%s'. Use AS.".formatted(item.name()));
            }
            columns.put(item.name(), expressions.type(item.expression(), variables));
            columns.narrow(item.name(), expressions.shapes().of(item.expression(), variables));
        }
        return columns;
    }

    private void order(
            Projection projection,
            Expression expression,
            boolean grouped,
            List<Expression> keys,
            Variables visible,
            Variables variables) {
        Expression renamed = projection.renamed(expression, Aggregates::isAggregate);
        boolean projected =
                projection.items().stream().anyMatch(each -> each.expression().equals(expression));
        if (grouped && !projected && Aggregates.isIn(expression)) {
            var allowed = new ArrayList<Expression>(keys);
            for (Item item : projection.items()) {
                allowed.add(new Variable(item.name(), item.position()));
            }
            checkGrouped(expression, allowed);
        }
        if (projection.distinct() && Aggregates.isIn(renamed)) {
            throw CypherError.INVALID_AGGREGATION.at(
                    ExpressionPositions.of(expression),
                    "After DISTINCT, ORDER BY can only use the projected columns.");
        }
        if (!grouped && Aggregates.isIn(renamed)) {
            throw CypherError.INVALID_AGGREGATION.at(
                    ExpressionPositions.of(expression),
                    "ORDER BY can only use aggregates if its WITH or RETURN also does. Add the aggregate there as a column.");
        }
        Expression rest =
                ExpressionTree.replace(
                        renamed,
                        each -> {
                            if (!Aggregates.isAggregate(each)) {
                                return null;
                            }
                            // it is computed before the projection
                            expressions.check(each, variables);
                            if (!isProjected(each, projection)) {
                                expressions.check(each, visible);
                            }
                            return new Literal(null);
                        });
        expressions.check(rest, visible);
    }

    private static boolean isProjected(Expression aggregate, Projection projection) {
        return projection.items().stream()
                .anyMatch(item -> ExpressionTree.contains(item.expression(), aggregate::equals));
    }

    /** Outside of aggregates, an expression can only use what the rows are grouped by. */
    private static void checkGrouped(@Nullable Expression expression, List<Expression> keys) {
        if (expression == null) {
            return;
        }
        var _ =
                ExpressionTree.replace(
                        expression,
                        each -> {
                            boolean simple =
                                    each instanceof Variable || each instanceof PropertyAccess;
                            if ((simple && keys.contains(each))
                                    || Aggregates.isAggregate(each)
                                    || checkWithOwnVariables(each, keys)) {
                                return each;
                            }
                            if (each instanceof Variable(String name, var position)) {
                                throw CypherError.AMBIGUOUS_AGGREGATION_EXPRESSION.at(
                                        position,
                                        "'%s' is used next to an aggregate, so it must also be a grouping key. Add it as a separate column of the WITH or RETURN."
                                                .formatted(name));
                            }
                            return null;
                        });
    }

    /** Checks an expression that introduces variables; returns false for all others. */
    private static boolean checkWithOwnVariables(Expression expression, List<Expression> keys) {
        switch (expression) {
            case ListComprehension(var variable, var list, var where, var result) -> {
                checkGrouped(list, keys);
                checkGrouped(where, with(keys, variable));
                checkGrouped(result, with(keys, variable));
            }
            case Quantifier(_, var variable, var list, var where) -> {
                checkGrouped(list, keys);
                checkGrouped(where, with(keys, variable));
            }
            case Reduce(var sum, var initial, var variable, var list, var step) -> {
                checkGrouped(initial, keys);
                checkGrouped(list, keys);
                checkGrouped(step, with(keys, sum, variable));
            }
            case Subquery _, PatternComprehension _ -> {}
            default -> {
                return false;
            }
        }
        return true;
    }

    private static List<Expression> with(List<Expression> keys, Variable... variables) {
        var all = new ArrayList<>(keys);
        all.addAll(List.of(variables));
        return all;
    }

    private void count(@Nullable Expression expression, String clause) {
        if (expression == null) {
            return;
        }
        if (ExpressionAnalyzer.usesVariables(expression)) {
            throw CypherError.NON_CONSTANT_EXPRESSION.at(
                    ExpressionPositions.of(expression),
                    "%s cannot use variables.".formatted(clause));
        }
        if (Aggregates.isIn(expression)) {
            throw CypherError.INVALID_AGGREGATION.at(
                    ExpressionPositions.of(expression),
                    "%s cannot use aggregates.".formatted(clause));
        }
        expressions.check(expression, new Variables());
        if (expression instanceof Literal(Object value)) {
            if (!(value instanceof Long number)) {
                throw CypherError.INVALID_ARGUMENT_TYPE.at(
                        ExpressionPositions.of(expression),
                        "%s needs an integer.".formatted(clause));
            }
            if (number < 0) {
                throw CypherError.NEGATIVE_INTEGER_ARGUMENT.at(
                        ExpressionPositions.of(expression),
                        "%s does not accept a negative number.".formatted(clause));
            }
        }
    }
}
