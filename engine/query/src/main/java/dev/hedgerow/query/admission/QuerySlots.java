package dev.hedgerow.query.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * One slot for each CPU. Queries are CPU-bound on virtual threads, which are not preempted, so too
 * many would starve the rest of the server. Slots are granted round-robin across tenants, for each
 * tenant across its tokens, and for each token across its graphs (hierarchical fair queueing:
 * Nagle, RFC 970).
 *
 * <p>Loads and merges can block without giving their slot up. They only {@linkplain #borrow borrow}
 * one, and a waiter retakes it if it is overdue, as Go's scheduler does during a system call.
 */
final class QuerySlots {
    private static final int WAITING_MAX = 1_000;
    private static final Duration LOAN_MAX = Duration.ofMillis(50);

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Level waiting = new Level();

    /** The oldest first. */
    @GuardedBy("lock")
    private final SequencedSet<Loan> loans = new LinkedHashSet<>();

    /** Loans that were retaken, and that their holders have not given back yet. */
    @GuardedBy("lock")
    private final Set<Loan> overdue = new LinkedHashSet<>();

    private final int slots;

    @GuardedBy("lock")
    private int free;

    private volatile int waiters;

    /** When a waiter last got a slot, or began to wait as the only one. */
    private volatile long progressAt;

    private final class Waiter {
        private final Condition ready = lock.newCondition();

        /** Guarded by {@link QuerySlots#lock}. */
        private boolean admitted;
    }

    /** A slot that its holder can lose. */
    final class Loan {
        private final Deadline due = clock.deadline(LOAN_MAX);
        private final Thread holder = Thread.currentThread();
        private final String owner;

        private Loan(String owner) {
            this.owner = owner;
        }
    }

    /**
     * The waiters of all, or of a tenant, a token or a graph. Whoever is served moves to the end.
     */
    private static final class Level {
        private final SequencedMap<String, Level> below = new LinkedHashMap<>();
        private final Deque<Waiter> own = new ArrayDeque<>(0);

        boolean isEmpty() {
            return below.isEmpty() && own.isEmpty();
        }

        void add(List<String> path, Waiter waiter) {
            Level level = this;
            for (String name : path) {
                level = level.below.computeIfAbsent(name, _ -> new Level());
            }
            level.own.add(waiter);
        }

        void remove(List<String> path, Waiter waiter) {
            if (path.isEmpty()) {
                own.remove(waiter);
                return;
            }
            below.computeIfPresent(
                    path.getFirst(),
                    (_, level) -> {
                        level.remove(path.subList(1, path.size()), waiter);
                        return level.isEmpty() ? null : level;
                    });
        }

        Waiter poll() {
            if (below.isEmpty()) {
                return own.remove();
            }
            var next = below.pollFirstEntry();
            Waiter waiter = next.getValue().poll();
            if (!next.getValue().isEmpty()) {
                below.put(next.getKey(), next.getValue());
            }
            return waiter;
        }
    }

    QuerySlots(Clock clock, int slots) {
        this.clock = clock;
        this.free = slots;
        this.slots = slots;
    }

    int waiting() {
        return waiters;
    }

    /** For how long queries have waited without any of them getting a slot. */
    Duration stalled() {
        return waiters == 0 ? Duration.ZERO : Duration.ofNanos(clock.nanos() - progressAt);
    }

    /** Takes a slot if one is free. */
    boolean tryEnter() {
        lock.lock();
        try {
            boolean isFree = free > 0;
            free -= isFree ? 1 : 0;
            return isFree;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a slot.
     *
     * @param resumes whether the query has run before; then the length of the queue does not reject
     *     it
     * @throws HedgerowException DEADLINE_EXCEEDED while it waits; OVERLOADED when too many wait
     */
    void enter(String owner, String graph, Deadline deadline, boolean resumes) {
        lock.lock();
        try {
            if (free > 0) {
                free--;
                return;
            }
            if (waiters >= WAITING_MAX && !resumes) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Too many queries are waiting (%,d). Try again later.".formatted(waiters));
            }
            var waiter = new Waiter();
            List<String> path = List.of(FairShare.tenant(owner), owner, graph);
            waiting.add(path, waiter);
            if (waiters == 0) {
                progressAt = clock.nanos();
            }
            count(1);
            try {
                await(waiter, deadline, resumes);
            } catch (RuntimeException e) {
                abandon(path, waiter);
                throw e;
            }
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock, and read without it
    @GuardedBy("lock")
    private void count(int delta) {
        waiters += delta;
    }

    @GuardedBy("lock")
    private void await(Waiter waiter, Deadline deadline, boolean resumes) {
        while (!waiter.admitted) {
            if (deadline.passed(clock)) {
                throw HedgerowException.of(
                        Failure.DEADLINE_EXCEEDED,
                        resumes
                                ? "The query did not finish before its deadline, while it shared the CPU with others. Allow more time (timeoutMs, or --timeout), or read less data."
                                : "The query timed out waiting for other queries to finish. Try again later.");
            }
            if (!loans.isEmpty() && loans.getFirst().due.passed(clock)) {
                overdue.add(loans.removeFirst());
                leave();
            } else {
                // A slot can become a loan during the wait.
                var _ =
                        clock.await(
                                lock,
                                waiter.ready,
                                deadline.min(clock.deadline(LOAN_MAX)).left(clock));
            }
        }
    }

    /** Waits for a slot like a query that resumes. */
    Loan borrow(String owner, String graph, Deadline deadline) {
        enter(owner, graph, deadline, true);
        lock.lock();
        try {
            var loan = new Loan(owner);
            loans.add(loan);
            return loan;
        } finally {
            lock.unlock();
        }
    }

    /**
     * {@link #borrow} for a new request. Work without checkpoints computes on after its slot was
     * retaken, and could occupy all carrier threads. So a caller with too much of it waits.
     */
    Loan admit(String owner, Deadline deadline) {
        while (true) {
            Loan loan = borrow(owner, "", deadline);
            if (!overruns(owner)) {
                return loan;
            }
            giveBack(loan);
            if (deadline.passed(clock)) {
                throw HedgerowException.of(Failure.DEADLINE_EXCEEDED);
            }
            clock.sleep(LOAN_MAX);
        }
    }

    /** The launcher provides six carrier threads more than there are CPUs. */
    private boolean overruns(String owner) {
        lock.lock();
        try {
            if (overdue.isEmpty()) {
                return false;
            }
            List<String> computing =
                    Stream.concat(loans.stream(), overdue.stream())
                            .filter(loan -> loan.holder.getState() == Thread.State.RUNNABLE)
                            .map(loan -> loan.owner)
                            .filter(other ->
                                    FairShare.tenant(other).equals(FairShare.tenant(owner)))
                            .toList();
            return computing.size() > slots + 2
                    || Collections.frequency(computing, owner) > slots + 1;
        } finally {
            lock.unlock();
        }
    }

    /** Does nothing if the slot was retaken. */
    void giveBack(Loan loan) {
        lock.lock();
        try {
            if (loans.remove(loan)) {
                leave();
            } else {
                overdue.remove(loan);
            }
        } finally {
            lock.unlock();
        }
    }

    /** A waiter that was admitted at the last moment passes its slot on. */
    @GuardedBy("lock")
    private void abandon(List<String> path, Waiter waiter) {
        if (waiter.admitted) {
            leave();
            return;
        }
        waiting.remove(path, waiter);
        count(-1);
    }

    /** Gives the slot to the tenant, owner and graph that have waited longest for a turn. */
    void leave() {
        lock.lock();
        try {
            if (waiting.isEmpty()) {
                free++;
                return;
            }
            Waiter waiter = waiting.poll();
            count(-1);
            progressAt = clock.nanos();
            waiter.admitted = true;
            waiter.ready.signal();
        } finally {
            lock.unlock();
        }
    }
}
