package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.util.List;
import java.util.Optional;

/** The outcome of a merge. Only {@link Merged} has written anything. */
public sealed interface MergeOutcome {
    /**
     * The merge is committed.
     *
     * @param replayed whether an earlier request with the same idempotency key has made the commit
     * @param fastForward present if it is known that the merge has only copied the merged branch
     */
    record Merged(
            CommitTimestamp commit,
            Counts counts,
            boolean replayed,
            Optional<FastForward> fastForward)
            implements MergeOutcome {}

    /**
     * The changes of a merge turn the rows of one commit into those of another. Unlike in Git, the
     * merge is a commit of its own, and a concurrent one can precede it.
     *
     * @param from the head of the target that the merge has read
     * @param to the head of the merged branch
     */
    record FastForward(CommitTimestamp from, CommitTimestamp to) {}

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

        /** The outcome as the error of a request. */
        public HedgerowException failure() {
            return HedgerowException.refused(
                    Failure.ROWS_INVALID,
                    "The merged rows would break %s; nothing was merged"
                            .formatted(total == 1 ? "a rule" : total + " rules"),
                    violations);
        }
    }

    /** The head of a branch differs from the head that the request expects. */
    record HeadMoved(String branch, CommitTimestamp head) implements MergeOutcome {
        /** The outcome as the error of a request. */
        public HedgerowException failure() {
            return HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "The head of the branch %s is now %s; preview the merge again"
                            .formatted(branch, head));
        }
    }
}
