package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.operator.EntityScan;
import dev.hedgerow.cypher.operator.RangeKind;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the rows of parts of a query graph. It assumes that predicates on different properties
 * are independent, but samples how the degrees of adjacent relationships correlate.
 */
final class Cardinalities {
    /** Assumed elements of a list that is not a literal. */
    private static final double LIST = 10;

    /** Assumed repetitions of a path beyond its least length. */
    private static final int HOPS = 4;

    /** Fewer hits in a sample say too little about the share of one value. */
    private static final int HITS_MIN = 3;

    /** Assumed share of the entities that have a label which is computed. */
    private static final double DYNAMIC_LABEL = 0.25;

    private final QueryGraph graph;
    private final Statistics statistics;
    private final Function<String, @Nullable NodeSet> known;
    private final Map<List<Object>, Double> degrees = new HashMap<>();

    Cardinalities(
            QueryGraph graph, Statistics statistics, Function<String, @Nullable NodeSet> known) {
        this.known = known;
        this.graph = graph;
        this.statistics = statistics;
    }

    /** The candidates for a node or single relationship; null for other variables. */
    @Nullable EntitySet entities(String variable) {
        Link link = graph.relationship(variable);
        if (link != null) {
            return relationships(link);
        }
        return graph.nodes().containsKey(variable) ? nodes(variable) : null;
    }

    /**
     * A pattern rarely repeats the labels of an earlier clause, but its node is still one of those.
     */
    private NodeSet nodes(String variable) {
        NodeSet labelled = statistics.nodes(graph.nodes().get(variable));
        NodeSet earlier = known.apply(variable);
        return earlier != null && earlier.size() < labelled.size() ? earlier : labelled;
    }

    private RelationshipSet relationships(Link link) {
        return statistics.relationships(link.relationship().types());
    }

    /** At least 1, so that a plan for an empty graph still tells its steps apart. */
    double size(String variable) {
        EntitySet entities = entities(variable);
        return entities == null ? 1 : Math.max(1, (double) entities.size());
    }

    /** The relationships of a link that leave one of its nodes for some others. */
    private double count(Link link, String from, NodeSet to) {
        RelationshipSet set = relationships(link);
        Direction direction = link.leaving(from);
        return Math.max(
                1.0,
                (double)
                        ((direction == Direction.INCOMING ? 0 : set.size(nodes(from), to))
                                + (direction == Direction.OUTGOING
                                        ? 0
                                        : set.size(to, nodes(from)))));
    }

    /** The matches of a link for a random candidate of one of its nodes. */
    double fanOut(Link link, String from) {
        Length length = link.relationship().length();
        NodeSet to = nodes(link.opposite(from));
        if (length == null) {
            return count(link, from, to) / size(from);
        }
        if (length.group() != null) {
            return LIST;
        }
        double first = count(link, from, statistics.nodes(null)) / size(from);
        double further =
                Math.max(
                        0,
                        degreeAfter(
                                link,
                                link.leaving(from),
                                statistics.nodes(null),
                                link,
                                link.leaving(from)));
        double paths = length.min() == 0 ? 1 : 0;
        int least = Math.clamp(length.min(), 1, 2 * HOPS);
        for (int hops = least;
                hops <= Math.min(Math.max(length.max(), least), least + HOPS);
                hops++) {
            paths += first * Math.pow(further, hops - 1);
        }
        return Math.max(paths, 0.01);
    }

    /** How much more often {@code leaving} leaves a node that {@code arriving} has reached. */
    double skew(String node, Link arriving, Link leaving) {
        if (!arriving.isSingle() || !leaving.isSingle()) {
            return 1;
        }
        double after =
                degreeAfter(
                        arriving,
                        arriving.leaving(node).reversed(),
                        nodes(node),
                        leaving,
                        leaving.leaving(node));
        return after < 0 ? 1 : after * size(node) / count(leaving, node, statistics.nodes(null));
    }

    private double degreeAfter(
            Link arriving, Direction arrival, NodeSet nodes, Link leaving, Direction departure) {
        RelationshipSet first = relationships(arriving);
        RelationshipSet second = relationships(leaving);

        return degrees.computeIfAbsent(
                List.of(first, arrival, nodes, second, departure),
                _ -> statistics.degreeAfter(first, arrival, nodes, second, departure));
    }

    private Statistics.Sample sample(String variable, String property) {
        return statistics.sample(
                Objects.requireNonNull(entities(variable)),
                graph.nodes().containsKey(variable),
                property);
    }

