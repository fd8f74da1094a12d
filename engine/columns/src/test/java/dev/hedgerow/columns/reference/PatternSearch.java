package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.Properties;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds patterns by trying all nodes and relationships, and checks the conditions of the pattern on
 * what it found.
 */
final class PatternSearch {
    private final Interpreter interpreter;
    private final Evaluation evaluation;

    /** The relationships at each node. */
    private final Map<Integer, List<Integer>> incident = new HashMap<>();

    PatternSearch(Interpreter interpreter, Evaluation evaluation) {
        this.interpreter = interpreter;
        this.evaluation = evaluation;
        List<ReferenceGraph.Relationship> all = interpreter.graph().relationships();
        for (int i = 0; i < all.size(); i++) {
            for (int node : new HashSet<>(List.of(all.get(i).source(), all.get(i).target()))) {
                incident.computeIfAbsent(node, _ -> new ArrayList<>()).add(i);
            }
        }
    }

    /** A row with the relationships that the patterns of its clause have used. */
    private record Found(Row row, Set<Integer> used) {}

    /** A path of which the beginning is known. */
    private record Walk(
            Pattern pattern,
            Row row,
            Set<Integer> used,
            List<NodeValue> nodes,
            List<RelationshipValue> relationships) {
        Walk to(Row next, NodeValue node, List<RelationshipValue> more, List<NodeValue> between) {
            var allNodes = new ArrayList<>(nodes);
            allNodes.addAll(between);
            allNodes.add(node);
            var all = new ArrayList<>(relationships);
            all.addAll(more);
            var allUsed = new HashSet<>(used);
            more.forEach(each -> allUsed.add((int) each.number()));
            return new Walk(pattern, next, allUsed, allNodes, all);
        }
    }

    /** A relationship, and the node to which it leads. */
    private record Step(int relationship, int node) {}

    List<Row> find(List<Pattern> patterns, Row row) {
        List<Found> found = List.of(new Found(row, Set.of()));
        for (Pattern pattern : patterns) {
            var next = new ArrayList<Found>();
            for (Found each : found) {
                next.addAll(
                        pattern.selector().kind() == Selector.Kind.ALL
                                ? all(pattern, each)
                                : selected(pattern, each));
            }
            found = next;
        }
        return found.stream()
                .map(Found::row)
                .filter(each -> patterns.stream().allMatch(pattern -> holds(pattern, each)))
                .toList();
    }

    private List<Found> all(Pattern pattern, Found found) {
        return walks(pattern, found.row(), found.used()).stream()
                .map(each -> new Found(named(each), each.used()))
                .toList();
    }

    /** The shortest paths between each two nodes. Other patterns can use their relationships. */
    private List<Found> selected(Pattern pattern, Found found) {
        var byEnds = new LinkedHashMap<List<NodeValue>, List<Walk>>();
        for (Walk walk : walks(pattern, found.row(), Set.of())) {
            if (holds(pattern.relationships().getFirst(), walk.row())) {
                byEnds.computeIfAbsent(
                                List.of(walk.nodes().getFirst(), walk.nodes().getLast()),
                                _ -> new ArrayList<>())
                        .add(walk);
            }
        }
        var selected = new ArrayList<Found>();
        for (List<Walk> walks : byEnds.values()) {
            Comparator<Walk> length = Comparator.comparingInt(each -> each.relationships().size());
            walks.sort(
                    interpreter.makes(Mutant.LONGER_PATH_IS_SHORTEST) ? length.reversed() : length);
            int count = pattern.selector().count();
            var lengths = new HashSet<Integer>();
            for (int i = 0; i < walks.size(); i++) {
                lengths.add(walks.get(i).relationships().size());
                boolean wanted =
                        pattern.selector().kind() == Selector.Kind.SHORTEST
                                ? i < count
                                : lengths.size() <= count;
                if (wanted) {
                    selected.add(new Found(named(walks.get(i)), found.used()));
                }
            }
        }
        return selected;
    }

    private static Row named(Walk walk) {
        String name = walk.pattern().path();
        return name == null
                ? walk.row()
                : walk.row().with(name, new PathValue(walk.nodes(), walk.relationships()));
    }

    private List<Walk> walks(Pattern pattern, Row row, Set<Integer> used) {
        var complete = new ArrayList<Walk>();
        NodeValue known =
                row.has(pattern.nodes().getFirst().variable())
                                && row.get(pattern.nodes().getFirst().variable())
                                        instanceof NodeValue value
                        ? value
                        : null;
        int end = known == null ? interpreter.graph().nodes().size() : (int) known.number() + 1;
        for (int node = known == null ? 0 : end - 1; node < end; node++) {
            interpreter.work();
            Row next = bound(pattern.nodes().getFirst(), node, row);
            if (next != null) {
                var nodes = List.of(new NodeValue(interpreter.graph(), node));
                follow(new Walk(pattern, next, used, nodes, List.of()), 0, complete);
            }
        }
        return complete;
    }

    private void follow(Walk walk, int index, List<Walk> complete) {
        if (index == walk.pattern().relationships().size()) {
            complete.add(walk);
            return;
        }
        RelationshipPattern pattern = walk.pattern().relationships().get(index);
        if (pattern.length() != null) {
            trails(walk, index, List.of(), List.of(), complete);
            return;
        }
        int from = (int) walk.nodes().getLast().number();
        for (Step step : steps(from, pattern.direction())) {
            var relationship = new RelationshipValue(interpreter.graph(), step.relationship());
            boolean known = walk.row().has(pattern.variable());
            boolean fits =
                    isFree(step, walk.used())
                            && hasType(pattern, step)
                            && (!known || relationship.equals(walk.row().get(pattern.variable())));
            Row row = walk.row().with(pattern.variable(), relationship);
            Row next = fits ? bound(walk.pattern().nodes().get(index + 1), step.node(), row) : null;
            if (next != null) {
                var node = new NodeValue(interpreter.graph(), step.node());
                follow(walk.to(next, node, List.of(relationship), List.of()), index + 1, complete);
            }
        }
    }

