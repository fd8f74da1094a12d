package dev.hedgerow.reviews;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Release.AcquireLock;
import dev.hedgerow.api.Release.Lock;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReleaseEndpoints.AcquireLockRequest;
import dev.hedgerow.api.ReleaseEndpoints.ReleaseLockRequest;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.query.LockClaim;
import dev.hedgerow.query.LockView;
import dev.hedgerow.query.MaterializationLocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Routes for the materialization lock of a graph. */
final class LockRoutes {

    private final ReleaseUseCases releases;

    LockRoutes(ReleaseUseCases releases) {
        this.releases = releases;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(ReleaseEndpoints.SHOW_LOCK, this::show),
                Route.of(ReleaseEndpoints.ACQUIRE_LOCK, this::acquire)
                        .needs(Privilege.RELEASE, "take the lock")
                        .unaudited("A lock expires, and changes no right"),
                Route.of(ReleaseEndpoints.RELEASE_LOCK, this::release)
                        .needs(Privilege.RELEASE, "release the lock")
                        .auditedByItself());
    }

    /** The token of a lock that the caller holds. */
    static Optional<String> token(Optional<String> token) {
        // a script with an unset variable must not break the lock of another holder
        if (token.filter(String::isBlank).isPresent()) {
            throw Call.invalid("The token of the materialization lock is empty");
        }
        return token;
    }

    private Lock show(Call call, OfGraph request) {
        return view(call.principal(), request.graph(), Optional.empty());
    }

    private Lock view(Principal principal, String graph, Optional<LockClaim> claim) {
        Optional<LockView> lock = releases.lock(principal, graph);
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

    private Lock acquire(Call call, AcquireLockRequest request) {
        Principal principal = call.principal();
        AcquireLock body = request.body();
        String graph = request.graph();
        Duration lease = body.leaseMs().map(Duration::ofMillis).orElse(MaterializationLocks.LEASE);
        Optional<String> token = token(request.lockToken());
        LockClaim claim =
                token.isPresent()
                        ? releases.renewLock(principal, graph, token.get(), lease)
                        : releases.acquireLock(
                                principal,
                                graph,
                                body.holder()
                                        .orElseThrow(() ->
                                                Call.invalid("A lock needs 'holder', a name")),
                                lease);
        return view(principal, graph, Optional.of(claim));
    }

    private Lock release(Call call, ReleaseLockRequest request) {
        String graph = request.graph();
        releases.releaseLock(call.principal(), graph, token(request.lockToken()));
        return view(call.principal(), graph, Optional.empty());
    }
}
