package dev.hedgerow.server.rest;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.CloseReview;
import dev.hedgerow.api.Review.DecideConflict;
import dev.hedgerow.api.Review.DecideReview;
import dev.hedgerow.api.Review.MergeReview;
import dev.hedgerow.api.Review.OpenReview;
import dev.hedgerow.api.Review.ReturnReview;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.ReviewViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.MergeUseCases;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.ReviewUseCases;
import dev.hedgerow.service.ReviewUseCases.DecisionRequest;
import dev.hedgerow.service.ReviewUseCases.State;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** REST routes for requests to merge a branch, {@code /v1/graphs/{graph}/reviews}. */
final class ReviewRoutes {
    private static final String REVIEW = "/v1/graphs/{graph}/reviews/{review}";

    private final RestContext restContext;

    ReviewRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/graphs/{graph}/reviews", this::list),
                Route.post("/v1/graphs/{graph}/reviews", this::open),
                Route.get(REVIEW, this::get),
                Route.get(REVIEW + "/changes", this::changes),
                Route.get(REVIEW + "/conflicts", this::conflicts),
                Route.put(REVIEW + "/resolutions", this::decide),
                Route.post(REVIEW + "/return", this::giveBack),
                Route.post(REVIEW + "/merge", this::merge),
                Route.post(REVIEW + "/undo", this::undo),
                Route.post(REVIEW + "/close", this::close));
    }

    private ReviewUseCases reviews() {
        return restContext.useCases().reviews();
    }

    private static String review(Call call) {
        return call.parameter("review");
    }

    private Reply list(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters("state", "limit", "after"));
        var page =
                reviews()
                        .list(
                                principal,
                                RestContext.graph(call),
                                call.given("state").map(ReviewRoutes::state),
                                call.query("after"),
                                RestContext.limit(call));
        return Reply.ok(
                new Review.Reviews(
                        page.graph(),
                        page.reviews().stream().map(ReviewViews::review).toList(),
                        page.next()));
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

    private Reply open(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "ask for a merge");
        OpenReview body = call.body(OpenReview.class);
        var request =
                new ReviewUseCases.OpenRequest(
                        body.from(),
                        RestContext.branch(body.into()),
                        body.title(),
                        body.message().orElse(""));
        var review = reviews().open(principal, RestContext.graph(call), request, call.key());
        return Reply.json(201, ReviewViews.review(review));
    }

    private Reply get(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(
                ReviewViews.review(
                        reviews().get(principal, RestContext.graph(call), review(call))));
    }

    /** The changes as the difference between the target branch and the result of the merge. */
    private Reply changes(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters("type", "op", "limit", "after"));
        var page =
                reviews()
                        .changes(
                                principal,
                                RestContext.graph(call),
                                review(call),
                                RowRoutes.selection(call));
        MergePreview preview = page.preview();
        return Reply.ok(
                new History.Diff(
                        page.graph(),
                        preview.into().toString(),
                        preview.from().toString(),
                        GraphViews.counts(preview.counts()),
                        true,
                        restContext.changes(
                                principal, call, preview.changes(), preview.from(), preview.into()),
                        preview.next().isPresent(),
                        preview.next()));
    }

    private Reply conflicts(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        return Reply.ok(
                ReviewViews.conflicts(
                        reviews()
                                .conflicts(
                                        principal,
                                        RestContext.graph(call),
                                        review(call),
                                        call.query("after"),
                                        limit),
                        limit));
    }

    private Reply decide(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "decide about conflicts");
        List<DecisionRequest> decisions =
                call.body(DecideReview.class).resolutions().stream()
                        .map(each ->
                                new DecisionRequest(each.conflict(), each.digest(), choice(each)))
                        .toList();
        return Reply.ok(
                ReviewViews.review(
                        reviews()
                                .decide(
                                        principal,
                                        RestContext.graph(call),
                                        review(call),
                                        decisions,
                                        call.key())));
    }

    private static Optional<Resolution.Choice> choice(DecideConflict decision) {
        return decision.take().filter("none"::equals).isPresent()
                ? Optional.empty()
                : Optional.of(MergeRoutes.choice(decision.take(), decision.value()));
    }

    private Reply giveBack(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(
                ReviewViews.review(
                        reviews()
                                .giveBack(
                                        principal,
                                        RestContext.graph(call),
                                        review(call),
                                        call.body(ReturnReview.class).message(),
                                        call.key())));
    }

    private Reply merge(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters(), AccessLevel.WRITE, "merge");
        MergeReview body = call.body(MergeReview.class);
        var request =
                new MergeUseCases.ReviewMerge(
                        MergeRoutes.heads(body.ifFrom(), body.ifInto()),
                        body.ifDecisions(),
                        body.message(),
                        body.reason(),
                        call.key());
        String graph = RestContext.graph(call);
        String into = reviews().get(principal, graph, review(call)).review().into();
        return MergeRoutes.written(
                call,
                progress ->
                        MergeRoutes.written(
                                restContext
                                        .useCases()
                                        .merges()
                                        .merge(principal, graph, review(call), request, progress),
                                into));
    }

    private Reply undo(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        call.requireNoFields();
        return Reply.json(
                201,
                ReviewViews.review(
                        restContext
                                .useCases()
                                .merges()
                                .undo(
                                        principal,
                                        RestContext.graph(call),
                                        review(call),
                                        call.key())));
    }

    private Reply close(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(
                ReviewViews.review(
                        reviews()
                                .close(
                                        principal,
                                        RestContext.graph(call),
                                        review(call),
                                        call.hasBody()
                                                ? call.body(CloseReview.class).reason().orElse("")
                                                : "",
                                        call.key())));
    }
}
