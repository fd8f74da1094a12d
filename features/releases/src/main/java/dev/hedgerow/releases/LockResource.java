package dev.hedgerow.releases;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Release.AcquireLock;
import dev.hedgerow.api.Release.Lock;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReleaseEndpoints.AcquireLockRequest;
import dev.hedgerow.api.ReleaseEndpoints.ReleaseLockRequest;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.query.LockClaim;
import dev.hedgerow.query.LockView;
import dev.hedgerow.query.MaterializationLocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The materialization lock of a graph, whose holder alone changes its releases. */
record LockResource(Authorizer authorizer, MaterializationLocks locks) {
    private static final String TAKE_LOCK = "take the lock";
    private static final String RELEASE_LOCK = "release the lock";

    List<Route> routes() {
        return List.of(
                Route.of(ReleaseEndpoints.SHOW_LOCK, this::show),
                Route.of(ReleaseEndpoints.ACQUIRE_LOCK, this::acquire)
                        .needs(Privilege.RELEASE, TAKE_LOCK)
                        .unaudited("A lock expires, and changes no right"),
                Route.of(ReleaseEndpoints.RELEASE_LOCK, this::release)
                        .needs(Privilege.RELEASE, RELEASE_LOCK)
                        .auditedByItself());
    }

    /** Validates the token of a lock that the caller holds. */
    static Optional<String> token(Optional<String> token) {
        // A script with an unset variable must not break the lock of another holder.
        if (token.filter(String::isBlank).isPresent()) {
            throw Call.invalid("The materialization lock token must not be empty");
        }
        return token;
    }

    private Lock show(Call call, OfGraph request) {
        return view(call.principal(), request.graph(), Optional.empty());
    }

    private Lock view(Principal principal, String graph, Optional<LockClaim> claim) {
        Optional<LockView> lock =
                locks.inspect(
                        authorizer.graph(principal, Privilege.READ, "read locks", graph).id());
        return new Lock(
                graph,
                lock.map(held ->
                        new Lock.Held(
                                held.holder(),
                                held.fence(),
                                ResponseFormats.time(held.since()),
                                ResponseFormats.time(held.until()))),
                claim.map(LockClaim::token));
    }

    /** Takes the lock, or with its token extends the lease from now on. */
    private Lock acquire(Call call, AcquireLockRequest request) {
        AcquireLock body = request.body();
        Duration lease = body.leaseMs().map(Duration::ofMillis).orElse(MaterializationLocks.LEASE);
        Optional<String> token = token(request.lockToken());
        if (token.isEmpty() && body.holder().isEmpty()) {
            throw Call.invalid("Cannot acquire the lock: 'holder' must name who holds it");
        }
        String action = token.isPresent() ? "renew the lock" : TAKE_LOCK;
        Graph graph =
                authorizer.publish(
                        call.principal(), Privilege.RELEASE, action, request.graph(), Branch.MAIN);
        LockClaim claim;
        if (token.isPresent()) {
            claim = locks.claim(graph.id(), token.get());
            locks.renew(claim, lease);
        } else {
            claim = locks.acquire(graph.id(), body.holder().orElseThrow(), lease);
        }
        return view(call.principal(), request.graph(), Optional.of(claim));
    }

    /** Releases a lock. Without its token, an administrator breaks the lock of another holder. */
    private Lock release(Call call, ReleaseLockRequest request) {
        Principal principal = call.principal();
        Optional<String> token = token(request.lockToken());
        Graph open =
                authorizer.branch(
                        principal, Privilege.RELEASE, RELEASE_LOCK, request.graph(), Branch.MAIN);
        if (token.isPresent()) {
            locks.release(locks.claim(open.id(), token.get()));
        } else {
            authorizer.checkBranch(
                    principal,
                    Privilege.ADMINISTER,
                    "break the lock of another holder",
                    open.entry(),
                    Branch.MAIN);
            authorizer.audit().announce(principal, "break a lock", open.entry().name(), "");
            locks.breakLock(open.id());
        }
        return view(principal, request.graph(), Optional.empty());
    }
}
