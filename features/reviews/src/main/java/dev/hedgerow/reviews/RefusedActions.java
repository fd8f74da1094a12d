package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.PlainMessages;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.util.Optional;

/**
 * Predicts which actions on a review the server would refuse its caller. It authorizes nothing, and
 * avoids the checks of {@link Authorizer} that count a refusal in the audit log.
 */
record RefusedActions(Reader now, Principal principal, Graph graph, StoredReview review) {
    Review.Refusals view(Optional<Review.Effect> effect, Optional<Review.Approvals> approvals) {
        Optional<String> ended =
                failureOf(() -> {
                    var _ = review.requireOpen();
                });
        Optional<String> decide =
                ended.or(() ->
                        unless(
                                MergeRules.mayDecide(principal, graph, review),
                                "merge into " + review.into()));
        boolean writesSource = has(Privilege.WRITE, review.from());
        boolean mayWithdraw = ended.isEmpty() && writesSource && !review.isStanding();
        boolean isReserved =
                Authorizer.reservedFor(now, principal, graph.entry(), review.from()).isPresent();
        return new Review.Refusals(
                decide.or(() -> effect.flatMap(each -> merge(each, approvals))),
                decide.or(() -> failureOf(this::requireApprover)),
                decide,
                decide.or(() -> failureOf(this::requireTrimmable)),
                decide.filter(_ -> !mayWithdraw),
                ended.or(() -> unless(writesSource && !isReserved, "write to " + review.from())),
                CommentResource.objection(principal, graph, review)
                        .or(() ->
                                unless(
                                        Permissions.mayChange(principal),
                                        "comment with a read-only token")),
                unless(
                        Authorizer.administersAllBranches(principal, graph.entry()),
                        "redact comments: ask an administrator"),
                review.end().flatMap(StoredReview.End::commit).isEmpty()
                        ? Optional.of("Cannot undo the review: it has no merge commit")
                        : unless(
                                Authorizer.allows(principal, Privilege.WRITE, graph.entry()),
                                "create the branch for an undo"));
    }

    private Optional<String> merge(Review.Effect effect, Optional<Review.Approvals> approvals) {
        if (effect.objection().isPresent()) {
            return effect.objection();
        }
        if (effect.openConflicts() > 0) {
            return Optional.of("Cannot merge until all conflicts are resolved");
        }
        if (!effect.violations().isEmpty()) {
            return Optional.of("Cannot merge until the violations are fixed");
        }
        if (has(Privilege.ADMINISTER, review.into())) {
            return Optional.empty();
        }
        if (!effect.failedChecks().isEmpty()) {
            return Optional.of("Only an administrator can merge while a check fails");
        }
        if (effect.foreignCommits().isPresent()) {
            return Optional.of("Only an administrator can merge the commits of another owner");
        }
        return approvals
                .filter(all -> all.users().size() < all.needed())
                .map(_ -> "Cannot merge until the review has the required approvals");
    }

    private void requireApprover() {
        Approvals.requireReviewer(
                principal, graph, review, ReviewStore.decisions(now, graph.id(), review.id()));
    }

    private void requireTrimmable() {
        var _ = LeaveOuts.requireChangeable(now, principal, graph, review.id());
        LeaveOuts.requireRestorable(graph, review);
    }

    private boolean has(Privilege privilege, String branch) {
        return graph.findBranch(now, branch)
                .filter(found -> Authorizer.allows(principal, privilege, graph.entry(), found))
                .isPresent();
    }

    private Optional<String> unless(boolean isAllowed, String action) {
        return isAllowed
                ? Optional.empty()
                : Optional.of("%s may not %s".formatted(principal.actor(), action));
    }

    private static Optional<String> failureOf(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (HedgerowException e) {
            return Optional.ofNullable(e.getMessage()).map(PlainMessages::of);
        }
    }
}
