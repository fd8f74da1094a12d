package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.jdbc.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The columns that the log has of an updated or deleted row ("Replica Identity" in PostgreSQL's
 * manual). Each partition has its own, which it does not inherit from its table.
 *
 * @param table the followed table, also for a partition
 * @param sql names the table or partition that stores the rows
 * @param columns all for {@code FULL}; none if it has no identity
 * @param stored the stored generated columns, where a publication must account for them
 * @param virtual likewise, the virtual ones
 * @param listedBy publications that have a column list or a row filter for it, which must agree
 *     with its identity
 * @param index a name for an index of it, as SQL
 */
record ReplicaIdentity(
        String table,
        String sql,
        boolean isLogged,
        List<String> columns,
        List<String> stored,
        List<String> virtual,
        List<String> listedBy,
        String index) {
    private static String query(SqlSession session) {
        return """
        WITH RECURSIVE %s
        SELECT r.name, format('%%I.%%I', nspname, k.relname), k.relkind = 'r' AND k.relpersistence = 'p',
          ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = k.oid AND attnum > 0 AND NOT attisdropped
            AND (k.relreplident = 'f' OR EXISTS (
              SELECT FROM pg_index WHERE indrelid = k.oid AND indisvalid AND indimmediate
                AND attnum = ANY ((indkey::int2[])[0:indnkeyatts - 1])
                AND CASE k.relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END))),
          ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = k.oid AND attgenerated = 's' AND %2$s),
          ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = k.oid AND attgenerated = 'v'),
          ARRAY(SELECT pubname::text FROM pg_publication p JOIN pg_publication_rel m ON prpubid = p.oid
            WHERE prrelid IN (SELECT k.oid UNION SELECT relid FROM pg_partition_ancestors(k.oid))
              AND coalesce(to_jsonb(m) ->> 'prattrs', to_jsonb(m) ->> 'prqual') IS NOT NULL),
          quote_ident(left(k.relname, 40) || '_replica_identity')
        FROM roots r JOIN parts ON root = r.oid JOIN pg_class k ON k.oid = id JOIN pg_namespace n ON n.oid = k.relnamespace
        WHERE k.relkind NOT IN ('p', 'v') AND (k.oid = r.oid OR k.relispartition) ORDER BY 1, 2
        """
                .formatted(
                        ReplicationCatalog.PARTS,
                        session.majorVersion() >= Publication.GENERATED_COLUMNS_VERSION);
    }

    static List<ReplicaIdentity> read(SqlSession session, Collection<String> tables) {
        return session.query(
                query(session),
                row ->
                        new ReplicaIdentity(
                                row.getString(1),
                                row.getString(2),
                                row.getBoolean(3),
                                names(row, 4),
                                names(row, 5),
                                names(row, 6),
                                names(row, 7),
                                row.getString(8)),
                ReplicationCatalog.json(tables));
    }

    static List<String> names(ResultSet row, int column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    /**
     * Why the database rejects its updates and deletes while it is published.
     *
     * @param hasStoredColumns whether the publication has the stored generated columns
     */
    Optional<String> whyWritesFail(boolean hasStoredColumns) {
        if (isLogged && columns.isEmpty()) {
            return Optional.of("has no replica identity");
        }
        return columns.stream()
                .filter(each ->
                        virtual.contains(each) || (stored.contains(each) && !hasStoredColumns))
                .findFirst()
                .map(each ->
                        "has the unpublished generated column %s in its replica identity"
                                .formatted(each));
    }
}
