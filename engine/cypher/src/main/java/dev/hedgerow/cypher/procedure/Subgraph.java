package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.algorithm.Dijkstra;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The part of a graph that the options {@code labels}, {@code types} and {@code weight} of an
 * algorithm choose.
 */
final class Subgraph {
    private static final int NODE_BYTES = 3 * Long.BYTES + 4 * Integer.BYTES;
    private static final int SORT_ENTRY_BYTES = 80;

    /** Keeps every sum of weights finite. */
    static final double WEIGHT_MAX = 1e100;

    private final Call call;
    private final GraphData graph;
    private final GraphData.NodeSet nodes;
    private final GraphData.RelationshipSet relationships;
    private final LongToDoubleFunction weight;

    Subgraph(Call.Options options) {
        call = options.call();
        graph = call.graph();
        nodes = graph.nodes(anyOf(options, "labels", graph.vocabulary().labels()));
        relationships =
                graph.relationships(
                        anyOf(options, "types", graph.vocabulary().relationshipTypes()));
        weight =
                options.values().get("weight") == null
                        ? _ -> 1
                        : weights(options.get(String.class, "weight", ""));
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
                    && number.doubleValue() <= WEIGHT_MAX) {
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

    long[] nodes() {
        LongStream.Builder all = LongStream.builder();
        call.read(nodes.scan())
                .forEach(node -> {
                    call.reserve(NODE_BYTES);
                    all.add(node);
                });
        return all.build().toArray();
    }

    /**
     * Ordered by element id. The order of a scan depends on how the version was built, which must
     * not decide ties.
     */
    long[] sortedNodes() {
        record Named(String id, long node) {}
        var memory = new Reservation(call.budget());
        try {
            var named = new ArrayList<Named>();
            for (long node : nodes()) {
                String id = graph.nodeId(node);
                call.budget().step();
                memory.reserve(SORT_ENTRY_BYTES + 2L * id.length());
                named.add(new Named(id, node));
            }
            named.sort((one, other) -> {
                call.budget().step();
                return one.id().compareTo(other.id());
            });
            return named.stream().mapToLong(Named::node).toArray();
        } finally {
            memory.clear();
        }
    }

    /** The relationships among the nodes, whose ends are indexes of the array. */
    EdgeList edges(long[] chosen) {
        return edges(chosen, Direction.OUTGOING);
    }

    /** The same as a walk in a direction follows them. */
    EdgeList edges(long[] chosen, Direction direction) {
        var table = new int[Integer.highestOneBit(chosen.length + 1) * 4];
        Arrays.fill(table, -1);
        for (int index = 0; index < chosen.length; index++) {
            call.budget().step();
            table[slot(table, chosen, chosen[index])] = index;
        }
        var edges =
                new EdgeList(
                        chosen.length,
                        relationships.size(nodes, nodes) * (direction == Direction.BOTH ? 2 : 1),
                        call.memory());
        call.read(relationships.scan())
                .forEach(each -> {
                    int source = table[slot(table, chosen, graph.source(each))];
                    int target = table[slot(table, chosen, graph.target(each))];
                    if (source >= 0 && target >= 0) {
                        double value = weight.applyAsDouble(each);
                        if (direction != Direction.INCOMING) {
                            edges.add(source, target, value);
                        }
                        if (direction == Direction.INCOMING
                                || (direction == Direction.BOTH && source != target)) {
                            edges.add(target, source, value);
                        }
                    }
                });
        return edges;
    }

    /** Fibonacci hashing with linear probing (Knuth, TAOCP 6.4). */
    private static int slot(int[] table, long[] chosen, long node) {
        int mask = table.length - 1;
        int slot = (int) ((node * 0x9E3779B97F4A7C15L) >>> Long.numberOfLeadingZeros(mask));
        while (table[slot] >= 0 && chosen[table[slot]] != node) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
