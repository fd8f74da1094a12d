package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.Optional;

/** Requests to merge a branch. */
public interface ReviewEndpoints {

    /** Lists the requests to merge a branch, newest first. */
    Endpoint<ListReviewsRequest, Review.Reviews> LIST_REVIEWS =
            Endpoint.get(
                    "/v1/graphs/{graph}/reviews", ListReviewsRequest.class, Review.Reviews.class);

    /**
     * The request of {@link #LIST_REVIEWS}.
     *
     * @param state only reviews in this state
     */
    record ListReviewsRequest(
            String graph,
            @Constraint(oneOf = {"open", "returned", "merged", "closed"}) Optional<String> state,
            PageRequest page) {}

    /**
     * Asks for the merge of a branch, for callers that may not merge it themselves. Two branches
     * have one review that has not ended: a further request replaces its title and message, and
     * opens it again if it was returned. The merge of the branches ends it.
     */
    Endpoint<OpenReviewRequest, Review> OPEN_REVIEW =
            Endpoint.post("/v1/graphs/{graph}/reviews", OpenReviewRequest.class, Review.class)
                    .withStatus(201);

    record OpenReviewRequest(String graph, Review.OpenReview body) {}

    /** The review, with what its merge would do now. */
    Endpoint<OfReview, Review> SHOW_REVIEW =
            Endpoint.get("/v1/graphs/{graph}/reviews/{review}", OfReview.class, Review.class);

    record OfReview(String graph, String review) {}

    /**
     * A page of the changes that the merge would make in {@code into}, with the stored decisions.
     * {@code from} is the head of {@code into}.
     */
    Endpoint<ListReviewChangesRequest, History.Diff> LIST_REVIEW_CHANGES =
            Endpoint.get(
                    "/v1/graphs/{graph}/reviews/{review}/changes",
                    ListReviewChangesRequest.class,
                    History.Diff.class);

    record ListReviewChangesRequest(
            String graph, String review, RowEndpoints.Selection selection) {}

    /** A page of all conflicts, ordered by id, with the decisions that apply. */
    Endpoint<ListReviewConflictsRequest, Review.Conflicts> LIST_REVIEW_CONFLICTS =
            Endpoint.get(
                    "/v1/graphs/{graph}/reviews/{review}/conflicts",
                    ListReviewConflictsRequest.class,
                    Review.Conflicts.class);

    record ListReviewConflictsRequest(String graph, String review, PageRequest page) {}

    /**
     * Stores decisions about conflicts. Each replaces the earlier one for its conflict, and the
     * others stay. A decision applies as long as the three values of the conflict stay the same.
     * The response has no {@code effect}.
     */
    Endpoint<DecideReviewRequest, Review> DECIDE_REVIEW =
            Endpoint.put(
                    "/v1/graphs/{graph}/reviews/{review}/resolutions",
                    DecideReviewRequest.class,
                    Review.class);

    record DecideReviewRequest(String graph, String review, Review.DecideReview body) {}

    /**
     * Gives the review back to its author. Agents read the message with the MCP tool {@code
     * reviews}.
     */
    Endpoint<ReturnReviewRequest, Review> RETURN_REVIEW =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/return",
                    ReturnReviewRequest.class,
                    Review.class);

    record ReturnReviewRequest(String graph, String review, Review.ReturnReview body) {}

    /**
     * Merges the branch with the stored decisions. The checks of {@code into} run on exactly what
     * is merged. If one fails, the merge is refused with {@code check_failed}, unless the request
     * gives a reason, which needs the right to administer and is recorded in the commit. Commits or
     * decisions that the request does not prove to have seen give {@code precondition_failed}.
     */
    Endpoint<MergeReviewRequest, WriteResult> MERGE_REVIEW =
            Endpoint.post(
                            "/v1/graphs/{graph}/reviews/{review}/merge",
                            MergeReviewRequest.class,
                            WriteResult.class)
                    .withProgress();

    record MergeReviewRequest(String graph, String review, Review.MergeReview body) {}

    /**
     * Opens a review that undoes a merge. Its branch {@code undo/REVIEW-SUFFIX} starts at the merge
     * and has the rows before it. Later commits stay; where they changed the same values, the new
     * review has conflicts.
     */
    Endpoint<OfReview, Review> UNDO_REVIEW =
            Endpoint.post("/v1/graphs/{graph}/reviews/{review}/undo", OfReview.class, Review.class)
                    .withStatus(201);

    /** Closes a review without a merge. Its author reads the reason. */
    Endpoint<CloseReviewRequest, Review> CLOSE_REVIEW =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/close",
                    CloseReviewRequest.class,
                    Review.class);

    record CloseReviewRequest(String graph, String review, Optional<Review.CloseReview> body) {}
}
