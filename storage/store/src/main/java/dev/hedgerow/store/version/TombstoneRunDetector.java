package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.version.TombstoneRangeCache.TombstoneRange;
import org.jspecify.annotations.Nullable;

/**
 * Detects runs of consecutive deleted keys in one scan, and adds long runs to the {@link
 * TombstoneRangeCache}.
 */
final class TombstoneRunDetector implements AutoCloseable {
    /** The minimum length of a run that is recorded. */
    static final int WORTH = 32;

    private static final int LOOK_EVERY = 8;

    private final @Nullable TombstoneRangeCache known;
    private final Direction direction;
    private final CommitTimestamp moment;
    private byte @Nullable [] start;
    private byte @Nullable [] last;
    private TombstoneRangeCache.@Nullable Watch watch;
    private int length;

    /**
     * @param known null if the scan must not use the cache
     */
    TombstoneRunDetector(
            @Nullable TombstoneRangeCache known, Direction direction, CommitTimestamp moment) {
        this.known = known;
        this.direction = direction;
        this.moment = moment;
    }

    private boolean up() {
        return direction == Direction.ASCENDING;
    }

    /**
     * Reports a stored version of a deleted key.
     *
     * @return the position at which to continue, if the keys before it are known to be deleted
     */
    byte @Nullable [] met(byte[] here) {
        if (known == null) {
            return null;
        }
        TombstoneRange around = length % LOOK_EVERY == 0 ? known.find(here, moment) : null;
        if (around != null) {
            last = up() ? around.from() : around.to();
            end(known, length > 0);
            start = up() ? around.to() : around.from();
            return start;
        }
        last = up() ? StorageFormat.afterVersions(here) : StorageFormat.beforeOwnVersions(here);
        if (start == null) {
            start =
                    up()
                            ? StorageFormat.beforeOwnVersions(here)
                            : StorageFormat.afterVersions(here);
        }
        length++;
        if (length == WORTH) {
            watch = known.watch(start, direction, moment);
        }
        return null;
    }

    /** Ends a run, at an existing key or at the end of the scan. */
    @Override
    public void close() {
        if (known != null) {
            end(known, false);
        }
        start = null;
    }

    private void end(TombstoneRangeCache tombstoneRanges, boolean evenShort) {
        byte[] from = start;
        byte[] to = last;
        TombstoneRangeCache.Watch looking = watch;
        if (from != null && to != null) {
            if (looking == null && evenShort && length < WORTH) {
                looking = tombstoneRanges.watch(from, direction, moment);
            }
            if (looking != null) {
                tombstoneRanges.add(looking, to);
            }
        }
        watch = null;
        last = null;
        length = 0;
    }
}
