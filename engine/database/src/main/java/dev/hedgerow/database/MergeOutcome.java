package dev.hedgerow.database;

import java.util.List;

/**
 * The outcome of a merge, revert or cherry-pick. Only {@link Merged} means that anything was
 * written.
 */
public sealed interface MergeOutcome {
    /**
     * The merge is committed.
     *
     * @param commit the id of the merge commit
     * @param counts what changed on the target branch
     * @param replayed whether an earlier call with the same idempotency key made the commit
     */
    record Merged(String commit, Change.Counts counts, boolean replayed) implements MergeOutcome {}

    /**
     * There was nothing to merge.
     *
     * @param head the id of the target branch's head
     */
    record UpToDate(String head) implements MergeOutcome {}

    /**
     * A {@linkplain MergeOptions#dryRun dry run} found no conflict or violation.
     *
     * @param sourceHead the source commit that it examined, for {@link MergeOptions#ifSourceHead}
     * @param targetHead the target commit that it examined, for {@link MergeOptions#ifTargetHead}
     * @param counts what the merge would change
     */
    record Mergeable(String sourceHead, String targetHead, Change.Counts counts)
            implements MergeOutcome {}

    /**
     * Some conflicts are unresolved.
     *
     * @param conflicts the first 1,000, ordered by id
     * @param total the number of unresolved conflicts
     */
    record Conflicts(List<Conflict> conflicts, long total) implements MergeOutcome {}

    /**
     * The merged graph would violate its schema or constraints, or a resolution does not fit its
     * conflict.
     *
     * @param violations the first problems found
     */
    record Rejected(List<Violation> violations) implements MergeOutcome {}

    /**
     * A branch does not have the head that the options require.
     *
     * @param branch the name of the branch
     * @param head the id of its current head
     */
    record HeadMoved(String branch, String head) implements MergeOutcome {}
}
