package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.jdbc.SqlSession;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.postgresql.replication.LogSequenceNumber;
import tools.jackson.databind.json.JsonMapper;

/** What the system catalogs say about the server and its slots. */
record ReplicationCatalog(SqlSession session) {
    /**
     * For {@code WITH RECURSIVE}: the tables and views that a {@link #json} parameter names, and
     * each with its partitions and inheriting tables. {@code pg_partition_tree} would wait for
     * their locks.
     */
    static final String PARTS =
            """
            roots AS (
              SELECT c.*, nspname || '.' || relname AS name FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
              WHERE relkind IN ('r', 'p', 'v') AND nspname || '.' || relname IN (SELECT jsonb_array_elements_text(?::jsonb))),
            parts(root, id, attached) AS (
              SELECT oid, oid, '' FROM roots
              UNION ALL SELECT root, inhrelid, i.xmin::text FROM parts JOIN pg_inherits i ON inhparent = id)
            """;

    static String json(Collection<String> tables) {
        return JsonMapper.shared().writeValueAsString(tables);
    }

    static long lsn(String text) {
        return LogSequenceNumber.valueOf(text).asLong();
    }

    /** Empty if the slot is missing or invalidated, or belongs to a database that had this name. */
    Optional<ChangeLog.Extent> extent(String slot) {
        return session
                .query(
                        """
                        SELECT confirmed_flush_lsn, pg_current_wal_flush_lsn(), pg_current_wal_lsn() - restart_lsn FROM pg_replication_slots
                        WHERE slot_name = ? AND database = current_database() AND wal_status <> 'lost' AND confirmed_flush_lsn IS NOT NULL
                        """,
                        row ->
                                new ChangeLog.Extent(
                                        lsn(row.getString(1)),
                                        lsn(row.getString(2)),
                                        row.getLong(3)),
                        slot)
                .stream()
                .findFirst();
    }

    /**
     * The connection of a server that was cut off would hold the slot until {@code
     * wal_sender_timeout}.
     */
    void evictReader(String slot) {
        var _ =
                session.query(
                        "SELECT pg_terminate_backend(active_pid, 5000) FROM pg_replication_slots WHERE slot_name = ? AND active",
                        _ -> true,
                        slot);
    }

    /** When the server has started, in microseconds. */
    long started() {
        return session.query(
                        "SELECT (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::int8",
                        row -> row.getLong(1))
                .getFirst();
    }

    /** Needs a replication connection. */
    ChangeLog.Identity identity() {
        long started = started();
        String database =
                session.query(
                                "SELECT oid FROM pg_database WHERE datname = current_database()",
                                row -> row.getString(1))
                        .getFirst();
        return session.query(
                        "IDENTIFY_SYSTEM",
                        row ->
                                new ChangeLog.Identity(
                                        row.getString(1) + "/" + database, row.getLong(2), started))
                .getFirst();
    }

    /** Whether {@code synchronous_standby_names} matches our connection, by name or by wildcard. */
    boolean countsUsAsStandby() {
        return !session.query(
                        "SELECT WHERE current_setting('synchronous_standby_names') ~* '[*]|hedgerow'",
                        _ -> true)
                .isEmpty();
    }

    List<String> warnings() {
        return session.query(
                "SELECT WHERE current_setting('max_slot_wal_keep_size') = '-1'",
                _ ->
                        "max_slot_wal_keep_size is not set in the database, so its log can fill its disk while Hedgerow is stopped: set it to a size that the disk can spare, such as with ALTER SYSTEM SET max_slot_wal_keep_size = '10GB' and SELECT pg_reload_conf()");
    }

    /**
     * {@code TRUNCATE} and rewrites are not MVCC-safe: after one, a table is empty for an older
     * snapshot.
     */
    void lockUnchanged(List<String> relations) {
        relations.forEach(each -> session.execute("SELECT FROM " + each + " LIMIT 0"));
        List<String> rewritten =
                session.query(
                        """
                        SELECT relname FROM pg_class c JOIN pg_locks ON relation = c.oid AND pid = pg_backend_pid()
                        WHERE relkind = 'r' AND relfilenode NOT IN (0, pg_relation_filenode(c.oid))
                        """,
                        row -> row.getString(1));
        if (!rewritten.isEmpty()) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "The tables %s were rewritten after the snapshot; a new snapshot will be taken"
                            .formatted(rewritten));
        }
    }
}
