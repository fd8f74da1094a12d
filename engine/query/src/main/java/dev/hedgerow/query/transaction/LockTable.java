package dev.hedgerow.query.transaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The row locks of all transactions of a server: exclusive and shared, and held until the
 * transaction ends (strict two-phase locking, for writes only). One mutex guards the table and all
 * its owners.
 *
 * <p><b>Waiting.</b> Exclusive waiters are served in FIFO order. A shared request only waits for an
 * exclusive holder, as PostgreSQL's key-share locks do, so sharers can starve an exclusive waiter.
 * A release hands the lock to the waiter before it wakes.
 *
 * <p><b>Deadlocks.</b> A waiter waits for the holders of one lock, so a cycle of the waits-for
 * graph can only form when a transaction begins to wait. It is searched then. If a member of the
 * cycle has no locks from earlier statements, it releases its locks and queues again. Otherwise the
 * youngest fails.
 *
 * <p><b>Stale snapshots.</b> A statement locks after it has executed, so a holder can have
 * committed in between. The table remembers the last commit under each lock, like CockroachDB's
 * timestamp cache: a bounded number of them, and a low-water mark for those that it has evicted. So
 * {@code isOutdated} needs no read of the store, and an eviction only causes a needless execution.
 *
 * <p>Releasing and granting also run after a commit, so they assert nothing.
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

    @GuardedBy("mutex")
    private final Map<Name, Entry> entries = new HashMap<>();

    /** By the {@link Name#cacheKey} of a lock, the oldest first. */
    @GuardedBy("mutex")
    private LinkedHashMap<Long, Commit> lastCommits = new LinkedHashMap<>();

    /** Not older than any commit that was evicted from {@code lastCommits}. */
    @GuardedBy("mutex")
    private Commit lowWaterMark = Commit.NONE;

    /** A logical clock, which orders the beginnings of transactions and their commits. */
    @GuardedBy("mutex")
    private long sequence;

    @GuardedBy("mutex")
    private final Set<Owner> owners = new LinkedHashSet<>();

    @GuardedBy("mutex")
    private int typeEntries;

    @GuardedBy("mutex")
    private int waiters;

    @GuardedBy("mutex")
    private long deadlocks;

    /**
     * A lock that a statement needs.
     *
     * @param hash of what it protects. A collision only causes a needless wait.
     * @param subject for messages
     */
    record Request(long hash, boolean isShared, Object subject) {}

    /** The subject of an intention lock, which the statistics do not count. */
    record WholeType(String name) {
        @Override
        public String toString() {
            return "the type " + name;
        }
    }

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

    /** Guarded by {@link LockTable#mutex}. */
    private static final class Entry {
        private final Name name;
        private final boolean isOfType;
        private final List<Owner> sharers = new ArrayList<>(0);
        private final List<Owner> queue = new ArrayList<>(0);
        private @Nullable Owner exclusive;

        Entry(Name name, boolean isOfType) {
            this.name = name;
            this.isOfType = isOfType;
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
        /** The statement releases its locks and queues again. */
        RESTART,
        /** The transaction fails. */
        DEADLOCK
    }

    public LockTable(Clock clock) {
        this.clock = clock;
    }

    /** Begins a transaction, before it reads its first snapshot. */
    Owner open(Branch branch, WorkScheduler.Job job) {
        mutex.lock();
        try {
            var owner = new Owner(branch, job, ++sequence);
            owners.add(owner);
            return owner;
        } finally {
            mutex.unlock();
        }
    }

    /**
     * @param waitsFor the holders of the lock that the job waits for
     */
    public record Holdings(int locks, List<WorkScheduler.Job> waitsFor) {
        public static final Holdings NONE = new Holdings(0, List.of());
    }

    /** Of each job that has a lock or waits for one. */
    public Map<WorkScheduler.Job, Holdings> holdings() {
        mutex.lock();
        try {
            return owners.stream()
                    .filter(each -> each.awaited != null || !each.grants.isEmpty())
                    .collect(
                            Collectors.toMap(
                                    each -> each.job, Owner::holdings, (_, later) -> later));
        } finally {
            mutex.unlock();
        }
    }

    public Queries.Transactions statistics() {
        mutex.lock();
        try {
            return new Queries.Transactions(
                    owners.size(), entries.size() - typeEntries, waiters, deadlocks);
        } finally {
            mutex.unlock();
        }
    }

    /**
     * The locks of one transaction. One thread calls it. Its state is guarded by {@link
     * LockTable#mutex}.
     */
    final class Owner {
        private final Branch branch;
        private final long beginSequence;
        private final WorkScheduler.Job job;
        private final Condition decided = mutex.newCondition();

        /** Those of earlier statements first. */
        private final List<Grant> grants = new ArrayList<>();

        /** The index of the first grant of the running statement. */
        private int statementStart;

        private int typeGrants;

        /** The grants before this index are older than the snapshot. */
        @GuardedBy("mutex")
        private int grantsAtSnapshot;

        /** The value of {@code sequence} just before the snapshot was read. */
        private long snapshotSequence;

        private @Nullable Grant awaited;
        private Verdict verdict = Verdict.GRANTED;

        private Owner(Branch branch, WorkScheduler.Job job, long beginSequence) {
            this.branch = branch;
            this.job = job;
            this.beginSequence = beginSequence;
        }

        private Holdings holdings() {
            List<Owner> holders = awaited == null ? List.of() : awaited.entry().holders();
            return new Holdings(
                    grants.size() - typeGrants,
                    holders.stream().filter(each -> !equals(each)).map(each -> each.job).toList());
        }

        /** Called before each snapshot is read. */
        void beforeSnapshot() {
            mutex.lock();
            try {
                snapshotSequence = sequence;
                grantsAtSnapshot = grants.size();
            } finally {
                mutex.unlock();
            }
        }

        /** Takes the locks that are free, up to the first one that is not. */
        boolean tryLock(List<Request> requests) {
            for (int first = 0; first < requests.size(); first += LOCKS_AT_ONCE) {
                List<Request> some =
                        requests.subList(first, Math.min(requests.size(), first + LOCKS_AT_ONCE));
                mutex.lock();
                try {
                    for (Request each : some) {
                        if (!tryGrant(entry(each), each.isShared())) {
                            return false;
                        }
                    }
                } finally {
                    mutex.unlock();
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
            assert IntStream.range(1, requests.size())
                            .allMatch(i -> requests.get(i - 1).hash() <= requests.get(i).hash())
                    : "statements wait for their locks in one order";
            Deadline end = clock.deadline(WAIT_MAX);
            do {
                releaseStatementLocks();
            } while (!requests.stream().allMatch(each -> acquire(each, limit, end)));
        }

        private boolean acquire(Request request, WaitLimit limit, Deadline end) {
            mutex.lock();
            try {
                return await(request, limit, end);
            } finally {
                mutex.unlock();
            }
        }

        @GuardedBy("mutex")
        private Entry entry(Request request) {
            var name = new Name(branch, request.hash());
            Entry entry = entries.get(name);
            if (entry == null) {
                entry = new Entry(name, request.subject() instanceof WholeType);
                entries.put(name, entry);
                typeEntries += entry.isOfType ? 1 : 0;
            }
            return entry;
        }

        private boolean tryGrant(Entry entry, boolean isShared) {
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
            typeGrants += entry.isOfType ? 1 : 0;
            return true;
        }

        /** Returns false if the statement has to give up its locks and begin again. */
        @GuardedBy("mutex")
        private boolean await(Request request, WaitLimit limit, Deadline end) {
            assert awaited == null : "a transaction waits for one lock at a time";
            Entry entry = entry(request);
            if (tryGrant(entry, request.isShared())) {
                return true;
            }
            assert !entry.holders().isEmpty() : "a denied lock has a holder to wake its waiter";
            awaited = new Grant(entry, request.isShared());
            entry.queue.add(this);
            waiters++;
            try {
                breakCycles();
                while (awaited != null) {
                    requireMayWait(request, limit, end);
                    Duration left = end.min(limit.deadline()).left(clock);
                    var _ = clock.await(mutex, decided, left.compareTo(POLL) < 0 ? left : POLL);
                }
            } finally {
                endWait(this, verdict);
            }
            if (verdict == Verdict.DEADLOCK) {
                throw HedgerowException.of(
                        Failure.TRANSACTION_CONFLICT,
                        "Deadlock: the transaction waits for %s, which is locked by a transaction that waits for this one. Nothing was written. Run it again."
                                .formatted(request.subject()),
                        Reason.DEADLOCK.with(true));
            }
            return verdict == Verdict.GRANTED;
        }

        private void requireMayWait(Request request, WaitLimit limit, Deadline end) {
            if (limit.cancelled().getAsBoolean()) {
                throw HedgerowException.of(Failure.CANCELLED, "The query was cancelled.");
            }
            if (end.min(limit.deadline()).passed(clock)) {
                throw HedgerowException.of(
                        end.passed(clock) ? Failure.LOCKED : Failure.DEADLINE_EXCEEDED,
                        "The statement waited too long for %s, which another transaction has locked. Nothing was written. Try again."
                                .formatted(request.subject()),
                        Reason.LOCK_WAIT.with(true));
            }
        }

        /**
         * Whether all its locks are those of the running statement, whose client has seen nothing.
         */
        private boolean canRestart() {
            return statementStart == 0;
        }

        @GuardedBy("mutex")
        private void breakCycles() {
            var cycle = new ArrayList<Owner>();
            while (waitsTransitivelyFor(this, cycle, new HashSet<>())) {
                Owner victim =
                        Collections.max(
                                cycle,
                                Comparator.comparing(Owner::canRestart)
                                        .thenComparingLong(each -> each.beginSequence));
                deadlocks += victim.canRestart() ? 0 : 1;
                endWait(victim, victim.canRestart() ? Verdict.RESTART : Verdict.DEADLOCK);
                cycle.clear();
            }
        }

        /** A depth-first search of the waits-for graph. */
        private boolean waitsTransitivelyFor(Owner goal, List<Owner> path, Set<Owner> visited) {
            if (awaited == null || !visited.add(this)) {
                return false;
            }
            path.add(this);
            for (Owner holder : awaited.entry().holders()) {
                if (!holder.equals(this)
                        && (holder.equals(goal)
                                || holder.waitsTransitivelyFor(goal, path, visited))) {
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
         * @param countsBatches whether a batch in a locked type counts, although it can have
         *     written other rows
         */
        boolean isOutdated(CommitTimestamp base, boolean countsBatches) {
            Predicate<@Nullable Commit> isMissing =
                    commit ->
                            commit != null
                                    && commit.sequence() > snapshotSequence
                                    && commit.timestamp().isAfter(base);
            mutex.lock();
            try {
                assert statementStart <= grantsAtSnapshot && grantsAtSnapshot <= grants.size()
                        : "the locks of earlier statements are older than the snapshot";
                for (Grant grant : grants.subList(grantsAtSnapshot, grants.size())) {
                    if (grant.entry().isOfType && !countsBatches) {
                        continue;
                    }
                    Name name = grant.entry().name;
                    if (isMissing.test(lowWaterMark)
                            || isMissing.test(lastCommits.get(name.cacheKey(false)))
                            || (!grant.isShared()
                                    && isMissing.test(lastCommits.get(name.cacheKey(true))))) {
                        return true;
                    }
                }
                return false;
            } finally {
                mutex.unlock();
            }
        }

        /** Keeps the locks of a statement until the transaction ends. */
        void endStatement() {
            mutex.lock();
            try {
                statementStart = grants.size();
                grantsAtSnapshot = statementStart;
            } finally {
                mutex.unlock();
            }
        }

        /** Returns the locks of the running statement. */
        void releaseStatementLocks() {
            mutex.lock();
            try {
                release(statementStart);
            } finally {
                mutex.unlock();
            }
        }

        /** Returns all locks, after the commit has become visible if there is one. */
        void unlock(Optional<CommitTimestamp> commit) {
            mutex.lock();
            try {
                // A transaction that opens later reads a snapshot with this commit.
                if (owners.size() > 1) {
                    commit.ifPresent(timestamp -> remember(new Commit(++sequence, timestamp)));
                }
                release(0);
            } finally {
                mutex.unlock();
            }
        }

        @GuardedBy("mutex")
        private void remember(Commit commit) {
            for (Grant grant : grants) {
                lastCommits.putLast(grant.entry().name.cacheKey(grant.isShared()), commit);
                if (lastCommits.size() > REMEMBERED_MAX) {
                    lowWaterMark = lowWaterMark.max(lastCommits.pollFirstEntry().getValue());
                }
            }
        }

        @GuardedBy("mutex")
        private void release(int from) {
            while (grants.size() > from) {
                Grant grant = grants.removeLast();
                Entry entry = grant.entry();
                typeGrants -= entry.isOfType ? 1 : 0;
                if (grant.isShared()) {
                    entry.sharers.remove(this);
                } else {
                    entry.exclusive = null;
                }
                grantWaiters(entry);
            }
            statementStart = Math.min(statementStart, from);
            grantsAtSnapshot = Math.min(grantsAtSnapshot, from);
        }

        /** Ends the transaction. */
        void close() {
            mutex.lock();
            try {
                release(0);
                owners.remove(this);
                if (owners.isEmpty() && !lastCommits.isEmpty()) {
                    lastCommits = new LinkedHashMap<>();
                }
            } finally {
                mutex.unlock();
            }
        }
    }

    @GuardedBy("mutex")
    private void grantWaiters(Entry entry) {
        int next = 0;
        while (next < entry.queue.size() && entry.exclusive == null) {
            Owner waiter = entry.queue.get(next);
            if (waiter.tryGrant(entry, Objects.requireNonNull(waiter.awaited).isShared())) {
                endWait(waiter, Verdict.GRANTED);
            } else {
                next++;
            }
        }
        if (entry.holders().isEmpty()) {
            typeEntries -= entry.isOfType ? 1 : 0;
            entries.remove(entry.name);
        }
    }

    @GuardedBy("mutex")
    private void endWait(Owner owner, Verdict reason) {
        if (owner.awaited != null) {
            owner.awaited.entry().queue.remove(owner);
            owner.awaited = null;
            owner.verdict = reason;
            waiters--;
            owner.decided.signal();
        }
    }
}
