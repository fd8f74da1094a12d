package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.commit.IdempotencyTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Copies scopes between stores with their timestamps. Every change is part of the caller's
 * transaction, so it goes through the log, and the caller can fence it with a row of its own.
 *
 * <p>An extent is open, <em>sealed</em> (writes fail with MOVED), or <em>hidden</em> (reads too).
 * Only a hidden extent can be imported into and dropped.
 */
public interface Transfers {
    /**
     * The keys of one object, in disjoint ranges.
     *
     * @param scope is copied with all versions, and with the idempotency tokens whose home it
     *     contains
     * @param rows are copied with their newest versions only
     * @param guarded are not copied, but are sealed too
     */
    record Extent(KeyRange scope, List<KeyRange> rows, List<KeyRange> guarded) {
        /** All ranges that are copied. */
        public List<KeyRange> ranges() {
            var all = new ArrayList<>(List.of(scope, IdempotencyTokens.withHomeIn(scope)));
            all.addAll(rows);
            return all;
        }
    }

    /** Reads extents in passes while they are written. Not thread-safe. */
    interface Export extends AutoCloseable {
        /**
         * Produces the versions that were acknowledged before the call and were in no earlier pass,
         * in pages of about a MiB with a checksum. Later passes cost as much as the changes, unless
         * these are a bulk load or very many.
         *
         * @return the bytes of the pages
         * @throws HedgerowException TRANSACTION_CONFLICT if an erasure has changed old versions
         */
        long pass(Consumer<byte[]> pages);

        @Override
        void close();
    }

    Export export(List<Extent> extents);

    /**
     * Rejects all later commits in the extent, and signals its watches. The transaction fails with
     * LOCKED during a bulk load there.
     */
    void seal(Transaction tx, Extent extent);

    void unseal(Transaction tx, Extent extent);

    /** Whether a scope is hidden as of this server's last applied entry. The call reads no row. */
    boolean isHidden(KeyRange scope);

    /**
     * Whether a scope was sealed or hidden after the timestamp of an open snapshot. If so, {@link
     * Store.Versions#scan} may have missed versions.
     */
    boolean wasFenced(KeyRange scope, CommitTimestamp since);

    /**
     * Rejects reads and writes, ends the protections, and stops garbage collection in the scope.
     */
    void hide(Transaction tx, Extent extent);

    /**
     * Encodes retention, horizon and protections for {@link #open}. Call it after the last pass.
     */
    byte[] history(Reader reader, Extent extent);

    /**
     * Stores a page in hidden extents. Pages must come in their order.
     *
     * @param guard joins the transaction; nothing is stored if it returns false
     * @throws HedgerowException CORRUPT for a wrong checksum, or a key outside of the extents
     */
    void store(List<Extent> extents, byte[] page, Predicate<Transaction> guard);

    /** Makes the timestamps of all later snapshots and commits greater than {@code floor}. */
    void raise(CommitTimestamp floor);

    /** Opens a hidden extent after an import. */
    void open(Transaction tx, Extent extent, byte[] history);

    /** Prepares the removal of all versions of a hidden extent, without tombstones. */
    Drop drop(Extent extent);

    /** A removal in many transactions. Not thread-safe. */
    interface Drop {
        /**
         * Removes the versions, and resumes after the last transaction of an earlier call. A new
         * scan would have to step over RocksDB's tombstones of all earlier transactions.
         *
         * @param guard joins each transaction, and throws to stop
         */
        void run(Consumer<Transaction> guard);
    }

    /** Removes the last metadata of a dropped extent, so that its keys can be used again. */
    void forget(Transaction tx, Extent extent);
}
