package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Expand;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.operator.Labels;
import dev.hedgerow.cypher.operator.NodeScan;
import dev.hedgerow.cypher.operator.NodeSeek;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.RelationshipEnds;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.operator.ValueToEntity;
import dev.hedgerow.cypher.path.PathStep;
import dev.hedgerow.cypher.path.Repeat;
import dev.hedgerow.cypher.path.ShortestPaths;
import dev.hedgerow.cypher.path.VariableExpand;
import dev.hedgerow.cypher.plan.QueryGraph.Link;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plans the patterns of a {@code MATCH} by greedy join ordering (as in Fegaras, "A New Heuristic
 * for Optimizing Large Queries", 1998, but left-deep). It starts at the node with the lowest
 * estimated cardinality, and always expands the relationship with the lowest fan-out. Predicates
 * are pushed down to the first step that binds their variables.
 */
final class MatchPlanner {

    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final PathPlanner paths;
    private final QueryGraph graph;
    private final PendingPredicates conditions = new PendingPredicates();
    private final Relationships relationships = new Relationships();
    private final Set<String> introduced;
    private final Set<String> known = new HashSet<>();
    private final List<Step> steps = new ArrayList<>();
    private Scope scope;

    /** The steps of a clause, and the variables after it. */
    record Plan(List<Step> steps, Scope scope) {}

    private MatchPlanner(
            PlanContext context,
            ExpressionCompiler expressions,
            PathPlanner paths,
            QueryGraph graph,
            Set<String> introduced,
            Scope scope) {
        this.context = context;
        this.expressions = expressions;
        this.paths = paths;
        this.graph = graph;
        this.introduced = introduced;
        this.scope = scope;
    }

    static Plan plan(
            PlanContext context,
            ExpressionCompiler expressions,
            List<Pattern> patterns,
            @Nullable Expression where,
            Scope scope) {
        var paths = new PathPlanner(context, expressions, null);
        Pattern first = patterns.getFirst();
        return first.isSelected() && !first.isSimple()
                ? paths.selected(first, where, scope)
                : plan(context, expressions, paths, patterns, where, scope);
    }

    static Plan plan(
            PlanContext context,
            ExpressionCompiler expressions,
            PathPlanner paths,
            List<Pattern> patterns,
            @Nullable Expression where,
            Scope scope) {
        Set<String> introduced =
                patterns.stream()
                        .flatMap(Pattern::variables)
                        .filter(each -> !scope.contains(each))
                        .collect(Collectors.toSet());
        var predicates = new ArrayList<>(PathPredicates.conjuncts(where));
        var graph =
                new QueryGraph(
                        patterns.stream()
                                .map(each ->
                                        PathPredicates.absorb(
                                                each, patterns, predicates, introduced))
                                .toList());
        var planner = new MatchPlanner(context, expressions, paths, graph, introduced, scope);
        graph.conditions().forEach(each -> planner.conditions.add(each, introduced));
        predicates.forEach(each -> planner.conditions.add(each, introduced));
        planner.bindKnown();
        planner.links();
        patterns.forEach(planner::path);
        planner.filter();
        planner.conditions.requireEmpty();
        return new Plan(planner.steps, planner.scope);
    }

    private boolean isKnown(Set<String> variables) {
        return variables.stream()
                .allMatch(each -> !introduced.contains(each) || known.contains(each));
    }

    private boolean isKnown(String variable) {
        return isKnown(Set.of(variable));
    }

    private Slot introduce(String variable, Slot.Kind kind) {
        Slot slot = context.slot(kind);
        scope = scope.with(variable, slot);
        known.add(variable);
        return slot;
    }

    /** Checks all conditions whose variables are known. */
    private void filter() {
        for (Expression condition : conditions.take(this::isKnown)) {
            steps.add(new Filter(expressions.condition(condition, scope)));
        }
    }

    /** Variables from earlier clauses: conditions on their labels, and values that are entities. */
    private void bindKnown() {
        for (Map.Entry<String, @Nullable LabelExpression> node : graph.nodes().entrySet()) {
            String name = node.getKey();
            if (introduced.contains(name)) {
                continue;
            }
            bindEntity(name, Slot.Kind.NODE);
            var variable = new Variable(name, Position.START);
            LabelExpression labels = node.getValue();
            conditions.add(
                    labels == null
                            ? new UnaryOperation(
                                    UnaryOperator.IS_NOT_NULL, variable, Position.START)
                            : new LabelPredicate(variable, labels, Position.START),
                    introduced);
        }
        for (Link link : graph.links()) {
            String name = link.relationship().variable();
            if (!introduced.contains(name) && link.relationship().length() == null) {
                bindEntity(name, Slot.Kind.RELATIONSHIP);
            }
        }
        filter();
    }

    private void bindEntity(String name, Slot.Kind kind) {
        Slot slot = scope.slot(name);
        if (!slot.isEntity()) {
            Slot entity = context.slot(kind);
            steps.add(new ValueToEntity(slot, entity));
            scope = scope.with(name, entity);
        }
    }

    private void links() {
        var left = new ArrayList<>(graph.links());
        while (true) {
            Link best = null;
            double lowest = Double.MAX_VALUE;
            for (Link link : left) {
                double cost = cost(link);
                if (cost < lowest) {
                    lowest = cost;
                    best = link;
                }
            }
            if (best != null) {
                left.remove(best);
                follow(best);
            } else if (!start()) {
                refuse(left);
                return;
            }
            filter();
        }
    }

    /** All nodes are known, but conditions on paths still wait for other variables. */
    private static void refuse(List<Link> left) {
        if (!left.isEmpty()) {
            throw CypherError.UNSUPPORTED.at(
                    left.getFirst().relationship().position(),
                    "The condition on the path depends on the path itself. Use WHERE.");
        }
    }

    /**
     * About how many rows a relationship gives for each row; infinite when it cannot be followed
     * yet.
     */
    private double cost(Link link) {
        context.budget().step();
        RelationshipPattern relationship = link.relationship();
        boolean path = link.isSelected() || relationship.length() != null;
        if (path && !isKnown(link.needs(introduced))) {
            return Double.MAX_VALUE;
        }
        boolean left = isKnown(link.left());
        boolean right = isKnown(link.right());
        if (left && right) {
            return link.isSelected() ? 0.5 : 0.1;
        }
        if (relationship.length() == null && isKnown(relationship.variable())) {
            return 0;
        }
        if (link.isSelected() || !(left || right)) {
            return Double.MAX_VALUE;
        }
        double nodes = Math.max(1, context.graph().nodes(_ -> true).size());
        double degree =
                context.graph().relationships(Labels.predicate(relationship.types())).size()
                        / nodes;
        Length length = relationship.length();
        return 1 + (length == null ? degree : 1_000 * degree);
    }

    /**
     * Reads the unknown node with the fewest candidates; false when all nodes are known. Of several
     * such nodes, the one with the most relationships is read, since fewer jumps follow.
     */
    private boolean start() {
        String best = null;
        double lowest = Double.MAX_VALUE;
        for (String name : graph.nodes().keySet()) {
            double size = isKnown(name) ? Double.MAX_VALUE : candidates(name);
            boolean better =
                    size < lowest
                            || (best != null
                                    && size == lowest
                                    && graph.degree(name) > graph.degree(best));
            if (better) {
                lowest = size;
                best = name;
            }
        }
        if (best == null) {
            return false;
        }
        LabelExpression labels = graph.nodes().get(best);
        Map<String, Expression> values = conditions.values(best, this::isKnown);

        var compiled = new TreeMap<String, CompiledExpression>();
        if (values.keySet().stream().anyMatch(nodes(best)::isIndexed)) {
            for (String property : values.keySet()) {
                Expression value = values.get(property);
                if (value != null) {
                    compiled.put(property, expressions.compile(value, scope));
                }
            }
        }
        Slot slot = introduce(best, Slot.Kind.NODE);
        steps.add(
                compiled.isEmpty()
                        ? new NodeScan(slot, labels)
                        : new NodeSeek(slot, labels, compiled));
        return true;
    }

    private NodeSet nodes(String name) {
        return context.graph().nodes(Labels.predicate(graph.nodes().get(name)));
    }

    private double candidates(String name) {
        context.budget().step(16);
        NodeSet nodes = nodes(name);
        return conditions.values(name, this::isKnown).keySet().stream().anyMatch(nodes::isIndexed)
                ? Math.min(1, nodes.size())
                : nodes.size();
    }

    private void follow(Link link) {
        RelationshipPattern relationship = link.relationship();
        if (relationship.length() == null && isKnown(relationship.variable())) {
            if (link.isSelected()) {
                link.predicates().forEach(each -> conditions.add(each, introduced));
            }
            ends(link);
            return;
        }
        if (link.isSelected()) {
            selected(link);
            return;
        }
        boolean backwards = !isKnown(link.left());
        String from = backwards ? link.right() : link.left();
        String to = backwards ? link.left() : link.right();
        boolean into = isKnown(to);
        Slot source = scope.slot(from);
        Direction direction =
                backwards ? relationship.direction().reversed() : relationship.direction();
        LabelExpression labels = into ? null : labels(relationship, direction, to);
        var used = relationships.used(link);
        if (relationship.length() == null) {
            Slot target = into ? scope.slot(to) : introduce(to, Slot.Kind.NODE);
            Slot slot = introduce(relationship.variable(), Slot.Kind.RELATIONSHIP);
            steps.add(
                    new Expand(
                            source,
                            slot,
                            target,
                            relationship.types(),
                            direction,
                            into,
                            labels,
                            used));
            relationships.add(slot, relationship.types());
            return;
        }
        if (relationship.group() != null) {
            repeat(link, relationship.group(), backwards);
            return;
        }
        PathStep path = paths.step(link, scope);
        Slot target = into ? scope.slot(to) : introduce(to, Slot.Kind.NODE);
        Slot slot = list(relationship);
        steps.add(new VariableExpand(source, slot, target, path, into, backwards, labels, used));
        relationships.add(slot, relationship.types());
    }

    private void repeat(Link link, Pattern group, boolean backwards) {
        String to = backwards ? link.left() : link.right();
        boolean into = isKnown(to);
        Slot source = scope.slot(backwards ? link.right() : link.left());
        Repeat.Group once = paths.group(link, group, backwards, scope);
        Slot target = into ? scope.slot(to) : context.slot(Slot.Kind.NODE);
        if (!into) {
            end(to, target);
        }
        Slot list = introduce(link.relationship().variable(), Slot.Kind.VALUE);
        steps.add(new Repeat(source, list, target, into, once, relationships.used(link)));
        relationships.add(list, null);
        group.variables().forEach(known::add);
        for (String name :
                group.variables().filter(each -> !each.startsWith(" ")).distinct().toList()) {
            assign(name, PathPlanner.groupVariable(name, group, scope.slot(link.left()), list));
        }
    }

    /** The condition on a node, unless the types of the relationships imply it. */
    private @Nullable LabelExpression labels(
            RelationshipPattern relationship, Direction direction, String node) {
        LabelExpression labels = graph.nodes().get(node);
        boolean implied =
                labels != null
                        && relationship.length() == null
                        && context.graph()
                                .relationships(Labels.predicate(relationship.types()))
                                .leadsOnlyTo(nodes(node), direction);
        return implied ? null : labels;
    }

    /** The slot for a list of relationships. A list that exists already is compared with it. */
    private Slot list(RelationshipPattern relationship) {
        String name = relationship.variable();
        if (introduced.contains(name)) {
            return introduce(name, Slot.Kind.VALUE);
        }
        Slot slot = context.slot(Slot.Kind.VALUE);
        String hidden = " list" + slot.index();
        scope = scope.with(hidden, slot);
        requireEqual(name, hidden);
        return slot;
    }

    /**
     * The shortest paths do not depend on what other patterns found, since the order in which the
     * patterns are searched must not matter. So they can share relationships with them.
     */
    private void selected(Link link) {
        RelationshipPattern relationship = link.relationship();
        Length length = relationship.length();
        PathStep path = paths.step(link, scope);
        Slot list = length == null ? context.slot(Slot.Kind.VALUE) : list(relationship);
        steps.add(
                new ShortestPaths(
                        scope.slot(link.left()),
                        list,
                        scope.slot(link.right()),
                        path,
                        link.pattern().selector(),
                        paths.predicate(link, list, scope)));
        if (length == null) {
            Slot single = introduce(relationship.variable(), Slot.Kind.RELATIONSHIP);
            Slot first = context.slot(Slot.Kind.VALUE);
            steps.add(new Project(List.of(new SlotAssignment(first, PathPlanner.firstOf(list)))));
            steps.add(new ValueToEntity(first, single));
        }
    }

    /** The nodes of a relationship that an earlier clause found. */
    private void ends(Link link) {
        RelationshipPattern relationship = link.relationship();
        Slot slot = scope.slot(relationship.variable());
        Slot left = context.slot(Slot.Kind.NODE);
        Slot right = context.slot(Slot.Kind.NODE);
        steps.add(
                new RelationshipEnds(
                        slot,
                        left,
                        right,
                        relationship.types(),
                        relationship.direction(),
                        relationships.used(link)));
        relationships.add(slot, relationship.types());
        end(link.left(), left);
        end(link.right(), right);
    }

    private void end(String node, Slot found) {
        var other = " end" + found.index();
        if (!isKnown(node)) {
            scope = scope.with(node, found);
            known.add(node);
            LabelExpression labels = graph.nodes().get(node);
            if (labels != null) {
                conditions.add(
                        new LabelPredicate(
                                new Variable(node, Position.START), labels, Position.START),
                        introduced);
            }
            return;
        }
        scope = scope.with(other, found);
        requireEqual(node, other);
    }

    private void requireEqual(String left, String right) {
        conditions.add(
                new Comparison(
                        List.of(
                                new Variable(left, Position.START),
                                new Variable(right, Position.START)),
                        List.of(ComparisonOperator.EQUAL),
                        Position.START),
                introduced);
    }

    private void path(Pattern pattern) {
        if (pattern.mode() == Pattern.Mode.ACYCLIC) {
            steps.add(new Filter(PathPlanner.isAcyclic(PathPlanner.path(pattern, scope))));
        }
        if (pattern.path() != null) {
            assign(pattern.path(), PathPlanner.path(pattern, scope));
        }
    }

    private void assign(String name, CompiledExpression value) {
        steps.add(
                new Project(List.of(new SlotAssignment(introduce(name, Slot.Kind.VALUE), value))));
    }
}