    /** Paths of variable length; {@code trail} is what they have so far. */
    private void trails(
            Walk walk,
            int index,
            List<RelationshipValue> trail,
            List<NodeValue> nodes,
            List<Walk> complete) {
        RelationshipPattern pattern = walk.pattern().relationships().get(index);
        NodeValue at = nodes.isEmpty() ? walk.nodes().getLast() : nodes.getLast();
        boolean fits =
                !walk.row().has(pattern.variable())
                        || trail.equals(walk.row().get(pattern.variable()));
        boolean ends =
                fits
                        && trail.size() >= pattern.length().min()
                        && !(trail.isEmpty()
                                && interpreter.makes(Mutant.PATH_WITHOUT_RELATIONSHIPS_MISSING));
        if (ends) {
            Row row = walk.row().with(pattern.variable(), trail);
            Row next = bound(walk.pattern().nodes().get(index + 1), (int) at.number(), row);
            if (next != null && trail.isEmpty()) {
                follow(
                        new Walk(
                                walk.pattern(),
                                next,
                                walk.used(),
                                walk.nodes(),
                                walk.relationships()),
                        index + 1,
                        complete);
            } else if (next != null) {
                follow(
                        walk.to(next, at, trail, nodes.subList(0, nodes.size() - 1)),
                        index + 1,
                        complete);
            }
        }
        if (trail.size() == pattern.length().max()) {
            return;
        }
        for (Step step : steps((int) at.number(), pattern.direction())) {
            var relationship = new RelationshipValue(interpreter.graph(), step.relationship());
            if (isFree(step, walk.used())
                    && !trail.contains(relationship)
                    && hasType(pattern, step)) {
                var longer = new ArrayList<>(trail);
                longer.add(relationship);
                var further = new ArrayList<>(nodes);
                further.add(new NodeValue(interpreter.graph(), step.node()));
                trails(walk, index, longer, further, complete);
            }
        }
    }

    private boolean isFree(Step step, Set<Integer> used) {
        return !used.contains(step.relationship())
                || interpreter.makes(Mutant.RELATIONSHIP_USED_TWICE);
    }

    private boolean hasType(RelationshipPattern pattern, Step step) {
        String type = interpreter.graph().type(step.relationship());
        return pattern.types() == null || pattern.types().matches(Set.of(type));
    }

    private List<Step> steps(int node, Direction wanted) {
        Direction direction = interpreter.makes(Mutant.DIRECTION_IGNORED) ? Direction.BOTH : wanted;
        var steps = new ArrayList<Step>();
        for (int i : incident.getOrDefault(node, List.of())) {
            interpreter.work();
            ReferenceGraph.Relationship each = interpreter.graph().relationships().get(i);
            boolean out = direction != Direction.INCOMING && each.source() == node;
            boolean in = direction != Direction.OUTGOING && each.target() == node;
            if (out) {
                steps.add(new Step(i, each.target()));
            }
            if (in && (!out || interpreter.makes(Mutant.LOOP_FOUND_TWICE))) {
                steps.add(new Step(i, each.source()));
            }
        }
        return steps;
    }

    /** The row with a node, or null when the node does not fit. */
    private @Nullable Row bound(NodePattern pattern, int node, Row row) {
        var value = new NodeValue(interpreter.graph(), node);
        if (row.has(pattern.variable()) && !value.equals(row.get(pattern.variable()))) {
            return null;
        }
        return hasLabels(value, pattern.labels()) ? row.with(pattern.variable(), value) : null;
    }

    boolean hasLabels(NodeValue node, @Nullable LabelExpression labels) {
        Set<String> all =
                interpreter.makes(Mutant.INTERFACE_IS_NO_LABEL)
                        ? Set.of(interpreter.graph().nodes().get((int) node.number()).type())
                        : node.labels();
        return labels == null || labels.matches(all);
    }

    private boolean holds(Pattern pattern, Row row) {
        return pattern.nodes().stream()
                        .allMatch(each ->
                                holds(each.variable(), each.properties(), each.where(), row))
                && pattern.relationships().stream().allMatch(each -> holds(each, row));
    }

    /**
     * In a path of variable length, the conditions are about each relationship. Inside WHERE, the
     * variable is this relationship, but inside the properties it is the list.
     */
    private boolean holds(RelationshipPattern pattern, Row row) {
        String name = pattern.variable();
        if (pattern.length() == null) {
            return holds(name, pattern.properties(), pattern.where(), row);
        }
        return ((List<?>) row.get(name))
                .stream()
                        .allMatch(each ->
                                hasProperties(each, pattern.properties(), row)
                                        && evaluation.holds(pattern.where(), row.with(name, each)));
    }

    private boolean holds(
            String variable, @Nullable Expression properties, @Nullable Expression where, Row row) {
        return hasProperties(row.get(variable), properties, row) && evaluation.holds(where, row);
    }

    private boolean hasProperties(Object entity, @Nullable Expression properties, Row row) {
        if (properties instanceof MapLiteral map) {
            for (Map.Entry<String, Expression> entry : map.entries().entrySet()) {
                Object actual = Properties.get(entity, entry.getKey());
                Object wanted = evaluation.value(entry.getValue(), row);
                if (!Boolean.TRUE.equals(Comparisons.equal(actual, wanted))) {
                    return false;
                }
            }
        }
        return true;
    }
}
