package dev.hedgerow.reviews;

import dev.hedgerow.api.Review.Conflicts;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.ReviewUseCases.Decision;
import dev.hedgerow.reviews.ReviewUseCases.DecisionRequest;
import dev.hedgerow.reviews.ReviewUseCases.Review;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The conflicts of reviews, and the decisions about them. */
record ReviewConflicts(Core core, ReviewUseCases reviews) {
    private static final int DECISIONS_MAX = 10_000;

    /** A page of the conflicts of a review, each with its decision. */
    Conflicts conflicts(
            Principal principal, String graph, String id, Optional<String> after, int limit) {
        Graph open = core.authorizer().graph(principal, Privilege.READ, "read a review", graph);
        Review review = ReviewUseCases.requireOpen(reviews.find(open, id));
        // most reviews have none, which their cached effect tells
        Optional<MergeUseCases.Effect> clean =
                reviews.decisions(open, review).isEmpty()
                        ? reviews.effects()
                                .of(principal, open, id, ReviewUseCases.merge(review, Map.of()))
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
        var listing = new MergePreview.Page(Difference.Selection.first(0), limit, after);
        var request = MergeRequest.of(review.from(), review.into(), principal.actor());
        return ReviewViews.conflicts(
                open.entry().name(),
                core.engine()
                        .charged(principal.account(), () -> open.previewMerge(request, listing)),
                reviews.decisions(open, review),
                limit);
    }

    /**
     * Stores decisions about conflicts. Each replaces the one before for the same conflict.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to the target branch
     */
    dev.hedgerow.api.Review decide(
            Principal principal,
            String graph,
            String id,
            List<DecisionRequest> decisions,
            Optional<String> key) {
        decisions.forEach(each -> MergeConflict.requireResolvable(each.conflict()));
        return reviews.change(
                principal,
                graph,
                id,
                new ReviewUseCases.Action("decide about conflicts", decisions.toString(), key),
                (tx, changed) -> {
                    for (DecisionRequest each : decisions) {
                        if (each.choice().isEmpty()) {
                            ReviewStore.delete(tx, changed.graph(), id, each.conflict());
                        } else {
                            var decision =
                                    new Decision(
                                            each.conflict(),
                                            each.digest(),
                                            each.choice().get(),
                                            principal.actor(),
                                            core.environment().clock().instant());
                            ReviewStore.put(tx, changed.graph(), id, decision);
                        }
                    }
                    if (ReviewStore.decisions(tx, changed.graph(), id).size() > DECISIONS_MAX) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "A review has at most %,d decisions: merge with a policy for the others"
                                        .formatted(DECISIONS_MAX));
                    }
                    return changed.review();
                });
    }
}
