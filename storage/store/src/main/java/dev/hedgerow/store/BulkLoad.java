package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Optional;

/**
 * An atomic ingestion of any number of rows: they become visible together, at the timestamp of one
 * transaction.
 *
 * <p>From {@link #begun} until its publication or {@link #close}, the load has an exclusive lock on
 * its ranges: other transactions that write there fail with LOCKED. So what was read in the ranges
 * at {@link #begun} is still true at the end. Put the rows, {@link #finish}, then call {@link
 * Transaction#publish} in a transaction. This transaction may also write in the ranges, and its
 * writes win over rows of the load. Readers at or after its timestamp see the rows; earlier ones
 * never do. Rows that are not published never become visible, even after a crash, and their space
 * is released.
 *
 * <p>Memory is bounded: rows are sorted externally, which needs twice their size. Rows that arrive
 * in key order in their range are not sorted again, which is several times faster. Not thread-safe.
 */
public interface BulkLoad extends AutoCloseable {
    /** The maximum number of concurrent loads of one store. */
    int OPEN_MAX = 4;

    /** The maximum number of ranges of one load. */
    int RANGES_MAX = 64;

    /** The newest timestamp at which other transactions may have written in the ranges. */
    CommitTimestamp begun();

    /**
     * Writes a row. Keys can come in any order; of two rows with the same key, the later one wins.
     *
     * @throws dev.hedgerow.kernel.HedgerowException INVALID_REQUEST for a key outside of the
     *     ranges, LIMIT_EXCEEDED, DISK_FULL, INPUT_OUTPUT, or WRONG_STATE after {@link #finish}
     */
    void put(Key key, byte[] value);

    default void put(Key key, Tuple value) {
        put(key, value.encode());
    }

    /** Deletes the key at the load's timestamp. */
    void delete(Key key);

    /**
     * Imports a version from another range or store. Once the load is published, readers see the
     * version from its original timestamp on. That changes the history of the key, so the key must
     * never have been read or written.
     *
     * @param at before {@link #begun}
     * @param value empty for a deletion
     */
    void putVersion(Key key, CommitTimestamp at, Optional<byte[]> value);

    /** The number of rows written so far. */
    long rows();

    /** Sorts the rows, verifies them and makes them durable. They are not visible yet. */
    void finish();

    /** Releases the ranges, and deletes rows that were not published. */
    @Override
    void close();
}
