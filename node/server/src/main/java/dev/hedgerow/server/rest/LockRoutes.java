package dev.hedgerow.server.rest;

import dev.hedgerow.api.Release.AcquireLock;
import dev.hedgerow.api.Release.Lock;
import dev.hedgerow.query.LockClaim;
import dev.hedgerow.query.LockView;
import dev.hedgerow.query.MaterializationLocks;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.ReleaseUseCases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Routes for the materialization lock of a graph. */
final class LockRoutes {
    private static final String PATH = "/v1/graphs/{graph}/lock";

    private final RestContext restContext;

    LockRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get(PATH, this::show),
                Route.post(PATH, this::acquire),
                Route.delete(PATH, this::release));
    }

    /** The token of a lock that the caller holds. */
    static Optional<String> token(Call call) {
        Optional<String> token = call.header("X-Materialization-Lock-Token");
        // a script with an unset variable must not break the lock of another holder
        if (token.filter(String::isBlank).isPresent()) {
            throw Call.invalid("The token of the materialization lock is empty");
        }
        return token;
    }

    private Reply show(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(view(principal, RestContext.graph(call), Optional.empty()));
    }

    private Lock view(Principal principal, String graph, Optional<LockClaim> claim) {
        ReleaseUseCases releases = restContext.useCases().releases();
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

    private Reply acquire(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        AcquireLock body = call.body(AcquireLock.class);
        String graph = RestContext.graph(call);
        Duration lease = body.leaseMs().map(Duration::ofMillis).orElse(MaterializationLocks.LEASE);
        ReleaseUseCases releases = restContext.useCases().releases();
        Optional<String> token = token(call);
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
        return Reply.ok(view(principal, graph, Optional.of(claim)));
    }

    private Reply release(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        String graph = RestContext.graph(call);
        restContext.useCases().releases().releaseLock(principal, graph, token(call));
        return Reply.ok(view(principal, graph, Optional.empty()));
    }
}
