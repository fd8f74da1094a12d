package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.RestrictedTokens;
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
 * Keeps a merge from bringing the pending work of another owner (decision 0132).
 *
 * <p>A target counts every commit that a merge brings as merged, also one that the source has
 * undone since. No difference shows such a commit, and the later merge of its own branch changes
 * nothing. So a merge is refused if it brings a commit that was made on a branch of another owner
 * than the source's, and that a live branch of another owner still contains.
 *
 * <p>The check runs in the transaction of the merge, on the newest heads. These contain all that
 * the merge has read, so no commit that races with it gets past.
 */
record ForeignCommits(Core core) {

    /** The other branches whose commits a review brings. Those with a holder block it. */
    static List<Branch.Third> of(Graph graph, MergeRequest merge) {
        Branch from = graph.branch(merge.from());
        boolean isExempt =
                from.rules().isProtected()
                        || from.owner().equals(graph.branch(merge.into()).owner());
        return graph.thirdBranches(merge, each -> !isExempt && !each.owner().equals(from.owner()));
    }

    /** Why these branches block a merge, and what its author can do; empty if they do not. */
    static Optional<String> obstacle(MergeRequest merge, List<Branch.Third> brought) {
        return brought.stream()
                .flatMap(each ->
                        each
                                .holder()
                                .map(holder ->
                                        "%s brings commits of %s (by %s) that %s lacks. Merge %s into %s first, or cherry-pick the wanted commits onto a new branch"
                                                .formatted(
                                                        merge.from(),
                                                        each.branch().name(),
                                                        each.branch().owner(),
                                                        merge.into(),
                                                        holder,
                                                        merge.into()))
                                .stream())
                .findFirst();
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
                obstacle(merge, of(graph, merge))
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
        // The source is read in the transaction, because its name can have been given to another.
        return tx ->
                graph.findBranch(tx.snapshot(), merge.from())
                        .filter(from -> from.rules().isPrivate())
                        .ifPresent(_ -> ofReview(principal, graph, merge, reason).accept(tx));
    }

    /**
     * A token can be given a branch of another owner by its name. What it merged into that would
     * pass as the work of this owner.
     */
    private static void requireNoDisguise(Principal principal, Branch into, String from) {
        if (RestrictedTokens.includes(principal)
                && !into.owner().equals(Principal.person(principal.actor()))
                && into.parent().filter(parent -> !parent.equals(from)).isPresent()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The branch %s belongs to %s, so the token of %s may merge only its parent into it: cherry-pick the wanted commits of %s"
                            .formatted(into.name(), into.owner(), principal.actor(), from));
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
