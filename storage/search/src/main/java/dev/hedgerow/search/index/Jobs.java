package dev.hedgerow.search.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.SearchIndexes;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The background work of all indexes: at most one job for each, in the order of arrival. Jobs that
 * no search waits for have a lane of their own, so an HNSW graph never delays a text search.
 * Thread-safe.
 */
final class Jobs {
    private static final System.Logger LOG = System.getLogger(Jobs.class.getName());

    /** How often a waiting search looks at its deadline. */
    private static final Duration POLL = Duration.ofMillis(50);

    private final Clock clock;
    private final SearchIndexes.Workers workers;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();

    @GuardedBy("lock")
    private final Map<Index, Job> jobs = new LinkedHashMap<>();

    /** With the number of its jobs that run at a time. */
    enum Lane {
        URGENT(2),
        IDLE(1);

        private final int width;

        Lane(int width) {
            this.width = width;
        }
    }

    /**
     * A piece of work for one index. {@link Jobs#lock} guards {@code isStarted} and {@code
     * isEnded}.
     */
    static final class Job {
        private final Index index;
        private final Lane lane;
        private final Consumer<ResourceAccount> work;
        private final Runnable next;
        private boolean isStarted;
        private boolean isEnded;
        private volatile boolean isCancelled;
        private @Nullable HedgerowException failure;

        /**
         * @param next runs after its success, when the index can have another job
         */
        Job(Index index, Lane lane, Consumer<ResourceAccount> work, Runnable next) {
            this.index = index;
            this.lane = lane;
            this.work = work;
            this.next = next;
        }
    }

    Jobs(Clock clock, SearchIndexes.Workers workers) {
        this.clock = clock;
        this.workers = workers;
    }

    /**
     * Queues a job, unless its index has one. An urgent job cancels an idle one.
     *
     * @return the job of the index
     */
    Job submit(Job job) {
        Job current;
        lock.lock();
        try {
            Job known = jobs.get(job.index);
            if (known != null && job.lane == Lane.URGENT && known.lane == Lane.IDLE) {
                known.isCancelled = true;
                if (!known.isStarted) {
                    end(known);
                }
            }
            current = jobs.computeIfAbsent(job.index, _ -> job);
        } finally {
            lock.unlock();
        }
        dispatch();
        return current;
    }

    private void dispatch() {
        var started = new ArrayList<Job>();
        lock.lock();
        try {
            for (Lane lane : Lane.values()) {
                jobs.values().stream()
                        .filter(job -> job.lane == lane)
                        .limit(lane.width)
                        .filter(job -> !job.isStarted)
                        .forEach(started::add);
            }
            started.forEach(job -> job.isStarted = true);
        } finally {
            lock.unlock();
        }
        started.forEach(
                job -> workers.start(job.index.key().graph(), account -> run(job, account)));
    }

    private void run(Job job, ResourceAccount account) {
        boolean hasSucceeded = false;
        try {
            ResourceAccount cancellable = cancellable(job, account);
            cancellable.checkpoint();
            job.work.accept(cancellable);
            hasSucceeded = true;
        } catch (RuntimeException | InternalError e) {
            if (!job.isCancelled && !job.index.isClosed()) {
                String what =
                        "The search index on %s could not be built"
                                .formatted(job.index.key().definition().title());
                LOG.log(Level.WARNING, what, e);
                job.failure =
                        e instanceof HedgerowException known
                                ? known
                                : HedgerowException.causedBy(e, Failure.INTERNAL, what);
            }
        } finally {
            lock.lock();
            try {
                end(job);
            } finally {
                lock.unlock();
            }
            dispatch();
        }
        if (hasSucceeded) {
            job.next.run();
        }
    }

    @GuardedBy("lock")
    private void end(Job job) {
        job.isEnded = true;
        ended.signalAll();
        jobs.remove(job.index, job);
    }

    /** Waits for at most one poll interval, and returns whether the job has ended. */
    private boolean awaitEnd(Job job) {
        lock.lock();
        try {
            return job.isEnded || (clock.await(lock, ended, POLL) && job.isEnded);
        } finally {
            lock.unlock();
        }
    }

    private static ResourceAccount cancellable(Job job, ResourceAccount account) {
        return new ResourceAccount() {
            @Override
            public void reserve(long bytes) {
                account.reserve(bytes);
            }

            @Override
            public void release(long bytes) {
                account.release(bytes);
            }

            @Override
            public void checkpoint() {
                account.checkpoint();
                if (job.isCancelled || job.index.isClosed()) {
                    throw HedgerowException.of(
                            Failure.CANCELLED,
                            "The search index build was cancelled because its result is no longer needed");
                }
            }
        };
    }

    /**
     * Waits without a CPU slot.
     *
     * @param until a deadline besides that of the account
     * @throws HedgerowException that of the job, or of the account's checkpoint
     */
    void await(Job job, ResourceAccount account, @Nullable Deadline until) {
        HedgerowException failure =
                account.offCpu(() -> {
                    while (!awaitEnd(job)) {
                        checkpoint(job, account, until);
                    }
                    return job.failure;
                });
        if (failure != null) {
            throw HedgerowException.causedBy(
                    failure, failure.failure(), String.valueOf(failure.getMessage()));
        }
    }

    private void checkpoint(Job job, ResourceAccount account, @Nullable Deadline until) {
        try {
            account.checkpoint();
        } catch (HedgerowException e) {
            throw e.failure() == Failure.DEADLINE_EXCEEDED ? unfinished(job) : e;
        }
        if (until != null && until.passed(clock)) {
            throw unfinished(job);
        }
    }

    private static HedgerowException unfinished(Job job) {
        return HedgerowException.of(
                Failure.DEADLINE_EXCEEDED,
                "The search index on %s is still being built in the background: try again later. CALL db.awaitIndexes() waits for it, with a long timeout."
                        .formatted(job.index.key().definition().title()));
    }

    /** Waits until no job is left, or for some time. */
    void drain(Duration max) {
        Deadline deadline = clock.deadline(max);
        while (size() > 0 && !deadline.passed(clock)) {
            lock.lock();
            try {
                if (!jobs.isEmpty()) {
                    var _ = clock.await(lock, ended, POLL);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    boolean has(Index index) {
        lock.lock();
        try {
            return jobs.containsKey(index);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether a job of such an index runs. One that only waits will not write if its index is
     * closed.
     */
    boolean isRunning(Predicate<Indexes.Key> condition) {
        lock.lock();
        try {
            return jobs.values().stream()
                    .anyMatch(job -> job.isStarted && condition.test(job.index.key()));
        } finally {
            lock.unlock();
        }
    }

    int size() {
        lock.lock();
        try {
            return jobs.size();
        } finally {
            lock.unlock();
        }
    }
}
