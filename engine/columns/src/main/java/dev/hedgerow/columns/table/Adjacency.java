package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The adjacency lists of a relationship type in one direction. Each chunk is a compressed sparse
 * row (CSR) block of 256 nodes, so an update copies only that block. Immutable.
 */
public final class Adjacency {
    private static final int SHIFT = 8;
    private static final int NODES = 1 << SHIFT;
    private static final int MASK = NODES - 1;

    /** How many relationships are sorted at a time, in 8 bytes each. */
    private static final int SORTED_MAX = 1 << 24;

    private final Paged<NeighbourLists> lists;

    private Adjacency(Paged<NeighbourLists> lists) {
        this.lists = lists;
    }

    /**
     * The ends of all relationships of a type, by their numbers.
     *
     * @param near the node whose list gets the relationship
     * @param far the other node
     * @param sorted whether {@code near} ascends
     */
    public record Ends(Paged<int[]> near, Paged<int[]> far, boolean sorted) {
        private static int[] chunk(Paged<int[]> ends, int number) {
            return Objects.requireNonNull(ends.get(number));
        }
    }

    /** Sorts relationships by one of their ends. */
    public static Adjacency of(Ends ends, int nodes, ChunkTarget target) {
        int[] begins = begins(ends, nodes);
        Paged.Editor<NeighbourLists> lists = Paged.<NeighbourLists>empty().edit();
        for (int first = 0; first < nodes; ) {
            int last = Math.min(nodes, first + NODES);
            while (last < nodes
                    && begins[Math.min(nodes, last + NODES)] - begins[first] <= SORTED_MAX) {
                last = Math.min(nodes, last + NODES);
            }
            sort(ends, begins, first, last, lists, target);
            first = last;
        }
        return new Adjacency(lists.build());
    }

    /** Where the list of each node begins if all follow each other. */
    private static int[] begins(Ends ends, int nodes) {
        var begins = new int[nodes + 1];
        for (int chunk = 0; chunk < ends.near().size(); chunk++) {
            for (int node : Ends.chunk(ends.near(), chunk)) {
                begins[node + 1]++;
            }
        }
        for (int i = 0; i < nodes; i++) {
            begins[i + 1] += begins[i];
        }
        return begins;
    }

    /** Adds the lists of the nodes in a range. */
    private static void sort(
            Ends ends,
            int[] begins,
            int first,
            int last,
            Paged.Editor<NeighbourLists> lists,
            ChunkTarget target) {
        int base = begins[first];
        var neighbours = new int[begins[last] - base];
        int[] numbers = ends.sorted() ? null : new int[neighbours.length];
        if (numbers == null) {
            for (int i = 0; i < neighbours.length; ) {
                int[] chunk = Ends.chunk(ends.far(), (base + i) >>> Chunk.SHIFT);
                int from = (base + i) & Chunk.MASK;
                int count = Math.min(chunk.length - from, neighbours.length - i);
                System.arraycopy(chunk, from, neighbours, i, count);
                i += count;
            }
        } else {
            order(ends, Arrays.copyOfRange(begins, first, last), first, neighbours, numbers);
        }
        for (int from = first; from < last; from += NODES) {
            int to = Math.min(last, from + NODES);
            int begin = begins[from] - base;
            int end = begins[to] - base;
            if (begin == end) {
                lists.add(NeighbourLists.EMPTY, NeighbourLists.FORMAT, target);
                continue;
            }
            var listEnds = new int[to - from];
            for (int i = 0; i < listEnds.length; i++) {
                listEnds[i] = begins[from + i + 1] - begins[from];
            }
            lists.add(
                    NeighbourLists.of(
                            listEnds,
                            Arrays.copyOfRange(neighbours, begin, end),
                            numbers == null ? null : Arrays.copyOfRange(numbers, begin, end),
                            begins[from]),
                    NeighbourLists.FORMAT,
                    target);
        }
    }

