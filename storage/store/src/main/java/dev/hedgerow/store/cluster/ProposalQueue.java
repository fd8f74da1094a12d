package dev.hedgerow.store.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.commit.Proposal.Verdict;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Sends the transactions of a session to a leader on another server. Transactions that wait travel
 * together, because each request costs more than its content. No caller blocks.
 *
 * <p>The first missing verdict ends the session. Later transactions are not sent any more, so they
 * do not wait for a lost leader one request after the other.
 */
final class ProposalQueue {
    /** With two requests, the leader has work while an answer travels. */
    private static final int IN_FLIGHT_MAX = 2;

    private static final int QUEUE_MAX = 16_384;
    private static final int TRANSACTIONS_MAX = 256;
    private static final long BYTES_MAX = 4L << 20;

    /** After a request with as many transactions, more are likely to arrive soon. */
    private static final int BUSY_MIN = 3;

    private static final Duration LINGER = Duration.ofMillis(1);

    private final Leader leader;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Queue<Entry> queue = new ArrayDeque<>();

    @GuardedBy("lock")
    private int inFlight;

    /** Whether a thread is about to take the transactions in the queue. */
    @GuardedBy("lock")
    private boolean isScheduled;

    private volatile boolean isBusy;
    private volatile boolean hasEnded;

    private record Entry(ProposedTransaction transaction, Consumer<Optional<Verdict>> callback) {}

    ProposalQueue(Leader leader, Environment environment) {
        this.leader = leader;
        this.environment = environment;
    }

    boolean isFull() {
        lock.lock();
        try {
            return queue.size() >= QUEUE_MAX;
        } finally {
            lock.unlock();
        }
    }

    /**
     * @param callback gets the verdict of the leader, or nothing if the log decides. It can block,
     *     which delays only the other callbacks of the same request.
     */
    void propose(ProposedTransaction transaction, Consumer<Optional<Verdict>> callback) {
        lock.lock();
        try {
            queue.add(new Entry(transaction, callback));
            schedule();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void schedule() {
        if (!isScheduled && !queue.isEmpty() && inFlight < IN_FLIGHT_MAX) {
            isScheduled = true;
            inFlight++;
            environment.threads().startPooled("store-proposals", this::send);
        }
    }

    private List<Entry> next() {
        lock.lock();
        try {
            var batch = new ArrayList<Entry>();
            long bytes = 0;
            while (!queue.isEmpty() && batch.size() < TRANSACTIONS_MAX && bytes < BYTES_MAX) {
                batch.add(queue.remove());
                bytes += batch.getLast().transaction.writes().bytes();
            }
            isBusy = batch.size() >= BUSY_MIN;
            isScheduled = false;
            schedule();
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void send() {
        if (isBusy) {
            environment.clock().sleep(LINGER);
        }
        List<Entry> batch = next();
        List<Optional<Verdict>> verdicts = Collections.nCopies(batch.size(), Optional.empty());
        try {
            if (!hasEnded) {
                verdicts = leader.propose(batch.stream().map(Entry::transaction).toList());
            }
        } finally {
            answered(verdicts);
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).callback.accept(verdicts.get(i));
            }
        }
    }

    private void answered(List<Optional<Verdict>> verdicts) {
        lock.lock();
        try {
            if (verdicts.contains(Optional.empty())) {
                hasEnded = true;
            }
            inFlight--;
            schedule();
        } finally {
            lock.unlock();
        }
    }
}
