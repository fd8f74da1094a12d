package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.ApproveReview;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The approvals of reviews. Each is bound to the commit, the decisions and the changes that its
 * user has seen.
 */
record Approvals(Core core) {
    private static final int PER_REVIEW_MAX = 100;

    /**
     * Computes the effect, which is too much work for a transaction. Returns the body of the one
     * that adds the approval, or throws why it cannot: a repeated request must not fail here.
     */
    BiFunction<Transaction, StoredReview, ReviewEvent> of(
            ReviewEffects effects,
            Principal principal,
            Graph graph,
            StoredReview review,
            Map<String, Decision> decisions,
            ApproveReview request) {
        var seen =
                new MergeRules.Seen(
                        request.ifFrom().map(Parameters::commit),
                        request.ifResolutions(),
                        decisions);
        MergeRequest merge = review.merge(decisions);
        try {
            var _ = review.requireOpen();
            requireReviewer(principal, graph, review, decisions);
            Effect effect = effects.require(principal, graph, review, merge);
            seen.require(effects, principal, graph, review, merge, effect);
            return (tx, now) -> add(tx, principal, graph, now, decisions, effect);
        } catch (HedgerowException e) {
            return (_, _) -> {
                throw e;
            };
        }
    }

    static void requireReviewer(
            Principal principal,
            Graph graph,
            StoredReview review,
            Map<String, Decision> decisions) {
        String user = principal.actor();
        if (principal.kind() != Principal.Kind.PERSON) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not approve: sign in as a user, with 'hedgerow auth login URL --user NAME'. An administrator adds users with 'hedgerow auth user create NAME'"
                            .formatted(user));
        }
        if (MergeRules.isAuthor(user, graph, review)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "%s, or a token or agent of that user, has opened the review or made some of its commits: ask someone else to approve it"
                            .formatted(user));
        }
        if (decisions.values().stream()
                .anyMatch(each ->
                        each.actor().equals(user)
                                && each.choice() instanceof MergeRequest.Resolution.Value)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "%s has resolved a conflict with a new value, and so is an author: ask someone else to approve"
                            .formatted(user));
        }
    }

    /** An approval of a commit or of decisions that have changed meanwhile does not count. */
    private ReviewEvent add(
            Transaction tx,
            Principal principal,
            Graph graph,
            StoredReview review,
            Map<String, Decision> decisions,
            Effect effect) {
        String user = principal.actor();
        CommitTimestamp commit = effect.from();
        String digest = ReviewStore.digest(decisions, effect.changes());
        ReviewNotes.putApprovals(
                tx,
                graph.id(),
                review.id(),
                Stream.concat(Stream.of(user), users(tx, graph, review, commit, digest).stream())
                        .distinct()
                        .limit(PER_REVIEW_MAX)
                        .map(each -> new ReviewNotes.Approval(each, commit, digest))
                        .toList());
        core.audit()
                .record(
                        tx,
                        principal,
                        "approve a review",
                        graph.entry().name(),
                        review.id(),
                        commit.toString());
        return ReviewEvent.of(ReviewEvent.Kind.APPROVED, user, core.environment().clock().instant())
                .byReviewer(true)
                .withSeen(new ReviewEvent.Version(commit, effect.into()));
    }

    private static List<String> users(
            Reader reader,
            Graph graph,
            StoredReview review,
            CommitTimestamp commit,
            String decisions) {
        return ReviewNotes.approvals(reader, graph.id(), review.id()).stream()
                .filter(each -> each.commit().equals(commit) && each.decisions().equals(decisions))
                .map(ReviewNotes.Approval::user)
                .toList();
    }

    /**
     * Those who have approved this state, may still approve, and have not become an author by
     * asking again.
     */
    List<String> valid(
            Reader reader,
            Graph graph,
            StoredReview review,
            CommitTimestamp commit,
            String decisions) {
        return users(reader, graph, review, commit, decisions).stream()
                .filter(user -> !review.isBy(user))
                .filter(user ->
                        core.accessTokens()
                                .standIn(graph.entry().tenant(), user)
                                .filter(now ->
                                        Authorizer.allows(
                                                now,
                                                Privilege.APPROVE,
                                                graph.entry(),
                                                graph.branch(review.into())))
                                .isPresent())
                .sorted()
                .toList();
    }

    private static int needed(Reader reader, Graph graph, StoredReview review) {
        return graph.findBranch(reader, review.into())
                .map(into -> into.rules().approvals())
                .orElse(0);
    }

    Optional<Review.Approvals> view(
            Reader reader,
            Graph graph,
            StoredReview review,
            CommitTimestamp commit,
            String decisions) {
        return Optional.of(
                        new Review.Approvals(
                                needed(reader, graph, review),
                                valid(reader, graph, review, commit, decisions)))
                .filter(all -> all.needed() > 0 || !all.users().isEmpty());
    }

    /**
     * For the transaction of a merge. It reads the rule and the approvals, so that no race merges
     * without them.
     *
     * @param reason with which an administrator merges without them; may be empty
     * @throws HedgerowException FORBIDDEN
     */
    void require(
            Transaction tx,
            Principal principal,
            Graph graph,
            StoredReview review,
            CommitTimestamp commit,
            String decisions,
            String reason) {
        int needed = needed(tx, graph, review);
        List<String> users = valid(tx, graph, review, commit, decisions);
        int given = users.size();
        if (needed + given > 0) {
            ReviewNotes.putMerged(tx, graph.id(), review.id(), needed, users);
        }
        if (given >= needed) {
            return;
        }
        if (reason.isEmpty()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    ("The review %s has %d of the %d approvals that %s needs; nothing was merged."
                                    + " Ask others to run 'hedgerow review approve'."
                                    + " An administrator can override this by giving a reason")
                            .formatted(review.id(), given, needed, review.into()));
        }
        core.authorizer()
                .checkBranch(
                        principal,
                        Privilege.ADMINISTER,
                        "merge without approvals",
                        graph.entry(),
                        review.into());
        core.audit()
                .record(
                        tx,
                        principal,
                        "override approvals",
                        graph.entry().name(),
                        review.id(),
                        "%d of %d".formatted(given, needed));
    }
}
