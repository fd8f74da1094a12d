package dev.hedgerow.connectors;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.harness.AlsoOtherPostgres;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.Postgres;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Snapshots and the change log of a real PostgreSQL. Each test has a database of its own. */
@SystemTier
@AlsoOtherPostgres
@Timeout(120)
final class PostgresConnectorTest {
    private static final String ITEMS =
            "CREATE TABLE items (id int PRIMARY KEY, n text); INSERT INTO items VALUES (1, 'a')";
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private static Postgres postgres;

    /** Of the database, and of its slot. */
    private final String name = "d" + DATABASES.incrementAndGet();

    private Connector.Followable connector;
    private int newSlots;

    @BeforeAll
    static void startPostgres() throws IOException {
        postgres = Postgres.start();
    }

    @AfterAll
    static void stopPostgres() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void createDatabase() {
        postgres.sql("postgres", "CREATE DATABASE " + name);
        connector = connector(Postgres.PASSWORD);
    }

    @AfterEach
    void dropSlot() {
        connector.drop(name);
    }

    private Connector.Followable connector(String password) {
        return connector(postgres.address(name), password);
    }

    private static Connector.Followable connector(String address, String password) {
        var hosts = new AllowedHosts("source-hosts", List.of(postgres.host()));
        return (Connector.Followable)
                new Connectors(hosts::resolve, List.of(), List.of(), Environment.system())
                        .of(address, password);
    }

    private List<String> sql(String sql) {
        return postgres.sql(name, sql);
    }

    private List<TableMap> tables() {
        try (Database database = connector.open()) {
            return SourcePlan.propose(database, List.of()).orThrow().tables();
        }
    }

    private Connector.Followable.Snapshot snapshot() {
        connector.prepare(name, tables(), () -> newSlots++);
        return connector.snapshot(name, tables(), Optional.empty());
    }

    /** The log from now on. */
    private ChangeLog follow() {
        var snapshot = snapshot();
        snapshot.database().close();
        return logFrom(snapshot.start().position());
    }

    private ChangeLog logFrom(long position) {
        ChangeLog log = connector.log(name);
        log.inspect(Set.of());
        log.seek(position);
        return log;
    }

    /** Before version 15, PostgreSQL also sends transactions without published changes. */
    private static ChangeLog.Entry next(ChangeLog log) {
        while (true) {
            Optional<ChangeLog.Entry> entry =
                    log.poll(Duration.ofSeconds(1))
                            .filter(it -> !it.changes().isEmpty() || !it.invalidated().isEmpty());
            if (entry.isPresent()) {
                return entry.get();
            }
        }
    }

    private static List<String> changes(ChangeLog.Entry entry) {
        return entry.changes().stream()
                .map(change -> text(change.before()) + " to " + text(change.after()))
                .toList();
    }

    private static String text(Optional<Map<String, @Nullable Object>> row) {
        return row.map(cells -> new TreeMap<>(cells).values().toString()).orElse("none");
    }

    @Test
    void logContinuesItsSnapshotWithWholeCommittedTransactions() {
        sql(ITEMS);
        follow().close();
        sql("INSERT INTO items VALUES (2, 'b')");
        var snapshot = snapshot();
        sql("BEGIN; DELETE FROM items; ROLLBACK");
        sql(
                "INSERT INTO items VALUES (3, NULL); UPDATE items SET id = 4 WHERE id = 1; DELETE FROM items WHERE id = 2");

        try (Database database = snapshot.database();
                ChangeLog log = logFrom(snapshot.start().position())) {
            assertThat(Rows.of(database, tables()))
                    .containsExactly("Item{id=1, n=a}", "Item{id=2, n=b}");
            ChangeLog.Entry entry = next(log);
            assertThat(changes(entry))
                    .containsExactly(
                            "none to [3, null]", "[1, null] to [4, a]", "[2, null] to none");
            assertThat(entry.changes())
                    .extracting(ChangeLog.Change::layout)
                    .containsOnly(
                            requireNonNull(snapshot.start().layouts().get("public.items"))
                                    .columns());
        }
        assertThat(newSlots).isOne();
    }

