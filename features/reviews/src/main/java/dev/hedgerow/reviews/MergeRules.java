package dev.hedgerow.reviews;

import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.StoredReview.Decision;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Who may merge a review, and the proof that they have seen what is merged
 * (docs/internals/reviews.md).
 */
final class MergeRules {
    private MergeRules() {}

    /** Why the protection of the target branch does not let the caller merge; empty if it does. */
    public static Optional<String> objection(
            Principal principal, Graph graph, StoredReview review, Effect effect) {
        Branch.Rules rules = graph.branch(review.into()).rules();
        if (rules.unknownRestriction().isPresent()) {
            return graph.branch(review.into()).unsupportedProtection();
        }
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

    /** Whether the caller may approve, return and merge reviews into the target branch. */
    static boolean mayDecide(Principal principal, Graph graph, StoredReview review) {
        return graph.findBranch(review.into())
                .filter(into ->
                        Authorizer.allows(principal, Privilege.APPROVE, graph.entry(), into))
                .isPresent();
    }

    /** The tokens and agents of a user count as that user. */
    static boolean isAuthor(String person, Graph graph, StoredReview review) {
        Predicate<String> isOwn = actor -> Principal.person(actor).equals(person);
        return review.isBy(person) || graph.hasMissingCommitBy(isOwn, review.into(), review.from());
    }

    /**
     * What a request to merge or approve says that its caller has seen.
     *
     * @param from a commit of the merged branch
     * @param digest of the decisions and the changes
     * @param decisions those that the review has now
     */
    record Seen(
            Optional<CommitTimestamp> from,
            Optional<String> digest,
            Map<String, Decision> decisions) {
        /**
         * The commit. A review that has only ever had one needs no proof.
         *
         * @throws HedgerowException PRECONDITION_FAILED
         */
        CommitTimestamp commit(StoredReview review) {
            if (from.isEmpty() && review.revised()) {
                throw unseen(review, "was updated with other commits", "'ifFrom'");
            }
            return from.orElse(review.commit());
        }

        /**
         * Passes if the caller has seen the effect. Without a digest, that holds for their own
         * decisions, and for the changes that the commit had when the review was opened.
         *
         * @throws HedgerowException PRECONDITION_FAILED
         */
        void require(
                ReviewEffects effects,
                Principal principal,
                Graph graph,
                StoredReview review,
                MergeRequest merge,
                Effect effect) {
            if (!effect.from().equals(commit(review))) {
                throw unseenCommits(review, effect.from());
            }
            String field = "'ifResolutions'";
            if (digest.isPresent()) {
                if (!digest.get().equals(ReviewStore.digest(decisions, effect.changes()))) {
                    throw unseen(
                            review,
                            "has changes or conflict resolutions that you have not seen",
                            field);
                }
            } else if (decisions.values().stream()
                    .anyMatch(each -> !each.actor().equals(principal.actor()))) {
                throw unseen(review, "has conflict resolutions made by others", field);
            } else if (!effects.isAsOpened(principal, graph, review, merge, effect)) {
                throw unseen(
                        review,
                        "has a different effect than when it was opened, because %s has changed"
                                .formatted(review.into()),
                        field);
            }
        }
    }

    /** Passes if the review asks for the commit that the caller has seen. */
    static void requireCommit(StoredReview review, CommitTimestamp seen) {
        if (!review.commit().equals(seen)) {
            throw unseenCommits(review, review.commit());
        }
    }

    /** The failure of a merge whose source branch is not at the commit that the caller has seen. */
    public static HedgerowException unseenCommits(StoredReview review, CommitTimestamp head) {
        return unseen(review, "has new commits up to " + head, "'ifFrom'");
    }

    private static HedgerowException unseen(StoredReview review, String what, String field) {
        return HedgerowException.of(
                Failure.PRECONDITION_FAILED,
                "The review %s %s; nothing was changed. Read it again: 'hedgerow review show' prints the command with its --if-version, and in Python and TypeScript, reviews.get() returns the version to pass. Over REST, send %s"
                        .formatted(review.id(), what, field));
    }

    /** Passes if the protection of the target branch lets the caller merge. */
    static void requireAllowed(
            Principal principal, Graph graph, StoredReview review, Effect effect) {
        objection(principal, graph, review, effect)
                .ifPresent(reason -> {
                    throw HedgerowException.of(Failure.FORBIDDEN, reason);
                });
    }
}
