package dev.hedgerow.query.transaction;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteTurns.Branch;
import dev.hedgerow.query.admission.WriteTurns.WaitLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The locks of all transactions of a node: exclusive and shared, held until the transaction ends.
 *
 * <p>Exclusive waiters are served in FIFO order. A shared request only waits for an exclusive
 * holder, as PostgreSQL's key-share locks do. So a waiter waits for the holders of one lock, and a
 * cycle of the waits-for graph can only form when a transaction begins to wait. It is searched
 * then. If a member of the cycle has no locks from earlier statements, it returns its locks and
 * queues again. Otherwise the youngest fails.
 *
 * <p>The table also remembers the last commit under each lock, like CockroachDB's timestamp cache:
 * a bounded number of them, and one upper bound for those that it has forgotten. That tells a
 * statement whether its snapshot is outdated, without a read of the store.
 */
public final class LockTable {
    /** The longest wait of a statement for its locks. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);

    private static final int REMEMBERED_MAX = 200_000;

    /** A large statement lets others at the table after so many locks. */
    private static final int LOCKS_AT_ONCE = 256;

    /** How often a waiter looks whether it was cancelled. */
    private static final Duration POLL = Duration.ofMillis(100);

    private final Clock clock;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Map<Name, Entry> entries = new HashMap<>();

    /** By the {@link Name#cacheKey} of a lock, the oldest first. */
    private LinkedHashMap<Long, Commit> commits = new LinkedHashMap<>();

    private Commit forgotten = Commit.NONE;
    private long sequence;
    private final Set<Owner> owners = new LinkedHashSet<>();
    private int waiters;
    private long deadlocks;

    /**
     * A lock that a statement needs.
     *
     * @param hash of what it protects. A collision only causes a needless wait.
     * @param subject for messages
     */
    record Request(long hash, boolean isShared, Object subject) {}

    /** Comparable, so that a hash table stays fast with chosen collisions. */
    private record Name(Branch branch, long hash) implements Comparable<Name> {
        long cacheKey(boolean isShared) {
            return hash + 2L * branch.hashCode() + (isShared ? 1 : 0);
        }

        @Override
        public int compareTo(Name other) {
            return Long.compare(hash, other.hash);
        }
    }

    /**
     * @param sequence when its locks were released
     */
    private record Commit(long sequence, CommitTimestamp timestamp) {
        static final Commit NONE = new Commit(0, CommitTimestamp.ZERO);

        Commit max(Commit other) {
            return new Commit(Math.max(sequence, other.sequence), timestamp.max(other.timestamp));
        }
    }

    private record Grant(Entry entry, boolean isShared) {}

    private static final class Entry {
        private final Name name;
        private final List<Owner> sharers = new ArrayList<>(0);
        private final List<Owner> queue = new ArrayList<>(0);
        private @Nullable Owner exclusive;

        Entry(Name name) {
            this.name = name;
        }

        boolean admits(Owner owner, boolean isShared) {
            return exclusive == null && (isShared || sharers.stream().allMatch(owner::equals));
        }

        List<Owner> holders() {
            return exclusive == null ? sharers : List.of(exclusive);
        }
    }

    /** How a wait ends. */
    private enum Verdict {
        GRANTED,
        RESTART,
        DEADLOCK
    }

    public LockTable(Clock clock) {
        this.clock = clock;
    }

    /** Begins a transaction, before it reads its first snapshot. */
    Owner open(Branch branch, WorkScheduler.Job job) {
        return locked(() -> {
            var owner = new Owner(branch, job, ++sequence);
            owners.add(owner);
            return owner;
        });
    }

    /**
     * @param waitsFor the holders of the lock that the job waits for
     */
    public record Holdings(int locks, List<WorkScheduler.Job> waitsFor) {
        public static final Holdings NONE = new Holdings(0, List.of());
    }

    /** Of each job that has a lock or waits for one. */
    public Map<WorkScheduler.Job, Holdings> holdings() {
        return locked(() ->
                owners.stream()
                        .filter(each -> each.awaited != null || !each.grants.isEmpty())
                        .collect(
                                Collectors.toMap(
                                        each -> each.job, Owner::holdings, (_, later) -> later)));
    }

    public Queries.Transactions statistics() {
        return locked(
                () -> new Queries.Transactions(owners.size(), entries.size(), waiters, deadlocks));
    }

