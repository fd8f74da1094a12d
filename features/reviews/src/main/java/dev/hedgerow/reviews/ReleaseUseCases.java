package dev.hedgerow.reviews;

import dev.hedgerow.api.Release;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.GraphViews;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.query.LockClaim;
import dev.hedgerow.query.LockView;
import dev.hedgerow.query.MaterializationLocks;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.Release.Version;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Releases, which decide what queries read, and the materialization lock that guards them. */
final class ReleaseUseCases {

    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final Queries queries;
    private final Promotions promotions;
    private final Core core;

    ReleaseUseCases(
            Core core,
            Authorizer authorizer,
            IdempotentExecutor idempotentExecutor,
            Promotions promotions) {
        this.promotions = promotions;
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
        this.queries = core.queries();
        this.core = core;
    }

    /** The materialization lock of a graph; empty when it is free. */
    public Optional<LockView> lock(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read locks", graph);
        return queries.locks().inspect(open.id());
    }

    /**
     * Takes the materialization lock, so that only its holder changes releases.
     *
     * @param holder names the activity
     */
    public LockClaim acquireLock(Principal principal, String graph, String holder, Duration lease) {
        Graph open =
                authorizer.publish(
                        principal, Privilege.RELEASE, "take the lock", graph, Branch.MAIN);
        return queries.locks().acquire(open.id(), holder, lease);
    }

    /** Extends the lease of a lock from now on. */
    public LockClaim renewLock(Principal principal, String graph, String token, Duration lease) {
        Graph open =
                authorizer.publish(
                        principal, Privilege.RELEASE, "renew the lock", graph, Branch.MAIN);
        LockClaim claim = queries.locks().claim(open.id(), token);
        queries.locks().renew(claim, lease);
        return claim;
    }

    /** Releases a lock. Without its token, an administrator breaks the lock of another holder. */
    public void releaseLock(Principal principal, String graph, Optional<String> token) {
        Graph open =
                authorizer.branch(
                        principal, Privilege.RELEASE, "release the lock", graph, Branch.MAIN);
        if (token.isPresent()) {
            queries.locks().release(queries.locks().claim(open.id(), token.get()));
        } else {
            authorizer.checkBranch(
                    principal,
                    Privilege.ADMINISTER,
                    "break the lock of another holder",
                    open.entry(),
                    Branch.MAIN);
            authorizer.audit().announce(principal, "break a lock", open.entry().name(), "");
            queries.locks().breakLock(open.id());
        }
    }

