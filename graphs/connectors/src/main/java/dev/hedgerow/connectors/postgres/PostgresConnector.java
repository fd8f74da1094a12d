package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.jdbc.Dialect;
import dev.hedgerow.connectors.jdbc.JdbcDatabase;
import dev.hedgerow.connectors.jdbc.SqlSession;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Violation;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maintains the publication and the replication slot, which have the same name unless the address
 * names a publication.
 */
public final class PostgresConnector implements Connector.Followable {
    static final Duration CATALOG_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(10);

    private final PostgresServer server;
    private final Environment environment;

    public PostgresConnector(PostgresServer server, Environment environment) {
        this.server = server;
        this.environment = environment;
    }

    @Override
    public Database open() {
        SqlSession session = begin();
        return session.handTo(_ -> new JdbcDatabase(session, new PostgresDialect()));
    }

    private SqlSession begin() {
        SqlSession session = server.connect(QUERY_TIMEOUT);
        return session.handTo(connection -> {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
            return session;
        });
    }

    @Override
    public List<Violation> obstacles(List<TableMap> tables, Optional<Database.Tenant> tenant) {
        try (SqlSession session = server.connect(CATALOG_TIMEOUT)) {
            List<Violation> found =
                    new Prerequisites(session, tenant, server.ownersPublication())
                            .obstacles(tables);
            if (found.isEmpty()) {
                // only the server knows every way to have the right to replicate
                server.replicate(_ -> {}).close();
            }
            return found;
        }
    }

    @Override
    public SourcePlan trace(List<TableMap> tables, Optional<Database.Tenant> tenant) {
        var mapping = new MappedTables(tables);
        if (mapping.queries().isEmpty()) {
            return SourcePlan.of(tables);
        }
        try (SqlSession session = begin()) {
            return new QueryReads(session, mapping, tenant).plan();
        }
    }

    @Override
    public List<String> warnings() {
        try (SqlSession session = server.connect(CATALOG_TIMEOUT)) {
            return new ReplicationCatalog(session).warnings();
        }
    }

    /**
     * A temporary slot exports the state at exactly one LSN. The shared slot is older, so it has
     * everything after it.
     */
    @Override
    public Snapshot snapshot(String slot, List<TableMap> tables, Optional<Database.Tenant> tenant) {
        record Exported(long position, String name) {}
        Set<String> names = new MappedTables(tables).watched();
        try (SqlSession exporter = server.replicate(_ -> {})) {
            ChangeLog.Identity identity = new ReplicationCatalog(exporter).identity();
            String temporary =
                    "hedgerow_snapshot_" + new Ids(environment).body().toLowerCase(Locale.ROOT);
            Exported exported =
                    exporter.query(
                                    "CREATE_REPLICATION_SLOT "
                                            + temporary
                                            + " TEMPORARY LOGICAL pgoutput EXPORT_SNAPSHOT",
                                    row ->
                                            new Exported(
                                                    ReplicationCatalog.lsn(row.getString(2)),
                                                    row.getString(3)))
                            .getFirst();
            SqlSession session = begin();
            return session.handTo(_ -> {
                session.execute("SET TRANSACTION SNAPSHOT '" + exported.name() + "'");
                // the log has all rows, so a policy that hides some must be an error
                session.execute("SET row_security = off");
                new ReplicationCatalog(session)
                        .lockUnchanged(
                                relations(session, names).stream()
                                        .map(Dialect.Relation::sql)
                                        .toList());
                Publication publication = server.publication(slot);

                // the follower notices only DDL that is newer than the snapshot
                if (!new Prerequisites(session, tenant, Optional.of(publication))
                        .obstacles(tables)
                        .isEmpty()) {
                    throw HedgerowException.of(
                            Failure.TRANSACTION_CONFLICT,
                            "The tables or their publication were altered while the snapshot began; a new snapshot will be taken");
                }
                return new Snapshot(
                        new JdbcDatabase(session, new PostgresDialect()),
                        new ChangeLog.Start(
                                exported.position(),
                                identity,
                                TableLayouts.read(session, publication.name(), names).byTable()));
            });
        }
    }

    private static List<Dialect.Relation> relations(SqlSession session, Set<String> names) {
        return new PostgresDialect()
                .tables(session).stream().filter(each -> names.contains(each.name())).toList();
    }

    /**
     * The publication must be older than the snapshot, because the log is decoded with the catalog
     * of its time.
     */
    @Override
    public void prepare(String slot, List<TableMap> tables, Runnable beforeNewSlot) {
        try (SqlSession session = server.connect(CATALOG_TIMEOUT)) {
            var _ = session.query("SELECT pg_advisory_lock(hashtext(?))", _ -> true, slot);
            var catalog = new ReplicationCatalog(session);
            Publication publication = server.publication(slot);
            boolean isLost = catalog.extent(slot).isEmpty();
            if (isLost) {
                beforeNewSlot.run();
                dropSlot(session, slot);
            }
            if (publication.isOurs()) {
                publication.add(session, relations(session, new MappedTables(tables).watched()));
            }
            if (isLost) {
                var _ =
                        session.query(
                                "SELECT pg_create_logical_replication_slot(?, 'pgoutput')",
                                _ -> true,
                                slot);
            }
        }
    }

    private static void dropSlot(SqlSession session, String slot) {
        new ReplicationCatalog(session).evictReader(slot);
        var _ =
                session.query(
                        "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = ?",
                        _ -> true,
                        slot);
    }

    @Override
    public Map<String, ChangeLog.Layout> layouts(String slot, Set<String> tables) {
        try (SqlSession session = server.connect(CATALOG_TIMEOUT)) {
            return TableLayouts.read(session, server.publication(slot).name(), tables).byTable();
        }
    }

    @Override
    public ChangeLog log(String slot) {
        return new ReplicationStream(server, slot, environment.clock());
    }

    @Override
    public void drop(String slot) {
        try (SqlSession session = server.connect(CATALOG_TIMEOUT)) {
            var _ = session.query("SELECT pg_advisory_lock(hashtext(?))", _ -> true, slot);
            dropSlot(session, slot);
            session.execute("DROP PUBLICATION IF EXISTS " + slot);
        }
    }
}