    private <T> T locked(Supplier<T> work) {
        mutex.lock();
        try {
            return work.get();
        } finally {
            mutex.unlock();
        }
    }

    private void underLock(Runnable work) {
        mutex.lock();
        try {
            work.run();
        } finally {
            mutex.unlock();
        }
    }

    /** The locks of one transaction. One thread calls it. */
    final class Owner {
        private final Branch branch;
        private final long birth;
        private final WorkScheduler.Job job;
        private final Condition decided = mutex.newCondition();

        /** Those of earlier statements first. */
        private final List<Grant> grants = new ArrayList<>();

        private int kept;

        /** The grants before this index are older than the snapshot. */
        private int checked;

        private long snapshot;
        private @Nullable Grant awaited;
        private Verdict verdict = Verdict.GRANTED;

        private Owner(Branch branch, WorkScheduler.Job job, long birth) {
            this.branch = branch;
            this.job = job;
            this.birth = birth;
        }

        private Holdings holdings() {
            List<Owner> holders = awaited == null ? List.of() : awaited.entry().holders();
            return new Holdings(
                    grants.size(),
                    holders.stream().filter(each -> !equals(each)).map(each -> each.job).toList());
        }

        /** Called before each snapshot is read. */
        void beforeSnapshot() {
            underLock(() -> {
                snapshot = sequence;
                checked = grants.size();
            });
        }

        /** Takes the locks that are free, up to the first one that is not. */
        boolean tryLock(List<Request> requests) {
            for (int first = 0; first < requests.size(); first += LOCKS_AT_ONCE) {
                List<Request> some =
                        requests.subList(first, Math.min(requests.size(), first + LOCKS_AT_ONCE));
                if (!locked(
                        () -> some.stream().allMatch(each -> take(entry(each), each.isShared())))) {
                    return false;
                }
            }
            return true;
        }

        /**
         * Takes locks. Before it waits, it returns the others of this statement, which it may have
         * taken in another order.
         *
         * @param requests in the order of their hashes
         * @throws HedgerowException TRANSACTION_CONFLICT in a deadlock; LOCKED after {@link
         *     #WAIT_MAX}; DEADLINE_EXCEEDED; CANCELLED
         */
        void lock(List<Request> requests, WaitLimit limit) {
            if (tryLock(requests)) {
                return;
            }
            Deadline end = clock.deadline(WAIT_MAX);
            do {
                undoStatement();
            } while (!requests.stream().allMatch(each -> locked(() -> await(each, limit, end))));
        }

        private Entry entry(Request request) {
            return entries.computeIfAbsent(new Name(branch, request.hash()), Entry::new);
        }

        private boolean take(Entry entry, boolean isShared) {
            if (equals(entry.exclusive) || (isShared && entry.sharers.contains(this))) {
                return true;
            }
            if (!entry.admits(this, isShared)) {
                return false;
            }
            if (isShared) {
                entry.sharers.add(this);
            } else {
                entry.exclusive = this;
            }
            grants.add(new Grant(entry, isShared));
            return true;
        }

        /** Returns false if the statement has to give up its locks and begin again. */
        private boolean await(Request request, WaitLimit limit, Deadline end) {
            Entry entry = entry(request);
            if (take(entry, request.isShared())) {
                return true;
            }
            awaited = new Grant(entry, request.isShared());
            entry.queue.add(this);
            waiters++;
            try {
                breakCycles();
                while (awaited != null) {
                    check(request, limit, end);
                    Duration left = end.min(limit.deadline()).left(clock);
                    var _ = clock.await(mutex, decided, left.compareTo(POLL) < 0 ? left : POLL);
                }
            } finally {
                endWait(verdict);
            }
            if (verdict == Verdict.DEADLOCK) {
                throw HedgerowException.of(
                        Failure.TRANSACTION_CONFLICT,
                        "Deadlock: the transaction waits for %s, whose holder waits for it. Nothing was written. Run it again."
                                .formatted(request.subject()),
                        Map.of("deadlock", true));
            }
            return verdict == Verdict.GRANTED;
        }

