package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.CloseReview;
import dev.hedgerow.api.Review.DecideConflict;
import dev.hedgerow.api.Review.MergeReview;
import dev.hedgerow.api.Review.OpenReview;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.ApproveReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.CloseReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.DecideReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewConflictsRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewsRequest;
import dev.hedgerow.api.ReviewEndpoints.MergeReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.OfReview;
import dev.hedgerow.api.ReviewEndpoints.OpenReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ReturnReviewRequest;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Progress;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.Route;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.reviews.ReviewUseCases.DecisionRequest;
import dev.hedgerow.reviews.ReviewUseCases.State;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** REST routes for requests to merge a branch, {@code /v1/graphs/{graph}/reviews}. */
final class ReviewRoutes {

    private final Core core;
    private final ReviewUseCases reviews;
    private final MergeUseCases merges;
    private final ReviewChanges changes;
    private final LeaveOuts leaveOuts;
    private final AutomaticMerges automatic;

    ReviewRoutes(
            Core core,
            ReviewUseCases reviews,
            MergeUseCases merges,
            ReviewChanges changes,
            LeaveOuts leaveOuts,
            AutomaticMerges automatic) {
        this.core = core;
        this.reviews = reviews;
        this.merges = merges;
        this.changes = changes;
        this.leaveOuts = leaveOuts;
        this.automatic = automatic;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(ReviewEndpoints.LIST_REVIEWS, this::list),
                Route.of(ReviewEndpoints.OPEN_REVIEW, this::open)
                        .needs(Privilege.WRITE, "ask for a merge")
                        .auditedByItself(),
                Route.of(ReviewEndpoints.SHOW_REVIEW, this::get),
                Route.of(
                        ReviewEndpoints.LIST_REVIEW_CHANGES,
                        (call, request) -> changes.rows(call.principal(), request)),
                Route.of(
                        ReviewEndpoints.LIST_REVIEW_GROUPS,
                        (call, request) -> changes.groups(call.principal(), request)),
                Route.of(
                                ReviewEndpoints.LEAVE_OUT,
                                (call, request) ->
                                        leaveOuts.leaveOut(
                                                call.principal(),
                                                request.graph(),
                                                request.review(),
                                                request.body(),
                                                call.key()))
                        .needs(Privilege.APPROVE, "leave out rows")
                        .auditedByItself(),
                Route.of(ReviewEndpoints.LIST_REVIEW_CONFLICTS, this::conflicts),
                Route.of(ReviewEndpoints.DECIDE_REVIEW, this::decide)
                        .needs(Privilege.APPROVE, "decide about conflicts")
                        .auditedByItself(),
                Route.of(ReviewEndpoints.RETURN_REVIEW, this::giveBack)
                        .needs(Privilege.APPROVE, "return a review")
                        .auditedByItself(),
                Route.of(ReviewEndpoints.APPROVE_REVIEW, this::approve)
                        .needs(Privilege.APPROVE, "approve a review")
                        .auditedByItself(),
                Route.replying(ReviewEndpoints.MERGE_REVIEW, this::merge)
                        .needs(Privilege.APPROVE, "merge")
                        .auditedByItself(),
                Route.of(ReviewEndpoints.UNDO_REVIEW, this::undo)
                        .needs(Privilege.WRITE, "undo a merge")
                        .auditedByItself(),
                Route.of(ReviewEndpoints.CLOSE_REVIEW, this::close)
                        .needs(Privilege.READ, "close a review")
                        .auditedByItself());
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
        String id = reviews.ask(call.principal(), request.graph(), wanted, call.key());
        automatic.attempt(call.principal(), graph(call, request.graph()), id);
        return reviews.get(call.principal(), request.graph(), id);
    }

    private Graph graph(Call call, String name) {
        return core.authorizer().graph(call.principal(), Privilege.READ, "read a review", name);
    }

    private Review get(Call call, OfReview request) {
        return reviews.get(call.principal(), request.graph(), request.review());
    }

    private Review.Conflicts conflicts(Call call, ListReviewConflictsRequest request) {
        return new ReviewConflicts(core, reviews)
                .conflicts(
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
        return new ReviewConflicts(core, reviews)
                .decide(call.principal(), request.graph(), request.review(), decisions, call.key());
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

    private Review approve(Call call, ApproveReviewRequest request) {
        String graph = request.graph();
        return new ReviewAudit(core)
                .refusable(
                        call.principal(),
                        ReviewAudit.APPROVE,
                        graph,
                        request.review(),
                        () ->
                                reviews.approve(
                                        call.principal(),
                                        graph,
                                        request.review(),
                                        request.body(),
                                        call.key()));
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
        var _ = reviews.find(graph(call, graph), request.review());
        return Progress.written(
                call,
                progress ->
                        new ReviewAudit(core)
                                .refusable(
                                        call.principal(),
                                        ReviewAudit.MERGE,
                                        graph,
                                        request.review(),
                                        () ->
                                                merges.merge(
                                                        call.principal(),
                                                        graph,
                                                        request.review(),
                                                        wanted,
                                                        progress)));
    }

    private Review undo(Call call, OfReview request) {
        return new Undos(core, reviews)
                .undo(call.principal(), request.graph(), request.review(), call.key());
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
