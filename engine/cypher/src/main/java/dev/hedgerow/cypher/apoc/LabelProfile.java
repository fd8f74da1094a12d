package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.PropertyCensus;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * What a sample of the nodes with one label has: properties, other labels, and outgoing
 * relationships.
 */
final class LabelProfile {
    private static final int ENTRY_BYTES = 128;

    private final PropertyCensus properties;
    private final Set<String> otherLabels = new LinkedHashSet<>();
    private final Map<String, OutgoingType> outgoing = new TreeMap<>();

    /** The relationships of one type that leave the sampled nodes. */
    static final class OutgoingType {
        private final Set<String> targets = new LinkedHashSet<>();
        private long nodes;
        private long leaving;
        private long arriving;

        List<String> targets() {
            return List.copyOf(targets);
        }

        /** The nodes that have such a relationship. */
        long nodes() {
            return nodes;
        }

        long leaving() {
            return leaving;
        }

        /** The relationships of the type that end at those nodes. */
        long arriving() {
            return arriving;
        }
    }

    /**
     * @param sample the most nodes to read
     * @param maxRels the most relationships of one type and node whose properties and target are
     *     read
     * @param types gets the properties of these relationships
     */
    LabelProfile(
            Call call, String label, long sample, long maxRels, Map<String, PropertyCensus> types) {
        GraphData graph = call.graph();
        this.properties = new PropertyCensus(call, ApocTypes::name);
        Adjacency leaving = Adjacency.of(_ -> true, Direction.OUTGOING, call.execution().context());
        var arriving = new HashMap<String, GraphData.NeighbourCursor>();
        GraphData.NodeSet all = graph.nodes(labels -> labels.contains(label));
        LongStream nodes =
                call.read(
                        all.size() <= sample
                                ? all.scan()
                                : EntitySet.Cursor.of(all.sample((int) sample)));
        nodes.forEach(node -> {
            properties.add(graph.nodeProperties(node));
            otherLabels.addAll(graph.labels(node));
            leaving.of(new NodeValue(graph, node)).stream()
                    .collect(Collectors.groupingBy(each -> each.relationship().type()))
                    .forEach((type, hops) -> {
                        OutgoingType own = outgoing.computeIfAbsent(type, _ -> new OutgoingType());
                        own.nodes++;
                        own.leaving += hops.size();
                        own.arriving +=
                                arriving.computeIfAbsent(
                                                type,
                                                _ ->
                                                        graph.relationships(
                                                                        each -> each.contains(type))
                                                                .neighbours(Direction.INCOMING))
                                        .degree(node);
                        hops.stream()
                                .limit(maxRels)
                                .forEach(hop -> {
                                    types.computeIfAbsent(
                                                    type,
                                                    _ -> new PropertyCensus(call, ApocTypes::name))
                                            .add(hop.relationship().properties());
                                    if (own.targets.addAll(hop.node().labels())) {
                                        call.reserve(ENTRY_BYTES);
                                    }
                                });
                    });
        });
        otherLabels.remove(label);
    }

    PropertyCensus properties() {
        return properties;
    }

    List<String> otherLabels() {
        return List.copyOf(otherLabels);
    }

    /** By type. */
    Map<String, OutgoingType> outgoing() {
        return outgoing;
    }
}
