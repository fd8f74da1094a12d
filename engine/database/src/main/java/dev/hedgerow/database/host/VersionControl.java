package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The use cases of branches that a statement can call, for one caller and one graph. Each method
 * authorizes like its route.
 */
public interface VersionControl {
    /** Refuses a caller who may only run stored queries. */
    void checkRead();

    /** Refuses a caller who may not see the conflicts of a merge. */
    default void checkPreview() {}

    /** The next page of the reviews, newest first; empty at the end. */
    List<Dbms.Review> reviews(Optional<String> before);

    /**
     * @param isRetry whether a branch with this name is the work of an earlier run of the same call
     */
    void createBranch(String name, ViewAddress from, Lifetime lifetime, Predicate<Branch> isRetry);

    void createTag(String name, ViewAddress at);

    /**
     * Merges or reverts. For a branch that the caller may not merge, it opens a review instead. It
     * never merges an open review.
     *
     * @param reason to merge although a check fails; may be empty
     */
    Result merge(MergeRequest request, String reason, MergeRequest.Progress progress);

    /** When a branch is deleted; an empty component keeps the default for its name. */
    record Lifetime(Optional<Integer> ttlSeconds, Optional<Boolean> deleteOnMerge) {}

    /**
     * @param outcome empty while the merge waits for a reviewer
     * @param review the id of the review of the merge
     */
    record Result(Optional<MergeOutcome> outcome, Optional<String> review) {
        public static Result of(MergeOutcome outcome) {
            return new Result(Optional.of(outcome), Optional.empty());
        }
    }
}
