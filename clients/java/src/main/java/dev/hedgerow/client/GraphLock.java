package dev.hedgerow.client;

import dev.hedgerow.api.Release;
import dev.hedgerow.client.http.Transport;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Optional;

/** The materialization lock of one graph. {@link GraphClient#withLockToken} passes its token. */
public final class GraphLock {
    private final Transport transport;
    private final String path;

    GraphLock(Transport transport, String path) {
        this.transport = transport;
        this.path = path;
    }

    public Release.Lock show() {
        return transport.get(path, Release.Lock.class);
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
        return transport.write(
                request(transport, path, Optional.of(token)).DELETE(), Release.Lock.class);
    }

    /** Takes the lock from its holder. Needs the right to administer. */
    public Release.Lock breakLock() {
        return transport.delete(path, null, Release.Lock.class);
    }

    private Release.Lock post(Optional<String> holder, Optional<String> token, Duration lease) {
        return transport.write(
                Transport.posting(
                        request(transport, path, token),
                        new Release.AcquireLock(holder, Optional.of(lease.toMillis()))),
                Release.Lock.class);
    }

    static HttpRequest.Builder request(Transport transport, String path, Optional<String> token) {
        HttpRequest.Builder request = transport.request(path);
        token.ifPresent(text -> request.header("X-Materialization-Lock-Token", text));
        return request;
    }
}