    /** The seeks for one bound. */
    static double values(Bound bound) {
        if (bound.kind() != RangeKind.IN) {
            return 1;
        }
        Expression list =
                bound.value() instanceof ListComprehension(_, Expression source, _, _)
                        ? source
                        : bound.value();
        return list instanceof ListLiteral(List<Expression> items) ? items.size() : LIST;
    }

    /** The share of a variable's candidates that satisfy all of some bounds. */
    double share(String variable, List<Bound> bounds) {
        var equal = new HashSet<String>();
        var byProperty = new LinkedHashMap<String, List<Bound>>();
        double keys = 1;
        for (Bound bound : bounds) {
            if (bound.isIdentity()) {
                return Math.clamp(values(bound) / size(variable), 1e-12, 1);
            }
            byProperty.computeIfAbsent(bound.property(), _ -> new ArrayList<>()).add(bound);
            if ((bound.kind() == RangeKind.EQUAL || bound.kind() == RangeKind.IN)
                    && equal.add(bound.property())) {
                keys *= values(bound);
            }
        }
        if (graph.nodes().containsKey(variable)
                && (nodes(variable).isKey(equal)
                        || statistics.isUnique(graph.nodes().get(variable), equal))) {
            return Math.clamp(keys / size(variable), 1e-12, 1);
        }
        double share = 1;
        for (Map.Entry<String, List<Bound>> each : byProperty.entrySet()) {
            share *=
                    EntityScan.isLabels(each.getKey())
                            ? DYNAMIC_LABEL
                            : share(sample(variable, each.getKey()), each.getValue());
        }
        return Math.max(share, 1 / size(variable));
    }

    /** Bounds on one property: literals are tried on the sample, and for the others it guesses. */
    private static double share(Statistics.Sample sample, List<Bound> bounds) {
        ValueRange literals = ValueRange.ALL;
        double share = 1;
        for (Bound bound : bounds) {
            ValueRange range =
                    bound.value() instanceof Literal(Object value)
                            ? bound.kind().range(value)
                            : null;
            if (range != null) {
                literals = literals.and(range);
            } else {
                share *=
                        switch (bound.kind()) {
                            case EQUAL, IN -> Math.min(1, values(bound) * sample.equalShare());
                            case PREFIX -> 0.01;
                            default -> 0.2;
                        };
            }
        }
        if (literals.equals(ValueRange.ALL)) {
            return share;
        }
        double hits = (double) sample.values().stream().filter(literals::contains).count();
        double seen = Math.max(hits, 0.25) / Math.max(1, sample.size());
        return share
                * (literals.point() != null && hits < HITS_MIN
                        ? Math.min(seen, sample.equalShare())
                        : seen);
    }

    /** The share of the rows that satisfy a condition without bounds. */
    double share(Expression condition) {
        return switch (condition) {
            case Comparison(List<Expression> terms, var operators, _) when operators.size() == 1 ->
                    switch (operators.getFirst()) {
                        case EQUAL ->
                                Math.min(equalShare(terms.getFirst()), equalShare(terms.getLast()));
                        case NOT_EQUAL -> 0.9;
                        default -> 0.4;
                    };
            case UnaryOperation(var operator, Expression operand, _) ->
                    switch (operator) {
                        case NOT -> Math.max(0.1, 1 - share(operand));
                        case IS_NULL -> Math.max(0.002, nullShare(operand));
                        case IS_NOT_NULL -> Math.max(0.002, 1 - nullShare(operand));
                        default -> 0.5;
                    };
            case BinaryOperation(var operator, Expression left, Expression right, _) ->
                    switch (operator) {
                        case AND -> share(left) * share(right);
                        case OR, XOR -> Math.min(1, share(left) + share(right));
                        case IN -> Math.min(0.5, LIST * equalShare(left));
                        default -> 0.02;
                    };
            default -> 0.5;
        };
    }

    private double nullShare(Expression value) {
        return value instanceof PropertyAccess(Variable(String name, _), String property, _)
                        && entities(name) != null
                ? sample(name, property).nullShare()
                : 0.1;
    }

    /** The share of the rows in which an expression has one unknown value. */
    private double equalShare(Expression value) {
        return switch (value) {
            case Variable(String name, _) when entities(name) != null -> 1 / size(name);
            case PropertyAccess(Variable(String name, _), String property, _)
                    when entities(name) != null ->
                    sample(name, property).equalShare();
            // such as toLower(n.name), which keeps most values apart
            case FunctionCall(_, _, List<Expression> arguments, _) when arguments.size() == 1 ->
                    Math.min(0.1, 10 * equalShare(arguments.getFirst()));
            default -> 0.1;
        };
    }
}
