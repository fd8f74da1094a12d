package dev.hedgerow.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Threads;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The connections to one server.
 *
 * <p>One thread at a time opens a connection, independently of the deadlines of requests. So a slow
 * server does not get a handshake for each request that has timed out. Each service has its own
 * limit of requests, and taking the last idle connection opens the next one. So slow requests do
 * not delay the log or the lease.
 */
final class ConnectionPool {
    static final int REQUESTS_MAX = 16;

    /** A new leader needs these at once: for entries, heartbeats, pings and a late vote. */
    private static final int OPEN_MIN = 4;

    private static final int IDLE_MAX = 12;
    private static final Duration KEEP_ALIVE_MAX = Duration.ofSeconds(2);
    private static final String KEEP_ALIVE = "";

    private final InstanceId member;
    private final String address;
    private final Connections connections;
    private final Threads threads;
    private final Clock clock;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Used in turn, so that keep-alives reach each of them. */
    @GuardedBy("lock")
    private final Queue<Connection> idle = new ArrayDeque<>();

    @GuardedBy("lock")
    private final Map<String, Integer> requests = new HashMap<>();

    /** The newest attempt to open a connection. */
    @GuardedBy("lock")
    private Future<Boolean> attempt = CompletableFuture.completedFuture(true);

    ConnectionPool(
            InstanceId member, String address, Connections connections, Environment environment) {
        this.member = member;
        this.address = address;
        this.connections = connections;
        threads = environment.threads();
        clock = environment.clock();
    }

    /** Sends a request and returns its answer. The other server can receive the request twice. */
    byte[] request(String service, byte[] request, Deadline deadline) throws IOException {
        for (boolean isFirst = true; ; isFirst = false) {
            Connection connection = acquire(service, deadline);
            try {
                connection.write(request);
                return connection.read();
            } catch (IOException e) {
                connection.close();
                if (!isFirst || deadline.passed(clock) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                // the server may have started again, and then knows none of these connections
                closeIdle();
            } catch (RuntimeException | Error e) {
                // the next request would read this answer
                connection.close();
                throw e;
            } finally {
                release(service, connection);
            }
        }
    }

    private Connection acquire(String service, Deadline deadline) throws IOException {
        lock.lock();
        try {
            // an attempt that began before this request can have met the previous process of the
            // server
            Future<Boolean> earlier = attempt;
            while (!deadline.passed(clock)) {
                boolean isAllowed = requests.getOrDefault(service, 0) < REQUESTS_MAX;
                Connection next = isAllowed ? idle.poll() : null;
                if (next != null) {
                    next.closeAt(deadline);
                    requests.merge(service, 1, Integer::sum);
                    if (idle.isEmpty()) {
                        var _ = connect();
                    }
                    return next;
                }
                Future<Boolean> awaited = isAllowed ? connect() : null;
                boolean isOwn = earlier.isDone();
                clock.await(lock, changed, deadline.left(clock));
                if (awaited != null && isOwn && awaited.state() == Future.State.FAILED) {
                    throw new IOException(
                            awaited.exceptionNow().getMessage(), awaited.exceptionNow());
                }
            }
            throw new IOException("Timed out waiting for a connection to the member");
        } finally {
            lock.unlock();
        }
    }

    private void release(String service, Connection connection) {
        lock.lock();
        try {
            requests.merge(service, -1, Integer::sum);
            keep(connection);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void keep(Connection connection) {
        if (connection.isOpen() && idle.size() < IDLE_MAX) {
            connection.closeAt(clock.deadline(Connections.IDLE_MAX));
            idle.add(connection);
        } else {
            connection.close();
        }
    }

    private void closeIdle() {
        lock.lock();
        try {
            idle.forEach(Connection::close);
            idle.clear();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Starts to open a connection, unless an attempt is in progress. */
    @GuardedBy("lock")
    private Future<Boolean> connect() {
        if (attempt.isDone()) {
            var next = new CompletableFuture<Boolean>();
            attempt = next;
            threads.startDedicated("peer-connect", () -> open(next));
        }
        return attempt;
    }

    private void open(CompletableFuture<Boolean> outcome) {
        try {
            Connection connection = connections.connect(address);
            authenticate(connection);
            lock.lock();
            try {
                keep(connection);
                outcome.complete(true);
                fill();
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        } catch (IOException | RuntimeException e) {
            lock.lock();
            try {
                outcome.completeExceptionally(e);
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private void authenticate(Connection connection) throws IOException {
        try {
            InstanceId found = connection.handshake();
            if (!found.equals(member)) {
                throw new ProtocolException(
                        "the address belongs to %s instead of the expected member %s; check the --cluster-address of both"
                                .formatted(found, member));
            }
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    @GuardedBy("lock")
    private void fill() {
        int inUse = requests.values().stream().mapToInt(Integer::intValue).sum();
        if (idle.size() + inUse < OPEN_MIN) {
            var _ = connect();
        }
    }

    /** Tests a connection and opens missing ones, so that an election waits for no handshake. */
    void keepAlive() {
        try {
            var _ = request(KEEP_ALIVE, new byte[0], clock.deadline(KEEP_ALIVE_MAX));
            lock.lock();
            try {
                fill();
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        } catch (IOException _) {
            // the other connections are as old, and each would cost a request its timeout
            closeIdle();
        }
    }
}
