package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import org.jspecify.annotations.Nullable;

/** Skips the relationships whose other end is not among some nodes. */
public final class FilteredNeighbours implements NeighbourCursor {
    private static final int PAGE = 64;

    private final NeighbourCursor all;
    private final NodeSet others;

    public FilteredNeighbours(NeighbourCursor all, NodeSet others) {
        this.all = all;
        this.others = others;
    }

    @Override
    public void open(long node) {
        all.open(node);
    }

    @Override
    public int next(long @Nullable [] relationships, long[] nodes, int from) {
        int kept = from;
        boolean more = true;
        while (more && kept < nodes.length) {
            int first = kept;
            int end = first + all.next(relationships, nodes, first);
            more = end == nodes.length;
            for (int i = first; i < end; i++) {
                if (others.contains(nodes[i])) {
                    if (relationships != null) {
                        relationships[kept] = relationships[i];
                    }
                    nodes[kept++] = nodes[i];
                }
            }
        }
        return kept - from;
    }

    @Override
    public long degree(long node) {
        var page = new long[PAGE];
        open(node);
        long degree = 0;
        for (int count = next(null, page, 0); count > 0; count = next(null, page, 0)) {
            degree += count;
        }
        return degree;
    }

    @Override
    public long estimatedDegree(long node) {
        return all.estimatedDegree(node);
    }
}
