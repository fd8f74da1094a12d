package dev.hedgerow.reviews;

import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.MergeUseCases.Effect;
import dev.hedgerow.reviews.ReviewUseCases.Decision;
import dev.hedgerow.reviews.ReviewUseCases.Review;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Who may merge a review, and the proof that they have seen what is merged (decision 0049). */
final class MergeRules {
    private MergeRules() {}

    /** Why the protection of the target branch does not let the caller merge; empty if it does. */
    public static Optional<String> objection(
            Principal principal, Graph graph, Review review, Effect effect) {
        Branch.Rules rules = graph.branch(review.into()).rules();
        if (!rules.isProtected()
                || Authorizer.allows(
                        principal,
                        Privilege.ADMINISTER,
                        graph.entry(),
                        graph.branch(review.into()))) {
            return Optional.empty();
        }
        if (!effect.changedChecks().isEmpty()) {
            return Optional.of(
                    "The review changes checks of the protected branch %s (%s): ask an administrator to merge it"
                            .formatted(review.into(), String.join(", ", effect.changedChecks())));
        }
        String actor = Principal.person(principal.actor());
        if (!rules.allowsSelfMerge() && isAuthor(actor, graph, review)) {
            return Optional.of(
                    "%s has opened the review or made some of its commits, and %s is protected: ask someone else to merge it"
                            .formatted(actor, review.into()));
        }
        return Optional.empty();
    }

    /** The tokens and agents of a user count as that user. */
    static boolean isAuthor(String person, Graph graph, Review review) {
        Predicate<String> isOwn = actor -> Principal.person(actor).equals(person);
        return isOwn.test(review.author())
                || graph.hasMissingCommitBy(isOwn, review.into(), review.from());
    }

    /**
     * The commit that the caller has seen. A review that has only ever had one commit needs no
     * proof.
     *
     * @throws HedgerowException PRECONDITION_FAILED
     */
    public static CommitTimestamp seenCommit(Review review, Optional<CommitTimestamp> named) {
        if (named.isEmpty() && review.revised()) {
            throw unseen(review, "was updated with other commits", "'ifFrom'");
        }
        return named.orElse(review.commit());
    }

    /** The failure of a merge whose source branch is not at the commit that the caller has seen. */
    public static HedgerowException unseenCommits(Review review, CommitTimestamp head) {
        return unseen(review, "has new commits up to " + head, "'ifFrom'");
    }

    /**
     * Passes if the caller has seen the decisions. Their own need no proof.
     *
     * @param named the digest of the decisions that the caller has seen
     * @throws HedgerowException PRECONDITION_FAILED
     */
    public static void requireSeen(
            Principal principal,
            Review review,
            Map<String, Decision> decisions,
            String digest,
            Optional<String> named) {
        boolean seen =
                named.map(digest::equals)
                        .orElseGet(() ->
                                decisions.values().stream()
                                        .allMatch(each -> each.actor().equals(principal.actor())));
        if (!seen) {
            throw unseen(
                    review,
                    "has decisions about conflicts, or changes, that you may not have seen",
                    "'ifDecisions'");
        }
    }

    private static HedgerowException unseen(Review review, String what, String field) {
        return HedgerowException.of(
                Failure.PRECONDITION_FAILED,
                "The review %s %s; nothing was changed. Read it again: 'hedgerow review show' prints the command to use. In the API, send %s"
                        .formatted(review.id(), what, field));
    }

    /** Passes if the caller has seen the head of the source, and may merge. */
    static void require(
            Principal principal, Graph graph, Review review, CommitTimestamp seen, Effect effect) {
        if (!effect.from().equals(seen)) {
            throw unseenCommits(review, effect.from());
        }
        objection(principal, graph, review, effect)
                .ifPresent(reason -> {
                    throw HedgerowException.of(Failure.FORBIDDEN, reason);
                });
    }
}
