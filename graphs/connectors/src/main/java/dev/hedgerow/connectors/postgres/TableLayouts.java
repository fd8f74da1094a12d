package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.jdbc.SqlSession;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Fingerprints of everything in the catalog that changes the rows of a table without a message in
 * the log. The query takes no lock on the tables.
 *
 * @param partitions of all the tables, as {@link PgOutput#partition} names them
 */
record TableLayouts(
        Map<String, ChangeLog.Layout> byTable, Map<Integer, String> byOid, Set<String> partitions) {
    static final TableLayouts NONE = new TableLayouts(Map.of(), Map.of(), Set.of());

    /**
     * The first fingerprint equals that of a Relation message. The second covers rewrites, columns
     * that were dropped and added, primary and foreign keys, partitions and inheriting tables, the
     * query of a view, membership in the publication, and the enums and composite types at any
     * depth below a column. A change that is undone between two readings leaves another {@code
     * xmin} or {@code oid}.
     */
    private static String query(SqlSession session) {
        return """
        WITH RECURSIVE %s,
        types(root, id) AS (
          SELECT oid, reltype FROM roots
          UNION SELECT root, inside.id FROM types JOIN pg_type t ON t.oid = types.id, LATERAL (
            SELECT typbasetype UNION ALL SELECT typelem
            UNION ALL SELECT atttypid FROM pg_attribute WHERE attrelid = typrelid AND attnum > 0
            UNION ALL SELECT rngsubtype FROM pg_range WHERE t.oid IN (rngtypid, rngmultitypid)) inside(id)
          WHERE inside.id >= 16384),
        labels AS (
          SELECT root, string_agg(concat_ws(':', id,
              (SELECT array_agg(e.xmin || enumlabel ORDER BY e.oid) FROM pg_enum e WHERE enumtypid = id),
              (SELECT array_agg(atttypid ORDER BY attnum) FROM pg_attribute JOIN pg_type t ON attrelid = typrelid
               WHERE t.oid = id AND attnum > 0)), ' ' ORDER BY id) AS fingerprint
          FROM types GROUP BY root),
        files AS (
          SELECT root, array_agg(k.oid || ' ' || relreplident::text) AS partitions,
            string_agg(concat_ws(':', k.oid, attached, relfilenode, relreplident, relispartition,
              (SELECT oid FROM pg_constraint WHERE conrelid = k.oid AND contype = 'p'),
              (SELECT indexrelid || ':' || xmin FROM pg_index WHERE indrelid = k.oid AND indisreplident AND indisvalid)), ' ' ORDER BY k.oid) AS fingerprint
          FROM parts JOIN pg_class k ON k.oid = id GROUP BY root)
        SELECT c.name,
          c.oid || ' ' || c.relreplident::text || (
            SELECT string_agg(format(' %%s:%%s:%%s', attname, atttypid, atttypmod), '' ORDER BY attnum) FROM pg_attribute
            WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped
              AND attgenerated::text IN ('', to_jsonb(p) ->> 'pubgencols')),
          md5(concat_ws(' ', c.relnatts, files.fingerprint, labels.fingerprint, p.oid, p.xmin,
            (SELECT oid FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = c.oid),
            (SELECT string_agg(oid::text, ' ' ORDER BY oid) FROM pg_constraint WHERE conrelid = c.oid AND contype = 'f' AND convalidated AND conparentid = 0),
            (SELECT string_agg(xmin::text, ' ') FROM pg_rewrite WHERE ev_class = c.oid AND c.relkind = 'v'), %s)),
          files.partitions, c.oid
        FROM roots c JOIN files ON files.root = c.oid JOIN labels ON labels.root = c.oid
          LEFT JOIN pg_publication p ON pubname = ?
        """
                .formatted(
                        ReplicationCatalog.PARTS,
                        session.majorVersion() >= 15 ? SCHEMA_MEMBERSHIP : "NULL");
    }

    /** A table that leaves its schema and returns gets a new version of its row type. */
    private static final String SCHEMA_MEMBERSHIP =
            """
            (SELECT s.oid || ':' || t.xmin FROM pg_publication_namespace s, pg_type t
             WHERE pnpubid = p.oid AND pnnspid = c.relnamespace AND t.oid = c.reltype)
            """;

    /** Leaves out the tables that do not exist. */
    static TableLayouts read(SqlSession session, String publication, Collection<String> tables) {
        var byTable = new HashMap<String, ChangeLog.Layout>();
        var byOid = new HashMap<Integer, String>();
        var partitions = new HashSet<String>();
        var _ =
                session.query(
                        query(session),
                        row -> {
                            byTable.put(
                                    row.getString(1),
                                    new ChangeLog.Layout(
                                            PgOutput.fingerprint(String.valueOf(row.getString(2))),
                                            row.getString(3),
                                            Optional.of(row.getLong(5))));
                            byOid.put((int) row.getLong(5), row.getString(1));
                            return partitions.addAll(
                                    List.of((String[]) row.getArray(4).getArray()));
                        },
                        ReplicationCatalog.json(tables),
                        publication);
        return new TableLayouts(byTable, byOid, partitions);
    }
}
