package dev.hedgerow.store.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.log.EntryLog;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;

/** The replicated log while this server leads in one term. */
final class TermLog implements EntryLog {
    /**
     * An entry costs all servers together as much as ten transactions, so a wait for more of them
     * raises the throughput.
     */
    private static final Duration LINGER = Duration.ofMillis(5);

    /** Shorter than the time for which a server waits for a read timestamp. */
    private static final Duration ENTRY_MAX = Duration.ofMillis(400);

    private final GroupContext group;
    private final long term;
    private final IntFunction<CommitTimestamp> timestamps;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** The lowest timestamp that the entry in flight can have; the maximum if there is none. */
    @GuardedBy("lock")
    private CommitTimestamp inFlight = CommitTimestamp.MAX;

    @GuardedBy("lock")
    private long releases;

    /**
     * @param timestamps reserves some timestamps at the oracle
     */
    TermLog(GroupContext group, long term, IntFunction<CommitTimestamp> timestamps) {
        this.group = group;
        this.term = term;
        this.timestamps = timestamps;
    }

    @Override
    public int group() {
        return group.number();
    }

    @Override
    public CommitTimestamp reserve(int count) {
        // a reader can get a later timestamp before the answer of the oracle arrives here
        setInFlight(CommitTimestamp.ZERO);
        CommitTimestamp first = timestamps.apply(count);
        setInFlight(first);
        return first;
    }

    @Override
    public void release() {
        lock.lock();
        try {
            inFlight = CommitTimestamp.MAX;
            releases++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void setInFlight(CommitTimestamp first) {
        lock.lock();
        try {
            inFlight = first;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until every entry up to a timestamp is applied. The oracle has issued it before the
     * call, so only the entry in flight can be among them.
     *
     * @return false if the outcome of this entry is not known in time
     */
    boolean awaitApplied(CommitTimestamp at) {
        if (!at.isAfter(applied().stamp())) {
            return true;
        }
        Clock clock = group.environment().clock();
        Deadline deadline = clock.deadline(ENTRY_MAX);
        lock.lock();
        try {
            long before = releases;
            while (releases == before && !inFlight.isAfter(at)) {
                if (deadline.passed(clock)) {
                    return false;
                }
                clock.await(lock, changed, deadline.left(clock));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void prepare() {
        if (!group.replica().hasRoom()) {
            throw HedgerowException.of(
                    Failure.DISK_FULL, "The disk is full; nothing was written, and reads continue");
        }
    }

    @Override
    public void propose(Entry entry, Runnable visible) {
        if (group.log().append(term, EntryFormat.write(entry)) != ReplicatedLog.Outcome.APPLIED) {
            throw HedgerowException.of(
                    Failure.OUTCOME_UNKNOWN,
                    "This server lost the leadership of term %d, so the outcome of the write is unknown; check whether it was applied before you repeat it"
                            .formatted(term));
        }
        visible.run();
    }

    @Override
    public Duration linger() {
        return LINGER;
    }

    @Override
    public Position applied() {
        return group.applied();
    }

    @Override
    public void close() {
        // the log goes on without this leadership
    }
}
