package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Projection.Item;
import dev.hedgerow.cypher.ast.Projection.SortItem;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Distinct;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.operator.Limit;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.operator.Sort;
import dev.hedgerow.cypher.optimizer.Demand;
import dev.hedgerow.cypher.semantic.Aggregates;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plans {@code WITH} and {@code RETURN}. */
final class ProjectionPlanner {
    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final List<Step> steps;

    /**
     * @param steps gets the steps of the projection
     */
    ProjectionPlanner(PlanContext context, ExpressionCompiler expressions, List<Step> steps) {
        this.context = context;
        this.expressions = expressions;
        this.steps = steps;
    }

    /**
     * Plans a projection and returns its columns, without the imports of the subquery.
     *
     * @param isPresorted whether the rows come in the order of the first sort key
     */
    Scope plan(
            Projection projection, @Nullable Expression where, Scope scope, boolean isPresorted) {
        boolean grouped =
                projection.items().stream().anyMatch(each -> Aggregates.isIn(each.expression()));
        AggregationPlanner grouping =
                grouped ? new AggregationPlanner(context, expressions, scope) : null;
        var rewritten = new ArrayList<Expression>();
        if (grouping != null) {
            grouping.groupByNodes(projection.items().stream().map(Item::expression).toList());
            if (projection.all()) {
                scope.visible()
                        .keySet()
                        .forEach(name -> grouping.addKey(new Variable(name, Position.START)));
            }
            projection.items().forEach(each -> grouping.addKey(each.expression()));
            projection.items().forEach(each -> rewritten.add(grouping.rewrite(each.expression())));
        } else {
            projection.items().forEach(each -> rewritten.add(each.expression()));
        }
        var sorted = new ArrayList<Expression>();
        for (SortItem item : projection.order()) {
            Expression renamed = projection.renamed(item.expression(), Aggregates::isAggregate);
            sorted.add(
                    grouping == null ? renamed : grouping.rewrite(renamed, projection::isColumn));
        }
        Scope source = grouping == null ? scope : grouping.plan(steps);
        var assignments = new ArrayList<SlotAssignment>();
        Scope columns = columns(projection, rewritten, scope, source, assignments);
        Scope others = grouping == null ? source : source.internal();
        // Groups are distinct already, and their sort can need grouping keys that are no columns.
        boolean deduplicates = projection.distinct() && grouping == null;
        Scope visible = (deduplicates ? scope.onlyImports() : others).withAll(columns);
        if (deduplicates) {
            project(assignments);
            var distinct = new Distinct(List.copyOf(columns.visible().values()));
            boolean stopsEarly = projection.limit() != null && projection.order().isEmpty();
            var _ =
                    new EagerAggregation(context, Demand.Kind.DISTINCT, !stopsEarly)
                            .rewrite(steps, distinct.reads());
            steps.add(distinct);
            assignments.clear();
        }
        sort(projection, sorted, visible, assignments, isPresorted);
        if (where != null) {
            steps.add(new Filter(expressions.condition(projection.renamed(where), visible)));
        }
        return columns;
    }

    private void project(List<SlotAssignment> assignments) {
        if (!assignments.isEmpty()) {
            steps.add(new Project(assignments));
        }
    }

    private Scope columns(
            Projection projection,
            List<Expression> rewritten,
            Scope scope,
            Scope source,
            List<SlotAssignment> assignments) {
        var columns = new LinkedHashMap<String, Slot>();
        if (projection.all()) {
            columns.putAll(new TreeMap<>(scope.visible()));
        }
        for (int i = 0; i < rewritten.size(); i++) {
            Item item = projection.items().get(i);
            columns.put(item.name(), slot(rewritten.get(i), source, assignments));
        }
        context.budget().step(columns.size());
        return Scope.of(columns);
    }

    /** The slot of a variable, or a new one that an assignment sets. */
    private Slot slot(Expression expression, Scope source, List<SlotAssignment> assignments) {
        if (expression instanceof Variable(String name, _)) {
            return source.slot(name);
        }
        Slot slot = context.slot(Slot.Kind.VALUE);
        assignments.add(new SlotAssignment(slot, expressions.compile(expression, source)));
        return slot;
    }

    /**
     * Sorts and cuts the rows.
     *
     * @param columns are computed for the remaining rows only, if the order does not need them
     */
    private void sort(
            Projection projection,
            List<Expression> sorted,
            Scope visible,
            List<SlotAssignment> columns,
            boolean isPresorted) {
        var computed = new ArrayList<SlotAssignment>();
        var keys = new ArrayList<Sort.Key>();
        for (int i = 0; i < sorted.size(); i++) {
            keys.add(
                    new Sort.Key(
                            slot(sorted.get(i), visible, computed),
                            projection.order().get(i).descending()));
        }
        CompiledExpression skip = optional(projection.skip());
        CompiledExpression limit = optional(projection.limit());
        var needed = SlotBits.of(keys.stream().map(Sort.Key::slot).toList());
        computed.forEach(each -> needed.or(each.expression().reads()));
        boolean cut = limit != null && !keys.isEmpty();
        var first = new ArrayList<SlotAssignment>();
        var last = new ArrayList<SlotAssignment>();
        for (SlotAssignment column : columns) {
            (cut && !needed.get(column.slot().index()) ? last : first).add(column);
        }
        project(first);
        project(computed);
        if (!keys.isEmpty()) {
            steps.add(new Sort(keys, skip, limit, isPresorted));
        }
        if (skip != null || limit != null) {
            context.add(
                    steps,
                    new Limit(skip, limit),
                    limit == null
                            ? context.rows()
                            : Math.min(context.rows(), Demand.rows(projection.limit())));
        }
        project(last);
    }

    private @Nullable CompiledExpression optional(@Nullable Expression expression) {
        return expression == null ? null : expressions.compile(expression, Scope.EMPTY);
    }
}
