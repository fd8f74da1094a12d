package dev.hedgerow.store.gc;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.commit.IdempotencyTokens;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.version.Horizon;
import dev.hedgerow.store.version.ProtectedTimestamps;
import dev.hedgerow.store.version.RetainedVersions;
import dev.hedgerow.store.version.StoreReaders;
import dev.hedgerow.store.version.TombstoneRangeCache;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The MVCC garbage collector: removes versions that no snapshot can read, tombstones, expired
 * idempotency tokens and the rows of abandoned bulk loads. A background thread sweeps all keys
 * incrementally. Each step is one write batch that includes the sweep's cursor, so a crash costs
 * one step. The thread's duty cycle is at most 10 %.
 */
public final class GarbageCollector {
    private static final Logger LOG = System.getLogger("dev.hedgerow.store");
    private static final int KEYS_PER_STEP = 10_000;
    private static final int DELETES_PER_STEP = 1_000;
    private static final int REST = 9;
    private static final int PASSES_PER_RETENTION = 16;
    private static final byte[] START = {1};

    private final Storage storage;
    private final Replica replica;
    private final StoreReaders readers;
    private final TombstoneRangeCache tombstoneRanges;
    private final Horizon horizon;
    private final BulkLoadRegistry bulkLoadRegistry;
    private final Runnable loadCleaner;
    private final Retention retention;
    private final Environment environment;
    private final StoreOptions options;
    private final ReentrantLock passing = new ReentrantLock();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition closing = lock.newCondition();
    private boolean closed;
    private @Nullable Task<?> task;

    public GarbageCollector(
            Parts parts, Retention retention, Environment environment, StoreOptions options) {
        storage = parts.storage();
        replica = parts.replica();
        readers = parts.replica().readers();
        tombstoneRanges = parts.replica().tombstoneRanges();
        horizon = parts.replica().horizon();
        bulkLoadRegistry = parts.replica().loads();
        loadCleaner = parts.loadCleaner();
        this.retention = retention;
        this.environment = environment;
        this.options = options;
    }

    /**
     * The parts that a pass uses.
     *
     * @param loadCleaner removes what abandoned bulk loads have left
     */
    public record Parts(Storage storage, Replica replica, Runnable loadCleaner) {}

    public void start() {
        task = Task.start(environment.threads(), "store-collector", this::run);
    }

    private void run() {
        attempt(loadCleaner);
        Duration between = options.retention().dividedBy(PASSES_PER_RETENTION);
        var next = environment.clock().deadline(options.pace());
        rest(options.pace());
        while (!isClosed()) {
            attempt(this::moveHorizon);
            attempt(tombstoneRanges::store);
            if (next.passed(environment.clock())) {
                next = environment.clock().deadline(between);
                attempt(() -> pass(true));
            }
            rest(options.pace());
        }
        attempt(retention::close);
        attempt(tombstoneRanges::store);
    }

    /**
     * Writers get the error of a full or failing disk, and garbage collection resumes later. It
     * also resumes after any unexpected error, because a store without garbage collection fills its
     * disk.
     */
    private static void attempt(Runnable work) {
        try {
            work.run();
        } catch (HedgerowException e) {
            LOG.log(Level.DEBUG, "garbage collection is postponed", e);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "garbage collection failed; retrying later", e);
        }
    }

    private void moveHorizon() {
        horizon.moveTo(retention.advance());
    }

    /** Moves the horizon and makes one complete pass. Returns the number of removed rows. */
    public long collect() {
        return Task.call(
                        environment.threads(),
                        "store-collect",
                        () -> {
                            moveHorizon();
                            return pass(false);
                        })
                .await();
    }

    /**
     * Makes a pass. In the background it begins where the last one stopped, and pauses between its
     * steps.
     */
    private long pass(boolean background) {
        passing.lock();
        try {
            byte[] from = background ? storage.read(StorageFormat.SWEPT).orElse(START) : START;
            long removed = 0;
            while (!isClosed()) {
                long begun = environment.clock().nanos();
                var step = step(from);
                removed += step.removed();
                if (step.next() == null) {
                    return removed;
                }
                from = step.next();
                if (background) {
                    rest(Duration.ofNanos(REST * (environment.clock().nanos() - begun)));
                }
            }
            return removed;
        } finally {
            passing.unlock();
        }
    }

    /** The result of one step and the start of the next one; null after the last key. */
    private record Step(long removed, byte @Nullable [] next) {
        private Step(long removed, byte @Nullable [] next) {
            this.removed = removed;
            this.next = next;
        }
    }

    private Step step(byte[] from) {
        var garbage = new Batch();
        byte[] next;
        RetainedVersions retainedVersions = kept();
        CommitTimestamp now = readers.visible();
        // a backup must not go back to a timestamp at which the deleted versions were readable
        replica.storeVisible();
        try (var at = storage.cursor()) {
            at.seek(from);
            var sweep = new VersionPruner(at, retainedVersions, bulkLoadRegistry, garbage);
            boolean more = true;
            for (int keys = 0; keys < KEYS_PER_STEP && more && stands(at); keys++) {
                from = StorageFormat.beforeOwnVersions(at.key());
                boolean token = IdempotencyTokens.isToken(at.key());
                if (token
                        && IdempotencyTokens.isOver(
                                at.key(), at.value(), retention.tokensBefore(), now)) {
                    garbage.delete(at.key());
                    at.next();
                } else {
                    more = sweep.sweep(DELETES_PER_STEP);
                }
            }
            next = !more ? from : stands(at) ? at.key() : null;
        }
        int removed = garbage.size();
        garbage.put(StorageFormat.SWEPT, next == null ? START : next);
        storage.write(garbage);
        return new Step(removed, next);
    }

    private static boolean stands(Storage.Cursor at) {
        return at.valid() && StorageFormat.isData(at.key());
    }

    /** The readable timestamps. They must be read in this order; see {@link Horizon}. */
    private RetainedVersions kept() {
        CommitTimestamp oldest = horizon.oldest();
        try (var now = readers.now()) {
            var moments = ProtectedTimestamps.moments(now);
            moments.addAll(horizon.pinned());
            return new RetainedVersions(oldest, moments);
        }
    }

    private boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    private void rest(Duration time) {
        var deadline = environment.clock().deadline(time);
        lock.lock();
        try {
            while (!closed && !deadline.passed(environment.clock())) {
                environment.clock().await(lock, closing, deadline.left(environment.clock()));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Stops the thread and waits for its end. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            closing.signalAll();
        } finally {
            lock.unlock();
        }
        if (task != null) {
            task.await();
        }
    }
}
