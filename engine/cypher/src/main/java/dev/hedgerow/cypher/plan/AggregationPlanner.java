package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.GroupTable;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.function.Accumulators;
import dev.hedgerow.cypher.operator.Aggregate;
import dev.hedgerow.cypher.operator.EntityScan;
import dev.hedgerow.cypher.operator.Expand;
import dev.hedgerow.cypher.optimizer.Demand;
import dev.hedgerow.cypher.optimizer.ReferencedVariables;
import dev.hedgerow.cypher.semantic.Aggregates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Splits projected expressions into the keys of groups, the aggregates, and what is computed from
 * both afterwards.
 */
final class AggregationPlanner {
    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final Scope scope;
    private final Map<Expression, Variable> keys = new LinkedHashMap<>();

    /** Grouping keys that another key determines, with their expressions over the groups. */
    private final Map<Expression, Expression> dependents = new HashMap<>();

    /** Nodes that are keys although the query does not say so, and so must not name them. */
    private final Set<String> implied = new HashSet<>();

    private final Map<Expression, Variable> aggregates = new LinkedHashMap<>();

    AggregationPlanner(PlanContext context, ExpressionCompiler expressions, Scope scope) {
        this.context = context;
        this.expressions = expressions;
        this.scope = scope;
    }

    /**
     * Groups by the node itself where its key is among the grouping keys. Its properties are then
     * read once for each group.
     */
    void groupByNodes(List<Expression> items) {
        var properties = new LinkedHashMap<String, Set<String>>();
        for (Expression item : items) {
            if (item instanceof PropertyAccess(Variable(String name, _), String property, _)) {
                properties.computeIfAbsent(name, _ -> new HashSet<>()).add(property);
            }
        }
        properties.forEach((name, names) -> {
            NodeSet nodes = context.candidates(scope.slot(name));
            if (items.contains(variable(name)) || (nodes != null && nodes.isKey(names))) {
                Variable node =
                        keys.computeIfAbsent(variable(name), _ -> variable(" key" + keys.size()));
                implied.add(name);
                if (scope.slot(name).isEntity()) {
                    names.forEach(each ->
                            dependents.put(
                                    new PropertyAccess(variable(name), each, Position.START),
                                    new PropertyAccess(node, each, Position.START)));
                }
            }
        });
    }

    /** Groups by an expression, or by the imports next to its aggregates. */
    void addKey(Expression expression) {
        if (dependents.containsKey(expression)) {
            return;
        }
        if (expression instanceof Variable(String name, _)) {
            implied.remove(name);
        }
        if (!Aggregates.isIn(expression)) {
            keys.computeIfAbsent(expression, _ -> variable(" key" + keys.size()));
        } else {
            // as in Neo4j, an import next to an aggregate is a grouping key
            var names = new TreeSet<String>();
            Expression rest =
                    ExpressionTree.replace(
                            expression,
                            each -> {
                                if (each instanceof Expression.Subquery
                                        || each instanceof Expression.PatternComprehension) {
                                    names.addAll(ReferencedVariables.of(each));
                                }
                                return Aggregates.isAggregate(each) ? new Literal(null) : null;
                            });
            names.addAll(ExpressionTree.outerVariables(rest));
            names.stream().filter(scope::isImported).forEach(name -> addKey(variable(name)));
        }
    }

    private static Variable variable(String name) {
        return new Variable(name, Position.START);
    }

    /** The expression over the results of the groups. */
    Expression rewrite(Expression expression) {
        return rewrite(expression, _ -> false);
    }

    /**
     * The same for an expression that can name columns.
     *
     * @param columns whether a name is a column
     */
    Expression rewrite(Expression expression, Predicate<String> columns) {
        return ExpressionTree.replace(
                expression,
                each -> {
                    if (each instanceof Variable(String name, _) && columns.test(name)) {
                        return each;
                    }
                    Expression key =
                            each instanceof Literal
                                    ? null
                                    : dependents.getOrDefault(each, keys.get(each));
                    if (key != null) {
                        return key;
                    }
                    return Aggregates.isAggregate(each)
                            ? aggregates.computeIfAbsent(
                                    each, _ -> variable(" aggregate" + aggregates.size()))
                            : null;
                });
    }

