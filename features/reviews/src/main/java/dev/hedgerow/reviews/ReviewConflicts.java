package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.Conflicts;
import dev.hedgerow.api.Review.ResolveConflict;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.ListReviewConflictsRequest;
import dev.hedgerow.api.ReviewEndpoints.ResolveReviewRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The conflicts of reviews, and the decisions about them. */
record ReviewConflicts(Core core, ReviewResource reviews) {
    private static final String DECIDE = "resolve conflicts";
    private static final int DECISIONS_MAX = 10_000;
    private static final int LINES_MAX = 3;

    List<Route> routes() {
        return List.of(
                Route.of(ReviewEndpoints.LIST_REVIEW_CONFLICTS, this::conflicts)
                        .costs(Route.Cost.SCAN),
                Route.of(ReviewEndpoints.RESOLVE_REVIEW, this::decide)
                        .needs(Privilege.APPROVE, DECIDE)
                        .auditedByItself());
    }

    /** A page of the conflicts of a review, each with its decision. */
    private Conflicts conflicts(Call call, ListReviewConflictsRequest request) {
        Principal principal = call.principal();
        Graph open =
                core.authorizer()
                        .graph(principal, Privilege.READ, ReviewResource.READ, request.graph());
        StoredReview review = reviews.find(open, request.review()).requireOpen();
        // Most reviews have none, which their cached effect tells.
        Optional<Effect> clean =
                reviews.decisions(open, review).isEmpty()
                        ? reviews.effects()
                                .of(principal, open, request.review(), review.merge(Map.of()))
                                .filter(each ->
                                        each.conflicts() == 0 && each.violations().isEmpty())
                        : Optional.empty();
        if (clean.isPresent()) {
            return new Conflicts(
                    open.entry().name(),
                    clean.get().from().toString(),
                    clean.get().into().toString(),
                    List.of(),
                    0,
                    Optional.empty());
        }
        var listing =
                new MergePreview.Page(
                                Difference.Selection.first(0),
                                request.page().limit(),
                                request.page().after())
                        .withResolved();
        Map<String, Decision> decisions = reviews.decisions(open, review);
        var merge = review.merge(decisions);
        return ReviewViews.conflicts(
                core.store(),
                open,
                core.preview(principal, open, () -> open.previewMerge(merge, listing)),
                decisions,
                request.page().limit());
    }

    /**
     * Stores decisions about conflicts. Each replaces the one before, and {@code none} withdraws
     * it.
     */
    private Review decide(Call call, ResolveReviewRequest request) {
        List<ResolveConflict> given = request.body().resolutions();
        var decisions = new LinkedHashMap<String, Optional<Decision>>();
        for (ResolveConflict each : given) {
            MergeConflict.requireResolvable(each.conflict());
            decisions.put(each.conflict(), decision(call.principal(), each));
        }
        return reviews.change(
                call,
                request.graph(),
                request.review(),
                DECIDE,
                given.toString(),
                (tx, changed) -> {
                    store(tx, changed.graph(), request.review(), decisions);
                    return new ReviewResource.Update(
                            changed.review(),
                            reviews.event(ReviewEvent.Kind.CONFLICT_RESOLVED, call.principal())
                                    .byReviewer(true)
                                    .withChanges(decisions.size(), lines(changed, given)));
                });
    }

    private List<ReviewEvent.Line> lines(
            ReviewResource.Changed changed, List<ResolveConflict> given) {
        Graph graph = core.graphs().open(changed.graph());
        StoredReview review = changed.review();
        try (GraphView target = graph.view(new ViewAddress.Head(review.into()));
                GraphView source = graph.view(new ViewAddress.Head(review.from()))) {
            var texts =
                    new ResolutionTexts(
                            review,
                            List.of(target, source),
                            GraphSettings.captions(core.store(), graph.id()));
            return given.stream().limit(LINES_MAX).map(each -> line(each, texts)).toList();
        }
    }

    private static ReviewEvent.Line line(ResolveConflict decision, ResolutionTexts texts) {
        String take = decision.take().orElse("value");
        String choice = take.equals("none") ? "resolution withdrawn" : "took " + texts.choice(take);
        String id = texts.subject(decision.conflict());
        return new ReviewEvent.Line(
                id + ": " + choice, ChangeQuotes.ofConflict(id, choice), ReviewEvent.EVERYWHERE);
    }

    private Optional<Decision> decision(Principal principal, ResolveConflict given) {
        if (given.take().filter("none"::equals).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                new Decision(
                        given.conflict(),
                        given.digest(),
                        ConflictViews.choice(given.take(), given.value()),
                        principal.actor(),
                        core.environment().clock().instant()));
    }

    private static void store(
            Transaction tx,
            GraphId graph,
            String review,
            Map<String, Optional<Decision>> decisions) {
        decisions.forEach((conflict, decision) ->
                decision.ifPresentOrElse(
                        each -> ReviewStore.put(tx, graph, review, each),
                        () -> ReviewStore.delete(tx, graph, review, conflict)));
        if (ReviewStore.decisions(tx, graph, review).size() > DECISIONS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "A review must have at most %,d conflict resolutions: merge the branch directly, and take one side for the others"
                            .formatted(DECISIONS_MAX));
        }
    }
}
