package dev.hedgerow.query.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.query.admission.WriteTurns.Branch;
import dev.hedgerow.query.admission.WriteTurns.WaitLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the short auto-commit writes of a branch share their work. They queue, and those that wait
 * when a group begins are that group. Its statements execute one at a time, and each holds its
 * transaction back until all are submitted together. So they get one log entry and one sync, and
 * the next group derives one version of the columns for all of them.
 *
 * <p>A group only schedules. Each statement runs on its own thread, takes its locks, is validated
 * and becomes a commit of its own, so none depends on the success of another. A group never waits
 * for further statements, and if one takes long, the others continue without a group.
 */
public final class WriteGroups {
    /** Larger writes have enough work of their own, and run in parallel. */
    public static final int ROWS_MAX = 16;

    static final int GROUP_MAX = 64;

    /** After a statement has had its turn for this time, nobody waits for it. */
    static final Duration TURN_MAX = Duration.ofMillis(20);

    private final Clock clock;
    private final BooleanSupplier isEnabled;
    private final ReentrantLock lock = new ReentrantLock();

    /** Has an entry only while a statement of the branch has its turn. */
    @GuardedBy("lock")
    private final Map<Branch, BranchQueue> queues = new HashMap<>();

    /** Guarded by {@link WriteGroups#lock}. */
    private static final class BranchQueue {
        private final Deque<Participant> waiting = new ArrayDeque<>();

        /**
         * The submissions that are held back. Empty unless a statement waits, which runs them if
         * the running one takes too long.
         */
        private List<Runnable> held = new ArrayList<>();

        private @Nullable Participant running;
        private long runningSince;

        /** How many of those that wait belong to the group of the running statement. */
        private int members;

        List<Runnable> takeHeld() {
            List<Runnable> taken = held;
            held = new ArrayList<>();
            return taken;
        }
    }

    /**
     * @param isEnabled false while transactions wait for other servers, since those waits must
     *     overlap. The log of a cluster then batches the transactions instead.
     */
    public WriteGroups(Clock clock, BooleanSupplier isEnabled) {
        this.isEnabled = isEnabled;
        this.clock = clock;
    }

    /** A statement that belongs to no group. */
    public Participant alone(Branch branch) {
        return new Participant(branch);
    }

    /**
     * Waits for the turn of a statement. It goes on alone if the wait is cancelled, reaches its
     * deadline, or is for a slow statement.
     */
    public Participant join(Branch branch, WaitLimit limit) {
        var participant = new Participant(branch);
        if (!isEnabled.getAsBoolean()) {
            return participant;
        }
        List<Runnable> submissions = List.of();
        lock.lock();
        try {
            BranchQueue queue = queues.get(branch);
            if (queue == null) {
                queue = new BranchQueue();
                queues.put(branch, queue);
                begin(queue, participant);
            } else {
                submissions = await(queue, participant, limit);
            }
        } finally {
            lock.unlock();
        }
        submissions.forEach(Runnable::run);
        return participant;
    }

    /**
     * Waits in the queue. Returns held submissions that the caller must run, as nobody else will.
     */
    @GuardedBy("lock")
    private List<Runnable> await(BranchQueue queue, Participant participant, WaitLimit limit) {
        participant.isShared = true;
        participant.isWaiting = true;
        queue.waiting.addLast(participant);
        while (true) {
            try {
                var _ = clock.await(lock, participant.woken, TURN_MAX);
            } catch (RuntimeException | Error e) {
                dissolve(queue, participant.branch).forEach(Runnable::run);
                throw e;
            }
            if (!participant.isWaiting) {
                return List.of();
            }
            if (clock.nanos() - queue.runningSince >= TURN_MAX.toNanos()) {
                return dissolve(queue, participant.branch);
            }
            if (limit.cancelled().getAsBoolean() || limit.deadline().passed(clock)) {
                participant.isWaiting = false;
                queue.waiting.remove(participant);
                return queue.takeHeld();
            }
        }
    }

    /** Lets all waiting statements continue without a group, and returns the held submissions. */
    @GuardedBy("lock")
    private List<Runnable> dissolve(BranchQueue queue, Branch branch) {
        queues.remove(branch, queue);
        queue.waiting.forEach(Participant::wake);
        queue.waiting.clear();
        return queue.takeHeld();
    }

    @GuardedBy("lock")
    private void begin(BranchQueue queue, Participant participant) {
        queue.running = participant;
        queue.runningSince = clock.nanos();
        participant.hasTurn = true;
        participant.wake();
    }

    /** Ends the turn of the running statement, and returns the submissions that are due. */
    @GuardedBy("lock")
    private List<Runnable> passTurn(BranchQueue queue, Branch branch) {
        Participant next = queue.waiting.peekFirst();
        if (next == null) {
            return dissolve(queue, branch);
        }
        boolean isGroupOver = queue.members == 0;
        queue.members =
                (isGroupOver ? Math.min(GROUP_MAX, queue.waiting.size()) : queue.members) - 1;
        begin(queue, queue.waiting.removeFirst());
        return isGroupOver || queue.waiting.isEmpty() ? queue.takeHeld() : List.of();
    }

    /** The statements that wait for their turn. */
    int waiting() {
        lock.lock();
        try {
            return queues.values().stream().mapToInt(queue -> queue.waiting.size()).sum();
        } finally {
            lock.unlock();
        }
    }

    /** One statement's part in a group. Only its own thread calls it. */
    public final class Participant implements AutoCloseable {
        private final Branch branch;
        private final Condition woken = lock.newCondition();
        private boolean isWaiting;
        private boolean hasTurn;
        private boolean isShared;

        private Participant(Branch branch) {
            this.branch = branch;
        }

        private void wake() {
            isWaiting = false;
            woken.signal();
        }

        /** Whether it has waited for other statements, whose commits can then precede its own. */
        public boolean isShared() {
            return isShared;
        }

        /**
         * Ends the turn with the submission of a transaction, which runs with those of the group.
         * Without the turn, it runs at once.
         *
         * @param submission must not throw
         */
        public void submit(Runnable submission) {
            end(List.of(submission));
        }

        /** Ends the turn. The statement must do that before it waits for another one. */
        @Override
        public void close() {
            end(List.of());
        }

        private void end(List<Runnable> own) {
            List<Runnable> due = own;
            if (hasTurn) {
                hasTurn = false;
                lock.lock();
                try {
                    BranchQueue queue = queues.get(branch);
                    if (queue != null && equals(queue.running)) {
                        queue.held.addAll(own);
                        due = passTurn(queue, branch);
                    }
                } finally {
                    lock.unlock();
                }
            }
            due.forEach(Runnable::run);
        }
    }
}
