package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import java.util.List;

/** The outcome of a merge. Only {@link Merged} has written anything. */
public sealed interface MergeOutcome {
    /** The merge became one commit on the target branch. */
    record Merged(CommitTimestamp commit, Counts counts, boolean replayed)
            implements MergeOutcome {}

    /** The target branch has all commits already. */
    record UpToDate(CommitTimestamp head) implements MergeOutcome {}

    /**
     * Some conflicts have no resolution.
     *
     * @param conflicts the first {@link MergeConflict#LISTED_MAX}, ordered by id
     * @param total the number of conflicts
     */
    record Conflicts(List<MergeConflict> conflicts, long total) implements MergeOutcome {
        public Conflicts {
            conflicts = List.copyOf(conflicts);
        }
    }

    /** The merged rows would break the schema's constraints. */
    record Rejected(List<Violation> violations, long total) implements MergeOutcome {
        public Rejected {
            violations = List.copyOf(violations);
        }
    }

    /** The head of a branch differs from the head that the request expects. */
    record HeadMoved(String branch, CommitTimestamp head) implements MergeOutcome {}
}
