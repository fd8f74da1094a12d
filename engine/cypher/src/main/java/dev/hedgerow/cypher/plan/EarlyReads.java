package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.optimizer.ReferencedVariables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Moves the expressions of a {@code CREATE} that search the graph into a projection before it. The
 * clause reads all its rows first, so they see the graph without its work, as in Neo4j. One that
 * names a variable of the clause itself stays.
 */
final class EarlyReads {
    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final Scope outer;
    private final Set<String> created = new HashSet<>();
    private final Map<String, Slot> values = new LinkedHashMap<>();
    private final List<SlotAssignment> assignments = new ArrayList<>();

    EarlyReads(PlanContext context, ExpressionCompiler expressions, Scope outer) {
        this.context = context;
        this.expressions = expressions;
        this.outer = outer;
    }

    /** The next pattern of the clause, with variables in place of those expressions. */
    Pattern hoist(Pattern pattern) {
        pattern.variables().filter(each -> !outer.contains(each)).forEach(created::add);
        Optional.ofNullable(pattern.path()).ifPresent(created::add);
        return new Pattern(
                pattern.path(),
                pattern.nodes().stream()
                        .map(each ->
                                new NodePattern(
                                        each.variable(),
                                        each.labels(),
                                        hoist(each.properties()),
                                        hoist(each.where()),
                                        each.position()))
                        .toList(),
                pattern.relationships().stream()
                        .map(each ->
                                new RelationshipPattern(
                                        each.variable(),
                                        each.types(),
                                        hoist(each.properties()),
                                        hoist(each.where()),
                                        each.direction(),
                                        each.length(),
                                        each.position()))
                        .toList(),
                pattern.selector(),
                pattern.mode(),
                pattern.where(),
                pattern.position());
    }

    private @Nullable Expression hoist(@Nullable Expression expression) {
        return expression == null ? null : ExpressionTree.replace(expression, this::replacement);
    }

    /**
     * Null to look at the operands. An expression moves as a whole if it can, and so stays lazy.
     */
    private @Nullable Expression replacement(Expression expression) {
        if (expression instanceof MapLiteral) {
            return null;
        }
        return ExpressionTree.contains(expression, EarlyReads::searches)
                        && !namesCreated(expression)
                ? moved(expression)
                : ExpressionTree.replace(expression, this::search);
    }

    /**
     * Moves no more than it must, because an operand that is not needed must not fail. It descends
     * only where no local variable is defined.
     */
    private @Nullable Expression search(Expression expression) {
        if (!ExpressionTree.contains(expression, EarlyReads::searches)) {
            return expression;
        }
        return switch (expression) {
            case FunctionCall call when searches(call) && !namesCreated(call) -> moved(call);
            case MapLiteral _, ListLiteral _, BinaryOperation _, FunctionCall _, CaseExpression _ ->
                    null;
            default -> namesCreated(expression) ? expression : moved(expression);
        };
    }

    private boolean namesCreated(Expression expression) {
        return !ReferencedVariables.among(expression, created).isEmpty();
    }

    private Expression moved(Expression expression) {
        Slot slot = context.slot(Slot.Kind.VALUE);
        String name = " early " + slot.index();
        assignments.add(new SlotAssignment(slot, expressions.compile(expression, outer)));
        values.put(name, slot);
        return new Variable(name, Position.START);
    }

    private static boolean searches(Expression expression) {
        return expression instanceof Subquery
                || expression instanceof PatternComprehension
                || (expression instanceof FunctionCall call
                        && (call.name().startsWith("apoc.node.")
                                || call.name().startsWith("apoc.cypher.")));
    }

    /** The projection; empty for a clause without such expressions. */
    Optional<Step> step() {
        return assignments.isEmpty() ? Optional.empty() : Optional.of(new Project(assignments));
    }

    /** A scope with the variables that {@link #hoist} has introduced. */
    Scope added(Scope scope) {
        Scope all = scope;
        for (Map.Entry<String, Slot> each : values.entrySet()) {
            all = all.with(each.getKey(), each.getValue());
        }
        return all;
    }
}
