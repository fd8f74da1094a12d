package dev.hedgerow.kernel;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Bounds the in-flight requests of a server, and drains them at shutdown. */
public final class AdmissionControl {

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Clock clock;
    private final int requestsMax;
    private final AtomicInteger running = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private volatile boolean closed;

    public AdmissionControl(Clock clock, int requestsMax) {
        this.clock = clock;
        this.requestsMax = requestsMax;
    }

    /** Registers a request. Returns false above the limit and after {@link #close}. */
    public boolean tryAcquire() {
        if (running.incrementAndGet() > requestsMax || closed) {
            release();
            return false;
        }
        return true;
    }

    /**
     * Registers a request.
     *
     * @throws HedgerowException OVERLOADED above the limit, SHUTTING_DOWN after {@link #close}
     */
    public void acquire() {
        if (!tryAcquire()) {
            checkOpen();
            throw HedgerowException.of(
                    Failure.OVERLOADED,
                    "Too many requests (%d) are running: try again".formatted(requestsMax));
        }
    }

    /** Ends a registered request. */
    public void release() {
        if (running.decrementAndGet() == 0 && closed) {
            lock.lock();
            try {
                ended.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * Checks that the server accepts requests.
     *
     * @throws HedgerowException SHUTTING_DOWN after {@link #close}
     */
    public void checkOpen() {
        if (closed) {
            throw HedgerowException.of(
                    Failure.SHUTTING_DOWN,
                    "The server is shutting down and takes no more requests: try again",
                    Reason.NOT_BEGUN.with(true));
        }
    }

    public boolean isClosed() {
        return closed;
    }

    /** The number of running requests. */
    public int running() {
        return running.get();
    }

    /** Refuses new requests from now on. */
    public void close() {
        closed = true;
    }

    /** Refuses new requests and waits for the running ones; returns how many are left. */
    public int drain(Duration grace) {
        close();
        Deadline deadline = clock.deadline(grace);
        lock.lock();
        try {
            while (running.get() > 0 && !deadline.passed(clock)) {
                Duration left = deadline.left(clock);
                clock.await(lock, ended, left.compareTo(PAUSE) < 0 ? left : PAUSE);
            }
            return running.get();
        } finally {
            lock.unlock();
        }
    }
}
