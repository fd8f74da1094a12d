package dev.hedgerow.releases;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.Release.ChangeRelease;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReleaseEndpoints.ChangeReleaseRequest;
import dev.hedgerow.api.ReleaseEndpoints.ShowReleaseRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.query.LockClaim;
import dev.hedgerow.query.MaterializationLocks;
import dev.hedgerow.query.Release.Version;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Releases, which decide what queries read, and the warming of a graph. */
record ReleaseResource(Core core, Promotions promotions) {
    private static final String WARM = "warm";

    List<Route> routes() {
        return List.of(
                Route.of(ReleaseEndpoints.SHOW_RELEASE, this::show),
                Route.of(ReleaseEndpoints.CHANGE_RELEASE, this::change)
                        .needs(Privilege.RELEASE, Promotions.CHANGE)
                        .auditedByItself(),
                Route.of(ReleaseEndpoints.WARM, this::warm)
                        .needs(Privilege.WRITE, WARM)
                        .unaudited("Only caches change"));
    }

    private Release show(Call call, ShowReleaseRequest request) {
        String branch = Parameters.branch(Parameters.nonEmpty(request.branch()));
        Graph open =
                core.authorizer()
                        .graph(call.principal(), Privilege.READ, "read releases", request.graph());
        return status(open, branch);
    }

    private Release status(Graph graph, String branch) {
        return new Release(
                graph.entry().name(),
                branch,
                GraphViews.freshness(core.queries().freshness(graph, branch)),
                core.queries().releases().find(graph, branch).map(ReleaseResource::pinned));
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
    private Operation warm(Call call, OfGraph request) {
        Principal principal = call.principal();
        Graph open = core.authorizer().branch(principal, WARM, request.graph(), Branch.MAIN);
        Origin origin = principal.origin();
        return core.operationResource()
                .show(
                        principal,
                        core.queries()
                                .warm(
                                        open.id(),
                                        principal
                                                .own(call.key())
                                                .map(origin::withIdempotencyKey)
                                                .orElse(origin)));
    }

    /** Changes what readers of a branch see. */
    private enum ReleaseAction {
        /** Pins a commit. */
        PROMOTE,
        /** Returns to the release before. */
        ROLLBACK,
        /** Lets readers see the newest commit again. */
        FOLLOW
    }

    /**
     * A change of the release of a branch.
     *
     * @param commit for a promotion; the newest one if empty
     * @param reason why a commit is promoted although a check fails
     */
    private record Change(
            Graph graph,
            String branch,
            ReleaseAction action,
            Optional<CommitTimestamp> commit,
            String reason) {
        /** Identifies the change for its idempotency key. */
        String act() {
            return "release %s %s %s %s"
                    .formatted(
                            graph.id(),
                            branch,
                            action,
                            commit.map(CommitTimestamp::toString).orElse(""));
        }
    }

    /**
     * Changes the release of a branch. A promotion has to pass the checks that the branch has now.
     */
    private Release change(Call call, ChangeReleaseRequest request) {
        Principal principal = call.principal();
        ChangeRelease body = request.body();
        ReleaseAction action =
                Arrays.stream(ReleaseAction.values())
                        .filter(each -> ResponseFormats.word(each).equals(body.action()))
                        .findFirst()
                        .orElseThrow(() ->
                                Call.invalid(
                                        "'action' must be promote, rollback or follow, got '%s'"
                                                .formatted(body.action())));
        String branch = Parameters.branch(body.branch());
        Optional<ViewAddress> commit = body.commit().map(ViewAddress::parse);
        Optional<String> lockToken = LockResource.token(request.lockToken());
        Graph graph =
                core.authorizer()
                        .publish(
                                principal,
                                Privilege.RELEASE,
                                Promotions.CHANGE,
                                request.graph(),
                                branch);
        if ((commit.isPresent() || body.reason().isPresent()) && action != ReleaseAction.PROMOTE) {
            throw Call.invalid("A commit or a reason can be given only with the action 'promote'.");
        }
        var change =
                new Change(
                        graph,
                        branch,
                        action,
                        commit.map(graph::commit),
                        CheckResult.reason(body.reason()));
        if (core.once()
                .of(graph.id())
                .previousResult(principal, call.key(), change.act())
                .isEmpty()) {
            var _ =
                    RequestOperation.run(
                            core.operations(),
                            principal.origin(),
                            ResponseFormats.word(action),
                            graph,
                            branch,
                            operation -> locked(call, change, lockToken, operation));
        }
        return status(graph, branch);
    }

    /** Makes a change under the caller's materialization lock, or takes the lock for it. */
    private String locked(
            Call call, Change change, Optional<String> lockToken, RequestOperation operation) {
        MaterializationLocks locks = core.queries().locks();
        GraphId graph = change.graph().id();
        if (lockToken.isPresent()) {
            return apply(call, change, locks.claim(graph, lockToken.get()), operation);
        }
        LockClaim claim =
                locks.acquire(
                        graph,
                        "release by " + call.principal().actor(),
                        MaterializationLocks.LEASE);
        try (var held = locks.hold(claim, MaterializationLocks.LEASE)) {
            return apply(call, change, held.claim(), operation);
        }
    }

    private String apply(Call call, Change change, LockClaim claim, RequestOperation operation) {
        Principal principal = call.principal();
        Graph graph = change.graph();
        Releases releases = core.queries().releases();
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
        // This is the last moment at which a cancellation counts.
        operation.progress(0);
        return core.once()
                .of(graph.id())
                .execute(
                        call,
                        change.act(),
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
                                case ROLLBACK -> releases.rollback(tx, graph, branch, claim, actor);
                                case FOLLOW -> releases.follow(tx, graph.id(), branch, claim);
                            }
                            audit(tx, principal, graph, change);
                            return branch;
                        })
                .text();
    }

    /** A release makes no commit, so no log of the graph has it. */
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
