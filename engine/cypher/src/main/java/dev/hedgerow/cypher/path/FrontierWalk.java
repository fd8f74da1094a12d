package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;

/**
 * Expands the frontier of a breadth-first search. A page holds the adjacency lists of several
 * nodes, so that the CPU overlaps their cache misses (memory-level parallelism).
 */
final class FrontierWalk {
    private static final int PAGE = 128;

    /** Nodes that are read at once if their relationships fit into a page. */
    private static final int NODES = 16;

    private final PathCondition condition;
    private final Execution execution;
    private final VisitedNodes visited;
    private final NeighbourCursor cursor;
    private int place;
    private int end;
    private boolean isOpen;

    private final long[] relationships = new long[PAGE];

    /** The nodes that the relationships of the page lead to. */
    final long[] nodes = new long[PAGE];

    /** The places of the nodes where the relationships begin. */
    final int[] from = new int[PAGE];

    /**
     * @param visited has the nodes to follow
     */
    FrontierWalk(
            PathStep step,
            RelationshipSet set,
            boolean backwards,
            Execution execution,
            VisitedNodes visited) {
        this.condition = new PathCondition(step, execution);
        this.execution = execution;
        this.visited = visited;
        this.cursor = set.neighbours(backwards ? step.direction().reversed() : step.direction());
    }

    /** Begins with the nodes from one place to another. */
    void open(int first, int last) {
        place = first;
        end = last;
        isOpen = false;
    }

    /** Reads the next page; returns how many relationships it has, 0 at the end. */
    int next(Batch batch, int row) {
        while (place < end) {
            int read = read();
            execution.budget().step(read);
            int kept = condition.isEmpty() ? read : keep(batch, row, read);
            if (kept > 0) {
                return kept;
            }
        }
        return 0;
    }

    private int read() {
        if (!isOpen && condition.isEmpty()) {
            int last = Math.min(end, place + NODES);
            int read = cursor.next(visited.nodes(), place, last, nodes, from);
            if (read >= 0) {
                place = last;
                return read;
            }
        }
        int count = 0;
        while (place < end && count < PAGE) {
            if (!isOpen) {
                cursor.open(visited.node(place));
                isOpen = true;
            }
            int next =
                    count + cursor.next(condition.isEmpty() ? null : relationships, nodes, count);
            while (count < next) {
                from[count++] = place;
            }
            if (count < PAGE) {
                place++;
                isOpen = false;
            }
        }
        return count;
    }

    private int keep(Batch batch, int row, int read) {
        int kept = 0;
        for (int i = 0; i < read; i++) {
            if (condition.holds(batch, row, relationships[i])) {
                from[kept] = from[i];
                nodes[kept++] = nodes[i];
            }
        }
        return kept;
    }

    /** The first relationship from a node to another one that the path can follow. */
    long relationship(Batch batch, int row, long node, long to) {
        cursor.open(node);
        for (int read = cursor.next(relationships, nodes, 0); read > 0; ) {
            execution.budget().step(read);
            for (int i = 0; i < read; i++) {
                boolean found =
                        nodes[i] == to
                                && (condition.isEmpty()
                                        || condition.holds(batch, row, relationships[i]));
                if (found) {
                    return relationships[i];
                }
            }
            read = cursor.next(relationships, nodes, 0);
        }
        throw new IllegalStateException("The nodes are not connected");
    }
}