    @Test
    void snapshotAndLogGiveTheSameValuesOfEveryType() {
        String insert =
                """
                INSERT INTO things VALUES (1, true, -9223372036854775808, 0.1, 12345678901234567890123.45, '2026-03-01 08:00:00.123456+02',
                  '2026-03-01 08:00', ARRAY['a,b', 'NULL', NULL, 'q"\\'], 'sad', '1 day', 'null', '\\x00ff')
                """;
        sql(
                """
                CREATE TYPE mood AS ENUM ('sad');
                CREATE TABLE things (id int PRIMARY KEY, a bool, b int8, c float8, d numeric(30,2), e timestamptz, f timestamp,
                  g text[], "h h" mood, i interval, j jsonb, k bytea)
                """);
        TableMap table = tables().getFirst();

        try (ChangeLog log = follow()) {
            sql(insert);
            Map<String, @Nullable Object> cells =
                    next(log).changes().getFirst().after().orElseThrow();
            Map<String, @Nullable Object> logged = new TableRows(table).values(cells, log::value);

            try (Database database = connector.open()) {
                assertThat(database.rows(table, Optional.empty()).next()).isEqualTo(logged);
            }
            assertThat(logged.remove("k")).isEqualTo(new Blob(new byte[] {0, -1}));
            assertThat(text(Optional.of(logged)))
                    .isEqualTo(
                            "[true, -9223372036854775808, 0.1, 12345678901234567890123.45, 2026-03-01 06:00:00.123456+00:00, "
                                    + "2026-03-01 08:00:00Z, [a,b, NULL, null, q\"\\], sad, P1D, 1, null]");
        }
    }

    @Test
    void largeValueThatAnUpdateLeavesIsUnchangedAndNotNull() {
        sql(
                """
                CREATE TABLE items (id int PRIMARY KEY, n int, text text); ALTER TABLE items ALTER text SET STORAGE EXTERNAL;
                INSERT INTO items VALUES (1, 1, repeat('x', 10000))
                """);

        try (ChangeLog log = follow()) {
            sql("UPDATE items SET n = 2");

            assertThat(changes(next(log))).containsExactly("none to [1, 2, UNCHANGED]");
        }
    }

    @Test
    void truncationAndLargeTransactionInvalidateTheirTable() {
        sql(ITEMS);

        try (ChangeLog log = follow()) {
            sql("TRUNCATE items");
            sql("INSERT INTO items SELECT i, repeat('x', 1 << 20) FROM generate_series(1, 17) i");
            sql("DELETE FROM items WHERE id = 1");

            assertThat(next(log).invalidated()).isEqualTo(Map.of("public.items", "was truncated"));
            ChangeLog.Entry large = next(log);
            assertThat(large.invalidated()).containsOnlyKeys("public.items");
            assertThat(large.changes().size()).isZero();
            assertThat(changes(next(log))).containsExactly("[1, null] to none");
        }
    }

    @Test
    void logIsRepeatedUntilItIsReleased() {
        sql(ITEMS);
        try (ChangeLog log = follow()) {
            long start = log.position();
            sql("UPDATE items SET n = 'b'");
            sql("UPDATE items SET n = 'c'");
            ChangeLog.Entry first = next(log);
            long between = log.position();
            ChangeLog.Entry second = next(log);

            log.seek(start);
            assertThat(List.of(next(log), next(log))).containsExactly(first, second);
            log.release(between);

            Eventually.holds(
                    () -> assertThat(log.extent().orElseThrow().oldest()).isEqualTo(between));
            log.seek(between);
            assertThat(next(log)).isEqualTo(second);
            assertThatThrownBy(() -> log.seek(start))
                    .hasMessageContaining("advanced the replication slot");
        }
    }

