package dev.hedgerow.http;

import dev.hedgerow.core.route.RunningRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/**
 * A call as other threads see it: whose it is, and whether its client is still there.
 *
 * <p>Jetty does not read while a handler runs, so it does not notice that a client has closed its
 * connection. {@link #lookForClient} reads one byte without blocking, as Go's {@code net/http} does
 * in the background. Only calls that are running at a tick of the {@link ConnectionTracker} pay for
 * that. A byte that arrives begins a pipelined request, and goes back to Jetty. As in nginx, a
 * client that has closed only its sending side counts as gone.
 */
final class ActiveCall {
    private final RunningRequest request = new RunningRequest();
    private final Connection connection;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable String owner;
    private volatile boolean isReceived;
    private boolean hasEnded;
    private @Nullable ByteBuffer ahead;

    ActiveCall(Connection connection) {
        this.connection = connection;
    }

    RunningRequest request() {
        return request;
    }

    /**
     * Keeps only the first owner, the caller's account. The call is charged to its tenant later.
     */
    void setOwnerIfAbsent(String account) {
        if (owner == null) {
            owner = account;
        }
    }

    Optional<String> owner() {
        return Optional.ofNullable(owner);
    }

    /** The whole body is read, so Jetty will not read before the call ends. */
    void markBodyReceived() {
        isReceived = true;
    }

    void lookForClient() {
        if (isReceived && request.needsClient() && hasClosed()) {
            request.abandon();
        }
    }

    private boolean hasClosed() {
        lock.lock();
        try {
            if (hasEnded || ahead != null) {
                return false;
            }
            ByteBuffer next = BufferUtil.allocate(1);
            int count = connection.getEndPoint().fill(next);
            ahead = count > 0 ? next : null;
            return count < 0;
        } catch (IOException _) {
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the connection to Jetty. */
    void end() {
        lock.lock();
        try {
            hasEnded = true;
            if (ahead != null) {
                ((Connection.UpgradeTo) connection).onUpgradeTo(ahead);
            }
        } finally {
            lock.unlock();
        }
    }
}
