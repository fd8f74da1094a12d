package dev.hedgerow.store.gc;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.version.RetainedVersions;
import java.util.ArrayList;

/** Finds the versions of one key that no readable timestamp shows. */
final class VersionPruner {
    /** The number of newer versions that are skipped one by one. After that, a seek is cheaper. */
    private static final int STEPS_BEFORE_SEEK = 4;

    private final Storage.Cursor at;
    private final RetainedVersions retainedVersions;
    private final BulkLoadRegistry bulkLoadRegistry;
    private final Batch garbage;

    VersionPruner(
            Storage.Cursor at,
            RetainedVersions retainedVersions,
            BulkLoadRegistry bulkLoadRegistry,
            Batch garbage) {
        this.at = at;
        this.retainedVersions = retainedVersions;
        this.bulkLoadRegistry = bulkLoadRegistry;
        this.garbage = garbage;
    }

    /**
     * Checks the versions of the cursor's current key, newest first, and leaves the cursor on the
     * next key.
     *
     * @param max the maximum number of deletions in the batch; the rest is left for the next pass
     * @return false if versions are left
     */
    boolean sweep(int max) {
        byte[] first = at.key();
        skipAboveHorizon(first);
        CommitTimestamp newer = CommitTimestamp.MAX;
        var deletions = new ArrayList<byte[]>();
        while (at.valid() && StorageFormat.sameKey(at.key(), first)) {
            if (garbage.size() >= max) {
                // a tombstone above existing versions must stay
                return false;
            }
            byte[] here = at.key();
            byte kind = at.valueHead();
            CommitTimestamp version =
                    StorageFormat.isLoaded(kind) ? published(here) : StorageFormat.stamp(here);
            if (version.equals(CommitTimestamp.MAX)) {
                at.next();
                continue;
            }
            if (!retainedVersions.needs(version, newer)) {
                garbage.delete(here);
            } else if (StorageFormat.isDeleted(kind)) {
                deletions.add(here);
            } else {
                deletions.clear();
            }
            newer = version;
            at.next();
        }
        // a tombstone without older versions hides nothing
        deletions.forEach(garbage::delete);
        return true;
    }

    private void skipAboveHorizon(byte[] first) {
        byte[] target =
                StorageFormat.versioned(
                        first, 1, StorageFormat.keyEnd(first), retainedVersions.horizon());
        for (int step = 0; step < STEPS_BEFORE_SEEK; step++) {
            boolean above = at.valid() && StorageFormat.sameKey(at.key(), first);
            if (!above || !StorageFormat.stamp(at.key()).isAfter(retainedVersions.horizon())) {
                return;
            }
            at.next();
        }
        at.seek(target);
    }

    /**
     * The timestamp at which the row of a bulk load becomes visible; MAX for a row that does not
     * count.
     */
    private CommitTimestamp published(byte[] here) {
        CommitTimestamp begun = StorageFormat.stamp(here);
        if (bulkLoadRegistry.isUnderWay(begun)) {
            return CommitTimestamp.MAX;
        }
        CommitTimestamp published = bulkLoadRegistry.visibleFrom(begun);
        if (published == null) {
            garbage.delete(here);
            return CommitTimestamp.MAX;
        }
        return published;
    }
}
