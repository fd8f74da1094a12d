package dev.hedgerow.store.gc;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.StorageFormat;
import java.util.ArrayList;
import java.util.function.Predicate;

/** Finds the versions of one key that no readable timestamp shows. */
final class VersionPruner {
    /** The number of newer versions that are skipped one by one. After that, a seek is cheaper. */
    private static final int STEPS_BEFORE_SEEK = 4;

    private final Storage.Cursor at;

    private final BulkLoadRegistry bulkLoadRegistry;
    private final Batch garbage;
    private final Predicate<CommitTimestamp> releasesDiscarded;
    private int pinned;

    /**
     * @param releasesDiscarded whether what a tombstone of this commit discards can go
     */
    VersionPruner(
            Storage.Cursor at,
            BulkLoadRegistry bulkLoadRegistry,
            Batch garbage,
            Predicate<CommitTimestamp> releasesDiscarded) {
        this.at = at;
        this.releasesDiscarded = releasesDiscarded;

        this.bulkLoadRegistry = bulkLoadRegistry;
        this.garbage = garbage;
    }

    /**
     * Checks the versions of the cursor's current key, newest first, and leaves the cursor on the
     * next key.
     *
     * @param all whether to look for the rows of abandoned loads above the horizon too
     * @param max the maximum number of deletions in the batch; the rest is left for the next pass
     * @return false if versions are left
     */
    boolean sweep(RetainedVersions retainedVersions, boolean all, int max) {
        byte[] first = at.key();
        if (StorageFormat.isRangeTombstone(at)) {
            sweepRange(first);
            return true;
        }
        if (!all) {
            skipAbove(first, retainedVersions.horizon());
        }
        CommitTimestamp newer = CommitTimestamp.MAX;
        CommitTimestamp keptUpTo = CommitTimestamp.MAX;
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
            boolean isDiscarded = version.isAfter(keptUpTo);
            boolean isNeeded = !isDiscarded && retainedVersions.needs(version, newer);
            boolean isPinned = !isDiscarded && !isNeeded && retainedVersions.pins(version, newer);
            boolean discards = newer.equals(CommitTimestamp.MAX) && discards(kind, version);
            if (discards) {
                keptUpTo = StorageFormat.keptUpTo(at.value());
            }
            pinned += isPinned ? 1 : 0;
            if (!isNeeded && !isPinned) {
                garbage.delete(here);
            } else if (StorageFormat.isDeleted(kind)
                    && (discards || !version.isAfter(retainedVersions.horizon()))) {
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

    private void sweepRange(byte[] tombstone) {
        Batch.DeleteRange covered = StorageFormat.coveredBy(tombstone);
        if (releasesDiscarded.test(StorageFormat.stamp(tombstone))) {
            garbage.add(covered);
        } else {
            pinned++;
        }
        at.seek(covered.end());
    }

    /** Whether the version at the cursor is a tombstone whose discarded versions can go now. */
    private boolean discards(byte kind, CommitTimestamp version) {
        return StorageFormat.isDeleted(kind)
                && !StorageFormat.keptUpTo(at.value()).equals(CommitTimestamp.MAX)
                && releasesDiscarded.test(version);
    }

    /** The number of versions that were kept only for open snapshots. */
    int pinned() {
        return pinned;
    }

    private void skipAbove(byte[] first, CommitTimestamp horizon) {
        byte[] target = StorageFormat.otherVersion(first, horizon);
        for (int step = 0; step < STEPS_BEFORE_SEEK; step++) {
            boolean above = at.valid() && StorageFormat.sameKey(at.key(), first);
            if (!above || !StorageFormat.stamp(at.key()).isAfter(horizon)) {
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
        CommitTimestamp begun = StorageFormat.load(at);
        if (bulkLoadRegistry.isUnderWay(begun)) {
            return CommitTimestamp.MAX;
        }
        CommitTimestamp published = bulkLoadRegistry.commit(at);
        if (published == null) {
            garbage.delete(here);
            return CommitTimestamp.MAX;
        }
        return published;
    }
}
