package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.OperationId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * State that the threads of one runner share: their claims, the phase of the runner, and signals
 * about new work.
 */
public final class WorkerPool {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition news = lock.newCondition();
    private final Condition phases = lock.newCondition();
    private final Map<OperationId, Claim> held = new LinkedHashMap<>();
    private long newsCount;
    private int workers;
    private int guests;
    private volatile Phase phase = Phase.WORKING;

    public WorkerPool(Clock clock) {
        this.clock = clock;
    }

    boolean working() {
        return phase == Phase.WORKING;
    }

    /** Whether a worker releases its operation instead of starting the next step. */
    boolean draining() {
        return phase.compareTo(Phase.DRAINING) >= 0;
    }

    /** Whether a worker releases its operation even during a step. */
    boolean closing() {
        return phase.compareTo(Phase.CLOSING) >= 0;
    }

    /** Enters a later phase and wakes up all threads. */
    public void enter(Phase next) {
        lock.lock();
        try {
            phase = next;
            news.signalAll();
            phases.signalAll();
        } finally {
            lock.unlock();
        }
    }

    long newsCount() {
        lock.lock();
        try {
            return newsCount;
        } finally {
            lock.unlock();
        }
    }

    /** Signals that the queue may have work. One idle worker checks it. */
    void signalWork() {
        lock.lock();
        try {
            newsCount++;
            news.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a signal after the given count, or for another phase. */
    void awaitWork(long count) {
        lock.lock();
        try {
            while (newsCount == count && working()) {
                clock.await(lock, news, LONG);
            }
        } finally {
            lock.unlock();
        }
    }

    public void begin(int number) {
        lock.lock();
        try {
            workers = number;
        } finally {
            lock.unlock();
        }
    }

    void workerLeaves() {
        lock.lock();
        try {
            workers--;
            phases.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until every worker has ended.
     *
     * @return whether all have ended
     */
    public boolean awaitEmpty(Duration max) {
        Deadline deadline = clock.deadline(max);
        lock.lock();
        try {
            while (workers > 0 && !deadline.passed(clock)) {
                clock.await(lock, phases, deadline.left(clock));
            }
            return workers == 0;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs an access to the store, unless the pool has ended. The pool does not end during the
     * access.
     */
    void runIfOpen(Runnable work) {
        lock.lock();
        try {
            if (over()) {
                return;
            }
            guests++;
        } finally {
            lock.unlock();
        }
        try {
            work.run();
        } finally {
            lock.lock();
            try {
                guests--;
                phases.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * Ends the pool, after accesses to the store that are in progress. No worker claims operations
     * afterwards.
     */
    public void leave() {
        lock.lock();
        try {
            enter(Phase.GONE);
            while (guests > 0) {
                clock.await(lock, phases, LONG);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Whether the pool has ended. */
    boolean over() {
        return phase == Phase.ABANDONED || phase == Phase.GONE;
    }

    /** Waits for the time, or until the pool ends. */
    void pause(Duration time) {
        Deadline deadline = clock.deadline(time);
        lock.lock();
        try {
            while (!over() && !deadline.passed(clock)) {
                clock.await(lock, phases, deadline.left(clock));
            }
        } finally {
            lock.unlock();
        }
    }

    void hold(Claim claim) {
        lock.lock();
        try {
            held.put(claim.id(), claim);
        } finally {
            lock.unlock();
        }
    }

    void drop(Claim claim) {
        lock.lock();
        try {
            held.remove(claim.id(), claim);
        } finally {
            lock.unlock();
        }
    }

    List<Claim> held() {
        lock.lock();
        try {
            return List.copyOf(held.values());
        } finally {
            lock.unlock();
        }
    }

    /** The phases of a shutdown. */
    public enum Phase {
        WORKING,
        /** Simulates a dead process: operations continue without renewals, and do not notice it. */
        ABANDONED,
        /** Claims no operations. Running ones continue to the next step and are released. */
        DRAINING,
        /** Running operations are released at their next progress report too. */
        CLOSING,
        GONE
    }
}
