package dev.hedgerow.store.version;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.EntryBatch;
import dev.hedgerow.store.EntryBatches;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.StorageFormat;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the visible entries of a range in ascending order into a batch, without an object for each
 * entry.
 */
final class BatchScan implements EntryBatches {
    /** The number of older versions that are skipped one by one. After that, a seek is cheaper. */
    private static final int STEPS_BEFORE_SEEK = 2;

    private static final byte[] NOTHING = {};

    private final Storage.Cursor at;
    private final BulkLoadRegistry bulkLoadRegistry;
    private final CommitTimestamp commitTimestamp;
    private final KeyRange range;
    private final EntryBatch entryBatch;
    private boolean begun;

    /**
     * The last stored key without its version whose visible version is known, and the number of its
     * further versions. It refers to the batch until its space is used again.
     */
    private byte[] decided = NOTHING;

    private int decidedBegin;
    private int decidedEnd;
    private int steps;

    /** The load of the last row, and whether its rows are visible. */
    private @Nullable CommitTimestamp load;

    private boolean isLoadSeen;

    BatchScan(
            Storage.Cursor at,
            BulkLoadRegistry bulkLoadRegistry,
            CommitTimestamp commitTimestamp,
            KeyRange range,
            int bytes) {
        this.at = at;
        this.bulkLoadRegistry = bulkLoadRegistry;
        this.commitTimestamp = commitTimestamp;
        this.range = range;
        entryBatch = new EntryBatch(bytes);
    }

    @Override
    public EntryBatch next() {
        keepDecided();
        entryBatch.clear();
        if (!begun) {
            bulkLoadRegistry.fences().checkRead(range);
            begun = true;
            at.seek(StorageFormat.beforeVersions(range.from().bytes()));
        }
        while (at.valid()) {
            int length = entryBatch.copyKey(at);
            if (length == EntryBatch.NO_ROOM || !addVersion(length)) {
                break;
            }
        }
        return entryBatch;
    }

    /**
     * Processes the key of this length after the last entry. Returns false if the batch is full
     * before it.
     */
    private boolean addVersion(int length) {
        byte[] bytes = entryBatch.bytes();
        int begin = entryBatch.begin();
        int to = begin + length;
        int end = to - StorageFormat.SUFFIX;
        if (!StorageFormat.isData(bytes[begin])
                || StorageFormat.compareKey(bytes, begin, end, range.to()) >= 0) {
            return false;
        }
        if (Arrays.equals(bytes, begin, end, decided, decidedBegin, decidedEnd)) {
            skip(begin, to);
        } else if (decidedEnd == 0
                && StorageFormat.compareKey(bytes, begin, end, range.from()) < 0) {
            at.seek(StorageFormat.afterVersions(Arrays.copyOfRange(bytes, begin, to)));
        } else {
            long version = StorageFormat.version(bytes, to);
            if (version > commitTimestamp.value()) {
                at.seek(
                        StorageFormat.versioned(
                                bytes, begin + StorageFormat.KEY, end, commitTimestamp));
            } else {
                return take(begin, end, version);
            }
        }
        return true;
    }

    /** Skips versions of a key whose visible version is known. */
    private void skip(int begin, int to) {
        if (++steps >= STEPS_BEFORE_SEEK) {
            at.seek(StorageFormat.afterVersions(Arrays.copyOfRange(entryBatch.bytes(), begin, to)));
        } else {
            at.next();
        }
    }

    /**
     * Adds the version if it is visible and not a tombstone. Returns false if there is no space.
     */
    private boolean take(int begin, int end, long version) {
        int kind = entryBatch.copyValue(at, end);
        if (kind != EntryBatch.NO_ROOM && StorageFormat.isDelta((byte) kind)) {
            kind = entryBatch.copyValue(Delta.resolve(at), end);
        }
        if (kind == EntryBatch.NO_ROOM) {
            return false;
        }
        boolean isVisible =
                StorageFormat.isImported((byte) kind)
                        ? bulkLoadRegistry.visibleFrom(entryBatch.removeLoad()) != null
                        : !StorageFormat.isLoaded((byte) kind) || isSeen(version);
        if (isVisible) {
            decided = entryBatch.bytes();
            decidedBegin = begin;
            decidedEnd = end;
            steps = 0;
            if (StorageFormat.isDeleted((byte) kind)) {
                keepDecided();
            } else {
                entryBatch.keep();
            }
        }
        at.next();
        return true;
    }

    /** Copies the key, because its space in the batch will be used again. */
    private void keepDecided() {
        decided = Arrays.copyOfRange(decided, decidedBegin, decidedEnd);
        decidedBegin = 0;
        decidedEnd = decided.length;
    }

    private boolean isSeen(long begun) {
        if (load == null || load.value() != begun) {
            var asked = new CommitTimestamp(begun);
            CommitTimestamp published = bulkLoadRegistry.visibleFrom(asked);
            load = asked;
            isLoadSeen = published != null && !published.isAfter(commitTimestamp);
        }
        return isLoadSeen;
    }

    @Override
    public void close() {
        at.close();
    }
}
