package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.PropertyReader;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.operator.Labels;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.VectorValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of one graph version, for the planning of one query. Counts are exact. Everything
 * else comes from samples of the version itself, so it is never stale and costs a commit nothing.
 */
public final class Statistics {
    private static final int VALUES = 256;
    private static final int RELATIONSHIPS = 64;
    private static final int TEXT_MAX = 256;

    private final GraphData graph;
    private final Set<String> blanks;
    private final Budget budget;
    private final Map<Optional<LabelExpression>, NodeSet> nodes = new HashMap<>();
    private final Map<Optional<LabelExpression>, RelationshipSet> relationships = new HashMap<>();
    private final Map<List<Object>, Sample> samples = new HashMap<>();

    /**
     * @param blanks the parameters that are expected to be null or empty
     */
    public Statistics(GraphData graph, Set<String> blanks, Budget budget) {
        this.blanks = blanks;
        this.graph = graph;
        this.budget = budget;
    }

    /** Whether an expression reads a parameter that is expected to be null or empty. */
    boolean readsBlank(@Nullable Expression expression) {
        return expression != null
                && ExpressionTree.contains(
                        expression,
                        each -> each instanceof Parameter(String name, _) && blanks.contains(name));
    }

    public Budget budget() {
        return budget;
    }

    public NodeSet nodes(@Nullable LabelExpression labels) {
        return nodes.computeIfAbsent(
                Optional.ofNullable(labels), _ -> graph.nodes(Labels.predicate(labels)));
    }

    public RelationshipSet relationships(@Nullable LabelExpression types) {
        return relationships.computeIfAbsent(
                Optional.ofNullable(types), _ -> graph.relationships(Labels.predicate(types)));
    }

    /** Whether a constraint leaves at most one node with a label for values of some properties. */
    boolean isUnique(@Nullable LabelExpression labels, Set<String> properties) {
        return labels instanceof LabelExpression.Name(String label, _)
                && graph.vocabulary().rules().stream()
                        .anyMatch(rule ->
                                (rule.kind() == SchemaRule.Kind.UNIQUENESS
                                                || rule.kind() == SchemaRule.Kind.KEY)
                                        && rule.isOfNodes()
                                        && rule.label().equals(label)
                                        && properties.containsAll(rule.properties()));
    }

    /**
     * Some values of a property.
     *
     * @param values without nulls
     * @param size how many entities were sampled
     * @param distinct estimated number of different values among all entities, at least 1
     */
    record Sample(List<Object> values, int size, double distinct) {
        double nullShare() {
            return size == 0 ? 0 : 1 - (double) values.size() / size;
        }

        /** The share of the entities that have one unknown value. */
        double equalShare() {
            return Math.max(1 - nullShare(), 0.5 / Math.max(1, size)) / distinct;
        }
    }

    /**
     * @param entities from {@link #nodes} or {@link #relationships}
     */
    Sample sample(EntitySet entities, boolean ofNodes, String property) {
        return samples.computeIfAbsent(
                List.of(entities, property),
                _ -> {
                    PropertyReader reader =
                            ofNodes
                                    ? graph.nodeProperty(property)
                                    : graph.relationshipProperty(property);
                    long[] sampled = entities.sample(VALUES);
                    var values = new ArrayList<Object>();
                    for (long entity : sampled) {
                        Object value = reader.get(entity);
                        budget.visit(value);
                        if (value != null) {
                            values.add(shortened(value));
                        }
                    }
                    double all =
                            (double) entities.size() * values.size() / Math.max(1, sampled.length);
                    return new Sample(values, sampled.length, distinct(values, all));
                });
    }

    /** About how many different values a property of some nodes has. */
    public double distinct(NodeSet nodes, String property) {
        return sample(nodes, true, property).distinct();
    }

    private static Object shortened(Object value) {
        return switch (value) {
            case String text when text.length() > TEXT_MAX -> text.substring(0, TEXT_MAX);
            case Collection<?> _, Map<?, ?> _, VectorValue _ -> List.of((long) value.hashCode());
            default -> value;
        };
    }

    /** The estimator Duj1 of Haas and Stokes (JASA 1998), which PostgreSQL uses too. */
    private static double distinct(List<Object> values, double all) {
        var counts = new HashMap<Object, Integer>();
        values.forEach(each -> counts.merge(each, 1, Integer::sum));
        double once = Collections.frequency(counts.values(), 1);
        double sampled = values.size();
        return sampled == 0
                ? 1
                : Math.max(
                        1,
                        sampled
                                * counts.size()
                                / (sampled - once + once * sampled / Math.max(all, sampled)));
    }

    /**
     * The mean degree of the nodes at which some relationships arrive. Hubs are reached more often
     * than other nodes, so it can be far above the mean degree of all nodes.
     *
     * @return negative if no sampled relationship arrives at one of the nodes
     */
    double degreeAfter(
            RelationshipSet arriving,
            Direction arrival,
            NodeSet at,
            RelationshipSet leaving,
            Direction departure) {
        budget.step(RELATIONSHIPS);
        NeighbourCursor next = leaving.neighbours(departure);
        double sum = 0;
        int count = 0;
        long[] sample = arriving.sample(RELATIONSHIPS);
        for (int i = 0; i < sample.length; i++) {
            boolean forwards =
                    arrival == Direction.BOTH ? i % 2 == 0 : arrival == Direction.OUTGOING;
            long node = forwards ? graph.target(sample[i]) : graph.source(sample[i]);
            if (at.contains(node)) {
                sum += (double) next.estimatedDegree(node);
                count++;
            }
        }
        return count == 0 ? -1 : (sum + 0.5) / count;
    }
}
