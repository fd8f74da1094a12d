package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.store.log.StorageFormat;
import java.nio.ByteBuffer;

/**
 * A serializable transaction under optimistic concurrency control, confined to one thread. It reads
 * a snapshot and its own writes. If another transaction has changed its read set, the commit fails
 * and the function is retried.
 *
 * <p>{@link #putVersionstamped}, {@link #add}, {@link #max} and {@link #min} are blind writes, like
 * the atomic operations of FoundationDB: concurrent writers of one key do not conflict. Reading
 * such a key in the same transaction is an ordinary read. A versionstamped key contains the commit
 * timestamp, and cannot be read before the commit.
 */
public interface Transaction extends Reader {
    /**
     * Returns a reader of a key range at an earlier timestamp. Its reads never cause a conflict.
     *
     * @throws dev.hedgerow.kernel.HedgerowException INVALID_REQUEST if {@code at} is after {@link
     *     #stamp()}, HISTORY_GONE if the timestamp is no longer readable
     */
    Reader asOf(KeyRange keys, CommitTimestamp at);

    /** Returns a reader of all keys at an earlier timestamp. */
    default Reader asOf(CommitTimestamp at) {
        return asOf(KeyRange.ALL, at);
    }

    /** Returns a reader that sees this transaction's writes, but adds nothing to its read set. */
    Reader snapshot();

    void put(Key key, byte[] value);

    default void put(Key key, Tuple value) {
        put(key, value.encode());
    }

    /**
     * Writes a key or value with a {@link Tuple#COMMIT_STAMP}. This blind write causes no conflict.
     */
    void putVersionstamped(Subspace subspace, Tuple key, Tuple value);

    void delete(Key key);

    /**
     * Deletes a key, and discards its versions after a timestamp, regardless of retention and
     * protections. Garbage collection removes them once no snapshot of all keys from before this
     * commit is open, and refuses such snapshots from then on. A snapshot of a range does not keep
     * them, so the caller must make sure that no later reader asks for the key at those timestamps.
     *
     * @param keptUpTo ZERO to discard all versions
     */
    void discard(Key key, CommitTimestamp keptUpTo);

    /**
     * Writes a range tombstone, which discards all versions of the keys that extend a prefix. Each
     * replica removes them together, once it has no older snapshot of all keys.
     *
     * <p>Reads do not look for range tombstones, and can find the keys until then. So the caller
     * must have made them unreachable, and must never write them again.
     */
    default void discardBelow(Key prefix) {
        discard(prefix, StorageFormat.RANGE_TOMBSTONE);
    }

    /** Deletes all entries of the range. The range counts as read. */
    void deleteRange(KeyRange range);

    /**
     * Removes all versions of a key that were committed up to a timestamp, so that no snapshot sees
     * them any more. The key counts as written. The transaction does not see the change, and cannot
     * also write the key. See {@link Store.Versions}.
     */
    void erase(Key key, CommitTimestamp upTo);

    /**
     * Replaces a version, if it still exists, for all snapshots that see it. The restrictions of
     * {@link #erase} apply.
     *
     * @param next the key and timestamp of the version with its new value
     */
    void rewrite(Store.Version next);

    /** Adds to a counter, which is a value of eight bytes. A missing counter counts as zero. */
    void add(Key key, long delta);

    /**
     * Adds to a counter up to a limit. If the sum would exceed the limit, the function runs again,
     * as after a conflict. The function must check the counter itself, in {@link #snapshot()}, or
     * it is retried until its attempts are used up.
     */
    void add(Key key, long delta, long limit);

    /** Raises a counter to at least this value. A missing counter gets the value. */
    void max(Key key, long value);

    /** Lowers a counter to at most this value. A missing counter gets the value. */
    void min(Key key, long value);

    /** Adds the range to the read set: the commit fails if another transaction changes it. */
    void addReadConflict(KeyRange range);

    /** Adds the key to the read set: the commit fails if another transaction changes it. */
    void addReadConflict(Key key);

    /** Adds the key to the write set, so that concurrent transactions that have read it fail. */
    void addWriteConflict(Key key);

    /**
     * Keeps a key range readable at a timestamp, from this commit until {@link #unprotect}, for
     * example the fork point of a branch, a tag or a backup. Timestamps between this one and the
     * horizon are not protected. A name protects one timestamp; a later call replaces it.
     *
     * @param name a key of the caller, for example that of the branch; nothing is stored there
     * @throws dev.hedgerow.kernel.HedgerowException HISTORY_GONE if the timestamp is no longer
     *     readable, INVALID_REQUEST if it is after {@link #stamp()}
     */
    void protect(Key name, KeyRange keys, CommitTimestamp at);

    /** Ends the protection with this name, if there is one. */
    void unprotect(Key name);

    /** Ends all protections with names in the range. */
    void unprotect(KeyRange names);

    /**
     * Makes the rows of a finished load visible with this commit. Its ranges count as written.
     *
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE if the load is not finished or is
     *     closed
     */
    void publish(BulkLoad load);

    /** Sets the result that a repeated request with the same idempotency token gets. */
    void setIdempotentResult(byte[] receipt);

    Deadline deadline();

    /**
     * Whether this attempt is known to see everything that was acknowledged before it began. The
     * first attempt {@linkplain TransactionOptions#withCheckedReads with checked reads} can be
     * older.
     */
    default boolean isCurrent() {
        return false;
    }

    /** The value of a counter entry. */
    static long counter(Entry entry) {
        return ByteBuffer.wrap(entry.value()).getLong();
    }
}
