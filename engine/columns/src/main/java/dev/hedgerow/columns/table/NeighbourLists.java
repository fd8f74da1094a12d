package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.PackedIntegers;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The relationships of up to 256 nodes in one direction, with the nodes at their other end.
 * Immutable.
 *
 * <p>One array has everything, because a walk through a graph waits for memory: first where the
 * list of each node ends, then the lists of neighbours, and then, if {@code first} is {@link
 * #NUMBERED}, the numbers of the relationships. These are apart, because many walks need only
 * nodes.
 *
 * @param nodes how many lists there are
 * @param first the number of the first relationship if they follow each other
 * @param dense nodes whose list is not in the array; null when there are none
 */
record NeighbourLists(int nodes, int[] lists, int first, @Nullable DenseNode @Nullable [] dense) {
    static final int NUMBERED = -1;
    static final NeighbourLists EMPTY = new NeighbourLists(0, new int[0], NUMBERED, null);

    /**
     * The lists of some nodes, of which those with many relationships become dense.
     *
     * @param ends where the list of each node ends in the other arrays
     * @param relationships null when they follow each other from {@code first}
     */
    static NeighbourLists of(
            int[] ends, int[] neighbours, int @Nullable [] relationships, int first) {
        int entries = neighbours.length;
        int numbers = relationships == null ? 0 : entries;
        int[] lists = Arrays.copyOf(ends, ends.length + entries + numbers);
        System.arraycopy(neighbours, 0, lists, ends.length, entries);
        if (relationships != null) {
            System.arraycopy(relationships, 0, lists, ends.length + entries, entries);
        }
        return new NeighbourLists(
                        ends.length, lists, relationships == null ? first : NUMBERED, null)
                .withDense();
    }

    /** Moves long lists out of the array. */
    private NeighbourLists withDense() {
        NeighbourLists moved = this;
        for (int node = 0; node < nodes; node++) {
            int size = moved.size(node);
            if (size > DenseNode.MIN) {
                var neighbours = new int[size];
                var relationships = new int[size];
                for (int i = 0; i < size; i++) {
                    neighbours[i] = moved.lists[nodes + moved.from(node) + i];
                    relationships[i] = moved.number(moved.from(node) + i);
                }
                var many = DenseNode.of(neighbours, relationships, 0, size);
                int[] sizes = moved.sizes(nodes);
                sizes[node] = 0;
                moved = moved.resized(sizes).withDense(node, many);
            }
        }
        return moved;
    }

    /** How many relationships are before the list of a node. */
    private int from(int node) {
        return node == 0 ? 0 : lists[node - 1];
    }

    /** How many relationships of a node the array has. */
    private int size(int node) {
        return lists[node] - from(node);
    }

    /** Where the numbers begin, counted from the neighbours. */
    private int entries() {
        return nodes == 0 ? 0 : lists[nodes - 1];
    }

    @Nullable DenseNode denseNode(int node) {
        return dense == null ? null : dense[node];
    }

    int degree(int node) {
        DenseNode many = denseNode(node);
        return many == null ? size(node) : many.size();
    }

    /** Copies some relationships of a node, as {@link Adjacency#copy} describes. */
    int copy(
            int node,
            int skipped,
            long @Nullable [] relationships,
            long[] toNodes,
            int at,
            long ofRelationships,
            long ofNodes) {
        DenseNode many = denseNode(node);
        if (many != null) {
            int count = Math.min(many.size() - skipped, toNodes.length - at);
            many.copy(skipped, count, relationships, toNodes, at, ofRelationships, ofNodes);
            return Math.max(0, count);
        }
        int from = from(node);
        int count = Math.min(lists[node] - from - skipped, toNodes.length - at);
        int begin = nodes + from + skipped;
        for (int i = 0; i < count; i++) {
            toNodes[at + i] = ofNodes | lists[begin + i];
        }
        if (relationships != null && first == NUMBERED) {
            int numbers = begin + entries();
            for (int i = 0; i < count; i++) {
                relationships[at + i] = ofRelationships | lists[numbers + i];
            }
        } else if (relationships != null) {
            int number = first + from + skipped;
            for (int i = 0; i < count; i++) {
                relationships[at + i] = ofRelationships | (number + i);
            }
        }
        return Math.max(0, count);
    }

    /** The number of the relationship at a place among all neighbours. */
    private int number(int place) {
        return first == NUMBERED ? lists[nodes + entries() + place] : first + place;
    }

    /** The number of the first relationship that is accepted, or -1. */
    int find(int node, Adjacency.Test test) {
        DenseNode many = denseNode(node);
        if (many != null) {
            return many.find(test);
        }
        for (int place = from(node); place < lists[node]; place++) {
            int number = number(place);
            if (test.accepts(number, lists[nodes + place])) {
                return number;
            }
        }
        return -1;
    }

    /** A new relationship of a node. */
    record Added(int node, int neighbour, int relationship) {}

    /** The lists with some more relationships, also of nodes that had no list. */
    NeighbourLists with(List<Added> added) {
        int count = nodes;
        for (Added each : added) {
            count = Math.max(count, each.node() + 1);
        }
        int[] sizes = sizes(count);
        var many = dense == null ? null : Arrays.copyOf(dense, count);
        for (Added each : added) {
            DenseNode node = many == null ? null : many[each.node()];
            if (many == null || node == null) {
                sizes[each.node()]++;
            } else {
                many[each.node()] = node.with(each.neighbour(), each.relationship());
            }
        }
        NeighbourLists longer = resized(sizes);
        int[] used = sizes(count);
        for (Added each : added) {
            if (many == null || many[each.node()] == null) {
                int place = count + longer.from(each.node()) + used[each.node()]++;
                longer.lists[place] = each.neighbour();
                longer.lists[place + longer.entries()] = each.relationship();
            }
        }
        return new NeighbourLists(count, longer.lists, NUMBERED, many).withDense();
    }

    NeighbourLists without(int node, int relationship) {
        DenseNode many = denseNode(node);
        if (many != null) {
            return withDense(node, many.without(relationship));
        }
        int place = from(node);
        while (place < lists[node] && number(place) != relationship) {
            place++;
        }
        if (place == lists[node]) {
            throw new IllegalStateException("The node does not have the relationship");
        }
        int[] sizes = sizes(nodes);
        sizes[node]--;
        NeighbourLists shorter = resized(sizes);
        for (int i = place; i < lists[node] - 1; i++) {
            shorter.lists[nodes + i] = lists[nodes + i + 1];
            shorter.lists[nodes + shorter.entries() + i] = number(i + 1);
        }
        return shorter;
    }

    private NeighbourLists withDense(int node, DenseNode many) {
        @Nullable DenseNode[] changed = dense == null ? new DenseNode[nodes] : dense.clone();
        changed[node] = many;
        return new NeighbourLists(nodes, lists, first, changed);
    }

    /** How many relationships each node has in the array, also for nodes that have no list yet. */
    private int[] sizes(int count) {
        var sizes = new int[count];
        for (int node = 0; node < nodes; node++) {
            sizes[node] = size(node);
        }
        return sizes;
    }

    /** A numbered copy whose lists have other sizes. The end of a longer list is not set. */
    private NeighbourLists resized(int[] sizes) {
        int[] ends = sizes.clone();
        for (int node = 1; node < ends.length; node++) {
            ends[node] += ends[node - 1];
        }
        int all = ends.length == 0 ? 0 : ends[ends.length - 1];
        var copy =
                new NeighbourLists(
                        ends.length, Arrays.copyOf(ends, ends.length + 2 * all), NUMBERED, dense);
        for (int node = 0; node < nodes; node++) {
            int begin = node;
            // consecutive lists that keep their sizes are copied at once
            while (node + 1 < nodes && size(node) == sizes[node]) {
                node++;
            }
            int from = from(begin);
            int count = from(node) - from + Math.min(size(node), sizes[node]);
            int to = ends.length + copy.from(begin);
            System.arraycopy(lists, nodes + from, copy.lists, to, count);
            if (first == NUMBERED) {
                System.arraycopy(lists, nodes + entries() + from, copy.lists, to + all, count);
            } else {
                for (int i = 0; i < count; i++) {
                    copy.lists[to + all + i] = first + from + i;
                }
            }
        }
        return copy;
    }

    static final Footprint<NeighbourLists> FOOTPRINT =
            new Footprint<>() {
                @Override
                public long bytes(NeighbourLists chunk) {
                    return 32 + (chunk.dense == null ? 0 : 16 + 4L * chunk.dense.length);
                }

                @Override
                public void children(NeighbourLists chunk, Visitor visitor) {
                    visitor.visit(chunk.lists, INTEGERS);
                    for (int node = 0; chunk.dense != null && node < chunk.nodes; node++) {
                        DenseNode many = chunk.denseNode(node);
                        if (many != null) {
                            many.measure(visitor);
                        }
                    }
                }
            };

    /**
     * Form in files: {@code [4 B nodes][4 B first][4 B dense nodes]}, the {@linkplain
     * PackedIntegers packed} array, and each dense node with its place and both lists.
     */
    static final ChunkFormat<NeighbourLists> FORMAT =
            new ChunkFormat<>() {
                private static final int HEADER = 3 * Integer.BYTES;

                @Override
                public ByteBuffer write(NeighbourLists chunk) {
                    int bytes = HEADER + PackedIntegers.bytesMax(chunk.lists.length);
                    int count = 0;
                    for (int node = 0; node < chunk.nodes; node++) {
                        DenseNode many = chunk.denseNode(node);
                        if (many != null) {
                            bytes += Integer.BYTES + 2 * PackedIntegers.bytesMax(many.size());
                            count++;
                        }
                    }
                    ByteBuffer out = ByteBuffer.allocate(bytes);
                    out.putInt(chunk.nodes).putInt(chunk.first).putInt(count);
                    PackedIntegers.write(chunk.lists, out);
                    for (int node = 0; node < chunk.nodes; node++) {
                        DenseNode many = chunk.denseNode(node);
                        if (many != null) {
                            out.putInt(node);
                            PackedIntegers.write(many.neighbours(), out);
                            PackedIntegers.write(many.relationships(), out);
                        }
                    }
                    return out.flip();
                }

                @Override
                public NeighbourLists read(ByteBuffer in, ChunkFile file) {
                    int nodes = in.getInt();
                    int first = in.getInt();
                    int count = in.getInt();
                    int[] lists = PackedIntegers.read(in);
                    var dense = count == 0 ? null : new @Nullable DenseNode[nodes];
                    for (int i = 0; dense != null && i < count; i++) {
                        int node = in.getInt();
                        int[] neighbours = PackedIntegers.read(in);
                        dense[node] =
                                DenseNode.of(
                                        neighbours, PackedIntegers.read(in), 0, neighbours.length);
                    }
                    return new NeighbourLists(nodes, lists, first, dense);
                }

                @Override
                public long bytes(NeighbourLists chunk) {
                    var sum = new Footprint.Sum();
                    sum.visit(chunk, FOOTPRINT);
                    return sum.bytes();
                }
            };
}