        private void check(Request request, WaitLimit limit, Deadline end) {
            if (limit.cancelled().getAsBoolean()) {
                throw HedgerowException.of(Failure.CANCELLED, "The query was cancelled.");
            }
            if (end.min(limit.deadline()).passed(clock)) {
                throw HedgerowException.of(
                        end.passed(clock) ? Failure.LOCKED : Failure.DEADLINE_EXCEEDED,
                        "The statement waited too long for %s, which another transaction has locked. Nothing was written. Try again."
                                .formatted(request.subject()));
            }
        }

        private void endWait(Verdict reason) {
            if (awaited != null) {
                awaited.entry().queue.remove(this);
                awaited = null;
                verdict = reason;
                waiters--;
                decided.signal();
            }
        }

        private void breakCycles() {
            var cycle = new ArrayList<Owner>();
            while (leadsTo(this, cycle, new HashSet<>())) {
                Owner victim =
                        Collections.max(
                                cycle,
                                Comparator.comparing((Owner each) -> each.kept == 0)
                                        .thenComparingLong(each -> each.birth));
                deadlocks += victim.kept == 0 ? 0 : 1;
                victim.endWait(victim.kept == 0 ? Verdict.RESTART : Verdict.DEADLOCK);
                cycle.clear();
            }
        }

        /** A depth-first search of the waits-for graph. */
        private boolean leadsTo(Owner goal, List<Owner> path, Set<Owner> visited) {
            if (awaited == null || !visited.add(this)) {
                return false;
            }
            path.add(this);
            for (Owner holder : awaited.entry().holders()) {
                if (!holder.equals(this)
                        && (holder.equals(goal) || holder.leadsTo(goal, path, visited))) {
                    return true;
                }
            }
            path.removeLast();
            return false;
        }

        /**
         * Whether a commit that the snapshot lacks was made under a lock that was taken after it.
         *
         * @param base the commit of the snapshot
         */
        boolean isOutdated(CommitTimestamp base) {
            Predicate<@Nullable Commit> isMissing =
                    commit ->
                            commit != null
                                    && commit.sequence() > snapshot
                                    && commit.timestamp().isAfter(base);
            return locked(() -> {
                for (Grant grant : grants.subList(checked, grants.size())) {
                    Name name = grant.entry().name;
                    if (isMissing.test(forgotten)
                            || isMissing.test(commits.get(name.cacheKey(false)))
                            || (!grant.isShared()
                                    && isMissing.test(commits.get(name.cacheKey(true))))) {
                        return true;
                    }
                }
                return false;
            });
        }

        /** Keeps the locks of a statement until the transaction ends. */
        void endStatement() {
            underLock(() -> {
                kept = grants.size();
                checked = kept;
            });
        }

        /** Returns the locks of the running statement. */
        void undoStatement() {
            underLock(() -> release(kept));
        }

        /** Returns all locks, after the commit has become visible if there is one. */
        void unlock(Optional<CommitTimestamp> commit) {
            underLock(() -> {
                if (owners.size() > 1) {
                    commit.ifPresent(timestamp -> remember(new Commit(++sequence, timestamp)));
                }
                release(0);
            });
        }

        private void remember(Commit commit) {
            for (Grant grant : grants) {
                commits.putLast(grant.entry().name.cacheKey(grant.isShared()), commit);
                if (commits.size() > REMEMBERED_MAX) {
                    forgotten = forgotten.max(commits.pollFirstEntry().getValue());
                }
            }
        }

        private void release(int from) {
            while (grants.size() > from) {
                Grant grant = grants.removeLast();
                Entry entry = grant.entry();
                if (grant.isShared()) {
                    entry.sharers.remove(this);
                } else {
                    entry.exclusive = null;
                }
                grantWaiters(entry);
            }
            kept = Math.min(kept, from);
            checked = Math.min(checked, from);
        }

        /** Ends the transaction. */
        void close() {
            underLock(() -> {
                release(0);
                owners.remove(this);
                if (owners.isEmpty() && !commits.isEmpty()) {
                    commits = new LinkedHashMap<>();
                }
            });
        }
    }

    private void grantWaiters(Entry entry) {
        int next = 0;
        while (next < entry.queue.size() && entry.exclusive == null) {
            Owner waiter = entry.queue.get(next);
            if (waiter.take(entry, Objects.requireNonNull(waiter.awaited).isShared())) {
                waiter.endWait(Verdict.GRANTED);
            } else {
                next++;
            }
        }
        if (entry.holders().isEmpty()) {
            entries.remove(entry.name);
        }
    }
}
