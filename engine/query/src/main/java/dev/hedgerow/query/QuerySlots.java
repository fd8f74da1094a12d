package dev.hedgerow.query;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Admission control for queries. They are CPU-bound on virtual threads, which are not preempted, so
 * too many would starve the rest of the node. Slots are granted round-robin across groups (fair
 * queueing: Nagle, RFC 970).
 */
final class QuerySlots {
    private static final int WAITING_MAX = 1_000;

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Deque<Waiter>> waiting = new LinkedHashMap<>();
    private int free;
    private int waiters;

    private final class Waiter {
        private final Condition ready = lock.newCondition();
        private boolean admitted;
    }

    QuerySlots(Clock clock, int slots) {
        this.clock = clock;
        this.free = slots;
    }

    /** The slot of a running query. */
    final class Slot {
        private final String group;
        private final Deadline deadline;
        private boolean held = true;

        private Slot(String group, Deadline deadline) {
            this.group = group;
            this.deadline = deadline;
        }

        /** Does something that waits, such as sending rows, while others use the slot. */
        void lend(Runnable work) {
            held = false;
            leave();
            work.run();
            enter(group, deadline);
            held = true;
        }
    }

    /**
     * Runs work in a slot.
     *
     * @param group queries of a group wait for each other, but do not delay other groups
     * @throws HedgerowException DEADLINE_EXCEEDED while it waits; OVERLOADED when too many wait
     */
    <T> T run(String group, Deadline deadline, Function<Slot, T> work) {
        enter(group, deadline);
        var slot = new Slot(group, deadline);
        try {
            return work.apply(slot);
        } finally {
            if (slot.held) {
                leave();
            }
        }
    }

    /** Queries that wait now. */
    int waiting() {
        lock.lock();
        try {
            return waiters;
        } finally {
            lock.unlock();
        }
    }

    private void enter(String group, Deadline deadline) {
        lock.lock();
        try {
            if (free > 0) {
                free--;
                return;
            }
            if (waiters >= WAITING_MAX) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "%,d queries are waiting already. Try again later.".formatted(waiters));
            }
            var waiter = new Waiter();
            waiting.computeIfAbsent(group, _ -> new ArrayDeque<>()).add(waiter);
            waiters++;
            try {
                while (!waiter.admitted) {
                    if (deadline.passed(clock)) {
                        throw HedgerowException.of(
                                Failure.DEADLINE_EXCEEDED,
                                "The query waited for other queries until its deadline.");
                    }
                    var _ = clock.await(lock, waiter.ready, deadline.left(clock));
                }
            } catch (RuntimeException e) {
                abandon(group, waiter);
                throw e;
            }
        } finally {
            lock.unlock();
        }
    }

    /** A waiter that was admitted at the last moment passes its slot on. */
    private void abandon(String group, Waiter waiter) {
        if (waiter.admitted) {
            release();
            return;
        }
        Deque<Waiter> queue = waiting.getOrDefault(group, new ArrayDeque<>());
        queue.remove(waiter);
        waiters--;
        if (queue.isEmpty()) {
            waiting.remove(group);
        }
    }

    private void leave() {
        lock.lock();
        try {
            release();
        } finally {
            lock.unlock();
        }
    }

    /** Gives the slot to the first query of the group that has waited longest for a turn. */
    private void release() {
        if (waiting.isEmpty()) {
            free++;
            return;
        }
        Map.Entry<String, Deque<Waiter>> next = waiting.entrySet().iterator().next();
        Deque<Waiter> queue = next.getValue();
        Waiter waiter = queue.remove();
        waiters--;
        waiting.remove(next.getKey());
        if (!queue.isEmpty()) {
            waiting.put(next.getKey(), queue);
        }
        waiter.admitted = true;
        waiter.ready.signal();
    }
}
