package dev.hedgerow.core.access;

import dev.hedgerow.core.catalog.GraphCreation;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.store.Transaction;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Repeats in the transaction of a commit what can have changed since its request was authorized.
 * Otherwise a caller could keep an upload or a query open, and finish it after a revocation.
 *
 * <p>It reads from the snapshot, so that a commit stays within one Raft group. A new protection
 * still conflicts with the commit, which reads the row of its branch.
 *
 * @param proposes whether a commit to a standing branch opens its review
 */
public record CommitGuard(
        Authorizer authorizer,
        AccessTokens tokens,
        Principal principal,
        Graph graph,
        String branch,
        boolean proposes) {
    public CommitGuard proposing(boolean other) {
        return new CommitGuard(authorizer, tokens, principal, graph, branch, other);
    }

    /** For a write of rows. */
    public CommitPolicy ofRows() {
        return CommitPolicy.of(this::check);
    }

    /**
     * Also proposes a commit to a standing branch, so only the transaction of a commit calls it.
     */
    public void check(Transaction tx) {
        tokens.requireNotRevoked(tx.snapshot(), principal);
        Optional<Branch> found = graph.findBranch(tx.snapshot(), branch);
        if (found.filter(each -> GraphCreation.isCreator(principal, each)).isPresent()
                && GraphCreation.hasHadNoRows(graph)) {
            // the log does not have the commits that are under way
            graph.excludeCommits(tx, branch);
        }
        authorizer.checkProtection(principal, "write", graph, found);
        // Another actor can have taken the name of a branch that was deleted meanwhile.
        found.filter(each -> !each.actor().equals(principal.actor()))
                .ifPresent(each -> {
                    authorizer.checkOwner(principal, "write", graph.entry(), each);
                    authorizer.checkStanding(
                            tx.snapshot(), principal, "write", graph.entry(), branch);
                });
        if (!branch.equals(Branch.MAIN)
                && proposes
                && GraphSettings.standingFor(tx.snapshot(), graph.id(), branch).isPresent()) {
            authorizer.proposer().accept(this, tx);
        }
    }

    /**
     * On a protected branch, a merge, cherry-pick or revert without a review has an entry in the
     * audit log.
     */
    public Consumer<Transaction> auditUnreviewed(String verb, String result) {
        return tx -> {
            if (graph.findBranch(tx.snapshot(), branch)
                    .filter(into -> into.rules().isProtected())
                    .isPresent()) {
                String action = verb + " without review";
                authorizer
                        .audit()
                        .record(tx, principal, action, graph.entry().name(), branch, result);
            }
        };
    }

    /** For a merge or revert, after its changes. */
    public CommitPolicy ofMerge() {
        return ofSchema().and(this::check);
    }

    /** The same for the merge of a review, which is how a protected branch gets its commits. */
    public CommitPolicy ofReview() {
        return ofSchema()
                .and(tx -> {
                    tokens.requireNotRevoked(tx.snapshot(), principal);
                    graph.findBranch(tx.snapshot(), branch)
                            .ifPresent(Branch::requireSupportedProtection);
                });
    }

    /** The commit may change the schema only if the caller may. */
    private CommitPolicy ofSchema() {
        Optional<Branch> before =
                graph.findBranch(branch)
                        .filter(found ->
                                !Authorizer.allows(
                                        principal, Privilege.SCHEMA, graph.entry(), found));
        return CommitPolicy.of(tx ->
                before.ifPresent(found -> {
                    if (graph.findBranch(tx, branch).orElseThrow().schemaVersion()
                            != found.schemaVersion()) {
                        authorizer.checkBranch(
                                principal,
                                Privilege.SCHEMA,
                                "change the schema by a merge or revert",
                                graph.entry(),
                                branch);
                    }
                }));
    }
}
