package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.load.LoadClaims;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.replica.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The single thread that serializes the commits of a Raft group. It drains the transactions that
 * arrived while the previous entry was written, validates each, assigns commit timestamps, and
 * proposes the batch as one log entry (group commit).
 *
 * <p>Validation is backward-oriented optimistic concurrency control (Härder, "Observations on
 * Optimistic Concurrency Control Schemes", 1984): a read set is checked against everything accepted
 * earlier, also within the batch. So timestamp order is a serial order. An entry becomes visible
 * once it is durable, and only then do callers get their outcomes.
 *
 * <p>If the log fails, the entry is in doubt and its callers get {@link Failure#OUTCOME_UNKNOWN}.
 * After a full disk, transactions are rejected until there is space and the log has resolved the
 * entry. After any other failure the sequencer stops, and reads continue. While the log does not
 * answer, transactions fail in the same way instead of waiting; see {@link StallWatch}.
 */
public final class Sequencer {
    private static final int QUEUE_MAX = 16_384;
    private static final int BATCH_MAX = 2_048;
    private static final long BATCH_BYTES_MAX = 16L << 20;
    private static final int WINDOW_KEYS_MAX = 500_000;

    /** How often the transactions that wait for locks are checked while nothing arrives. */
    private static final Duration LOCKS_CHECKED = Duration.ofMillis(20);

    private final EntryLog log;
    private final Replica replica;
    private final OldestWork oldest;
    private final Environment environment;
    private final ArrayBlockingQueue<Proposal> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
    private final Proposal stop = new Proposal(Proposal.Reads.NONE, Proposal.Writes.NONE, _ -> {});
    private final Proposal wakeUp = Proposal.barrier(_ -> {});
    private final AtomicBoolean isWakeUpScheduled = new AtomicBoolean();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ContendedKeys contended;
    private final LockQueue locks;
    private final Linger linger;
    private final StallWatch stalls;
    private ConflictWindow window;
    private LoadClaims claims;

    /** Whether the last round has decided anything, which can have freed locks. */
    private boolean hasDecided;

    /** Whether the last entry failed, so that the log has yet to report its outcome. */
    private boolean inDoubt;

    private volatile @Nullable HedgerowException refusing;

    public Sequencer(EntryLog log, Replica replica, OldestWork oldest, Environment environment) {
        this.log = log;
        this.replica = replica;
        this.oldest = oldest;
        this.environment = environment;
        contended = new ContendedKeys(environment.clock());
        stalls = new StallWatch(environment, this::failStalled);
        linger = new Linger(queue, environment.clock());
        locks = new LockQueue(log.group(), environment.clock());
        window = new ConflictWindow(log.applied().stamp(), WINDOW_KEYS_MAX);
        claims = claims();
    }

    private LoadClaims claims() {
        try (var newest = replica.readers().newest()) {
            return new LoadClaims(newest, oldest.load());
        }
    }

    public void start() {
        environment.threads().startDedicated("store-sequencer", this::run);
    }

    /** Why all transactions are rejected now. */
    public Optional<HedgerowException> failure() {
        var refusal = refusing;
        if (refusal != null) {
            return Optional.of(refusal);
        }
        if (stalls.isStalled()) {
            return Optional.of(stalled());
        }
        try {
            return replica.hasRoom()
                    ? Optional.empty()
                    : Optional.of(HedgerowException.of(Failure.DISK_FULL));
        } catch (HedgerowException e) {
            return Optional.of(e);
        }
    }

    private static HedgerowException stalled() {
        return HedgerowException.of(
                Failure.NOT_READY,
                "The log has not completed a write for %d s, so the disk may hang; nothing was written, try again"
                        .formatted(StallWatch.STALL_MAX.toSeconds()));
    }

    private void failStalled(List<Proposal> batch) {
        var unknown = new Proposal.Verdict.Failed(HedgerowException.of(Failure.OUTCOME_UNKNOWN));
        batch.forEach(proposal -> proposal.decide(unknown));
        for (Proposal waiting : queue) {
            // the sequencer can continue at any time, so only the removal proves that it has not
            // seen it
            if (waiting != stop && waiting != wakeUp && queue.remove(waiting)) {
                waiting.decide(new Proposal.Verdict.Failed(stalled()));
            }
        }
    }

    /** Submits the transaction. Its outcome can arrive before this method returns. */
    public void submit(Proposal proposal) {
        var refusal = refusing == null && stalls.isStalled() ? stalled() : refusing;
        if (refusal != null) {
            proposal.decide(new Proposal.Verdict.Failed(refusal));
            return;
        }
        if (!queue.offer(proposal)) {
            proposal.decide(
                    new Proposal.Verdict.Failed(
                            HedgerowException.of(
                                    Failure.OVERLOADED,
                                    "Too many transactions (%d) are waiting to commit; try again"
                                            .formatted(QUEUE_MAX))));
            return;
        }
        linger.signal();
        // the loop may have ended between the check and the offer
        if (ended.getCount() == 0) {
            refuseQueued();
        }
    }

    private void run() {
        try {
            while (refusing == null) {
                if (!runOnce()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (refusing == null) {
                refusing =
                        HedgerowException.of(
                                Failure.SHUTTING_DOWN,
                                "The store is closed because the server is stopping or restarting; try again when it is running");
            }
            locks.rejectAll();
            ended.countDown();
            refuseQueued();
        }
    }

    private boolean runOnce() throws InterruptedException {
        var batch = new Batch();
        boolean goesOn = fill(batch, first());
        Deadline end = environment.clock().deadline(log.linger());
        while (goesOn
                && !batch.isFull()
                && !end.passed(environment.clock())
                && linger.awaitMore(batch.proposals.size())) {
            goesOn = fill(batch, queue.poll());
        }
        commit(batch.proposals);
        return goesOn;
    }

    /** Waits for a proposal, unless one that waits for locks may go on. */
    private @Nullable Proposal first() throws InterruptedException {
        if (locks.isEmpty()) {
            return queue.take();
        }
        if (hasDecided) {
            return queue.poll();
        }
        if (isWakeUpScheduled.compareAndSet(false, true)) {
            environment.threads().start("store-locks", this::wakeUpLater);
        }
        return queue.take();
    }

    private void wakeUpLater() {
        environment.clock().sleep(LOCKS_CHECKED);
        isWakeUpScheduled.set(false);
        // a full queue has the same effect
        var _ = queue.offer(wakeUp);
    }

    /** The transactions of the next entry. */
    private static final class Batch {
        private final List<Proposal> proposals = new ArrayList<>();
        private long bytes;

        boolean isFull() {
            return proposals.size() >= BATCH_MAX || bytes >= BATCH_BYTES_MAX;
        }
    }

    /** Adds what is in the queue. Returns false if the sequencer stops after that. */
    private boolean fill(Batch batch, @Nullable Proposal first) {
        for (Proposal next = first; next != null; next = batch.isFull() ? null : queue.poll()) {
            if (next == stop) {
                return false;
            }
            if (next != wakeUp) {
                batch.proposals.add(next);
                batch.bytes += bytes(next);
            }
        }
        return true;
    }

    /** How much a proposal adds to the entry. */
    private long bytes(Proposal proposal) {
        Intent intent =
                proposal.writes.phase() instanceof Proposal.Phase.Resolve(var record, _)
                        ? replica.state().group(log.group()).intents().get(record)
                        : null;
        return (intent == null ? proposal.writes : intent.writes()).bytes();
    }

    private void commit(List<Proposal> arrived) {
        List<Proposal> batch = arrived;
        try {
            batch = locks.admit(arrived, replica.state());
            hasDecided = !batch.isEmpty();
            if (hasDecided) {
                stalls.begin(batch);
            }
            if (hasDecided && prepare(batch)) {
                Optional<CommitTimestamp> first = reserve(batch);
                if (first.isPresent()) {
                    propose(batch, first.get());
                }
                log.release();
            }
        } catch (RuntimeException | Error e) {
            fail(batch, e);
        } finally {
            stalls.end();
        }
    }

    /** The first timestamp of the batch. If there is none, the batch is refused. */
    private Optional<CommitTimestamp> reserve(List<Proposal> batch) {
        try {
            CommitTimestamp first = log.reserve(batch.size());
            for (Proposal proposal : batch) {
                if (proposal.writes.changes().get(SystemKeys.TIMESTAMP_FLOOR)
                        instanceof Change.Put(byte[] row)) {
                    long floor = Tuple.decode(row).stamp(0).value();
                    while (first.value() <= floor) {
                        // skips the timestamps up to the floor
                        var _ =
                                log.reserve(
                                        Math.clamp(floor - first.value(), 1, Integer.MAX_VALUE));
                        first = log.reserve(batch.size());
                    }
                }
            }
            return Optional.of(first);
        } catch (HedgerowException e) {
            batch.forEach(proposal -> proposal.decide(new Proposal.Verdict.Failed(e)));
            return Optional.empty();
        }
    }

    private void propose(List<Proposal> batch, CommitTimestamp first) {
        var before = log.applied();
        var entry = new EntryBuilder(replica, log.group(), claims, window);
        var accepted = new ArrayList<Proposal>();
        var stamps = new ArrayList<CommitTimestamp>();
        CommitTimestamp next = first;
        window.forget(oldest.read().apply(replica.visible()));
        for (Proposal proposal : batch) {
            var conflict = window.check(proposal).or(() -> contended.check(proposal));
            if (conflict.isPresent()) {
                contended.recordConflict(proposal, conflict.get().key());
                proposal.decide(conflict.get());
                continue;
            }
            if (entry.add(proposal, next)) {
                contended.recordCommit(proposal);
                accepted.add(proposal);
                stamps.add(next);
                next = next.next();
            }
        }
        if (accepted.isEmpty()) {
            return;
        }
        log.propose(
                entry.build(before.index(), stamps.getLast()),
                () -> {
                    linger.count(batch.size());
                    for (int i = 0; i < accepted.size(); i++) {
                        accepted.get(i).decide(new Proposal.Verdict.Accepted(stamps.get(i)));
                    }
                });
    }

    /** Whether the log accepts an entry. If not, the batch is refused. */
    private boolean prepare(List<Proposal> batch) {
        try {
            log.prepare();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.DISK_FULL) {
                refusing = e;
            }
            batch.forEach(proposal -> proposal.decide(new Proposal.Verdict.Failed(e)));
            return false;
        }
        if (inDoubt) {
            // both have the changes of an entry that may have failed
            window = new ConflictWindow(log.applied().stamp(), WINDOW_KEYS_MAX);
            claims = claims();
            inDoubt = false;
        }
        return true;
    }

    private void fail(List<Proposal> batch, Throwable cause) {
        Failure failure = cause instanceof HedgerowException e ? e.failure() : Failure.INTERNAL;
        inDoubt = true;
        if (failure != Failure.DISK_FULL) {
            refusing =
                    HedgerowException.causedBy(
                            cause,
                            failure == Failure.CORRUPT ? failure : Failure.UNAVAILABLE,
                            "The store stopped writing because its log failed; start the server again");
        }
        for (Proposal proposal : batch) {
            proposal.decide(
                    new Proposal.Verdict.Failed(
                            HedgerowException.causedBy(
                                    cause,
                                    Failure.OUTCOME_UNKNOWN,
                                    Failure.OUTCOME_UNKNOWN.sentence()
                                            + "; check whether it was applied before you repeat it")));
        }
    }

    private void refuseQueued() {
        var refusal = refusing;
        if (refusal != null) {
            for (Proposal left = queue.poll(); left != null; left = queue.poll()) {
                left.decide(new Proposal.Verdict.Failed(refusal));
            }
        }
    }

    /** Completes the submitted transactions, and refuses later ones. */
    public void close() {
        try {
            queue.put(stop);
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
