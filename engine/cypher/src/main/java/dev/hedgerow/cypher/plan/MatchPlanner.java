package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Pipeline;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.join.HashJoin;
import dev.hedgerow.cypher.operator.Apply;
import dev.hedgerow.cypher.operator.EntityScan;
import dev.hedgerow.cypher.operator.EntityScan.CompiledBound;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.operator.UsedRelationships;
import dev.hedgerow.cypher.operator.ValueToEntity;
import dev.hedgerow.cypher.optimizer.Demand;
import dev.hedgerow.cypher.optimizer.JoinOrder;
import dev.hedgerow.cypher.optimizer.Move;
import dev.hedgerow.cypher.optimizer.QueryGraph;
import dev.hedgerow.cypher.optimizer.QueryGraph.Conjunct;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the {@link JoinOrder} of {@code MATCH} clauses into steps. Each predicate is checked
 * right after the step that binds its last variable, also if a seek or hash join has used it. Its
 * errors are raised only for whole matches, so that they do not depend on the join order; {@link
 * Bindings#filterInput} has the exception.
 */
final class MatchPlanner {
    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final PathPlanner paths;
    private final Bindings bindings;
    private final QueryGraph graph;
    private final LinkPlanner links;

    /**
     * The steps of some clauses, and the variables after them.
     *
     * @param input the estimated rows before the steps
     * @param isOrdered whether the rows come in the order of the demand's {@link Demand#top}
     */
    record Plan(List<Step> steps, Scope scope, double input, boolean isOrdered) {
        /** The steps as a subplan that returns some variables. */
        QueryPlan subplan(PlanContext context, List<String> names) {
            List<QueryPlan.Column> columns =
                    names.stream()
                            .map(each -> new QueryPlan.Column(each, scope.slot(each)))
                            .toList();
            Pipeline pipeline =
                    context.pipeline(
                            steps, columns.stream().map(QueryPlan.Column::slot).toList(), input);
            return new QueryPlan(List.of(pipeline), false, columns);
        }
    }

    private MatchPlanner(
            PlanContext context,
            ExpressionCompiler expressions,
            PathPlanner paths,
            Bindings bindings) {
        this.context = context;
        this.expressions = expressions;
        this.paths = paths;
        this.bindings = bindings;
        this.graph = bindings.graph();
        this.links = new LinkPlanner(context, paths, bindings);
    }

    /** Plans patterns of which every match is needed. */
    static Plan plan(
            PlanContext context,
            ExpressionCompiler expressions,
            List<Pattern> patterns,
            Scope scope) {
        return plan(
                context,
                expressions,
                List.of(new Match(false, patterns, null, Position.START)),
                scope,
                Demand.ROWS);
    }

    /**
     * @param demand has a top only if the input is one row
     */
    static Plan plan(
            PlanContext context,
            ExpressionCompiler expressions,
            List<Match> clauses,
            Scope scope,
            Demand demand) {
        var paths = new PathPlanner(context, expressions, null);
        Pattern first = clauses.getFirst().patterns().getFirst();
        return first.isSelected() && !first.isSimple()
                ? paths.selected(first, clauses.getFirst().where(), scope)
                : plan(context, expressions, paths, clauses, scope, demand, null);
    }

    /**
     * @param deferred null, or gets the slots of errors that the caller raises after further steps
     */
    static Plan plan(
            PlanContext context,
            ExpressionCompiler expressions,
            PathPlanner paths,
            List<Match> clauses,
            Scope scope,
            Demand demand,
            @Nullable List<Slot> deferred) {
        double input = context.rows();
        var graph = new QueryGraph(clauses, scope::contains, context.statistics().budget());
        JoinOrder.Plan order =
                JoinOrder.of(
                        graph,
                        context.statistics(),
                        demand,
                        input,
                        name -> scope.contains(name) ? context.candidates(scope.slot(name)) : null);
        var bindings = new Bindings(context, expressions, graph, graph.conjuncts(), scope);
        var planner = new MatchPlanner(context, expressions, paths, bindings);
        boolean movesComplete =
                deferred == null
                        && graph.patterns().stream()
                                .noneMatch(each -> each.mode() == Pattern.Mode.ACYCLIC);
        planner.bindKnown();
        bindings.filterInput(movesComplete && order.moves().isEmpty());
        planner.translate(order.moves(), movesComplete);
        graph.patterns().forEach(planner.links::path);
        bindings.filter(context.rows(), deferred == null);
        bindings.conditions().requireEmpty();
        if (deferred != null) {
            deferred.addAll(bindings.errors());
        } else if (!bindings.errors().isEmpty()) {
            bindings.steps().add(Filter.raising(bindings.errors()));
        }
        return new Plan(bindings.steps(), bindings.scope(), input, order.isOrdered());
    }

    /** Variables from earlier clauses: conditions on their labels, and values that are entities. */
    private void bindKnown() {
        graph.nodes()
                .forEach((name, labels) -> {
                    if (!graph.introduced().contains(name)) {
                        bindEntity(name, Slot.Kind.NODE);
                        var variable = new Variable(name, Position.START);
                        bindings.conditions()
                                .add(
                                        labels == null
                                                ? new UnaryOperation(
                                                        UnaryOperator.IS_NOT_NULL,
                                                        variable,
                                                        Position.START)
                                                : new LabelPredicate(
                                                        variable, labels, Position.START));
                    }
                });
        for (Link link : graph.links()) {
            if (!graph.introduced().contains(link.variable())
                    && link.relationship().length() == null) {
                bindEntity(link.variable(), Slot.Kind.RELATIONSHIP);
            }
        }
    }

    private void bindEntity(String name, Slot.Kind kind) {
        Slot slot = bindings.slot(name);
        if (!slot.isEntity()) {
            bindings.steps().add(new ValueToEntity(slot, bindings.introduce(name, kind)));
        }
    }

    /**
     * @param completes whether the rows after the last move are whole matches
     */
    private void translate(List<Move.Estimated> moves, boolean completes) {
        var left = new ArrayDeque<>(moves);
        while (!left.isEmpty()) {
            Move.Estimated next = left.remove();
            double rows = next.produced();
            switch (next.move()) {
                case Move.Scan(String node) ->
                        context.add(
                                bindings.steps(),
                                EntityScan.all(
                                        bindings.introduce(node, Slot.Kind.NODE),
                                        graph.nodes().get(node)),
                                rows);
                case Move.Seek seek -> context.add(bindings.steps(), seek(seek), rows);
                case Move.SemiJoin(String node, Match pattern) ->
                        apply(List.of(pattern), List.of(node), true, rows);
                case Move.Union(List<Match> sides) -> {
                    apply(sides, graph.introduced().stream().sorted().toList(), false, rows);
                    graph.links().forEach(link -> links.follow(link, rows));
                }
                case Move.HashJoin join -> hashJoin(join, rows);
                case Move.Follow(Link link) -> {
                    Link closing =
                            !left.isEmpty()
                                            && left.element().move()
                                                    instanceof Move.Follow(Link other)
                                    ? other
                                    : null;
                    String common = closing == null ? null : links.commonNeighbour(link, closing);
                    // a selective predicate on the node is cheaper than the intersection
                    if (closing != null && common != null && next.kept() > rows / 4) {
                        next = left.remove();
                        links.intersect(link, closing, common, next.produced());
                    } else {
                        links.follow(link, rows);
                    }
                }
            }
            bindings.filter(next.kept(), completes && left.isEmpty());
        }
    }

    private Step seek(Move.Seek seek) {
        Link link = graph.relationship(seek.variable());
        LabelExpression labels =
                link == null ? graph.nodes().get(seek.variable()) : link.relationship().types();
        EntitySet entities =
                link == null
                        ? context.statistics().nodes(labels)
                        : context.statistics().relationships(labels);
        List<List<CompiledBound>> alternatives =
                seek.alternatives().stream()
                        .map(bounds ->
                                bounds.stream()
                                        .map(each ->
                                                new CompiledBound(
                                                        each.property(),
                                                        each.kind(),
                                                        expressions.compile(
                                                                each.value(), bindings.scope()),
                                                        each.unless() == null
                                                                ? null
                                                                : expressions.compile(
                                                                        each.unless(),
                                                                        bindings.scope())))
                                        .toList())
                        .toList();
        Demand.Top top = seek.order();
        return new EntityScan(
                bindings.introduce(
                        seek.variable(), link == null ? Slot.Kind.NODE : Slot.Kind.RELATIONSHIP),
                labels,
                alternatives,
                top == null ? null : new EntityScan.Order(top.property(), top.descending()),
                top != null
                        || alternatives.stream()
                                .flatMap(List::stream)
                                .anyMatch(each ->
                                        EntityScan.isIdentity(each.property())
                                                || entities.isIndexed(each.property())));
    }

    /** Binds some variables to their values in the matches of other patterns. */
    private void apply(List<Match> patterns, List<String> names, boolean distinct, double rows) {
        double input = context.rows();
        List<QueryPlan.Column> columns =
                names.stream()
                        .map(each -> new QueryPlan.Column(each, context.slot(Slot.Kind.VALUE)))
                        .toList();
        List<Slot> found = columns.stream().map(QueryPlan.Column::slot).toList();
        var parts = new ArrayList<Pipeline>();
        for (Match pattern : patterns) {
            context.setRows(input);
            Plan inner =
                    plan(
                            context,
                            expressions,
                            List.of(pattern),
                            bindings.scope().imported(),
                            Demand.ROWS);
            inner.steps()
                    .add(
                            new Project(
                                    columns.stream()
                                            .map(each ->
                                                    new SlotAssignment(
                                                            each.slot(),
                                                            expressions.compile(
                                                                    new Variable(
                                                                            each.name(),
                                                                            Position.START),
                                                                    inner.scope())))
                                            .toList()));
            parts.add(context.pipeline(inner.steps(), found, input));
        }
        context.add(
                bindings.steps(),
                new Apply(new QueryPlan(parts, distinct, columns), false, true, found),
                rows);
        for (QueryPlan.Column each : columns) {
            Slot.Kind kind =
                    graph.nodes().containsKey(each.name())
                            ? Slot.Kind.NODE
                            : Slot.Kind.RELATIONSHIP;
            bindings.steps()
                    .add(new ValueToEntity(each.slot(), bindings.introduce(each.name(), kind)));
        }
    }

    private void hashJoin(Move.HashJoin join, double rows) {
        Predicate<Conjunct> isLocal =
                each ->
                        each.isSelfContained()
                                && !each.mentions().isEmpty()
                                && join.variables().containsAll(each.mentions());
        var side =
                new Bindings(
                        context,
                        expressions,
                        graph,
                        graph.conjuncts().stream().filter(isLocal).toList(),
                        Scope.EMPTY);
        double input = context.rows();
        context.setRows(1);
        new MatchPlanner(context, expressions, paths, side).translate(join.build(), false);
        side.conditions().requireEmpty();
        bindings.conditions().remove(isLocal);
        context.setRows(input);
        HashJoin.Keys keys = join.keys() == null ? null : keys(join.keys(), side.scope());
        List<String> names = join.variables().stream().sorted().toList();
        List<Slot> read =
                Stream.concat(names.stream().map(side::slot), side.errors().stream()).toList();
        var build =
                new QueryPlan(List.of(context.pipeline(side.steps(), read, 1)), false, List.of());
        bindings.errors().addAll(side.errors());
        List<String> added = names.stream().filter(each -> !bindings.isKnown(each)).toList();
        added.forEach(each -> bindings.bind(each, side.slot(each)));
        context.add(
                bindings.steps(),
                new HashJoin(
                        build,
                        keys,
                        Stream.concat(added.stream().map(side::slot), side.errors().stream())
                                .toList()),
                rows);
        List<Relationships.Found> found = side.relationships().found();
        found.forEach(
                each -> requireUnused(each.slot(), bindings.relationships().used(each.link())));
        found.forEach(each -> bindings.relationships().add(each.slot(), each.link()));
    }

    private HashJoin.Keys keys(Move.Keys keys, Scope built) {
        if (keys.build() instanceof Variable(String node, _) && keys.build().equals(keys.probe())) {
            return new HashJoin.Keys(
                    VariableEvaluators.number(built.slot(node), node),
                    VariableEvaluators.number(bindings.slot(node), node));
        }
        return new HashJoin.Keys(
                expressions.compile(keys.build(), built),
                expressions.compile(keys.probe(), bindings.scope()));
    }

    private void requireUnused(Slot relationship, UsedRelationships used) {
        if (!used.isEmpty()) {
            bindings.steps()
                    .add(
                            new Filter(
                                    new CompiledExpression(
                                            (_, batch, row) ->
                                                    !used.contains(
                                                            batch,
                                                            row,
                                                            batch.entities(relationship.index())[
                                                                    row]),
                                            SlotBits.union(used.reads(), SlotBits.of(relationship)),
                                            "different relationships")));
        }
    }
}