    @Test
    void layoutShowsARewriteThatTheLogDoesNot() {
        sql(ITEMS);

        try (ChangeLog log = follow()) {
            ChangeLog.Layout before = requireNonNull(log.inspect(Set.of()).get("public.items"));
            sql("ALTER TABLE items ALTER n TYPE text USING upper(n)");
            ChangeLog.Layout after = requireNonNull(log.inspect(Set.of()).get("public.items"));

            assertThat(after.columns()).isEqualTo(before.columns());
            assertThat(after.catalog()).isNotEqualTo(before.catalog());
        }
    }

    @Test
    void layoutShowsEveryChangeThatIsNotInTheLogAlsoIfItIsUndone() {
        sql(
                """
                CREATE TYPE a AS ENUM ('x'); CREATE TYPE b AS ENUM ('x'); CREATE TYPE c AS ENUM ('x'); CREATE TYPE d AS ENUM ('x');
                CREATE DOMAIN of_a AS a; CREATE TYPE pair AS (one c[]); CREATE TYPE span AS RANGE (subtype = d);
                CREATE TABLE items (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE part PARTITION OF items DEFAULT;
                CREATE TABLE plain (id int PRIMARY KEY)
                """);
        try (ChangeLog log = follow()) {
            sql("ALTER TABLE items ADD a of_a, ADD b b[], ADD c pair, ADD d span");
            var changes =
                    new ArrayList<>(
                            List.of(
                                    "ALTER TABLE items DETACH PARTITION part; ALTER TABLE items ATTACH PARTITION part DEFAULT",
                                    "ALTER TABLE part SET UNLOGGED; ALTER TABLE part SET LOGGED",
                                    "TRUNCATE part",
                                    "ALTER TABLE part REPLICA IDENTITY FULL",
                                    "ALTER TYPE pair ADD ATTRIBUTE two int",
                                    "CREATE UNIQUE INDEX other ON plain (id); ALTER TABLE plain REPLICA IDENTITY USING INDEX other",
                                    "ALTER TABLE plain REPLICA IDENTITY USING INDEX plain_pkey; ALTER TABLE plain REPLICA IDENTITY USING INDEX other",
                                    "CREATE TABLE heir () INHERITS (plain)",
                                    "ALTER TABLE plain DROP CONSTRAINT plain_pkey, ADD PRIMARY KEY (id)",
                                    "ALTER PUBLICATION P DROP TABLE items; ALTER PUBLICATION P ADD TABLE items",
                                    "ALTER PUBLICATION P SET (publish = 'insert'); ALTER PUBLICATION P SET (publish = 'insert, update, delete, truncate')"));
            List.of("a", "b", "c", "d")
                    .forEach(type ->
                            changes.add(
                                    "ALTER TYPE %1$s RENAME VALUE 'x' TO 'y'; ALTER TYPE %1$s RENAME VALUE 'y' TO 'x'"
                                            .formatted(type)));
            for (String change : changes) {
                var before = log.inspect(Set.of());
                sql(
                        "INSERT INTO plain SELECT count(*) FROM plain; ANALYZE; CREATE INDEX ON items (id); GRANT SELECT ON items, part TO PUBLIC");
                assertThat(log.inspect(Set.of())).isEqualTo(before);
                sql(change.replace(" P ", " " + name + " "));
                assertThat(log.inspect(Set.of())).as(change).isNotEqualTo(before);
            }
        }
    }

    @Test
    void partitionThatComesAndGoesInvalidatesItsTable() {
        sql(
                "CREATE TABLE items (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE one PARTITION OF items FOR VALUES IN (1)");
        try (ChangeLog log = follow()) {
            sql("INSERT INTO items VALUES (1)");
            sql(
                    "CREATE TABLE two PARTITION OF items FOR VALUES IN (2); INSERT INTO items VALUES (2); DROP TABLE two");

            assertThat(next(log).invalidated()).isEmpty();
            assertThat(next(log).invalidated()).containsOnlyKeys("public.items");
        }
    }

    @Test
    void changeUnderANameThatComesAndGoesInvalidatesItsTable() {
        sql(ITEMS);
        try (ChangeLog log = follow()) {
            sql(
                    "ALTER TABLE items RENAME TO former; DELETE FROM former; ALTER TABLE former RENAME TO items");

            assertThat(next(log).invalidated()).containsOnlyKeys("public.items");
        }
    }

