package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
import java.util.Optional;

/**
 * The difference between two views of a graph.
 *
 * @param from the newest commit of the first view
 * @param to the newest commit of the second view
 * @param counts the numbers of all different rows by type
 * @param counted whether the counts are complete; if not, there are more
 * @param changes a page of the changes from the first view to the second, each node and edge once,
 *     with both rows
 * @param truncated whether there are more changes
 * @param next the position of the next page; empty on the last one
 */
public record Difference(
        CommitTimestamp from,
        CommitTimestamp to,
        Counts counts,
        boolean counted,
        List<Change> changes,
        boolean truncated,
        Optional<String> next) {
    public Difference {
        changes = List.copyOf(changes);
    }

    /**
     * A page of changes: nodes before edges, ordered by type and key.
     *
     * @param type the name of a node or edge type; empty for all
     * @param kind empty for all
     * @param after the position that the page before returned
     */
    public record Selection(
            Optional<String> type, Optional<Change.Kind> kind, Optional<String> after, int limit) {
        /** All changes. */
        public static final Selection ALL = first(Integer.MAX_VALUE);

        /** The first changes of all types and kinds. */
        public static Selection first(int limit) {
            return new Selection(Optional.empty(), Optional.empty(), Optional.empty(), limit);
        }
    }
}
