package dev.hedgerow.store.gc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.commit.IdempotencyTokens;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.version.Horizon;
import dev.hedgerow.store.version.StoreReaders;
import dev.hedgerow.store.version.TombstoneRangeCache;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    /** Held during a step, which can write keys that it has read before they were erased. */
    private final ReentrantLock stepping = new ReentrantLock();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition closing = lock.newCondition();

    @GuardedBy("lock")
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
            var history = new ReadableHistory(horizon, readers);
            long removed = 0;
            while (!isClosed()) {
                long begun = environment.clock().nanos();
                var step = step(history, from, Optional.empty());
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

    /**
     * Removes all garbage of some ranges now, without advancing a horizon.
     *
     * @return the ranges in which garbage remains, because of open snapshots or a closed store
     */
    public List<KeyRange> collect(List<KeyRange> ranges) {
        // This reads all protections of the store, which can cost more than a small range.
        var history = new ReadableHistory(horizon, readers);
        return ranges.stream().filter(keys -> !collect(history, keys)).toList();
    }

    private boolean collect(ReadableHistory history, KeyRange keys) {
        byte[] from = StorageFormat.beforeVersions(keys.from().bytes());
        boolean isComplete = true;
        while (from != null && !isClosed()) {
            var step = step(history, from, Optional.of(keys.to()));
            isComplete &= step.pinned() == 0;
            from = step.next();
        }
        return isComplete && from == null;
    }

    /** Deletes the stored position, which can be an erased key. A restart repeats the pass. */
    public void forgetPosition() {
        var batch = new Batch();
        batch.delete(StorageFormat.SWEPT);
        storage.write(batch);
    }

    /** The result of one step and the start of the next one; null after the last key. */
    private record Step(long removed, int pinned, byte @Nullable [] next) {
        private Step(long removed, int pinned, byte @Nullable [] next) {
            this.removed = removed;
            this.pinned = pinned;
            this.next = next;
        }
    }

    /**
     * @param end of a range; empty for a pass over all keys, whose position is stored
     */
    private Step step(ReadableHistory history, byte[] from, Optional<Key> end) {
        stepping.lock();
        try {
            return sweep(history, from, end);
        } finally {
            stepping.unlock();
        }
    }

    @GuardedBy("stepping")
    private Step sweep(ReadableHistory history, byte[] from, Optional<Key> end) {
        var garbage = new Batch();
        byte[] next;
        int pinned;
        Key to = end.orElse(KeyRange.ALL.to());
        CommitTimestamp now = readers.visible();
        // a backup must not go back to a timestamp at which the deleted versions were readable
        replica.storeVisible();
        try (var at = storage.sequentialCursor();
                var newest = readers.newest()) {
            at.seek(from);
            var sweep =
                    new VersionPruner(
                            at,
                            bulkLoadRegistry,
                            garbage,
                            // a tombstone is stored before it is visible
                            commit -> !commit.isAfter(now) && horizon.releaseDiscarded(commit));
            RetainedVersions retained = null;
            boolean more = true;
            for (int keys = 0; keys < KEYS_PER_STEP && more && isBefore(at, to); keys++) {
                from = StorageFormat.beforeOwnVersions(at.key());
                if (retained == null || !isBefore(at, retained.end())) {
                    retained = history.from(StorageFormat.key(at.key()), newest);
                }
                boolean token = IdempotencyTokens.isToken(at.key());
                if (token
                        && IdempotencyTokens.isOver(
                                at.key(), at.value(), retention.tokensBefore(), now)) {
                    garbage.delete(at.key());
                    at.next();
                } else {
                    more =
                            sweep.sweep(
                                    retained,
                                    retained.isScope() || end.isPresent(),
                                    DELETES_PER_STEP);
                }
            }
            next = !more ? from : isBefore(at, to) ? at.key() : null;
            pinned = sweep.pinned();
        }
        int removed = garbage.size();
        if (end.isEmpty()) {
            garbage.put(StorageFormat.SWEPT, next == null ? START : next);
        }
        replica.deleteGarbage(garbage);
        return new Step(removed, pinned, next);
    }

    private static boolean isBefore(Storage.Cursor at, Key end) {
        return at.valid()
                && StorageFormat.isData(at.key())
                && StorageFormat.compareKey(at.key(), end) < 0;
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
