package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Conditions;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.QueryPlan.Column;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.optimizer.Demand;
import dev.hedgerow.cypher.optimizer.PathPredicates;
import dev.hedgerow.cypher.optimizer.QueryGraph;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import dev.hedgerow.cypher.optimizer.ReferencedVariables;
import dev.hedgerow.cypher.path.PathStep;
import dev.hedgerow.cypher.path.Repeat;
import dev.hedgerow.cypher.path.SelectPaths;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Plans the parts of a {@code MATCH} that have a variable length or a selector. */
final class PathPlanner {
    /** Hidden name of a single relationship of a path. */
    private static final String EACH = " each";

    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final @Nullable Slot limit;

    /**
     * @param limit has the bound on lengths, if the patterns are those of a {@link SelectPaths}
     */
    PathPlanner(PlanContext context, ExpressionCompiler expressions, @Nullable Slot limit) {
        this.context = context;
        this.expressions = expressions;
        this.limit = limit;
    }

    /**
     * In {@code [r* {since: x} WHERE y]}, {@code r} is one relationship in {@code y}, but in {@code
     * x} it is the list that an earlier clause found.
     */
    PathStep step(Link link, Scope scope) {
        RelationshipPattern relationship = link.relationship();
        Slot each = context.slot(Slot.Kind.RELATIONSHIP);
        Scope inner = scope.with(EACH, each);
        var compiled = new ArrayList<CompiledExpression>();
        QueryGraph.conditions(EACH, relationship.properties(), null)
                .forEach(condition -> compiled.add(expressions.compile(condition, inner)));
        if (link.isSelected()) {
            for (Expression predicate : PathPredicates.conjuncts(link.pattern().where())) {
                PathPredicates.onEach(predicate, link.pattern(), new Variable(EACH, Position.START))
                        .ifPresent(condition ->
                                compiled.add(orTrue(expressions.compile(condition, inner))));
            }
        }
        if (relationship.where() != null) {
            compiled.add(
                    expressions.compile(
                            relationship.where(), scope.with(relationship.variable(), each)));
        }
        return new PathStep(
                relationship.types(),
                relationship.direction(),
                Objects.requireNonNullElse(relationship.length(), new Length(1, 1)),
                each,
                compiled,
                link.pattern().mode(),
                limit);
    }

    /** A condition that only prunes the search. The whole {@link #predicate} raises its errors. */
    private static CompiledExpression orTrue(CompiledExpression condition) {
        return new CompiledExpression(
                (execution, batch, row) -> {
                    try {
                        return condition.evaluator().value(execution, batch, row);
                    } catch (HedgerowException e) {
                        Conditions.requireOfValue(e);
                        return true;
                    }
                },
                condition.reads(),
                condition.text());
    }

    /**
     * The predicate of a selected pattern, for a candidate whose relationships are in a slot; null
     * if there is none.
     */
    @Nullable CompiledExpression predicate(Link link, Slot list, Scope scope) {
        Pattern pattern = link.pattern();
        if (pattern.where() == null) {
            return null;
        }
        Slot first = scope.slot(link.left());
        Slot path = context.slot(Slot.Kind.VALUE);
        Slot named = context.slot(Slot.Kind.VALUE);
        Scope inner = scope.with(link.relationship().variable(), named);
        CompiledExpression predicate =
                expressions.condition(
                        pattern.where(),
                        pattern.path() == null ? inner : inner.with(pattern.path(), path));
        var builder = new PathEvaluator(first, List.of(list));
        boolean single = link.relationship().length() == null;
        BitSet reads = SlotBits.union(predicate.reads(), SlotBits.of(first));
        reads.andNot(SlotBits.of(path, named));
        return new CompiledExpression(
                (execution, batch, row) -> {
                    var candidate =
                            (PathValue)
                                    Objects.requireNonNull(builder.value(execution, batch, row));
                    batch.values(path.index())[row] = candidate;
                    batch.values(named.index())[row] =
                            single
                                    ? candidate.relationships().getFirst()
                                    : candidate.relationships();
                    return predicate.evaluator().value(execution, batch, row);
                },
                reads,
                predicate.text());
    }

    /** One repetition of a quantified path pattern. */
    Repeat.Group group(Link link, Pattern group, boolean backwards, Scope scope) {
        List<NodePattern> nodes = backwards ? group.nodes().reversed() : group.nodes();
        Slot start = context.slot(Slot.Kind.NODE);
        MatchPlanner.Plan once =
                MatchPlanner.plan(
                        context,
                        expressions,
                        List.of(group),
                        scope.with(nodes.getFirst().variable(), start));
        var names = new ArrayList<>(List.of(nodes.getLast().variable()));
        (backwards ? group.relationships().reversed() : group.relationships())
                .forEach(each -> names.add(each.variable()));
        return new Repeat.Group(start, once.subplan(context, names), step(link, scope), backwards);
    }

