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
    private final Map<Branch, Line> lines = new HashMap<>();

    /** Guarded by {@link WriteGroups#lock}. */
    private static final class Line {
        private final Deque<Seat> waiting = new ArrayDeque<>();

        /**
         * The submissions that are held back. Empty unless a statement waits, which runs them if
         * the running one takes too long.
         */
        private List<Runnable> held = new ArrayList<>();

        private @Nullable Seat running;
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
    public Seat alone(Branch branch) {
        return new Seat(branch);
    }

    /**
     * Waits for the turn of a statement. It goes on alone if the wait is cancelled, reaches its
     * deadline, or is for a slow statement.
     */
    public Seat join(Branch branch, WaitLimit limit) {
        var seat = new Seat(branch);
        if (!isEnabled.getAsBoolean()) {
            return seat;
        }
        List<Runnable> submissions = List.of();
        lock.lock();
        try {
            Line line = lines.get(branch);
            if (line == null) {
                line = new Line();
                lines.put(branch, line);
                begin(line, seat);
            } else {
                submissions = await(line, seat, limit);
            }
        } finally {
            lock.unlock();
        }
        submissions.forEach(Runnable::run);
        return seat;
    }

    /**
     * Waits in the queue. Returns held submissions that the caller must run, as nobody else will.
     */
    @GuardedBy("lock")
    private List<Runnable> await(Line line, Seat seat, WaitLimit limit) {
        seat.isShared = true;
        seat.isWaiting = true;
        line.waiting.addLast(seat);
        while (true) {
            try {
                var _ = clock.await(lock, seat.called, TURN_MAX);
            } catch (RuntimeException | Error e) {
                dissolve(line, seat.branch).forEach(Runnable::run);
                throw e;
            }
            if (!seat.isWaiting) {
                return List.of();
            }
            if (clock.nanos() - line.runningSince >= TURN_MAX.toNanos()) {
                return dissolve(line, seat.branch);
            }
            if (limit.cancelled().getAsBoolean() || limit.deadline().passed(clock)) {
                seat.isWaiting = false;
                line.waiting.remove(seat);
                return line.takeHeld();
            }
        }
    }

    /** Lets all waiting statements continue without a group, and returns the held submissions. */
    @GuardedBy("lock")
    private List<Runnable> dissolve(Line line, Branch branch) {
        lines.remove(branch, line);
        line.waiting.forEach(Seat::call);
        line.waiting.clear();
        return line.takeHeld();
    }

    @GuardedBy("lock")
    private void begin(Line line, Seat seat) {
        line.running = seat;
        line.runningSince = clock.nanos();
        seat.hasTurn = true;
        seat.call();
    }

    /** Ends the turn of the running statement, and returns the submissions that are due. */
    @GuardedBy("lock")
    private List<Runnable> pass(Line line, Branch branch) {
        Seat next = line.waiting.peekFirst();
        if (next == null) {
            return dissolve(line, branch);
        }
        boolean isGroupOver = line.members == 0;
        line.members = (isGroupOver ? Math.min(GROUP_MAX, line.waiting.size()) : line.members) - 1;
        begin(line, line.waiting.removeFirst());
        return isGroupOver || line.waiting.isEmpty() ? line.takeHeld() : List.of();
    }

    /** The statements that wait for their turn. */
    int waiting() {
        lock.lock();
        try {
            return lines.values().stream().mapToInt(line -> line.waiting.size()).sum();
        } finally {
            lock.unlock();
        }
    }

    /** One statement's part in a group. Only its own thread calls it. */
    public final class Seat implements AutoCloseable {
        private final Branch branch;
        private final Condition called = lock.newCondition();
        private boolean isWaiting;
        private boolean hasTurn;
        private boolean isShared;

        private Seat(Branch branch) {
            this.branch = branch;
        }

        private void call() {
            isWaiting = false;
            called.signal();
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
                    Line line = lines.get(branch);
                    if (line != null && equals(line.running)) {
                        line.held.addAll(own);
                        due = pass(line, branch);
                    }
                } finally {
                    lock.unlock();
                }
            }
            due.forEach(Runnable::run);
        }
    }
}
