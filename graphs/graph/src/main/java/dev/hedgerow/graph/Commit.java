package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An entry of a branch's log. Its parent is the commit before it on the branch.
 *
 * @param id its timestamp, which also orders commits
 * @param mergeParent for a merge, the head of the merged branch
 * @param message at most 4,096 characters, may be empty
 * @param schemaVersion the schema of the changed rows
 */
public record Commit(
        CommitTimestamp id,
        String branch,
        Optional<CommitTimestamp> mergeParent,
        String actor,
        String message,
        Counts counts,
        int schemaVersion) {
    /** The time of the commit. */
    public Instant time() {
        return id.instant();
    }

    /**
     * A commit with all its changes.
     *
     * @param changes every changed node and edge once, nodes before edges
     * @param complete false for a commit with more than {@link #LISTED_MAX} changes, which lists
     *     none
     */
    public record Changes(Commit commit, List<Change> changes, boolean complete) {
        /** The maximum number of listed changes of a commit. */
        public static final int LISTED_MAX = 100_000;

        public Changes {
            changes = List.copyOf(changes);
        }
    }

    /**
     * A commit and the one change that it made to a node.
     *
     * @param complete false if the store no longer keeps the node before it
     * @param merged for a merge, the changes on other branches that it contains, newest first.
     *     Empty if the store no longer keeps them.
     */
    public record NodeChange(
            Commit commit, Change.OfNode change, boolean complete, List<NodeChange> merged) {
        public NodeChange {
            merged = List.copyOf(merged);
        }
    }
}
