package dev.hedgerow.client;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReleaseEndpoints.AcquireLockRequest;
import dev.hedgerow.api.ReleaseEndpoints.ReleaseLockRequest;
import dev.hedgerow.client.http.Transport;
import java.time.Duration;
import java.util.Optional;

/** The materialization lock of one graph. {@link GraphClient#withLockToken} passes its token. */
public final class GraphLock {
    private final Transport transport;
    private final String graph;

    GraphLock(Transport transport, String graph) {
        this.transport = transport;
        this.graph = graph;
    }

    public Release.Lock show() {
        return transport.call(ReleaseEndpoints.SHOW_LOCK, new OfGraph(graph));
    }

    /**
     * Takes the lock for at most an hour. Fails with {@code locked} while another holder has it.
     */
    public Release.Lock acquire(String holder, Duration lease) {
        return post(Optional.of(holder), Optional.empty(), lease);
    }

    /** Extends the lease from now on. Fails with {@code stale_epoch} if the lock was lost. */
    public Release.Lock renew(String token, Duration lease) {
        return post(Optional.empty(), Optional.of(token), lease);
    }

    public Release.Lock release(String token) {
        return transport.call(
                ReleaseEndpoints.RELEASE_LOCK, new ReleaseLockRequest(graph, Optional.of(token)));
    }

    /** Takes the lock from its holder. Needs the right to administer. */
    public Release.Lock breakLock() {
        return transport.call(
                ReleaseEndpoints.RELEASE_LOCK, new ReleaseLockRequest(graph, Optional.empty()));
    }

    private Release.Lock post(Optional<String> holder, Optional<String> token, Duration lease) {
        var body = new Release.AcquireLock(holder, Optional.of(lease.toMillis()));
        return transport.call(
                ReleaseEndpoints.ACQUIRE_LOCK, new AcquireLockRequest(graph, token, body));
    }
}
