package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.jdbc.Dialect;
import dev.hedgerow.connectors.jdbc.SqlSession;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The publication of a slot.
 *
 * @param name safe as an identifier
 * @param isOurs false if the database's owner maintains it
 */
record Publication(String name, boolean isOurs) {
    /** From this version on, a replica identity must not have an unpublished generated column. */
    static final int GENERATED_COLUMNS_VERSION = 18;

    /** Row filters and column lists came with version 15, so they are read through JSON. */
    private static final String FULLY_PUBLISHED =
            """
            SELECT schemaname || '.' || tablename FROM pg_publication_tables t JOIN pg_publication p USING (pubname)
            WHERE pubname = ? AND pubinsert AND pubupdate AND pubdelete AND pubtruncate AND NOT EXISTS (
              SELECT FROM pg_publication_rel r JOIN pg_class c ON c.oid = prrelid JOIN pg_namespace n ON n.oid = relnamespace
              WHERE prpubid = p.oid AND nspname = schemaname AND relname = tablename
                AND coalesce(to_jsonb(r) ->> 'prqual', to_jsonb(r) ->> 'prattrs') IS NOT NULL)
            """;

    /** What a publication needs after {@code WITH}. */
    static String options(SqlSession session) {
        return session.majorVersion() >= GENERATED_COLUMNS_VERSION
                ? "(publish_via_partition_root, publish_generated_columns = stored)"
                : "(publish_via_partition_root)";
    }

    /** The tables of which it has all rows, columns and operations. */
    Set<String> fullyPublished(SqlSession session) {
        return Set.copyOf(session.query(FULLY_PUBLISHED, row -> row.getString(1), name));
    }

    boolean hasStoredColumns(SqlSession session) {
        return !session.query(
                        "SELECT FROM pg_publication p WHERE pubname = ? AND to_jsonb(p) ->> 'pubgencols' = 's'",
                        _ -> true,
                        name)
                .isEmpty();
    }

    /** The tables that we have added, with their names as SQL. */
    Map<String, String> added(SqlSession session) {
        if (!isOurs) {
            return Map.of();
        }
        return session
                .query(
                        """
                        SELECT nspname || '.' || relname, format('%I.%I', nspname, relname)
                        FROM pg_publication p JOIN pg_publication_rel ON prpubid = p.oid
                          JOIN pg_class c ON c.oid = prrelid JOIN pg_namespace n ON n.oid = relnamespace
                        WHERE pubname = ?
                        """,
                        row -> Map.entry(row.getString(1), row.getString(2)), name)
                .stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first));
    }

    /** Creates it if it is missing, and adds the tables that it lacks. */
    void add(SqlSession session, List<Dialect.Relation> relations) {
        if (session.query("SELECT FROM pg_publication WHERE pubname = ?", _ -> true, name)
                .isEmpty()) {
            session.execute("CREATE PUBLICATION %s WITH %s".formatted(name, options(session)));
        } else if (session.majorVersion() >= GENERATED_COLUMNS_VERSION
                && !hasStoredColumns(session)) {
            session.execute("ALTER PUBLICATION %s SET %s".formatted(name, options(session)));
        }
        Set<String> published = added(session).keySet();
        relations.stream()
                .filter(each -> !published.contains(each.name()))
                .forEach(each ->
                        session.execute(
                                "ALTER PUBLICATION %s ADD TABLE %s".formatted(name, each.sql())));
    }

    /**
     * The tables that we have added and that DDL has since changed so that the database rejects
     * their updates and deletes while they are published.
     */
    Set<String> tablesWithFailingWrites(SqlSession session) {
        boolean hasStoredColumns = hasStoredColumns(session);
        return ReplicaIdentity.read(session, added(session).keySet()).stream()
                .filter(each -> each.whyWritesFail(hasStoredColumns).isPresent())
                .map(ReplicaIdentity::table)
                .collect(Collectors.toSet());
    }

    void drop(SqlSession session, String sql) {
        session.execute("ALTER PUBLICATION %s DROP TABLE ONLY %s".formatted(name, sql));
    }
}
