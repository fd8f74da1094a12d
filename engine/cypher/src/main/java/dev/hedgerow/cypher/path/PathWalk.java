package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.operator.Labels;

/** Reads the relationships that a path can follow from a node, page by page. */
final class PathWalk {
    /** Approximate memory of a walk. */
    static final int BYTES = 1_200;

    private static final int PAGE = 64;

    private final PathCondition condition;
    private final Execution execution;
    private final NeighbourCursor cursor;
    final long[] relationships = new long[PAGE];
    final long[] nodes = new long[PAGE];
    private int count;
    private int used;

    PathWalk(PathStep step, RelationshipSet set, boolean backwards, Execution execution) {
        this.condition = new PathCondition(step, execution);
        this.execution = execution;
        this.cursor = set.neighbours(backwards ? step.direction().reversed() : step.direction());
    }

    static RelationshipSet relationships(PathStep step, GraphData graph) {
        return graph.relationships(Labels.predicate(step.types()));
    }

    void open(long node) {
        cursor.open(node);
        count = 0;
        used = 0;
    }

    /** The place of the next relationship in both arrays, or -1 at the end. */
    int next(Batch batch, int row) {
        while (true) {
            if (used == count) {
                count = cursor.next(relationships, nodes, 0);
                used = 0;
                if (count == 0) {
                    return -1;
                }
            }
            int at = used++;
            execution.budget().step();
            if (condition.isEmpty() || condition.holds(batch, row, relationships[at])) {
                return at;
            }
        }
    }
}