    /**
     * Puts the relationships of some nodes in the order of these nodes.
     *
     * @param next where the next relationship of each node goes, counted from that of the first
     */
    private static void order(Ends ends, int[] next, int first, int[] neighbours, int[] numbers) {
        int base = next.length == 0 ? 0 : next[0];
        for (int chunk = 0; chunk < ends.near().size(); chunk++) {
            int[] near = Ends.chunk(ends.near(), chunk);
            int[] far = Ends.chunk(ends.far(), chunk);
            for (int i = 0; i < near.length; i++) {
                int node = near[i] - first;
                if (node >= 0 && node < next.length) {
                    int place = next[node]++ - base;
                    neighbours[place] = far[i];
                    numbers[place] = (chunk << Chunk.SHIFT) + i;
                }
            }
        }
    }

    private @Nullable NeighbourLists lists(int node) {
        int chunk = node >>> SHIFT;
        NeighbourLists found = chunk < lists.size() ? lists.get(chunk) : null;
        return found == null || (node & MASK) >= found.nodes() ? null : found;
    }

    /** How many relationships a node has. */
    public int degree(int node) {
        NeighbourLists found = lists(node);
        return found == null ? 0 : found.degree(node & MASK);
    }

    /**
     * Copies some relationships of a node.
     *
     * @param from the first one, counted within the node's list
     * @param relationships null if only the nodes are needed
     * @param ofRelationships added to the number of each relationship
     * @param ofNodes added to the number of each node
     * @return how many were copied
     */
    public int copy(
            int node,
            int from,
            long @Nullable [] relationships,
            long[] nodes,
            int at,
            long ofRelationships,
            long ofNodes) {
        NeighbourLists found = lists(node);
        return found == null
                ? 0
                : found.copy(node & MASK, from, relationships, nodes, at, ofRelationships, ofNodes);
    }

    /** Adds the list of a node to a block; returns false if the node is dense. */
    boolean find(int node, NeighbourBlock block, int origin, long base) {
        NeighbourLists found = lists(node);
        if (found != null) {
            if (found.denseNode(node & MASK) != null) {
                return false;
            }
            block.add(found, node & MASK, origin, base);
        }
        return true;
    }

    /** Visits the relationships of a node until one is accepted; returns its number or -1. */
    int find(int node, Test test) {
        NeighbourLists found = lists(node);
        return found == null ? -1 : found.find(node & MASK, test);
    }

    /** Decides about a relationship. */
    @FunctionalInterface
    interface Test {
        boolean accepts(int relationship, int neighbour);
    }

    public Editor edit() {
        return new Editor(lists.edit());
    }

    /** Collects changes. A relationship that was added cannot be removed. */
    public static final class Editor {
        private final Paged.Editor<NeighbourLists> lists;

        /** By chunk. Each is changed once, whatever the number of its new relationships is. */
        private final Map<Integer, List<NeighbourLists.Added>> added = new HashMap<>();

        private Editor(Paged.Editor<NeighbourLists> lists) {
            this.lists = lists;
        }

        private NeighbourLists lists(int chunk) {
            while (lists.size() <= chunk) {
                lists.set(lists.size(), NeighbourLists.EMPTY);
            }
            return Objects.requireNonNull(lists.get(chunk));
        }

        public void add(int node, int neighbour, int relationship) {
            added.computeIfAbsent(node >>> SHIFT, _ -> new ArrayList<>())
                    .add(new NeighbourLists.Added(node & MASK, neighbour, relationship));
        }

        public void remove(int node, int relationship) {
            int chunk = node >>> SHIFT;
            lists.set(chunk, lists(chunk).without(node & MASK, relationship));
        }

        /**
         * @param check is called for each changed chunk
         */
        public Adjacency build(Runnable check) {
            added.forEach((chunk, more) -> {
                check.run();
                lists.set(chunk, lists(chunk).with(more));
            });
            return new Adjacency(lists.build());
        }
    }

    public void measure(Footprint.Visitor visitor) {
        lists.measure(visitor, NeighbourLists.FOOTPRINT);
    }

    public Adjacency in(ChunkFile file) {
        return new Adjacency(lists.in(file, NeighbourLists.FORMAT));
    }

    public Adjacency inMemory() {
        return new Adjacency(lists.inMemory());
    }

    public ByteBuffer places() {
        return lists.places();
    }

    public static Adjacency at(ByteBuffer places, ChunkFile file) {
        return new Adjacency(Paged.at(places, file, NeighbourLists.FORMAT));
    }
}