    public Release release(Principal principal, String graph, String branch) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read releases", graph);
        return status(open, branch);
    }

    private Release status(Graph graph, String branch) {
        return new Release(
                graph.entry().name(),
                branch,
                GraphViews.freshness(queries.freshness(graph, branch)),
                queries.releases().find(graph, branch).map(ReleaseUseCases::pinned));
    }

    private static Release.Pinned pinned(dev.hedgerow.query.Release release) {
        return new Release.Pinned(
                release.commit().toString(),
                release.actor(),
                ResponseFormats.time(release.since()),
                release.previous().map(version -> version.commit().toString()),
                Optional.of(release.version().reason()).filter(reason -> !reason.isEmpty()));
    }

    /** Reads the newest commit of main into memory, as an operation. */
    public OperationId warm(Principal principal, String graph, Optional<String> key) {
        Graph open = authorizer.branch(principal, "warm", graph, Branch.MAIN);
        Origin origin = principal.origin();
        return queries.warm(
                open.id(), principal.own(key).map(origin::withIdempotencyKey).orElse(origin));
    }

    /**
     * Options of a change.
     *
     * @param reason why a commit is promoted although a check fails
     * @param key executes the change at most once
     * @param lockToken of a materialization lock that the caller holds; without it the change takes
     *     the lock
     */
    public record Options(
            Optional<String> key, Optional<String> lockToken, Optional<String> reason) {}

    /** Changes what readers of a branch see. */
    public enum ReleaseAction {
        /** Pins a commit. */
        PROMOTE,
        /** Returns to the release before. */
        ROLLBACK,
        /** Lets readers see the newest commit again. */
        FOLLOW
    }

    /**
     * Changes the release of a branch. A promotion has to pass the checks that the branch has now.
     *
     * @param commit for a promotion; the newest one if empty
     * @throws HedgerowException CHECK_FAILED; FORBIDDEN for a protected branch or a reason without
     *     the right to administer
     */
    public Release change(
            Principal principal,
            String graph,
            String branch,
            ReleaseAction action,
            Optional<CommitTimestamp> commit,
            Options options) {
        Graph open =
                authorizer.publish(principal, Privilege.RELEASE, Promotions.CHANGE, graph, branch);
        if ((commit.isPresent() || options.reason().isPresent())
                && action != ReleaseAction.PROMOTE) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "Only a promotion names a commit or a reason.");
        }
        String act =
                "release %s %s %s %s"
                        .formatted(
                                open.id(),
                                branch,
                                action,
                                commit.map(CommitTimestamp::toString).orElse(""));
        if (idempotentExecutor
                .of(open.id())
                .previousResult(principal, options.key(), act)
                .isEmpty()) {
            var change = new Change(branch, action, commit, Checks.reason(options.reason()));
            var _ =
                    RequestOperation.run(
                            core.operations(),
                            principal.origin(),
                            action.name().toLowerCase(Locale.ROOT),
                            open,
                            branch,
                            operation -> {
                                change(principal, open, change, act, options, operation);
                                return change;
                            });
        }
        return status(open, branch);
    }

    private record Change(
            String branch, ReleaseAction action, Optional<CommitTimestamp> commit, String reason) {}

    private void change(
            Principal principal,
            Graph graph,
            Change change,
            String act,
            Options options,
            RequestOperation operation) {
        MaterializationLocks locks = queries.locks();
        if (options.lockToken().isPresent()) {
            LockClaim claim = locks.claim(graph.id(), options.lockToken().get());
            change(principal, graph, change, act, options.key(), claim, operation);
            return;
        }
        LockClaim claim =
                locks.acquire(
                        graph.id(), "release by " + principal.actor(), MaterializationLocks.LEASE);
        try (var held = locks.hold(claim, MaterializationLocks.LEASE)) {
            change(principal, graph, change, act, options.key(), held.claim(), operation);
        }
    }

    private void change(
            Principal principal,
            Graph graph,
            Change change,
            String act,
            Optional<String> key,
            LockClaim claim,
            RequestOperation operation) {
        Releases releases = queries.releases();
        String actor = principal.actor();
        String branch = change.branch();
        Optional<Version> version =
                change.action() == ReleaseAction.PROMOTE
                        ? Optional.of(
                                promotions.checked(
                                        principal, graph, branch, change.commit(), change.reason()))
                        : Optional.empty();
        if (change.action() == ReleaseAction.FOLLOW) {
            promotions.checkBeforeFollow(principal, graph, branch);
        }
        // the last moment at which a cancellation counts
        operation.progress(0);
        var _ =
                idempotentExecutor
                        .of(graph.id())
                        .execute(
                                principal,
                                key,
                                act,
                                tx -> {
                                    switch (change.action()) {
                                        case PROMOTE ->
                                                releases.promote(
                                                        tx,
                                                        graph,
                                                        branch,
                                                        version.orElseThrow(),
                                                        claim,
                                                        actor);
                                        case ROLLBACK ->
                                                releases.rollback(tx, graph, branch, claim, actor);
                                        case FOLLOW ->
                                                releases.follow(tx, graph.id(), branch, claim);
                                    }
                                    audit(tx, principal, graph, change);
                                    return branch;
                                });
    }

    /** It makes no commit, so no log of the graph has it. */
    private void audit(Transaction tx, Principal principal, Graph graph, Change change) {
        if (graph.branch(change.branch()).rules().isProtected()) {
            core.audit()
                    .record(
                            tx,
                            principal,
                            Promotions.CHANGE,
                            graph.entry().name(),
                            change.branch(),
                            ResponseFormats.word(change.action()));
        }
    }
}
