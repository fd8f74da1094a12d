package dev.hedgerow.raft;

import dev.hedgerow.consensus.LogPosition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides which entries the log keeps although they are durable in the store: the newest ones up to
 * a size. A server that was stopped for some time catches up with them and needs no copy of the
 * store. Ratis calls it on one thread.
 */
final class LogRetention {
    /** The log drops whole files of about this size. */
    static final long PART_BYTES = 8L << 20;

    /** The log keeps this many times more while a server copies the store. */
    static final int HOLD_FACTOR = 16;

    /** With less free space a hold has no effect. All members would fill their disks at once. */
    static final long HOLD_ROOM_MIN = 512L << 20;

    private final long bytesMax;
    private final BooleanSupplier isHeld;
    private final LongSupplier room;
    private final Deque<Part> parts = new ArrayDeque<>();

    /** The size of all parts, and of the entries after them. */
    private long total;

    private long bytes;

    private record Part(LogPosition last, long bytes) {}

    /**
     * @param bytesMax the approximate size of what is kept
     * @param isHeld whether a server copies the store, and will need the entries after its copy
     * @param room the free space for the log, in bytes
     */
    LogRetention(long bytesMax, BooleanSupplier isHeld, LongSupplier room) {
        this.bytesMax = bytesMax;
        this.isHeld = isHeld;
        this.room = room;
    }

    long bytesMax() {
        return bytesMax;
    }

    /** Counts an entry that was applied. */
    void applied(LogPosition entry, long size) {
        bytes += size;
        if (bytes >= PART_BYTES) {
            parts.add(new Part(entry, bytes));
            total += bytes;
            bytes = 0;
        }
    }

    /**
     * The newest entry that can be dropped, or {@link LogPosition#START}.
     *
     * @param durable the newest entry that is durable in the store; asked only if necessary
     */
    LogPosition drop(Supplier<LogPosition> durable) {
        LogPosition dropped = LogPosition.START;
        boolean keepsMore = isHeld.getAsBoolean() && room.getAsLong() >= HOLD_ROOM_MIN;
        long limit = (keepsMore ? HOLD_FACTOR * bytesMax : bytesMax) + PART_BYTES;
        if (total < limit) {
            return dropped;
        }
        long newest = durable.get().index();
        while (total >= limit && parts.getFirst().last().index() <= newest) {
            Part oldest = parts.removeFirst();
            total -= oldest.bytes();
            dropped = oldest.last();
        }
        return dropped;
    }
}
