package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bidirectional breadth-first search for one shortest path between two distinct nodes (Pohl,
 * "Bi-directional Search", 1971). The side with the smaller frontier advances one level. When the
 * frontiers meet, no shorter path exists. Such a path repeats no node, so it satisfies relationship
 * uniqueness.
 */
final class BidirectionalSearch {
    private final Execution execution;
    private final VisitedNodes visited;
    private final Side start;
    private final Side end;

    BidirectionalSearch(
            PathStep step, RelationshipSet set, Execution execution, Reservation memory) {
        this.execution = execution;
        this.visited = new VisitedNodes(memory);
        this.start = new Side(0, new FrontierWalk(step, set, false, execution, visited));
        this.end = new Side(1, new FrontierWalk(step, set, true, execution, visited));
    }

    /**
     * Where both sides meet: the places of two nodes with a relationship between them.
     *
     * @param near was followed by the side that found the connection
     * @param far was found by the other side before
     */
    private record Connection(int near, int far) {}

    /** The search from one end. The nodes to follow are those between two places. */
    private final class Side {
        private final int number;
        private final FrontierWalk walk;
        private int from;
        private int to;

        Side(int number, FrontierWalk walk) {
            this.number = number;
            this.walk = walk;
        }

        void begin(long node) {
            from = visited.size();
            var _ = visited.add(node, number, -1);
            to = visited.size();
        }

        int size() {
            return to - from;
        }

        /** Goes one relationship further; returns where both sides meet, or null. */
        @Nullable Connection advance(Batch batch, int row) {
            int next = visited.size();
            walk.open(from, to);
            for (int count = walk.next(batch, row); count > 0; count = walk.next(batch, row)) {
                for (int i = 0; i < count; i++) {
                    int far = visited.add(walk.nodes[i], number, walk.from[i]);
                    if (far >= 0) {
                        return new Connection(walk.from[i], far);
                    }
                }
            }
            from = next;
            to = visited.size();
            return null;
        }

        RelationshipValue relationship(Batch batch, int row, int near, int far) {
            long relationship =
                    walk.relationship(batch, row, visited.node(near), visited.node(far));
            return new RelationshipValue(execution.graph(), relationship);
        }

        /** Returns the relationships from a node back to the end of this side. */
        void follow(Batch batch, int row, int place, Consumer<RelationshipValue> path) {
            int far = place;
            for (int near = visited.previous(far); near >= 0; near = visited.previous(far)) {
                path.accept(relationship(batch, row, near, far));
                far = near;
            }
        }
    }

    /** The relationships of a path, or an empty list. */
    List<RelationshipValue> find(Batch batch, int row, long from, long to, int longest) {
        visited.clear();
        start.begin(from);
        end.begin(to);
        for (int length = 1; length <= longest && start.size() > 0 && end.size() > 0; length++) {
            Side next = start.size() <= end.size() ? start : end;
            Connection found = next.advance(batch, row);
            if (found != null) {
                var path = new ArrayDeque<RelationshipValue>();
                path.add(next.relationship(batch, row, found.near(), found.far()));
                int first = next == start ? found.near() : found.far();
                start.follow(batch, row, first, path::addFirst);
                int last = next == start ? found.far() : found.near();
                end.follow(batch, row, last, path::addLast);
                return List.copyOf(path);
            }
        }
        return List.of();
    }
}
