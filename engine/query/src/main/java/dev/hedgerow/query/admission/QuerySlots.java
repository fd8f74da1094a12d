package dev.hedgerow.query.admission;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One slot for each CPU. Queries are CPU-bound on virtual threads, which are not preempted, so too
 * many would starve the rest of the node. Slots are granted round-robin across tokens, and for each
 * token across its graphs (fair queueing: Nagle, RFC 970).
 */
final class QuerySlots {
    private static final int WAITING_MAX = 1_000;

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    /** By owner and graph. Whoever is served moves to the end. */
    private final SequencedMap<String, SequencedMap<String, Deque<Waiter>>> waiting =
            new LinkedHashMap<>();

    private int free;
    private volatile int waiters;

    /** When a waiter last got a slot, or began to wait as the only one. */
    private volatile long progressAt;

    private final class Waiter {
        private final Condition ready = lock.newCondition();
        private boolean admitted;
    }

    QuerySlots(Clock clock, int slots) {
        this.clock = clock;
        this.free = slots;
    }

    int waiting() {
        return waiters;
    }

    /** For how long queries have waited without any of them getting a slot. */
    Duration stalled() {
        return waiters == 0 ? Duration.ZERO : Duration.ofNanos(clock.nanos() - progressAt);
    }

    /** Takes a slot if one is free. */
    boolean tryEnter() {
        lock.lock();
        try {
            boolean isFree = free > 0;
            free -= isFree ? 1 : 0;
            return isFree;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a slot.
     *
     * @param resumes whether the query has run before; then the length of the queue does not reject
     *     it
     * @throws HedgerowException DEADLINE_EXCEEDED while it waits; OVERLOADED when too many wait
     */
    void enter(String owner, String graph, Deadline deadline, boolean resumes) {
        lock.lock();
        try {
            if (free > 0) {
                free--;
                return;
            }
            if (waiters >= WAITING_MAX && !resumes) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "%,d queries are waiting already. Try again later.".formatted(waiters));
            }
            var waiter = new Waiter();
            waiting.computeIfAbsent(owner, _ -> new LinkedHashMap<>())
                    .computeIfAbsent(graph, _ -> new ArrayDeque<>())
                    .add(waiter);
            if (waiters == 0) {
                progressAt = clock.nanos();
            }
            count(1);
            try {
                await(waiter, deadline, resumes);
            } catch (RuntimeException e) {
                abandon(owner, graph, waiter);
                throw e;
            }
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock, and read without it
    private void count(int delta) {
        waiters += delta;
    }

    private void await(Waiter waiter, Deadline deadline, boolean resumes) {
        while (!waiter.admitted) {
            if (deadline.passed(clock)) {
                throw HedgerowException.of(
                        Failure.DEADLINE_EXCEEDED,
                        resumes
                                ? "The query did not end before its deadline, while it shared the CPU with others. Allow more time (timeoutMs, or --timeout), or read less data."
                                : "The query waited for other queries until its deadline.");
            }
            var _ = clock.await(lock, waiter.ready, deadline.left(clock));
        }
    }

    /** A waiter that was admitted at the last moment passes its slot on. */
    private void abandon(String owner, String graph, Waiter waiter) {
        if (waiter.admitted) {
            leave();
            return;
        }
        waiting.computeIfPresent(
                owner,
                (_, graphs) -> {
                    graphs.computeIfPresent(
                            graph,
                            (_, queue) -> queue.remove(waiter) && queue.isEmpty() ? null : queue);
                    return graphs.isEmpty() ? null : graphs;
                });
        count(-1);
    }

    /** Gives the slot to the owner and graph that have waited longest for a turn. */
    void leave() {
        lock.lock();
        try {
            if (waiting.isEmpty()) {
                free++;
                return;
            }
            var owner = waiting.pollFirstEntry();
            var graph = owner.getValue().pollFirstEntry();
            Waiter waiter = graph.getValue().remove();
            if (!graph.getValue().isEmpty()) {
                owner.getValue().put(graph.getKey(), graph.getValue());
            }
            if (!owner.getValue().isEmpty()) {
                waiting.put(owner.getKey(), owner.getValue());
            }
            count(-1);
            progressAt = clock.nanos();
            waiter.admitted = true;
            waiter.ready.signal();
        } finally {
            lock.unlock();
        }
    }
}
