package dev.hedgerow.connectors;

import dev.hedgerow.schema.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The committed transactions of a database in commit order. Not thread-safe. */
public interface ChangeLog extends AutoCloseable {
    /** A transaction that needs more memory has no changes, and invalidates its tables instead. */
    long TRANSACTION_BYTES_MAX = 16 << 20;

    /** A cell that the log does not repeat. */
    enum Cell {
        UNCHANGED
    }

    /**
     * A changed row, as cells by column. An absent cell is null.
     *
     * @param layout the {@link Layout#columns} of the table at that time
     * @param before at least the old key, if the row was deleted or got another one
     * @param after empty if it was deleted
     * @param isInsert whether the row is certainly new
     */
    record Change(
            String table,
            String layout,
            Optional<Map<String, @Nullable Object>> before,
            Optional<Map<String, @Nullable Object>> after,
            boolean isInsert) {
        /** This change as a deletion, for the tenant that the row has left. */
        public Change asDeletion() {
            return new Change(table, layout, before, Optional.empty(), false);
        }

        public Change asInsertion() {
            return new Change(table, layout, Optional.empty(), after, isInsert);
        }
    }

    /**
     * @param commit its position
     * @param time of its commit, which distinguishes it from another transaction at the same
     *     position after a restore; 0 if positions are never reused
     * @param invalidated tables that only a new snapshot can bring up to date, with the reason
     * @param bytes about its size in memory
     */
    record Entry(
            long commit,
            long time,
            List<Change> changes,
            Map<String, String> invalidated,
            long bytes) {}

    /**
     * Fingerprints of a table's definition.
     *
     * @param columns what the log itself says about it
     * @param catalog what only the catalog says
     * @param id changes when it is dropped and created again, as by the restore of a dump
     */
    record Layout(String columns, String catalog, Optional<Long> id) {}

    /**
     * The server that has a log.
     *
     * @param database stays the same in physical copies and standbys
     * @param timeline changes when a standby or a recovered backup begins to accept writes
     * @param started changes with each start, and so with every restore
     */
    record Identity(String database, long timeline, long started) {}

    /** Where a log continues a snapshot. */
    record Start(long position, Identity server, Map<String, Layout> layouts) {}

    /**
     * @param head the position after the newest commit
     * @param oldest the state at an earlier position cannot be continued
     * @param retainedBytes of the log that the database keeps for this reader
     */
    record Extent(long oldest, long head, long retainedBytes) {}

    /** Empty if the log is lost. */
    Optional<Extent> extent();

    /** Settings of the database that endanger it while it has this reader. */
    List<String> warnings();

    /**
     * Returns the current layouts of these tables, if they exist, and of all others that are logged
     * for this reader. It also stops logging a table whose writes would fail otherwise. Call it
     * before {@link #seek}, and every few seconds.
     */
    Map<String, Layout> inspect(Set<String> tables);

    /** Stops logging tables. False if one is locked, so that the call must be repeated. */
    boolean withdraw(Set<String> tables);

    /** Continues with the transactions from this position on. */
    Identity seek(long position);

    /**
     * The next transaction; empty if none is complete after about this time. Fails with
     * INVALID_REQUEST if the database cannot decode it.
     */
    Optional<Entry> poll(Duration wait);

    /** Every transaction before this position was returned. */
    long position();

    /**
     * Lets the database discard its log before a position, which must not be before its {@link
     * Extent}.
     */
    void release(long position);

    /** The raw value of a cell, for a property of this type. */
    @Nullable Object value(ValueType type, Object cell);

    @Override
    void close();
}
