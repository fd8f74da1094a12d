package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.jdbc.SqlSession;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.postgresql.replication.LogSequenceNumber;

/** What the system catalogs say about slots, publications and replica identities. */
record ReplicationCatalog(SqlSession session) {
    /**
     * The first fingerprint equals that of a Relation message. The second has what changes rows
     * without a message: a rewrite, a column that was dropped and added, a partition, a time
     * outside of the publication, and the label of an enum.
     */
    private static final String LAYOUTS =
            """
            SELECT t.schemaname || '.' || t.tablename,
              c.oid || ' ' || c.relreplident::text || (
                SELECT string_agg(format(' %s:%s:%s', attname, atttypid, atttypmod), '' ORDER BY attnum) FROM pg_attribute
                WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''),
              md5(concat_ws(' ', c.relnatts, c.relfilenode, p.oid, p.xmin, to_jsonb(t),
                (SELECT oid FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = c.oid),
                (SELECT indkey FROM pg_index WHERE indrelid = c.oid AND indisprimary),
                (SELECT array_agg(k.relfilenode || k.relreplident::text ORDER BY k.oid) FROM pg_partition_tree(c.oid) JOIN pg_class k ON k.oid = relid),
                (SELECT array_agg(enumlabel ORDER BY e.oid) FROM pg_attribute JOIN pg_enum e ON enumtypid = atttypid WHERE attrelid = c.oid)))
            FROM pg_publication_tables t JOIN pg_publication p USING (pubname)
              JOIN pg_namespace n ON n.nspname = t.schemaname JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.tablename
            WHERE t.pubname = ?
            """;

    private static final String IDENTITY =
            """
            SELECT (SELECT string_agg(DISTINCT k.relreplident::text, '') FROM pg_class k
                    WHERE k.oid = c.oid OR k.oid IN (SELECT relid FROM pg_partition_tree(c.oid))),
              ARRAY(SELECT attname::text FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
                    WHERE conrelid = c.oid AND contype = 'p' AND NOT condeferrable),
              ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> ''),
              relpersistence = 'p', pg_has_role(relowner, 'USAGE') AND has_database_privilege(current_database(), 'CREATE')
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname || '.' || relname = ?
            """;

    /** Row filters and column lists came with version 15, so they are read through JSON. */
    private static final String FULLY_PUBLISHED =
            """
            SELECT schemaname || '.' || tablename FROM pg_publication_tables t JOIN pg_publication p USING (pubname)
            WHERE pubname = ? AND pubinsert AND pubupdate AND pubdelete AND pubtruncate AND NOT EXISTS (
              SELECT FROM pg_publication_rel r JOIN pg_class c ON c.oid = prrelid WHERE prpubid = p.oid AND relname = tablename
                AND coalesce(to_jsonb(r) ->> 'prqual', to_jsonb(r) ->> 'prattrs') IS NOT NULL)
            """;

    static long lsn(String text) {
        return LogSequenceNumber.valueOf(text).asLong();
    }

    /** Empty if the slot is missing or invalidated, or has no publication to decode with. */
    Optional<ChangeLog.Extent> extent(String slot, String publication) {
        return session
                .query(
                        """
                        SELECT confirmed_flush_lsn, pg_current_wal_flush_lsn(), pg_current_wal_lsn() - restart_lsn FROM pg_replication_slots
                        WHERE slot_name = ? AND wal_status <> 'lost' AND confirmed_flush_lsn IS NOT NULL
                          AND EXISTS (SELECT FROM pg_publication WHERE pubname = ?)
                        """,
                        row ->
                                new ChangeLog.Extent(
                                        lsn(row.getString(1)),
                                        lsn(row.getString(2)),
                                        row.getLong(3)),
                        slot,
                        publication)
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

    Map<String, ChangeLog.Layout> layouts(String publication) {
        return session
                .query(
                        LAYOUTS,
                        row ->
                                Map.entry(
                                        row.getString(1),
                                        new ChangeLog.Layout(
                                                PgOutput.fingerprint(
                                                        String.valueOf(row.getString(2))),
                                                row.getString(3))),
                        publication)
                .stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first));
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

    List<Violation> obstacles(
            List<TableMap> tables, Optional<Database.Tenant> tenant, Optional<String> publication) {
        if (session.query(
                        "SELECT WHERE current_setting('wal_level') = 'logical' AND NOT pg_is_in_recovery()",
                        _ -> true)
                .isEmpty()) {
            return List.of(
                    new Violation(
                            "the server",
                            "it must be a primary with wal_level = logical",
                            "set that and restart it, or use the mode 'refresh'"));
        }
        Optional<List<String>> published =
                publication.map(
                        name -> session.query(FULLY_PUBLISHED, row -> row.getString(1), name));
        var found = new ArrayList<Violation>();
        for (TableMap table : tables) {
            List<Optional<String>> problems =
                    table.query().isPresent()
                            ? List.of(
                                    Optional.of(
                                            "a query cannot be followed through the replication log"))
                            : session.query(
                                    IDENTITY,
                                    row -> obstacle(row, table, tenant, published),
                                    table.table());
            problems.stream()
                    .flatMap(Optional::stream)
                    .forEach(each ->
                            found.add(
                                    new Violation(
                                            table.table(),
                                            each,
                                            "the mode 'refresh' does not need this")));
        }
        return found;
    }

    /**
     * A published table without a replica identity would reject the updates of its own application.
     */
    private static Optional<String> obstacle(
            ResultSet row,
            TableMap table,
            Optional<Database.Tenant> tenant,
            Optional<List<String>> published)
            throws SQLException {
        String identity = row.getString(1);
        if (!Set.of((Object[]) row.getArray(2).getArray()).equals(Set.<Object>copyOf(table.key()))
                || !identity.matches("[df]")
                || !row.getBoolean(4)) {
            return Optional.of(
                    "a followed table must be logged, have REPLICA IDENTITY DEFAULT or FULL (as must its partitions), and use a non-deferrable primary key as its key");
        }
        for (String column : (String[]) row.getArray(3).getArray()) {
            if (table.column(column).flatMap(TableMap.Column::property).isPresent()
                    || tenant.filter(each -> each.column().equals(column)).isPresent()) {
                return Optional.of(
                        "the replication log lacks the generated column %s: remove it from the mapping"
                                .formatted(column));
            }
        }
        if (identity.equals("d")
                && tenant.map(Database.Tenant::column)
                        .filter(each ->
                                table.column(each).isPresent() && !table.key().contains(each))
                        .isPresent()) {
            return Optional.of(
                    "the replication log does not name the tenant of a deleted row: run ALTER TABLE %s REPLICA IDENTITY FULL"
                            .formatted(table.table()));
        }
        if (published.isPresent()) {
            return published.get().contains(table.table())
                    ? Optional.empty()
                    : Optional.of(
                            "the publication must include this table, with all its rows, columns and operations");
        }
        return row.getBoolean(5)
                ? Optional.empty()
                : Optional.of(
                        "the user may not publish it: let its owner CREATE PUBLICATION NAME FOR TABLE … WITH (publish_via_partition_root), and add ?publication=NAME to the address");
    }
}