    @Test
    void readerNeverBecomesASynchronousStandby() {
        sql(ITEMS);
        try (ChangeLog log = follow()) {
            sql("UPDATE items SET n = 'b'");
            sql("UPDATE items SET n = 'c'");
            next(log);
            long between = log.position();
            sql("ALTER SYSTEM SET synchronous_standby_names = '*'");
            try {
                sql("SELECT pg_reload_conf()");
                Eventually.holds(() ->
                        assertThat(sql("SHOW synchronous_standby_names")).containsExactly("*"));
                log.release(between);

                assertThat(log.extent().orElseThrow().oldest()).isEqualTo(between);
                assertThat(changes(next(log))).containsExactly("none to [1, c]");
                Eventually.holds(() ->
                        assertThat(
                                        sql(
                                                "SELECT sync_state FROM pg_stat_replication WHERE write_lsn IS NOT NULL"))
                                .containsExactly("async"));
            } finally {
                sql("ALTER SYSTEM RESET synchronous_standby_names");
                sql("SELECT pg_reload_conf()");
            }
        }
    }

    /** PostgreSQL is the oracle for what makes it reject a write. */
    @Test
    void neitherPublishingNorAdviceMakesAWriteFail() {
        var columns = new ArrayList<>(List.of("int", "int GENERATED ALWAYS AS (id) STORED"));
        if (postgres.version() >= 18) {
            columns.add("int GENERATED ALWAYS AS (id) VIRTUAL");
        }
        var tenant = Optional.of(new Database.Tenant("org", "1"));
        for (String column : columns) {
            for (String identity : List.of("DEFAULT", "FULL", "NOTHING")) {
                sql(
                        """
                        DROP TABLE IF EXISTS items; CREATE TABLE items (id int PRIMARY KEY, org int NOT NULL, extra %s);
                        ALTER TABLE items REPLICA IDENTITY %s; INSERT INTO items VALUES (1, 1)
                        """
                                .formatted(column, identity));
                TableMap all = tables().getFirst();
                List<TableMap> mapping = List.of(all.withColumns(all.columns().subList(0, 2)));
                for (Violation obstacle : connector.obstacles(mapping, tenant)) {
                    for (String advice :
                            obstacle.problem().split("run ", 2)[1].split(", and then ", -1)) {
                        sql(advice);
                    }
                }
                assertThat(connector.obstacles(mapping, tenant))
                        .as("%s, %s", column, identity)
                        .isEmpty();
                connector.prepare(name, mapping, () -> {});
                var snapshot = connector.snapshot(name, mapping, tenant);
                snapshot.database().close();
                try (ChangeLog log = logFrom(snapshot.start().position())) {
                    sql("UPDATE items SET org = 2; DELETE FROM items");
                    assertThat(next(log).changes())
                            .hasSize(2)
                            .allSatisfy(change -> {
                                assertThat(change.before().orElseThrow().get("org")).isNotNull();
                                assertThat(change.layout())
                                        .isEqualTo(
                                                requireNonNull(
                                                                snapshot.start()
                                                                        .layouts()
                                                                        .get("public.items"))
                                                        .columns());
                            });
                }
            }
        }
    }

    @Test
    void adviceSparesTheColumnListOfAnotherPublication() {
        // version 14 has no column lists
        boolean hasLists = postgres.version() >= 15;
        sql(
                "CREATE TABLE items (id int PRIMARY KEY, org int); CREATE PUBLICATION theirs FOR TABLE items"
                        + (hasLists ? " (id)" : ""));

        assertThat(connector.obstacles(tables(), Optional.of(new Database.Tenant("org", "1"))))
                .singleElement()
                .asString()
                .contains(
                        hasLists
                                ? "row filter in the publication theirs"
                                : "REPLICA IDENTITY FULL");
    }

