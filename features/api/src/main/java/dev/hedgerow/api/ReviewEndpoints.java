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
            @Constraint(oneOf = {"open", "changes_requested", "merged", "closed"})
                    Optional<String> state,
            PageRequest page) {}

    /**
     * Asks for the merge of a branch, for callers that may not merge it themselves. Two branches
     * have one review that has not ended: a further request adds its message as a comment, and
     * opens it again if changes were requested. The merge of the branches ends it. If the rule of
     * {@code into} allows it, it is merged at once.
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
     * A page of the changes that the merge would make in {@code into}, with the stored resolutions.
     * {@code from} is the head of {@code into}.
     */
    Endpoint<ListReviewChangesRequest, History.Diff> LIST_REVIEW_CHANGES =
            Endpoint.get(
                    "/v1/graphs/{graph}/reviews/{review}/changes",
                    ListReviewChangesRequest.class,
                    History.Diff.class);

    /**
     * The request of {@link #LIST_REVIEW_CHANGES}.
     *
     * @param group lists only the rows of the group, or the row, with this id
     * @param intoCommit the target commit of an earlier page, so that later commits of {@code into}
     *     do not count. A merged review always has the one before its merge.
     * @param since the id of an event, such as the review's {@code lastReview}: lists only how the
     *     result differs from the one that its actor had read
     */
    record ListReviewChangesRequest(
            String graph,
            String review,
            Optional<String> group,
            Optional<String> intoCommit,
            Optional<String> since,
            RowEndpoints.Selection selection) {}

    /**
     * The same changes for people: in groups, with a summary by label. A merged review has those of
     * its commit, and a closed one those that it had when it was closed. The first page has all
     * groups of steps, beyond its limit.
     */
    Endpoint<ListReviewGroupsRequest, ChangeView.Groups> LIST_REVIEW_GROUPS =
            Endpoint.get(
                    "/v1/graphs/{graph}/reviews/{review}/groups",
                    ListReviewGroupsRequest.class,
                    ChangeView.Groups.class);

    /**
     * The request of {@link #LIST_REVIEW_GROUPS}.
     *
     * @param label lists only groups with rows of this entry of the summary
     * @param intoCommit the target commit of an earlier page, so that later commits of {@code into}
     *     do not count. A merged review always has the one before its merge.
     * @param since the id of an event, such as the review's {@code lastReview}: lists only how the
     *     result differs from the one that its actor had read
     */
    record ListReviewGroupsRequest(
            String graph,
            String review,
            Optional<String> label,
            Optional<String> intoCommit,
            Optional<String> since,
            PageRequest page) {}

    /**
     * Returns rows to the merge base, with a commit on the merged branch. Requires the right to
     * merge, and makes nobody an author. The review keeps the rows and the reason for its author.
     */
    Endpoint<LeaveOutRequest, Review.Trimmed> LEAVE_OUT =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/leave-out",
                    LeaveOutRequest.class,
                    Review.Trimmed.class);

    record LeaveOutRequest(String graph, String review, Review.LeaveOut body) {}

    /** The rules for automatic merges, the lifetimes of branches, and captions. */
    Endpoint<OfGraph, Rules.GraphRules> SHOW_RULES =
            Endpoint.get("/v1/graphs/{graph}/rules", OfGraph.class, Rules.GraphRules.class);

    /** Changes some of the rules. Requires the right to administer all branches. */
    Endpoint<ChangeRulesRequest, Rules.GraphRules> CHANGE_RULES =
            Endpoint.post(
                    "/v1/graphs/{graph}/rules", ChangeRulesRequest.class, Rules.GraphRules.class);

    record ChangeRulesRequest(String graph, Rules.ChangeRules body) {}

    /** A page of all conflicts, ordered by id, with the resolutions that apply. */
    Endpoint<ListReviewConflictsRequest, Review.Conflicts> LIST_REVIEW_CONFLICTS =
            Endpoint.get(
                    "/v1/graphs/{graph}/reviews/{review}/conflicts",
                    ListReviewConflictsRequest.class,
                    Review.Conflicts.class);

    record ListReviewConflictsRequest(String graph, String review, PageRequest page) {}

    /**
     * Stores conflict resolutions. Each replaces the earlier one for its conflict, and the others
     * stay. A resolution applies as long as the three values of the conflict stay the same. The
     * response has no {@code effect}.
     */
    Endpoint<ResolveReviewRequest, Review> RESOLVE_REVIEW =
            Endpoint.put(
                    "/v1/graphs/{graph}/reviews/{review}/resolutions",
                    ResolveReviewRequest.class,
                    Review.class);

    record ResolveReviewRequest(String graph, String review, Review.ResolveReview body) {}

    /** Asks the author for changes. Agents read the message with the MCP tool {@code reviews}. */
    Endpoint<RequestChangesRequest, Review> REQUEST_CHANGES =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/request-changes",
                    RequestChangesRequest.class,
                    Review.class);

    record RequestChangesRequest(String graph, String review, Review.RequestChanges body) {}

    /**
     * Adds a comment, as an author of the review or as a reviewer. An author's comment answers its
     * feedback. The response has no {@code effect}.
     */
    Endpoint<CommentRequest, Review> COMMENT_ON_REVIEW =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/comments",
                    CommentRequest.class,
                    Review.class);

    record CommentRequest(String graph, String review, Review.Comment body) {}

    /** Removes the text of a comment or reason. Requires the right to administer all branches. */
    Endpoint<RedactRequest, Review> REDACT_COMMENT =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/redact",
                    RedactRequest.class,
                    Review.class);

    record RedactRequest(String graph, String review, Review.RedactComment body) {}

    /**
     * Adds the newer facts of a standing branch to its review. Requires the right to merge, and
     * makes nobody an author.
     */
    Endpoint<OfReview, Review> UPDATE_REVIEW =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/update", OfReview.class, Review.class);

    /**
     * The feedback on the caller's reviews that it has not answered with a comment or another
     * request to merge.
     */
    Endpoint<OfGraph, Review.Feedback> SHOW_FEEDBACK =
            Endpoint.get("/v1/graphs/{graph}/feedback", OfGraph.class, Review.Feedback.class);

    /**
     * Merges the branch with the stored resolutions. The checks of {@code into} run on exactly what
     * is merged. If one fails, the merge is rejected with {@code check_failed}, unless the request
     * gives a reason, which needs the right to administer and is recorded in the commit. Commits or
     * resolutions that the request does not prove to have seen give {@code precondition_failed}.
     */
    Endpoint<MergeReviewRequest, WriteResult> MERGE_REVIEW =
            Endpoint.post(
                            "/v1/graphs/{graph}/reviews/{review}/merge",
                            MergeReviewRequest.class,
                            WriteResult.class)
                    .withProgress();

    record MergeReviewRequest(String graph, String review, Review.MergeReview body) {}

    /**
     * Opens a review that undoes a merge. Its branch {@code undo/REVIEW-SUFFIX}, after the prefix
     * of the branches that the caller may write, starts at the merge and has the rows before it.
     * Later commits stay; where they changed the same values, the new review has conflicts.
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

    /** Approves a review, as a user who has signed in and is none of its authors. */
    Endpoint<ApproveReviewRequest, Review> APPROVE_REVIEW =
            Endpoint.post(
                    "/v1/graphs/{graph}/reviews/{review}/approve",
                    ApproveReviewRequest.class,
                    Review.class);

    record ApproveReviewRequest(String graph, String review, Review.ApproveReview body) {}
}