    /**
     * The list for a variable of a quantified path pattern, from the relationships of all
     * repetitions.
     */
    static CompiledExpression groupVariable(
            String name, Pattern group, Slot first, Slot relationships) {
        int node = group.nodes().stream().map(NodePattern::variable).toList().indexOf(name);
        int offset =
                node >= 0
                        ? node
                        : group.relationships().stream()
                                .map(RelationshipPattern::variable)
                                .toList()
                                .indexOf(name);
        var builder = new PathEvaluator(first, List.of(relationships));
        return new CompiledExpression(
                (execution, batch, row) -> {
                    var path =
                            (PathValue)
                                    Objects.requireNonNull(builder.value(execution, batch, row));
                    var values = new ListValue();
                    for (int at = 0;
                            at < path.relationships().size();
                            at += group.relationships().size()) {
                        values.append(
                                node >= 0
                                        ? path.nodes().get(at + offset)
                                        : path.relationships().get(at + offset),
                                execution.budget());
                    }
                    return values;
                },
                SlotBits.of(first, relationships),
                name);
    }

    /** The path of a pattern whose variables all have slots. */
    static CompiledExpression path(Pattern pattern, Scope scope) {
        Slot first = scope.slot(pattern.nodes().getFirst().variable());
        List<Slot> slots =
                pattern.relationships().stream().map(each -> scope.slot(each.variable())).toList();
        return new CompiledExpression(
                new PathEvaluator(first, slots),
                SlotBits.union(SlotBits.of(first), SlotBits.of(slots)),
                "path");
    }

    /** The only element of a list. */
    static CompiledExpression firstOf(Slot list) {
        return new CompiledExpression(
                (_, batch, row) ->
                        batch.values(list.index())[row] instanceof List<?> path
                                ? path.getFirst()
                                : null,
                SlotBits.of(list),
                "relationship");
    }

    /** Whether a path has no node twice. */
    static CompiledExpression isAcyclic(CompiledExpression path) {
        return new CompiledExpression(
                (execution, batch, row) ->
                        path.evaluator().value(execution, batch, row) instanceof PathValue found
                                && ValueMap.setOf(found.nodes()).size() == found.nodes().size(),
                path.reads(),
                "acyclic");
    }

    /**
     * A clause whose only pattern has a selector and more than a relationship: first both ends,
     * then the paths between them.
     */
    MatchPlanner.Plan selected(Pattern pattern, @Nullable Expression where, Scope scope) {
        String path = Objects.requireNonNullElse(pattern.path(), " selected" + context.constant());
        var inner = new LinkedHashSet<>(List.of(path));
        pattern.variables().filter(each -> !scope.contains(each)).forEach(inner::add);
        inner.remove(pattern.nodes().getFirst().variable());
        inner.remove(pattern.nodes().getLast().variable());
        Predicate<Expression> early = each -> ReferencedVariables.among(each, inner).isEmpty();
        List<Pattern> bare = ends(pattern, early);
        List<Expression> predicates = PathPredicates.conjuncts(where);
        predicates.stream().filter(early).forEach(each -> bare.set(0, bare.getFirst().and(each)));
        var errors = new ArrayList<Slot>();
        List<Match> both = List.of(new Match(false, bare, null, Position.START));
        MatchPlanner.Plan outer =
                MatchPlanner.plan(context, expressions, this, both, scope, Demand.ROWS, errors);
        Slot bound = context.slot(Slot.Kind.VALUE);
        MatchPlanner.Plan all =
                MatchPlanner.plan(
                        context,
                        expressions,
                        new PathPlanner(context, expressions, bound),
                        List.of(
                                new Match(
                                        false,
                                        List.of(pattern.withSelector(Selector.ALL).withPath(path)),
                                        null,
                                        pattern.position())),
                        outer.scope(),
                        Demand.ROWS,
                        null);
        QueryPlan matches =
                all.subplan(context, inner.stream().filter(all.scope()::contains).toList());
        var steps = new ArrayList<>(outer.steps());
        steps.add(new SelectPaths(matches, bound, pattern.selector()));
        Scope result = outer.scope();
        for (Column column : matches.columns()) {
            result = result.with(column.name(), column.slot());
        }
        for (Expression predicate : predicates) {
            if (!early.test(predicate)) {
                steps.add(new Filter(expressions.condition(predicate, result)));
            }
        }
        if (!errors.isEmpty()) {
            steps.add(Filter.raising(errors));
        }
        return new MatchPlanner.Plan(steps, result, outer.input(), false);
    }

    /** The first and the last node as patterns, with those of their conditions that pass a test. */
    private static List<Pattern> ends(Pattern pattern, Predicate<Expression> early) {
        var bare = new ArrayList<Pattern>();
        for (NodePattern end : List.of(pattern.nodes().getFirst(), pattern.nodes().getLast())) {
            var node = new NodePattern(end.variable(), end.labels(), null, null, end.position());
            var alone =
                    new Pattern(
                            null,
                            List.of(node),
                            List.of(),
                            Selector.ALL,
                            Pattern.Mode.TRAIL,
                            null,
                            end.position());
            for (Expression condition :
                    QueryGraph.conditions(end.variable(), end.properties(), end.where())) {
                alone = early.test(condition) ? alone.and(condition) : alone;
            }
            bare.add(alone);
        }
        return bare;
    }
}
