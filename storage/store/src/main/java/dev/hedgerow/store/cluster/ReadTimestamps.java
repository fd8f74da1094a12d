package dev.hedgerow.store.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Batches the requests for read timestamps of all transactions on this server, like batched
 * ReadIndex in Raft (Ongaro's dissertation, section 6.4). One request is in flight at a time. For
 * linearizability, it serves only transactions that began before it was sent.
 */
final class ReadTimestamps {
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final Clock clock;
    private final Supplier<Optional<ReadTimestamp>> leader;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();

    @GuardedBy("lock")
    private boolean inFlight;

    /** The number of the newest request that was sent. */
    @GuardedBy("lock")
    private long sent;

    /** The number of the newest request with an answer, and this answer. */
    @GuardedBy("lock")
    private long known;

    @GuardedBy("lock")
    private Optional<ReadTimestamp> newest = Optional.empty();

    /**
     * @param leader asks the leader; empty if it does not answer
     */
    ReadTimestamps(Clock clock, Supplier<Optional<ReadTimestamp>> leader) {
        this.clock = clock;
        this.leader = leader;
    }

    /** A timestamp that the leader chose after the call; empty if there is none in time. */
    Optional<ReadTimestamp> get(Deadline deadline) {
        lock.lock();
        try {
            long first = sent + 1;
            while (known < first) {
                if (deadline.passed(clock)) {
                    return Optional.empty();
                }
                if (inFlight) {
                    clock.await(lock, answered, deadline.left(clock));
                } else {
                    ask();
                }
            }
            return newest;
        } finally {
            lock.unlock();
        }
    }

    /** Sends a request without the lock. */
    @GuardedBy("lock")
    private void ask() {
        long number = ++sent;
        inFlight = true;
        Optional<ReadTimestamp> answer = Optional.empty();
        lock.unlock();
        try {
            answer = leader.get();
            if (answer.isEmpty()) {
                clock.sleep(PAUSE);
            }
        } finally {
            lock.lock();
            inFlight = false;
            if (answer.isPresent()) {
                newest = answer;
                known = number;
            }
            answered.signalAll();
        }
    }
}
