package dev.hedgerow.reviews;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.CloseReview;
import dev.hedgerow.api.Review.DecideConflict;
import dev.hedgerow.api.Review.MergeReview;
import dev.hedgerow.api.Review.OpenReview;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.CloseReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.DecideReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewChangesRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewConflictsRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewsRequest;
import dev.hedgerow.api.ReviewEndpoints.MergeReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.OfReview;
import dev.hedgerow.api.ReviewEndpoints.OpenReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ReturnReviewRequest;
import dev.hedgerow.core.AccessLevel;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.GraphViews;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Progress;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.Route;
import dev.hedgerow.core.RowUseCases;
import dev.hedgerow.core.rest.RowRoutes;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.reviews.ReviewUseCases.DecisionRequest;
import dev.hedgerow.reviews.ReviewUseCases.State;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** REST routes for requests to merge a branch, {@code /v1/graphs/{graph}/reviews}. */
final class ReviewRoutes {

    private final ReviewUseCases reviews;
    private final MergeUseCases merges;
    private final RowUseCases rows;

    ReviewRoutes(ReviewUseCases reviews, MergeUseCases merges, RowUseCases rows) {
        this.reviews = reviews;
        this.merges = merges;
        this.rows = rows;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(ReviewEndpoints.LIST_REVIEWS, this::list),
                Route.of(ReviewEndpoints.OPEN_REVIEW, this::open)
                        .needs(AccessLevel.WRITE, "ask for a merge"),
                Route.of(ReviewEndpoints.SHOW_REVIEW, this::get),
                Route.of(ReviewEndpoints.LIST_REVIEW_CHANGES, this::changes),
                Route.of(ReviewEndpoints.LIST_REVIEW_CONFLICTS, this::conflicts),
                Route.of(ReviewEndpoints.DECIDE_REVIEW, this::decide)
                        .needs(AccessLevel.WRITE, "decide about conflicts"),
                Route.of(ReviewEndpoints.RETURN_REVIEW, this::giveBack),
                Route.replying(ReviewEndpoints.MERGE_REVIEW, this::merge)
                        .needs(AccessLevel.WRITE, "merge"),
                Route.of(ReviewEndpoints.UNDO_REVIEW, this::undo),
                Route.of(ReviewEndpoints.CLOSE_REVIEW, this::close));
    }

    private Review.Reviews list(Call call, ListReviewsRequest request) {
        return reviews.list(
                call.principal(),
                request.graph(),
                request.state().map(ReviewRoutes::state),
                request.page().after(),
                request.page().limit());
    }

    private static State state(String word) {
        return Stream.of(State.values())
                .filter(state -> state.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() ->
                        Call.invalid(
                                "'%s' is not a value of 'state': expected open, returned, merged or closed"
                                        .formatted(word)));
    }

    private Review open(Call call, OpenReviewRequest request) {
        OpenReview body = request.body();
        var wanted =
                new ReviewUseCases.OpenRequest(
                        body.from(),
                        Parameters.branch(body.into()),
                        body.title(),
                        body.message().orElse(""));
        return reviews.open(call.principal(), request.graph(), wanted, call.key());
    }

    private Review get(Call call, OfReview request) {
        return reviews.get(call.principal(), request.graph(), request.review());
    }

    /** The changes as the difference between the target branch and the result of the merge. */
    private History.Diff changes(Call call, ListReviewChangesRequest request) {
        var page =
                reviews.changes(
                        call.principal(),
                        request.graph(),
                        request.review(),
                        RowRoutes.selection(request.selection()));
        MergePreview preview = page.preview();
        var views = List.of(preview.from(), preview.into());
        return new History.Diff(
                page.graph(),
                preview.into().toString(),
                preview.from().toString(),
                GraphViews.counts(preview.counts()),
                true,
                rows.captioned(call.principal(), request.graph(), preview.changes(), views),
                preview.next().isPresent(),
                preview.next());
    }

    private Review.Conflicts conflicts(Call call, ListReviewConflictsRequest request) {
        return reviews.conflicts(
                call.principal(),
                request.graph(),
                request.review(),
                request.page().after(),
                request.page().limit());
    }

    private Review decide(Call call, DecideReviewRequest request) {
        List<DecisionRequest> decisions =
                request.body().resolutions().stream()
                        .map(each ->
                                new DecisionRequest(each.conflict(), each.digest(), choice(each)))
                        .toList();
        return reviews.decide(
                call.principal(), request.graph(), request.review(), decisions, call.key());
    }

    private static Optional<Resolution.Choice> choice(DecideConflict decision) {
        return decision.take().filter("none"::equals).isPresent()
                ? Optional.empty()
                : Optional.of(MergeRoutes.choice(decision.take(), decision.value()));
    }

    private Review giveBack(Call call, ReturnReviewRequest request) {
        return reviews.giveBack(
                call.principal(),
                request.graph(),
                request.review(),
                request.body().message(),
                call.key());
    }

    private Reply merge(Call call, MergeReviewRequest request) {
        MergeReview body = request.body();
        var wanted =
                new MergeUseCases.ReviewMerge(
                        MergeRoutes.heads(body.ifFrom(), body.ifInto()),
                        body.ifDecisions(),
                        body.message(),
                        body.reason(),
                        call.key());
        String graph = request.graph();
        // a review that the caller cannot see is refused before the reply begins
        var _ = reviews.get(call.principal(), graph, request.review());
        return Progress.written(
                call,
                progress ->
                        merges.merge(call.principal(), graph, request.review(), wanted, progress));
    }

    private Review undo(Call call, OfReview request) {
        return merges.undo(call.principal(), request.graph(), request.review(), call.key());
    }

    private Review close(Call call, CloseReviewRequest request) {
        return reviews.close(
                call.principal(),
                request.graph(),
                request.review(),
                request.body().flatMap(CloseReview::reason).orElse(""),
                call.key());
    }
}
