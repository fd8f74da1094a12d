package dev.hedgerow.columns.table;

import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import org.jspecify.annotations.Nullable;

/** Reads the relationships of a node from several adjacency lists. */
public final class AdjacencyCursor implements NeighbourCursor {
    private static final Source[] NO_SOURCES = {};

    /**
     * The lists of one type in one direction.
     *
     * @param withoutLoops whether the other direction returns relationships of a node to itself
     */
    public record Source(Adjacency lists, long base, long nodes, boolean withoutLoops) {}

    private final Source[][] byType;
    private Source[] sources = NO_SOURCES;
    private long node;
    private int source;
    private int read;
    private @Nullable NeighbourBlock block;

    /**
     * @param byType by the upper 32 bits of a node; the lower ones are its row
     */
    public AdjacencyCursor(Source[][] byType) {
        this.byType = byType;
    }

    @Override
    public void open(long next) {
        node = next;
        sources = byType[(int) (next >>> 32)];
        source = 0;
        read = 0;
    }

    @Override
    public int next(long @Nullable [] relationships, long[] nodes, int from) {
        int count = 0;
        while (source < sources.length && from + count < nodes.length) {
            Source each = sources[source];
            int at = from + count;
            int copied =
                    each.lists()
                            .copy(
                                    (int) node,
                                    read,
                                    relationships,
                                    nodes,
                                    at,
                                    each.base(),
                                    each.nodes());
            read += copied;
            if (at + copied < nodes.length) {
                // the rest of the list has fitted
                source++;
                read = 0;
            }
            count += each.withoutLoops() ? keepOthers(relationships, nodes, at, copied) : copied;
        }
        return count;
    }

    @Override
    public int next(long[] of, int first, int last, long[] nodes, int[] from) {
        if (block == null) {
            block = new NeighbourBlock();
        }
        block.clear();
        for (int i = first; i < last; i++) {
            for (Source each : byType[(int) (of[i] >>> 32)]) {
                if (!block.add(each.lists(), (int) of[i], i, each.nodes())) {
                    return -1;
                }
            }
        }
        return block.read(nodes, from);
    }

    private int keepOthers(long @Nullable [] relationships, long[] nodes, int from, int count) {
        int kept = from;
        for (int i = from; i < from + count; i++) {
            if (nodes[i] != node) {
                if (relationships != null) {
                    relationships[kept] = relationships[i];
                }
                nodes[kept++] = nodes[i];
            }
        }
        return kept - from;
    }

    @Override
    public long degree(long of) {
        long degree = 0;
        for (Source each : byType[(int) (of >>> 32)]) {
            degree += each.lists().degree((int) of);
        }
        return degree;
    }
}
