package dev.hedgerow.dynamodb.item;

import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import java.util.List;
import java.util.function.ToIntFunction;

/** Reads one page of items from a range, with bounded memory. */
public final class PageReader {
    /** The size in bytes after which a page ends. */
    public static final int BYTES_MAX = 1 << 20;

    private static final int FIRST_ROWS = 16;
    private static final int ROWS_MAX = 1_000;

    private PageReader() {}

    /**
     * The limits that a page has reached.
     *
     * @param bytes of all items it has read, as DynamoDB counts them
     * @param full whether it ended because of a limit, so that there can be more items
     */
    public record PageLimits(int count, long bytes, boolean full) {}

    /**
     * Passes rows in order to the callback until a limit is reached.
     *
     * @param seen processes a row and returns its counted size
     */
    public static PageLimits read(
            Reader reader,
            KeyRange range,
            Direction direction,
            int limit,
            ToIntFunction<Entry> seen) {
        KeyRange rest = range;
        int count = 0;
        long bytes = 0;
        int rows = FIRST_ROWS;
        while (true) {
            int requested = Math.min(rows, limit - count);
            List<Entry> entries = reader.scan(rest, requested, direction);
            for (Entry entry : entries) {
                bytes += seen.applyAsInt(entry);
                count++;
                if (bytes >= BYTES_MAX || count == limit) {
                    return new PageLimits(count, bytes, true);
                }
            }
            if (entries.size() < requested) {
                return new PageLimits(count, bytes, false);
            }
            rest =
                    direction == Direction.ASCENDING
                            ? rest.after(entries.getLast().key())
                            : rest.before(entries.getLast().key());
            // as many as fit into the rest of the page, estimated from those that were read
            long each = Math.max(1, bytes / count);
            rows = Math.clamp((BYTES_MAX - bytes) / each + 1, 1, ROWS_MAX);
        }
    }
}