    @Test
    void userWhoMayNotPublishIsToldWhatIsMissing() {
        sql(ITEMS + "; CREATE ROLE %s REPLICATION LOGIN PASSWORD 'own'".formatted(name));
        var ordinary = connector(postgres.address(name).replace("shop@", name + "@"), "own");
        assertThat(ordinary.obstacles(tables(), Optional.empty()))
                .singleElement()
                .asString()
                .contains("let its owner CREATE PUBLICATION");

        sql("ALTER TABLE items OWNER TO " + name);
        String grant = "GRANT CREATE ON DATABASE %s TO %s".formatted(name, name);
        assertThat(ordinary.obstacles(tables(), Optional.empty()))
                .singleElement()
                .asString()
                .contains(grant);

        sql(grant);
        assertThat(ordinary.obstacles(tables(), Optional.empty())).isEmpty();
    }

    @Test
    void tableThatLosesItsReplicaIdentityLeavesThePublication() {
        sql(ITEMS + "; CREATE TABLE parts (id int PRIMARY KEY)");
        try (ChangeLog log = follow()) {
            sql("ALTER TABLE items DROP CONSTRAINT items_pkey");
            log.inspect(Set.of());

            sql("UPDATE items SET n = 'b'");
            assertThat(sql("SELECT tablename FROM pg_publication_tables")).containsExactly("parts");
        }
    }

    @Test
    void inheritingTablesMustBeMappedWithTheirParent() {
        sql(ITEMS + "; CREATE TABLE heirs (PRIMARY KEY (id)) INHERITS (items)");
        try (Database database = connector.open()) {
            assertThat(SourcePlan.propose(database, List.of("items")).problems())
                    .singleElement()
                    .asString()
                    .contains("lack its rows in public.heirs");
            assertThat(SourcePlan.propose(database, List.of()).problems()).isEmpty();
        }
    }

    @Test
    void dropLeavesNothingAndTheNextSnapshotReportsANewSlot() {
        sql(ITEMS);

        try (ChangeLog log = follow()) {
            connector.drop(name);

            assertThat(log.extent()).isEmpty();
            assertThat(sql("SELECT pubname FROM pg_publication")).isEmpty();
        }
        follow().close();
        assertThat(newSlots).isEqualTo(2);
    }

    @Test
    void foreignKeysIgnorePaddingAndCaseAsInTheDatabase() {
        sql(
                """
                CREATE EXTENSION citext;
                CREATE TABLE lands (code char(3) PRIMARY KEY);
                CREATE TABLE users (mail citext PRIMARY KEY);
                CREATE TABLE visits (mail citext REFERENCES users, land varchar(3) REFERENCES lands, PRIMARY KEY (mail, land));
                INSERT INTO lands VALUES ('NO'); INSERT INTO users VALUES ('Ann'); INSERT INTO visits VALUES ('ANN', 'NO')
                """);

        try (Database database = connector.open()) {
            assertThat(Rows.of(database, tables()))
                    .containsExactly("Land{code=NO }", "User{mail=Ann}", "[Ann]-Visit->[NO ]");
        }
    }

    @Test
    void tablesWhoseLogIsIncompleteAreObstacles() {
        sql(
                """
                CREATE TABLE fine (id int, shop int, PRIMARY KEY (id, shop));
                CREATE TABLE computed (id int PRIMARY KEY, twice int GENERATED ALWAYS AS (2 * id) STORED);
                CREATE TABLE shared (id int PRIMARY KEY, shop int);
                CREATE UNLOGGED TABLE unlogged (id int PRIMARY KEY)
                """);

        assertThat(connector.obstacles(tables(), Optional.of(new Database.Tenant("shop", "1"))))
                .extracting(Object::toString)
                .satisfiesExactly(
                        each -> assertThat(each).contains("computed", "generated column twice"),
                        each -> assertThat(each).contains("shared REPLICA IDENTITY FULL"),
                        each -> assertThat(each).contains("unlogged", "table must be logged"));
    }

    @Test
    void wrongPasswordIsNamedAsTheCause() {
        assertThatThrownBy(() -> connector("mistaken").open())
                .hasMessageContainingAll(postgres.address(name), "rejected the login");
    }
}
