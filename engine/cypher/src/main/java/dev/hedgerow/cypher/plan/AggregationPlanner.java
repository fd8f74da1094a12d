package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Aggregate;
import dev.hedgerow.cypher.operator.CountNeighbours;
import dev.hedgerow.cypher.operator.Expand;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.semantic.Aggregates;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private final Map<Expression, Variable> aggregates = new LinkedHashMap<>();

    AggregationPlanner(PlanContext context, ExpressionCompiler expressions, Scope scope) {
        this.context = context;
        this.expressions = expressions;
        this.scope = scope;
    }

    /** Groups by an expression, or by the imports next to its aggregates. */
    void addKey(Expression expression) {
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
                    Variable key = each instanceof Literal ? null : keys.get(each);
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
        var slots = new ArrayList<Slot>();
        var assignments = new ArrayList<SlotAssignment>();
        for (Map.Entry<Expression, Variable> key : keys.entrySet()) {
            Slot slot;
            if (key.getKey() instanceof Variable(String name, _)) {
                slot = scope.slot(name);
                // subqueries use it by its name
                grouped = grouped.with(name, slot);
            } else {
                slot = context.slot(Slot.Kind.VALUE);
                assignments.add(new SlotAssignment(slot, expressions.compile(key.getKey(), scope)));
            }
            slots.add(slot);
            grouped = grouped.with(key.getValue().name(), slot);
        }
        Optional<Slot> counted = countNeighbours(steps, slots, assignments);
        var calls = new ArrayList<Aggregate.Call>();
        for (Map.Entry<Expression, Variable> aggregate : aggregates.entrySet()) {
            Slot slot = context.slot(Slot.Kind.VALUE);
            calls.add(
                    counted.map(each -> sum(each, slot))
                            .orElseGet(() -> call(aggregate.getKey(), slot)));
            grouped = grouped.with(aggregate.getValue().name(), slot);
        }
        if (slots.size() == 1 && assignments.size() == 1) {
            steps.add(new Aggregate(slots, assignments.getFirst().expression(), calls));
            return grouped;
        }
        if (!assignments.isEmpty()) {
            steps.add(new Project(assignments));
        }
        steps.add(new Aggregate(slots, null, calls));
        return grouped;
    }

    /**
     * Counts relationships instead of visiting them, if the last step finds them and nothing but
     * their number is read.
     *
     * @return the slot with the numbers
     */
    private Optional<Slot> countNeighbours(
            List<Step> steps, List<Slot> keySlots, List<SlotAssignment> assignments) {
        if (steps.isEmpty() || !(steps.getLast() instanceof Expand expand)) {
            return Optional.empty();
        }
        var read = SlotBits.of(keySlots);
        assignments.forEach(each -> read.or(each.expression().reads()));
        boolean onlyCounted =
                !read.intersects(expand.writes())
                        && aggregates.keySet().stream().allMatch(each -> isCount(each, expand));
        if (!onlyCounted) {
            return Optional.empty();
        }
        Slot count = context.slot(Slot.Kind.INTEGER);
        return expand.counted(count, steps)
                .map(step -> {
                    steps.removeLast();
                    Optional<CountNeighbours> paired =
                            steps.isEmpty() ? Optional.empty() : step.paired(steps.getLast(), read);
                    if (paired.isPresent()) {
                        steps.removeLast();
                    }
                    steps.add(paired.orElse(step));
                    return count;
                });
    }

    /** Whether an aggregate counts the rows of a step, because it counts what is never null. */
    private boolean isCount(Expression aggregate, Expand expand) {
        return switch (aggregate) {
            case Expression.CountAll _ -> true;
            case FunctionCall call ->
                    call.name().equals("count")
                            && !call.distinct()
                            && call.arguments().getFirst() instanceof Variable(String name, _)
                            && expand.writes().get(scope.slot(name).index());
            default -> false;
        };
    }

    private static Aggregate.Call sum(Slot counted, Slot result) {
        var count =
                new CompiledExpression(
                        VariableEvaluators.variable(counted), SlotBits.of(counted), "rows");
        return new Aggregate.Call(result, "sum", false, count, null, Position.START);
    }

    private Aggregate.Call call(Expression aggregate, Slot slot) {
        if (!(aggregate instanceof FunctionCall call)) {
            return new Aggregate.Call(slot, "count", false, null, null, Position.START);
        }
        return new Aggregate.Call(
                slot,
                call.name(),
                call.distinct(),
                argument(call, 0),
                argument(call, 1),
                call.position());
    }

    private @Nullable CompiledExpression argument(FunctionCall call, int index) {
        return index < call.arguments().size()
                ? expressions.compile(call.arguments().get(index), scope)
                : null;
    }
}
