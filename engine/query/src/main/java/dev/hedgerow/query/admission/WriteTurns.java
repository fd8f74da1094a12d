package dev.hedgerow.query.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The pessimistic fallback of optimistic writes, which prevents starvation (Kung and Robinson, "On
 * Optimistic Methods for Concurrency Control", TODS 1981, section 3.3). A statement that keeps
 * conflicting takes a turn in the FIFO queue of its branch. During the turn, other statements still
 * run, but their commits to the types that it uses wait.
 *
 * <p>Turns and commits alternate as in a phase-fair reader-writer lock (Brandenburg and Anderson,
 * ECRTS 2009): a commit waits for at most one turn, and a turn begins when the commits that arrived
 * before it have ended. The queue covers one server, and only improves progress: every commit is
 * still validated by the store.
 */
public final class WriteTurns {
    /** Of all branches together. */
    private static final int TURNS_MAX = 1_000;

    /** How often a waiter looks whether it was cancelled. */
    private static final Duration POLL = Duration.ofMillis(100);

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    /** Only of branches with a turn or a commit. */
    @GuardedBy("lock")
    private final Map<Branch, Line> lines = new HashMap<>();

    @GuardedBy("lock")
    private int turns;

    /** A branch of a graph. */
    public record Branch(GraphId graph, String name) {}

    /** When a statement gives up waiting. */
    public record WaitLimit(Deadline deadline, BooleanSupplier cancelled) {}

    /** Guarded by {@link WriteTurns#lock}. */
    private final class Line {
        private final Deque<Turn> turns = new ArrayDeque<>();
        private final Condition changed = lock.newCondition();

        /** Grows whenever another turn is the first one. */
        private long phase;

        /** The unfinished commits that arrived in this phase. */
        private int commits;

        /** The unfinished commits that arrived in earlier phases. */
        private int earlier;

        void nextPhase() {
            phase++;
            earlier += commits;
            commits = 0;
            changed.signalAll();
        }
    }

    private static final class Turn {
        private final Set<String> types;

        Turn(Set<String> types) {
            this.types = ValueMap.setOf(types);
        }
    }

    public WriteTurns(Clock clock) {
        this.clock = clock;
    }

    /**
     * Runs and commits a statement in its turn.
     *
     * @param types that it read or changed in its last attempt
     * @throws HedgerowException OVERLOADED if too many wait; DEADLINE_EXCEEDED; CANCELLED
     */
    public <T> T inTurn(Branch branch, Set<String> types, WaitLimit limit, Supplier<T> work) {
        var turn = new Turn(types);
        Line line = enqueue(branch, turn);
        try {
            if (!await(
                    line, () -> turn.equals(line.turns.peekFirst()) && line.earlier == 0, limit)) {
                throw HedgerowException.of(
                        Failure.DEADLINE_EXCEEDED,
                        "The write timed out waiting for conflicting writes. Nothing was written. Try again, or write on a separate branch.");
            }
            return work.get();
        } finally {
            dequeue(branch, line, turn);
        }
    }

    private Line enqueue(Branch branch, Turn turn) {
        lock.lock();
        try {
            if (turns >= TURNS_MAX) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Too many conflicting writes are waiting (%,d). Try again later."
                                .formatted(turns));
            }
            turns++;
            Line line = lines.computeIfAbsent(branch, _ -> new Line());
            line.turns.addLast(turn);
            if (line.turns.size() == 1) {
                line.nextPhase();
            }
            return line;
        } finally {
            lock.unlock();
        }
    }

    private void dequeue(Branch branch, Line line, Turn turn) {
        lock.lock();
        try {
            turns--;
            if (turn.equals(line.turns.peekFirst())) {
                line.nextPhase();
            }
            line.turns.remove(turn);
            removeIfIdle(branch, line);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Commits a statement that has no turn. At its deadline it stops waiting and commits: it must
     * not fail because another one is slow.
     *
     * @param types that it changes
     * @throws HedgerowException CANCELLED
     */
    public <T> T betweenTurns(
            Branch branch, Set<String> types, WaitLimit limit, Supplier<T> commit) {
        Line line;
        long phase;
        boolean blocked;
        lock.lock();
        try {
            line = lines.computeIfAbsent(branch, _ -> new Line());
            line.commits++;
            phase = line.phase;
            Turn current = line.turns.peekFirst();
            blocked = current != null && !Collections.disjoint(current.types, types);
        } finally {
            lock.unlock();
        }
        try {
            if (blocked) {
                var _ = await(line, () -> line.phase != phase, limit);
            }
            return commit.get();
        } finally {
            endCommit(branch, line, phase);
        }
    }

    private void endCommit(Branch branch, Line line, long phase) {
        lock.lock();
        try {
            if (line.phase == phase) {
                line.commits--;
            } else if (--line.earlier == 0) {
                line.changed.signalAll();
            }
            removeIfIdle(branch, line);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void removeIfIdle(Branch branch, Line line) {
        if (line.turns.isEmpty() && line.commits == 0 && line.earlier == 0) {
            lines.remove(branch);
        }
    }

    /** Returns false at the deadline. */
    private boolean await(Line line, BooleanSupplier condition, WaitLimit limit) {
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                if (limit.cancelled().getAsBoolean()) {
                    throw HedgerowException.of(Failure.CANCELLED, "The query was cancelled.");
                }
                if (limit.deadline().passed(clock)) {
                    return false;
                }
                Duration left = limit.deadline().left(clock);
                var _ = clock.await(lock, line.changed, left.compareTo(POLL) < 0 ? left : POLL);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** The statements that have a turn or wait for one. */
    public int size() {
        lock.lock();
        try {
            return turns;
        } finally {
            lock.unlock();
        }
    }
}
