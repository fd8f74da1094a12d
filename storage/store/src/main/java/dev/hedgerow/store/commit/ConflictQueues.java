package dev.hedgerow.store.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.store.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prevents starvation within a server: FIFO queues for transactions that contend for a hot key.
 * Without them, the last winner's next transaction commits while the losers back off.
 *
 * <p>A transaction joins a queue after several conflicts, or if its commit would overtake the
 * queue. It waits only for lower tickets, so the wait-for graph is acyclic. A turn has a timeout,
 * because a function can wait for another transaction. A transaction that finds the queues full, or
 * has used half of its time, bypasses them. Isolation does not depend on the queues.
 */
final class ConflictQueues {
    private static final int KEYS_MAX = 128;
    private static final int CONFLICTS_MIN = 3;
    private static final Duration TURN = Duration.ofMillis(500);
    private static final int LENGTH_MAX = 4_096;
    private static final long NO_NUMBER = Long.MAX_VALUE;

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    /** Tickets by their numbers. No queue is empty. */
    @GuardedBy("lock")
    private final Map<Key, NavigableMap<Long, Ticket>> queues = new TreeMap<>();

    /** Lets transactions skip the lock while there is no contention. */
    private volatile boolean isEmpty = true;

    @GuardedBy("lock")
    private long numbers;

    ConflictQueues(Clock clock) {
        this.clock = clock;
    }

    /** A ticket for all attempts of one transaction. It is in no queue yet. */
    Ticket ticket(Deadline deadline) {
        return new Ticket(clock.deadline(deadline.left(clock).dividedBy(2)));
    }

    /** Whether one of the keys has a queue. */
    boolean hasQueue(Predicate<Key> updated) {
        return keyWithEarlierTicket(updated, NO_NUMBER).isPresent();
    }

    private Optional<Key> keyWithEarlierTicket(Predicate<Key> updated, long number) {
        if (isEmpty) {
            return Optional.empty();
        }
        lock.lock();
        try {
            return queues.entrySet().stream()
                    .filter(queue -> queue.getValue().firstKey() < number)
                    .map(Map.Entry::getKey)
                    .filter(updated)
                    .findFirst();
        } finally {
            lock.unlock();
        }
    }

    /**
     * The position of a transaction in the queues. Only the transaction's thread calls it. {@link
     * ConflictQueues#lock} guards {@code keys} and {@code turnEnd}.
     */
    final class Ticket implements AutoCloseable {
        private final Deadline waitEnd;
        private final Condition isFirst = lock.newCondition();
        private final List<Key> keys = new ArrayList<>();
        private long number = NO_NUMBER;
        private int conflicts;
        private @Nullable Deadline turnEnd;

        private Ticket(Deadline waitEnd) {
            this.waitEnd = waitEnd;
        }

        /** Records a conflict on a key that the transaction reads and writes. */
        void recordConflict(Key key) {
            if (++conflicts >= CONFLICTS_MIN) {
                var _ = enter(key);
            }
        }

        /** Enters a queue that the commit would overtake, if there is one, and returns its key. */
        Optional<Key> giveWay(Predicate<Key> updated) {
            return keyWithEarlierTicket(updated, number).filter(this::enter);
        }

        private boolean enter(Key key) {
            lock.lock();
            try {
                var queue = queues.get(key);
                boolean isFull =
                        queue == null ? queues.size() >= KEYS_MAX : queue.size() >= LENGTH_MAX;
                if (isFull || waitEnd.passed(clock)) {
                    return false;
                }
                if (keys.isEmpty()) {
                    number = numbers++;
                }
                if (queues.computeIfAbsent(key, _ -> new TreeMap<>()).put(number, this) == null) {
                    keys.add(key);
                }
                isEmpty = false;
                return true;
            } finally {
                lock.unlock();
            }
        }

        /** Waits until the ticket is the first in all its queues, or half of its time is used. */
        void awaitTurn() {
            if (number == NO_NUMBER) {
                return;
            }
            lock.lock();
            try {
                for (Ticket first = blocker(); first != null; first = blocker()) {
                    turnEnd = null;
                    Deadline end = first.turnEnd == null ? clock.deadline(TURN) : first.turnEnd;
                    if (end.passed(clock)) {
                        leave(first);
                    } else if (waitEnd.passed(clock)) {
                        leave(this);
                    } else {
                        clock.await(lock, isFirst, end.min(waitEnd).left(clock));
                    }
                }
                if (turnEnd == null && !keys.isEmpty()) {
                    turnEnd = clock.deadline(TURN);
                }
            } finally {
                lock.unlock();
            }
        }

        @GuardedBy("lock")
        private @Nullable Ticket blocker() {
            for (Key key : keys) {
                var first = queue(key).firstEntry();
                if (first.getKey() < number) {
                    return first.getValue();
                }
            }
            return null;
        }

        @Override
        public void close() {
            if (number == NO_NUMBER) {
                return;
            }
            lock.lock();
            try {
                leave(this);
            } finally {
                lock.unlock();
            }
        }
    }

    @GuardedBy("lock")
    private NavigableMap<Long, Ticket> queue(Key key) {
        return Objects.requireNonNull(queues.get(key));
    }

    @GuardedBy("lock")
    private void leave(Ticket ticket) {
        for (Key key : ticket.keys) {
            var queue = queue(key);
            queue.remove(ticket.number);
            if (queue.isEmpty()) {
                queues.remove(key);
            } else {
                queue.firstEntry().getValue().isFirst.signal();
            }
        }
        ticket.keys.clear();
        ticket.turnEnd = null;
        isEmpty = queues.isEmpty();
    }
}