    /** Adds the steps and returns the scope of the rewritten expressions. */
    Scope plan(List<Step> steps) {
        Scope grouped = scope.onlyImports().withUngrouped(scope.visible().keySet());
        var compiled = new ArrayList<GroupTable.Key>();
        double groups = 1;
        for (Map.Entry<Expression, Variable> key : keys.entrySet()) {
            Slot slot;
            if (key.getKey() instanceof Variable(String name, _)) {
                slot = scope.slot(name);
                // subqueries use it by its name
                grouped = implied.contains(name) ? grouped : grouped.with(name, slot);
                compiled.add(new GroupTable.Key(slot, null));
            } else {
                slot = context.slot(Slot.Kind.VALUE);
                compiled.add(new GroupTable.Key(slot, expressions.compile(key.getKey(), scope)));
            }
            groups *= distinct(key.getKey());
            grouped = grouped.with(key.getValue().name(), slot);
        }
        var calls = new ArrayList<Aggregate.Call>();
        for (Map.Entry<Expression, Variable> aggregate : aggregates.entrySet()) {
            Slot slot = context.slot(Slot.Kind.VALUE);
            calls.add(call(aggregate.getKey(), slot, steps));
            grouped = grouped.with(aggregate.getValue().name(), slot);
        }
        Demand.Kind demand = Demand.kind(aggregates.keySet());
        Slot weight =
                demand == Demand.Kind.ROWS
                        ? null
                        : new EagerAggregation(context, demand, true)
                                .rewrite(
                                        steps, new Aggregate(compiled, calls, null, false).reads());
        context.add(
                steps,
                new Aggregate(compiled, calls, weight, false),
                Math.max(1, Math.min(groups, context.rows())));
        return grouped;
    }

    /** About how many different values a grouping key has. */
    private double distinct(Expression key) {
        Expression entity = key instanceof PropertyAccess access ? access.target() : key;
        NodeSet nodes =
                entity instanceof Variable(String name, _)
                        ? context.candidates(scope.slot(name))
                        : null;
        if (nodes == null) {
            return Math.cbrt(context.rows());
        }
        return key instanceof PropertyAccess access
                ? context.statistics().distinct(nodes, access.property())
                : (double) nodes.size();
    }

    private Aggregate.Call call(Expression aggregate, Slot slot, List<Step> steps) {
        if (!(aggregate instanceof FunctionCall call)) {
            return Aggregate.Call.countRows(slot);
        }
        if (call.name().equals("count")
                && call.arguments().getFirst() instanceof Variable(String name, _)
                && scope.slot(name).isEntity()) {
            Slot counted = scope.slot(name);
            return !call.distinct() && isMatched(counted, steps)
                    ? Aggregate.Call.countRows(slot)
                    : new Aggregate.Call(
                            slot,
                            "count",
                            call.distinct(),
                            VariableEvaluators.number(counted, name),
                            null,
                            call.position());
        }
        if (Accumulators.takesLists(call.name())) {
            CompiledExpression row =
                    expressions.compile(new Expression.ListLiteral(call.arguments()), scope);
            return new Aggregate.Call(
                    slot, call.name(), call.distinct(), row, null, call.position());
        }
        return new Aggregate.Call(
                slot,
                call.name(),
                call.distinct(),
                argument(call, 0),
                argument(call, 1),
                call.position());
    }

    /** Whether a slot is never null, because a scan or an expansion sets it. */
    private static boolean isMatched(Slot slot, List<Step> steps) {
        return steps.stream()
                .anyMatch(each ->
                        (each instanceof Expand || each instanceof EntityScan)
                                && each.writes().get(slot.index()));
    }

    private @Nullable CompiledExpression argument(FunctionCall call, int index) {
        return index < call.arguments().size()
                ? expressions.compile(call.arguments().get(index), scope)
                : null;
    }
}
