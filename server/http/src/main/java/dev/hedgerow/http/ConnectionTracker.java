package dev.hedgerow.http;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;

/**
 * Limits open connections: their number, the time until the header of a request has arrived, and
 * the time of a write. Jetty's idle timeout does not limit these, because a client that sends or
 * reads one byte now and then is never idle.
 *
 * <p>A connection above the limit closes the one that has waited longest for a request. If every
 * connection has a request, it closes the one whose client has not read a response for the longest
 * time. So a new client, such as a health check, can always connect. This needs a limit of
 * connections above the limit of running calls.
 */
final class ConnectionTracker implements Connection.Listener, AutoCloseable {
    private static final Duration CHECK = Duration.ofMillis(500);

    private final int connectionsMax;
    private final Limits.Timeouts timeouts;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition stopped = lock.newCondition();
    private final Set<EndPoint> open = new HashSet<>();

    /**
     * Connections without a request. All have the same timeout, so the earliest deadline is first.
     */
    private final Map<EndPoint, Deadline> idle = new LinkedHashMap<>();

    /** Connections with a write in progress, ordered in the same way. */
    private final Map<EndPoint, Deadline> writing = new LinkedHashMap<>();

    /** Connections with a request. */
    private final Map<EndPoint, ActiveCall> active = new LinkedHashMap<>();

    private boolean running = true;

    public ConnectionTracker(Limits limits, Environment environment) {
        this.connectionsMax = limits.connectionsMax();
        this.timeouts = limits.timeouts();
        this.clock = environment.clock();
        environment.threads().start("http-timeouts", this::closeOverdue);
    }

    @Override
    public void onOpened(Connection connection) {
        EndPoint added = socket(connection.getEndPoint());
        EndPoint surplus = null;
        lock.lock();
        try {
            if (open.contains(added)) {
                return;
            }
            if (!running) {
                surplus = added;
            } else if (open.size() >= connectionsMax) {
                surplus = longest(idle).or(() -> longest(writing)).orElse(added);
                forget(surplus);
            }
            if (!added.equals(surplus)) {
                open.add(added);
                idle.put(added, clock.deadline(timeouts.idle()));
            }
        } finally {
            lock.unlock();
        }
        if (surplus != null) {
            surplus.close();
        }
    }

    /** Jetty has one connection for TLS and one for HTTP on the same socket. */
    private static EndPoint socket(EndPoint connection) {
        return connection instanceof EndPoint.Wrapper outer ? socket(outer.unwrap()) : connection;
    }

    private static Optional<EndPoint> longest(Map<EndPoint, Deadline> waiting) {
        return waiting.keySet().stream().findFirst();
    }

    @Override
    public void onClosed(Connection connection) {
        lock.lock();
        try {
            forget(socket(connection.getEndPoint()));
        } finally {
            lock.unlock();
        }
    }

    private void forget(EndPoint connection) {
        open.remove(connection);
        idle.remove(connection);
        writing.remove(connection);
    }

    /** Called when the header of a request has arrived. */
    public void requestBegan(EndPoint connection, ActiveCall call) {
        lock.lock();
        try {
            idle.remove(socket(connection));
            active.put(socket(connection), call);
        } finally {
            lock.unlock();
        }
    }

    /** Called when the response is complete. The connection then waits for the next request. */
    public void requestEnded(EndPoint of) {
        EndPoint connection = socket(of);
        lock.lock();
        try {
            active.remove(connection);
            if (open.contains(connection)) {
                idle.remove(connection);
                idle.put(connection, clock.deadline(timeouts.idle()));
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Called at the start of a write. The connection is closed unless {@link #writeEnded} follows
     * in time.
     */
    public void writeBegan(EndPoint connection) {
        lock.lock();
        try {
            writing.put(socket(connection), clock.deadline(timeouts.transfer()));
        } finally {
            lock.unlock();
        }
    }

    public void writeEnded(EndPoint connection) {
        lock.lock();
        try {
            writing.remove(socket(connection));
        } finally {
            lock.unlock();
        }
    }

    /** The account of each call. */
    List<String> owners() {
        lock.lock();
        try {
            return active.values().stream().flatMap(call -> call.owner().stream()).toList();

        } finally {
            lock.unlock();
        }
    }

    /** Sheds the calls of an account, and disconnects those that wait for their client to read. */
    void shed(String owner, HedgerowException reason) {
        var blocked = new ArrayList<EndPoint>();
        lock.lock();
        try {
            active.forEach((connection, call) -> {
                if (call.owner().filter(owner::equals).isPresent()) {
                    call.request().shed(reason);
                    if (writing.containsKey(connection)) {
                        blocked.add(connection);
                    }
                }
            });
        } finally {
            lock.unlock();
        }
        blocked.forEach(EndPoint::close);
    }

    /** The number of open connections. */
    public int count() {
        lock.lock();
        try {
            return open.size();
        } finally {
            lock.unlock();
        }
    }

    private void closeOverdue() {
        while (true) {
            var overdue = new ArrayList<EndPoint>();
            List<ActiveCall> calls;
            lock.lock();
            try {
                if (!running) {
                    return;
                }
                takeOverdue(idle, overdue);
                takeOverdue(writing, overdue);
                if (overdue.isEmpty()) {
                    clock.await(lock, stopped, CHECK);
                }
                calls = List.copyOf(active.values());
            } finally {
                lock.unlock();
            }
            overdue.forEach(EndPoint::close);
            calls.forEach(ActiveCall::lookForClient);
        }
    }

    private void takeOverdue(Map<EndPoint, Deadline> waiting, List<EndPoint> overdue) {
        var entries = waiting.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<EndPoint, Deadline> first = entries.next();
            if (!first.getValue().passed(clock)) {
                return;
            }
            entries.remove();
            overdue.add(first.getKey());
        }
    }

    /** Closes all connections, also those that open later, and stops the checks of deadlines. */
    @Override
    public void close() {
        List<EndPoint> all;
        lock.lock();
        try {
            running = false;
            stopped.signalAll();
            all = List.copyOf(open);
        } finally {
            lock.unlock();
        }
        all.forEach(EndPoint::close);
    }
}
