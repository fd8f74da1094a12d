package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.algorithm.CsrGraph;
import dev.hedgerow.cypher.algorithm.Dijkstra;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of a graph that the options {@code labels}, {@code types} and {@code weight} of an
 * algorithm choose.
 */
final class Subgraph {
    private final Call call;
    private final GraphData graph;
    private final GraphData.NodeSet nodes;
    private final GraphData.RelationshipSet relationships;
    private final LongToDoubleFunction weight;
    private final boolean isWeighted;

    Subgraph(Call.Options options) {
        call = options.call();
        graph = call.graph();
        nodes = graph.nodes(anyOf(options, "labels", graph.vocabulary().labels()));
        relationships =
                graph.relationships(
                        anyOf(options, "types", graph.vocabulary().relationshipTypes()));
        isWeighted = options.values().get("weight") != null;
        weight = isWeighted ? weights(options.get(String.class, "weight", "")) : _ -> 1;
    }

    private static Predicate<Set<String>> anyOf(
            Call.Options options, String option, Set<String> known) {
        if (options.values().get(option) == null) {
            return _ -> true;
        }
        Call call = options.call();
        var names = new HashSet<String>();
        for (Object each : options.get(List.class, option, List.of())) {
            String name = call.typed(String.class, option, each);
            if (call.graph().vocabulary().isClosed() && !known.contains(name)) {
                throw call.failure(
                        "'%.100s' is not among the %s of the graph.".formatted(name, option));
            }
            names.add(name);
        }
        return own -> !Collections.disjoint(names, own);
    }

    private LongToDoubleFunction weights(String property) {
        GraphData.PropertyReader reader = graph.relationshipProperty(property);
        return relationship -> {
            Object value = reader.get(relationship);
            if (value instanceof Number number
                    && number.doubleValue() >= 0
                    && number.doubleValue() <= EdgeList.WEIGHT_MAX) {
                return number.doubleValue();
            }
            throw call.failure(
                    "The weight '%.100s' of %s is %s; expected a number from 0 to 1e100."
                            .formatted(
                                    property,
                                    graph.relationshipId(relationship),
                                    ValueFormat.described(value)));
        };
    }

    Stream<Dijkstra.Route> routes(long source, Direction direction) {
        return nodes.contains(source)
                ? new Dijkstra(relationships.neighbours(direction, nodes), weight, call.memory())
                        .from(source)
                : Stream.empty();
    }

    GraphData.NodeSet nodes() {
        return nodes;
    }

    /** The relationships among the nodes, as a walk in a direction follows them: a loop once. */
    CsrGraph directed(DenseNodes chosen, Direction direction) {
        EdgeList edges = edgeList();
        chosen.visit(
                relationships,
                (relationship, source, target) -> {
                    if (direction == Direction.INCOMING) {
                        edges.add(target, source, false);
                    } else {
                        edges.add(source, target, direction == Direction.BOTH && source != target);
                    }
                    weigh(edges, relationship);
                });
        return edges.finish(chosen.size(), call.memory());
    }

    CsrGraph undirected(DenseNodes chosen) {
        EdgeList edges = edgeList();
        chosen.visit(
                relationships,
                (relationship, source, target) -> {
                    edges.add(source, target, true);
                    weigh(edges, relationship);
                });
        return edges.finish(chosen.size(), call.memory());
    }

    private EdgeList edgeList() {
        return new EdgeList(relationships.size(nodes, nodes), isWeighted ? 1 : 0, call.budget());
    }

    private void weigh(EdgeList edges, long relationship) {
        if (isWeighted) {
            edges.set(0, weight.applyAsDouble(relationship));
        }
    }
}
