package dev.hedgerow.store.load;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.log.StorageFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * Ends bulk loads that were not published: deletes their records and their rows. Until then their
 * ranges stay locked, so a failed attempt is repeated.
 */
public final class BulkLoadCleaner {
    private static final int BATCH = 1_000;

    private final Storage storage;
    private final Store store;
    private final Queue<LoadRecord> postponed = new ConcurrentLinkedQueue<>();

    public BulkLoadCleaner(Storage storage, Store store) {
        this.storage = storage;
        this.store = store;
    }

    /** Ends a load of this process. */
    public void close(LoadRecord load) {
        try {
            clean(load);
        } catch (HedgerowException _) {
            // the rows can never become visible, whether they are deleted or not
            postponed.add(load);
        }
    }

    /** Repeats what has failed, for example because the disk was full. */
    public void repeat() {
        for (LoadRecord load = postponed.poll(); load != null; load = postponed.poll()) {
            try {
                clean(load);
            } catch (RuntimeException | Error e) {
                postponed.add(load);
                throw e;
            }
        }
    }

    /**
     * Ends the loads of processes that have ended. A process that still runs, although it does not
     * seem so, cannot publish its load any more.
     */
    public void cleanAbandoned(Predicate<LoadRecord> isAbandoned) {
        List<LoadRecord> all;
        try (var now = store.snapshot()) {
            all = LoadRecord.all(now);
        }
        for (LoadRecord load : all) {
            if (load.published().isEmpty() && isAbandoned.test(load)) {
                clean(load);
            }
        }
    }

    /**
     * Ends the load unless it was published. One transaction decides this, because its owner can
     * still run. After a crash, garbage collection deletes the remaining rows.
     */
    private void clean(LoadRecord load) {
        CommitTimestamp begun = load.begun();
        if (store.transact(tx -> LoadRecord.deleteUnlessPublished(tx, begun))) {
            load.ranges().forEach(range -> remove(begun, range));
        }
    }

    private void remove(CommitTimestamp begun, KeyRange range) {
        var batch = new Batch();
        try (var at = storage.cursor()) {
            at.seek(StorageFormat.beforeVersions(range.from().bytes()));
            while (at.valid()) {
                byte[] here = at.key();
                if (!StorageFormat.isData(here)
                        || StorageFormat.compareKey(here, range.to()) >= 0) {
                    break;
                }
                boolean ours =
                        StorageFormat.isLoaded(at.valueHead())
                                && StorageFormat.load(at).equals(begun);
                if (ours) {
                    batch.delete(here);
                }
                if (batch.size() == BATCH) {
                    storage.write(batch);
                    batch = new Batch();
                }
                at.next();
            }
        }
        storage.write(batch);
    }
}
