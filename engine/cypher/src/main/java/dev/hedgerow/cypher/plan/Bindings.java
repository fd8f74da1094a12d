package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.optimizer.QueryGraph;
import dev.hedgerow.cypher.optimizer.QueryGraph.Conjunct;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The steps that match a query graph so far, with the variables that they bind. */
final class Bindings {
    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final QueryGraph graph;
    private final PendingPredicates conditions;
    private final Relationships relationships = new Relationships();
    private final Set<String> known = new HashSet<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<Slot> errors = new ArrayList<>();
    private Scope scope;

    /**
     * @param conjuncts those of the graph that these steps check
     */
    Bindings(
            PlanContext context,
            ExpressionCompiler expressions,
            QueryGraph graph,
            List<Conjunct> conjuncts,
            Scope scope) {
        this.context = context;
        this.expressions = expressions;
        this.graph = graph;
        this.conditions = new PendingPredicates(graph, conjuncts);
        this.scope = scope;
    }

    QueryGraph graph() {
        return graph;
    }

    Scope scope() {
        return scope;
    }

    List<Step> steps() {
        return steps;
    }

    PendingPredicates conditions() {
        return conditions;
    }

    Relationships relationships() {
        return relationships;
    }

    boolean isKnown(String variable) {
        return !graph.introduced().contains(variable) || known.contains(variable);
    }

    Slot slot(String variable) {
        return scope.slot(variable);
    }

    Slot introduce(String variable, Slot.Kind kind) {
        Slot slot = context.slot(kind);
        bind(variable, slot);
        return slot;
    }

    void bind(String variable, Slot slot) {
        scope = scope.with(variable, slot);
        known.add(variable);
        if (slot.kind() == Slot.Kind.NODE && graph.introduced().contains(variable)) {
            context.setCandidates(slot, context.statistics().nodes(graph.nodes().get(variable)));
        }
    }

    /** Marks a variable as bound that has no slot, because nothing can name it. */
    void skip(String variable) {
        known.add(variable);
    }

    /** Demands that a variable equals what a step has found. */
    void requireEqual(String variable, Slot found) {
        String hidden = " found" + found.index();
        scope = scope.with(hidden, found);
        conditions.add(
                new Comparison(
                        List.of(
                                new Variable(variable, Position.START),
                                new Variable(hidden, Position.START)),
                        List.of(ComparisonOperator.EQUAL),
                        Position.START));
    }

    /** The slots in which filters have deferred their errors. */
    List<Slot> errors() {
        return errors;
    }

    /**
     * Checks all conditions whose variables are known, which keep an estimated number of rows.
     *
     * @param isComplete whether the rows are whole matches; otherwise errors are deferred
     */
    void filter(double kept, boolean isComplete) {
        filter(kept, isComplete, _ -> false);
    }

    /**
     * Checks the conditions that need nothing of the patterns. A guard among them fails at once, so
     * that a caller without the right is rejected whether or not anything matches.
     */
    void filterInput(boolean isComplete) {
        filter(
                context.rows(),
                isComplete,
                condition ->
                        ExpressionTree.contains(
                                condition,
                                each ->
                                        each instanceof Expression.FunctionCall call
                                                && call.name()
                                                        .equals("apoc.util.validatepredicate")));
    }

    private void filter(double kept, boolean isComplete, Predicate<Expression> isGuard) {
        List<Expression> ready =
                conditions.take(variables -> variables.stream().allMatch(this::isKnown));
        double share =
                Math.pow(kept / Math.max(context.rows(), 1e-9), 1.0 / Math.max(1, ready.size()));
        for (Expression condition : ready) {
            double before = context.rows();
            Slot error = null;
            if (!(isComplete && conditions.isEmpty())
                    && !graph.cannotFail(condition)
                    && !isGuard.test(condition)) {
                error = context.errorSlot();
                errors.add(error);
            }
            context.add(
                    steps,
                    new Filter(expressions.condition(condition, scope), error),
                    before * share);
        }
    }
}
