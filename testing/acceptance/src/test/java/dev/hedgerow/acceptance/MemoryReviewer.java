package dev.hedgerow.acceptance;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.Rules;
import dev.hedgerow.api.Token;
import dev.hedgerow.client.HedgerowClient;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The requests of the person who sets up and reviews the memory of a {@link MemoryModel}. */
record MemoryReviewer(HedgerowClient client) {
    static final String GRAPH = "memory";
    private static final PageRequest ALL = PageRequest.first(PageRequest.LIMIT_MAX);

    void create() {
        var _ = client.graphs().create(GRAPH);
        var _ = client.call(MemoryEndpoints.PREPARE_MEMORY, new OfGraph(GRAPH));
        var _ =
                client.graph(GRAPH)
                        .protectBranch(
                                "main",
                                new History.ChangeBranch(true, Optional.empty(), Optional.empty()));
    }

    String token(String agent, String right, Optional<String> scope) {
        return client.call(
                        AccessEndpoints.CREATE_TOKEN,
                        new Token.CreateToken(
                                agent,
                                Optional.of(right),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(GRAPH),
                                scope,
                                Optional.empty()))
                .token()
                .orElseThrow();
    }

    /** The rule allows deletions and updates, which that of a memory must not merge. */
    void setRule(boolean exists) {
        Optional<Integer> many = Optional.of(10_000);
        var rule =
                new Rules.MergeRule(
                        3,
                        Optional.of(3),
                        many,
                        many,
                        Optional.empty(),
                        Optional.of(Collections.singletonMap("Fact", List.of("text", "earlier"))),
                        Optional.empty());
        var _ =
                client.call(
                        ReviewEndpoints.CHANGE_RULES,
                        new ReviewEndpoints.ChangeRulesRequest(
                                GRAPH,
                                new Rules.ChangeRules(
                                        Optional.of(
                                                Collections.singletonMap(
                                                        "main", exists ? rule : null)),
                                        Optional.empty(),
                                        Optional.empty())));
    }

    List<List<String>> rows(String at, String cypher) {
        return client.graph(GRAPH).query(Query.builder(cypher).at(at).build()).rows().stream()
                .map(row -> row.stream().map(String::valueOf).toList())
                .toList();
    }

    Optional<Review> newest(String branch) {
        return client
                .call(
                        ReviewEndpoints.LIST_REVIEWS,
                        new ReviewEndpoints.ListReviewsRequest(
                                GRAPH, Optional.empty(), PageRequest.first(5)))
                .reviews()
                .stream()
                .filter(review -> review.from().equals(branch))
                .findFirst();
    }

    Review show(String review) {
        return client.graph(GRAPH).review(review);
    }

    List<ChangeView.Group> groups(Review review) {
        return client
                .call(
                        ReviewEndpoints.LIST_REVIEW_GROUPS,
                        new ReviewEndpoints.ListReviewGroupsRequest(
                                GRAPH,
                                review.id(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                ALL))
                .groups()
                .stream()
                .filter(ChangeView.Group::hasRows)
                .toList();
    }

    /** The rows with a label or type, of a review or of one of its groups. */
    List<History.Change> changes(Review review, Optional<String> group, String label) {
        var all =
                new RowEndpoints.Selection(
                        Optional.empty(),
                        Optional.empty(),
                        PageRequest.LIMIT_MAX,
                        Optional.empty());
        return client
                .call(
                        ReviewEndpoints.LIST_REVIEW_CHANGES,
                        new ReviewEndpoints.ListReviewChangesRequest(
                                GRAPH, review.id(), group, Optional.empty(), Optional.empty(), all))
                .changes()
                .stream()
                .filter(row -> row.view().label().equals(label))
                .toList();
    }

    List<History.Conflict> conflicts(Review review) {
        return client
                .graph(GRAPH)
                .reviewConflicts(review.id(), Optional.empty())
                .conflicts()
                .stream()
                .map(Review.ReviewConflict::conflict)
                .toList();
    }

    void resolve(Review review, String side) {
        var _ =
                client.graph(GRAPH)
                        .resolveReview(
                                review.id(),
                                new Review.ResolveReview(
                                        conflicts(review).stream()
                                                .map(each ->
                                                        new Review.ResolveConflict(
                                                                each.id(),
                                                                each.digest(),
                                                                Optional.of(side),
                                                                Optional.empty()))
                                                .toList()));
    }

    void merge(Review review) {
        var _ =
                client.call(
                        ReviewEndpoints.MERGE_REVIEW,
                        new ReviewEndpoints.MergeReviewRequest(
                                GRAPH,
                                review.id(),
                                new Review.MergeReview(
                                        Optional.of(review.commit()),
                                        Optional.empty(),
                                        review.effect().map(Review.Effect::resolutions),
                                        Optional.empty(),
                                        Optional.empty())));
    }

    void leaveOut(Review review, String group, String reason) {
        var _ =
                client.call(
                        ReviewEndpoints.LEAVE_OUT,
                        new ReviewEndpoints.LeaveOutRequest(
                                GRAPH,
                                review.id(),
                                new Review.LeaveOut(
                                        List.of(group),
                                        review.commit(),
                                        Optional.empty(),
                                        Optional.of(reason),
                                        Optional.of(true),
                                        Optional.empty(),
                                        Optional.empty())));
    }

    void requestChanges(Review review, String reason) {
        var _ =
                client.call(
                        ReviewEndpoints.REQUEST_CHANGES,
                        new ReviewEndpoints.RequestChangesRequest(
                                GRAPH,
                                review.id(),
                                new Review.RequestChanges(
                                        reason,
                                        Optional.of(review.commit()),
                                        review.effect().map(Review.Effect::intoCommit))));
    }

    void reject(Review review, String reason) {
        var _ =
                client.call(
                        ReviewEndpoints.CLOSE_REVIEW,
                        new ReviewEndpoints.CloseReviewRequest(
                                GRAPH,
                                review.id(),
                                Optional.of(
                                        new Review.CloseReview(
                                                Optional.of(reason),
                                                Optional.of(review.commit())))));
    }
}
