package dev.hedgerow.columns.open;

import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Skips the relationships that fail a condition, or whose other end does. */
final class SelectedNeighbours implements NeighbourCursor {
    private static final int PAGE = 256;

    private final NeighbourCursor all;
    private final @Nullable LongPredicate relationship;
    private final LongPredicate node;
    private long[] ownRelationships = {};
    private long[] ownNodes = {};

    /**
     * @param relationship null for any, which is faster
     */
    SelectedNeighbours(
            NeighbourCursor all, @Nullable LongPredicate relationship, LongPredicate node) {
        this.all = all;
        this.relationship = relationship;
        this.node = node;
    }

    @Override
    public void open(long next) {
        all.open(next);
    }

    @Override
    public int next(long @Nullable [] wanted, long[] nodes, int from) {
        long[] relationships = wanted;
        if (wanted == null && relationship != null) {
            ownRelationships =
                    ownRelationships.length < nodes.length
                            ? new long[nodes.length]
                            : ownRelationships;
            relationships = ownRelationships;
        }
        int kept = from;
        for (boolean more = true; more && kept < nodes.length; ) {
            int end = kept + all.next(relationships, nodes, kept);
            more = end == nodes.length;
            for (int i = kept; i < end; i++) {
                if ((relationship == null
                                || relationships == null
                                || relationship.test(relationships[i]))
                        && node.test(nodes[i])) {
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
    public int next(long[] of, int first, int last, long[] nodes, int[] from) {
        int count = relationship == null ? all.next(of, first, last, nodes, from) : -1;
        int kept = 0;
        for (int i = 0; i < count; i++) {
            nodes[kept] = nodes[i];
            from[kept] = from[i];
            kept += node.test(nodes[i]) ? 1 : 0;
        }
        return count < 0 ? -1 : kept;
    }

    @Override
    public long degree(long of) {
        ownNodes = ownNodes.length == 0 ? new long[PAGE] : ownNodes;
        open(of);
        long degree = 0;
        for (int count = next(null, ownNodes, 0); count > 0; count = next(null, ownNodes, 0)) {
            degree += count;
        }
        return degree;
    }

    @Override
    public long estimatedDegree(long of) {
        return all.estimatedDegree(of);
    }
}
