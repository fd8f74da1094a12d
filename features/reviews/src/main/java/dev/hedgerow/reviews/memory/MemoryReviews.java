package dev.hedgerow.reviews.memory;

import dev.hedgerow.api.Memory;
import dev.hedgerow.core.Principal;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.query.QueryRequest;
import java.util.List;
import java.util.Optional;

/** What a memory needs of merges and reviews, for a standing branch of its caller. */
public interface MemoryReviews {
    /** Ends the actor of the commits with which a reviewer reverts rows. */
    String AS_REVIEWER = " as reviewer";

    /**
     * Merges {@code main} into the branch, if it has moved.
     *
     * @return the merge that a query has to preview, if a conflict, a quota or the disk prevents it
     */
    Optional<QueryRequest.Merged> follow(Principal principal, Graph graph, String branch);

    /** Whether a review of the branch waits for a reviewer. */
    boolean isProposed(Graph graph, String branch);

    /**
     * Opens the review of the branch, or moves it to the head if the branch has anything new. A
     * review that would change nothing any more is withdrawn.
     *
     * @param message if empty, the review keeps its message
     */
    Memory.Proposal propose(
            Principal principal, Graph graph, String branch, Optional<String> message);

    /**
     * Returns the oldest decisions that the agent of the branch has not been told, and forgets
     * them.
     */
    List<Memory.Notice> takeNotices(Graph graph, String branch);
}
