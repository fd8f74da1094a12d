package dev.hedgerow.store.replica;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Publishes the {@link ReplicaState}, and lets threads wait for it. */
public final class ReplicaProgress {
    private final AtomicReference<ReplicaState> state;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final AtomicInteger waiters = new AtomicInteger();

    ReplicaProgress(ReplicaState first, Clock clock) {
        state = new AtomicReference<>(first);
        this.clock = clock;
    }

    ReplicaState state() {
        return state.get();
    }

    void update(UnaryOperator<ReplicaState> change) {
        state.updateAndGet(change);
        if (waiters.get() > 0) {
            lock.lock();
            try {
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * Records a timestamp that the leader of a group has closed. Its entries up to then must be
     * applied.
     */
    public void close(int group, CommitTimestamp at) {
        if (at.isAfter(state().group(group).closed())) {
            update(now -> now.with(group, now.group(group).closedAt(at)));
        }
    }

    /** Waits for a state. Returns false after the deadline. */
    public boolean await(Predicate<ReplicaState> reached, Deadline deadline) {
        if (reached.test(state())) {
            return true;
        }
        lock.lock();
        waiters.incrementAndGet();
        try {
            while (!reached.test(state())) {
                if (deadline.passed(clock)) {
                    return false;
                }
                clock.await(lock, changed, deadline.left(clock));
            }
            return true;
        } finally {
            waiters.decrementAndGet();
            lock.unlock();
        }
    }
}
