package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.algorithm.CountedArrays;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Numbers some nodes of a graph from 0, for the arrays of an algorithm. */
public final class DenseNodes {
    private static final int SORT_ENTRY_BYTES = 80;
    private static final int PAGE = 1_024;

    private final Call call;
    private final long[] nodes;
    private final ValueIds numbers;

    /** Gets a relationship, with the numbers of its ends. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long relationship, int source, int target);
    }

    private DenseNodes(Call call, long[] nodes) {
        this.call = call;
        this.nodes = nodes;
        numbers = new ValueIds(call.memory());
        for (long node : nodes) {
            call.budget().step();
            var _ = numbers.add(node);
        }
    }

    /**
     * In the order of a scan, which depends on how the version was built, and must not decide ties.
     */
    static DenseNodes scanned(Call call, GraphData.NodeSet chosen) {
        return new DenseNodes(call, scan(call, chosen));
    }

    private static long[] scan(Call call, GraphData.NodeSet chosen) {
        LongStream.Builder all = LongStream.builder();
        call.read(chosen.scan())
                .forEach(node -> {
                    call.reserve(2 * Long.BYTES);
                    all.add(node);
                });
        return all.build().toArray();
    }

    /** Ordered by {@code id()}, which the array of the result has. */
    public static Identified byId(Call call, GraphData.NodeSet chosen) {
        long[] nodes = scan(call, chosen);
        var arrays = new CountedArrays(nodes.length, call.memory());
        long[] ids = arrays.longs();
        var memory = new Reservation(call.budget());
        var places = new ValueIds(memory);
        for (int place = 0; place < nodes.length; place++) {
            call.budget().step(8);
            ids[place] = call.graph().numericNodeId(nodes[place]);
            var _ = places.add(ids[place]);
        }
        Arrays.sort(ids);
        long[] sorted = arrays.longs();
        Arrays.setAll(sorted, index -> nodes[places.find(ids[index])]);
        memory.clear();
        return new Identified(new DenseNodes(call, sorted), ids);
    }

    /** Nodes with their {@code id()}. */
    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    public record Identified(DenseNodes nodes, long[] ids) {}

    /** Ordered by element id, which an export has too. */
    static DenseNodes byElementId(Call call, GraphData.NodeSet chosen) {
        record Named(String id, long node) {}
        var memory = new Reservation(call.budget());
        var named = new ArrayList<Named>();
        for (long node : scan(call, chosen)) {
            String id = call.graph().nodeId(node);
            call.budget().step();
            memory.reserve(SORT_ENTRY_BYTES + 2L * id.length());
            named.add(new Named(id, node));
        }
        named.sort((one, other) -> {
            call.budget().step();
            return one.id().compareTo(other.id());
        });
        long[] sorted = named.stream().mapToLong(Named::node).toArray();
        memory.clear();
        return new DenseNodes(call, sorted);
    }

    public int size() {
        return nodes.length;
    }

    NodeValue node(int number) {
        return new NodeValue(call.graph(), nodes[number]);
    }

    /** The number of a node of the graph; -1 if it is not among these. */
    int number(long node) {
        return numbers.find(node);
    }

    /** Visits those relationships whose ends are both among these nodes. */
    public void visit(GraphData.RelationshipSet relationships, Visitor visitor) {
        GraphData graph = call.graph();
        var page = new long[PAGE];
        var sources = new int[PAGE];
        var targets = new int[PAGE];
        EntitySet.Cursor cursor = relationships.scan();
        for (int count = cursor.next(page); count > 0; count = cursor.next(page)) {
            call.budget().batch(count);
            // In a loop of their own, the cache misses of the lookups overlap.
            for (int i = 0; i < count; i++) {
                sources[i] = number(graph.source(page[i]));
                targets[i] = number(graph.target(page[i]));
            }
            for (int i = 0; i < count; i++) {
                if (sources[i] >= 0 && targets[i] >= 0) {
                    visitor.visit(page[i], sources[i], targets[i]);
                }
            }
        }
    }
}
