package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.RestrictedTokens;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps a merge from bringing the pending work of another owner (docs/internals/access.md). An
 * owner is an actor, so a user and each of her agents are different owners.
 *
 * <p>A target counts every commit that a merge brings as merged, also one that the source has
 * undone since. No difference shows such a commit, and the later merge of its own branch changes
 * nothing. So a merge is refused if it brings a commit that was made on a branch of another owner
 * than the source's, and that a live branch of another owner still contains. It is also refused if
 * a deleted branch of another owner can have undone the commits of a live one.
 *
 * <p>The check runs in the transaction of the merge, on the newest heads. These contain all that
 * the merge has read, so no commit that races with it gets past.
 */
record ForeignCommits(Core core) {

    /** The other branches whose commits a merge brings. Deleted ones can share a name. */
    static List<String> branches(Graph graph, MergeRequest merge) {
        return graph.thirdBranches(merge, _ -> false).stream()
                .map(each -> each.branch().name())
                .toList();
    }

    /**
     * Why the commits of others block a merge, and what its author can do; empty if they do not.
     *
     * @param isReview whether a person's branch is suspect too, and not only an agent's
     */
    static Optional<String> obstacle(Graph graph, MergeRequest merge, boolean isReview) {
        Branch into = graph.branch(merge.into());
        Optional<Branch> from = graph.findBranch(merge.from());
        if (from.filter(each -> each.rules().isProtected()).isPresent()) {
            return Optional.empty();
        }
        if (from.filter(each -> isSuspect(each, into, isReview)).isPresent()) {
            return obstacle(graph, merge, from.get());
        }
        // A tag or a fork of an agent's branch brings whatever that branch would have brought.
        return graph.inheritedBy(merge).stream()
                .takeWhile(each ->
                        each.branch().parent().isPresent() && !each.branch().rules().isProtected())
                .filter(each -> isSuspect(each.branch(), into, false))
                .findFirst()
                .flatMap(each ->
                        obstacle(
                                graph,
                                merge.part(Optional.of(MergeRequest.Part.upTo(each.upTo()))),
                                each.branch()));
    }

    private static boolean isSuspect(Branch from, Branch into, boolean isReview) {
        boolean isOfAgent = from.rules().isPrivate();
        // A restricted token can have the name of the token that created main.
        boolean hasOneOwner =
                from.actor().equals(into.actor()) && (!isOfAgent || into.rules().isPrivate());
        return (isReview || isOfAgent) && !hasOneOwner;
    }

    private static Optional<String> obstacle(Graph graph, MergeRequest merge, Branch suspect) {
        return graph.thirdBranches(merge, each -> !each.actor().equals(suspect.actor())).stream()
                .filter(each -> each.holder().isPresent() || each.isCovered())
                .findFirst()
                .map(each -> advice(suspect, merge, each));
    }

    private static String advice(Branch suspect, MergeRequest merge, Branch.Third brought) {
        String holder = brought.holder().orElse(brought.branch().name());
        return "%s brings commits of %s (by %s) that %s lacks. Merge %s into %s first, or cherry-pick the wanted commits onto a new branch"
                .formatted(
                        suspect.name(),
                        brought.branch().name(),
                        brought.branch().actor(),
                        merge.into(),
                        holder,
                        merge.into());
    }

    /**
     * For the transaction of a review's merge. It throws WRONG_STATE, or FORBIDDEN for a reason
     * without the right to administer.
     *
     * @param reason with which an administrator merges anyway; may be empty
     */
    Consumer<Transaction> ofReview(
            Principal principal, Graph graph, MergeRequest merge, String reason) {
        return tx ->
                obstacle(graph, merge, true)
                        .ifPresent(obstacle ->
                                override(tx, principal, graph, merge, reason, obstacle));
    }

    /** The same for a merge without a review, where only the branches of agents are suspect. */
    Consumer<Transaction> ofDirect(
            Principal principal, Graph graph, MergeRequest merge, String reason) {
        if (merge.source() != MergeRequest.Source.BRANCH) {
            return _ -> {};
        }
        requireNoDisguise(principal, graph.branch(merge.into()), merge.from());
        return tx ->
                obstacle(graph, merge, false)
                        .ifPresent(obstacle ->
                                override(tx, principal, graph, merge, reason, obstacle));
    }

    /**
     * A token can be given a branch of another owner by its name. What it merged into that would
     * pass as the work of this owner. The owner has chosen only the first parent, and main has no
     * pending work.
     */
    private static void requireNoDisguise(Principal principal, Branch into, String from) {
        boolean isChosen =
                into.parent().filter(parent -> !parent.equals(from)).isEmpty()
                        && (!into.isReparented() || from.equals(Branch.MAIN));
        if (RestrictedTokens.includes(principal)
                && !into.actor().equals(principal.actor())
                && !isChosen) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("The branch %s belongs to %s, so the token of %s may merge only the branch's original parent into"
                                    + " it (or main, if main is now the parent): cherry-pick the commits you need from %s")
                            .formatted(into.name(), into.actor(), principal.actor(), from));
        }
    }

    private void override(
            Transaction tx,
            Principal principal,
            Graph graph,
            MergeRequest merge,
            String reason,
            String obstacle) {
        if (reason.isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    obstacle
                            + ". Nothing was merged; an administrator can merge anyway with --reason",
                    Map.of("branch", merge.from()));
        }
        core.authorizer()
                .checkBranch(
                        principal,
                        Privilege.ADMINISTER,
                        "merge the commits of another owner",
                        graph.entry(),
                        merge.into());
        core.audit()
                .record(
                        tx,
                        principal,
                        "override owners",
                        graph.entry().name(),
                        merge.from(),
                        "into " + merge.into());
    }
}
