package dev.hedgerow.connectors;

import static dev.hedgerow.schema.Schemas.Expressions.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Catalogs, mappings and rows of an H2 server, through a driver that the operator has added. */
@Timeout(120)
final class JdbcConnectorTest {
    private static final String PASSWORD = "secret";
    private static final String SHOP =
            """
            CREATE TABLE people (id int PRIMARY KEY, name varchar, boss_id int REFERENCES people);
            CREATE TABLE items (id int PRIMARY KEY, price decimal(9,2));
            CREATE TABLE likes (person int REFERENCES people, item int REFERENCES items, stars int, PRIMARY KEY (person, item));
            INSERT INTO people VALUES (1, 'Ann', NULL), (2, 'Bob', 1);
            INSERT INTO items VALUES (7, 1.5);
            INSERT INTO likes VALUES (1, 7, 5)
            """;

    private static Server server;
    private static Connectors connectors;

    /** The database exists while this is open. */
    private Connection owner;

    @BeforeAll
    static void startServer() throws SQLException, URISyntaxException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        server = Server.createTcpServer("-tcpPort", "0", "-key", "shop", "mem:shop").start();
        Path jar =
                Path.of(Server.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        connectors =
                new Connectors(
                        new AllowedHosts("source-hosts", List.of(host()))::resolve,
                        List.of(jar),
                        List.of("SCHEMA"),
                        Environment.system());
    }

    @AfterAll
    static void stopServer() {
        server.stop();
        System.clearProperty("h2.bindAddress");
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        owner = DriverManager.getConnection("jdbc:h2:mem:shop", "sa", PASSWORD);
        sql(SHOP);
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        sql("SHUTDOWN");
        owner.close();
    }

    private static String host() {
        return "127.0.0.1:" + server.getPort();
    }

    private static Database open() {
        return connectors.of("jdbc:h2:tcp://sa@" + host() + "/shop", PASSWORD).open();
    }

    private void sql(String sql) throws SQLException {
        try (var statement = owner.createStatement()) {
            statement.execute(sql);
        }
    }

    private static SourcePlan proposed(String... patterns) {
        try (Database database = open()) {
            return SourcePlan.propose(database, List.of(patterns));
        }
    }

    @Test
    void tablesBecomeNodesAndForeignKeysAndJoinTablesEdges() {
        SourcePlan plan = proposed().orThrow();

        assertThat(plan.schema())
                .contains("PRICE: Decimal(9,2)?", "HasBoss: Person -> Person")
                .contains("Like: Person -> Item");
        try (Database database = open()) {
            assertThat(Rows.of(database, plan.tables()))
                    .containsExactlyInAnyOrder(
                            "Item{ID=7, PRICE=1.50}",
                            "Person{ID=1, NAME=Ann, BOSS_ID=null}",
                            "Person{ID=2, NAME=Bob, BOSS_ID=1}",
                            "[2]-HasBoss->[1]",
                            "[1]-Like{STARS=5}->[7]");
        }
    }

    @Test
    void skippedRowTakesItsEdgesWithIt() {
        List<TableMap> tables = proposed().tables();

        try (Database database = open()) {
            Set<String> skipped = Set.of("PUBLIC.PEOPLE[1]");
            assertThat(Rows.of(database, tables, Optional.empty(), skipped))
                    .containsExactlyInAnyOrder(
                            "Item{ID=7, PRICE=1.50}", "Person{ID=2, NAME=Bob, BOSS_ID=1}");
        }
    }

    @Test
    void tenantRestrictsOnlyTheTablesWithItsColumn() {
        List<TableMap> tables = proposed("PEOPLE", "ITEMS").tables();
        var tenant = Optional.of(new Database.Tenant("NAME", "Ann"));

        try (Database database = open()) {
            assertThat(Rows.of(database, tables, tenant, Set.of()))
                    .containsExactlyInAnyOrder(
                            "Item{ID=7, PRICE=1.50}", "Person{ID=1, NAME=Ann, BOSS_ID=null}");
        }
    }

    @Test
    void proposalNamesWhatItCannotMap() throws SQLException {
        sql("CREATE TABLE lines (text varchar)");

        SourcePlan plan = proposed("LI*S");

        assertThat(plan.tables())
                .extracting(TableMap::table)
                .containsExactly("PUBLIC.LIKES", "PUBLIC.LINES");
        assertThat(plan.notes()).anyMatch(note -> note.contains("PEOPLE is not among the tables"));
        assertThatThrownBy(plan::orThrow).hasMessageContaining("PUBLIC.LINES: it has no key");
        assertThatThrownBy(() -> proposed("ORDERS")).hasMessageContaining("No table matches");
    }

    @Test
    void mappingOfAQueryRenamesItsColumnsAndLeavesOutTheRest() {
        Map<String, Object> written =
                Map.of(
                        "table", "names",
                        "query", "SELECT id, upper(name) AS loud, boss_id FROM people",
                        "type", "Name",
                        "key", List.of("ID"),
                        "columns",
                                List.of(
                                        Map.of("name", "ID", "property", "id"),
                                        Map.of("name", "LOUD", "property", "text")));

        try (Database database = open()) {
            List<TableMap> tables =
                    SourcePlan.complete(database, Mappings.parse(List.of(written)), NONE)
                            .orThrow()
                            .tables();

            assertThat(Rows.of(database, tables))
                    .containsExactly("Name{id=1, text=ANN}", "Name{id=2, text=BOB}");
            assertThat(Mappings.parse(Mappings.toJson(tables))).isEqualTo(tables);
        }
    }

    @Test
    void newColumnBecomesAPropertyAndOtherChangesAreDrift() throws SQLException {
        List<TableMap> tables = proposed().tables();
        sql(
                """
                ALTER TABLE people ADD born date; DROP TABLE likes;
                ALTER TABLE items ALTER COLUMN price SET DATA TYPE varchar
                """);

        try (Database database = open()) {
            SourcePlan evolved =
                    SourcePlan.evolve(database, tables, Set.of("PUBLIC.PEOPLE"), NONE).orThrow();

            assertThat(evolved.schema()).contains("BORN: Date?", "PRICE: String?");
            assertThat(evolved.drift())
                    .satisfiesExactly(
                            each -> assertThat(each).contains("PRICE", "Decimal(9,2) to String"),
                            each -> assertThat(each).contains("LIKES no longer exists"));
            assertThat(SourcePlan.complete(database, tables, NONE).problems())
                    .extracting(Violation::place)
                    .containsExactly("PUBLIC.LIKES");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    jdbc:h2:tcp://sa@HOST/shop;INIT=x     | INVALID_REQUEST | Expected jdbc:
                    jdbc:h2:tcp://sa:secret@HOST/shop     | INVALID_REQUEST | without the password
                    jdbc:h2:file://sa@HOST/shop           | INVALID_REQUEST | Expected jdbc:
                    jdbc:h2://sa@HOST/shop                | INVALID_REQUEST | Expected jdbc:
                    jdbc:h2:tcp://sa@HOST/shop?INIT=x     | FORBIDDEN       | jdbc-parameters
                    jdbc:h2:tcp://sa@127.0.0.1:1/shop     | FORBIDDEN       | source-hosts
                    jdbc:mysql://sa@HOST/shop             | FORBIDDEN       | jdbc-drivers
                    postgresql://sa@HOST/shop?sslkey=x    | INVALID_REQUEST | Invalid postgresql:// parameter
                    postgresql://sa@127.0.0.1:1/shop      | FORBIDDEN       | source-hosts
                    """)
    void addressReachesOnlyWhatTheOperatorAllows(String address, Failure failure, String message) {
        assertThatThrownBy(() -> connectors.of(address.replace("HOST", host()), PASSWORD).open())
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        HedgerowException.class, e -> assertThat(e.failure()).isEqualTo(failure));
    }

    /** Connector/J honours a fetch size only with a cursor, which needs a server-side statement. */
    @Test
    void mysqlDriverIsToldToStreamItsRows(@TempDir Path folder) throws IOException {
        var hosts = new AllowedHosts("source-hosts", List.of(host()));
        var echo =
                new Connectors(
                        hosts::resolve,
                        List.of(EchoDriver.install(folder)),
                        List.of(),
                        Environment.system());

        assertThatThrownBy(() -> echo.of("jdbc:mysql://sa@" + host() + "/shop", PASSWORD).open())
                .hasMessageContainingAll("useCursorFetch=true", "useServerPrepStmts=true");
    }

    @Test
    void listOfColumnsLeavesOutANewOne() throws SQLException {
        List<TableMap> tables = proposed("PEOPLE").tables();
        sql("ALTER TABLE people ADD ssn varchar");

        try (Database database = open()) {
            SourcePlan evolved = SourcePlan.evolve(database, tables, Set.of(), NONE).orThrow();

            assertThat(evolved.schema()).doesNotContain("SSN");
            assertThat(evolved.tables().getFirst().leftOut()).containsExactly("SSN");
        }
    }

    @Test
    void failureThatQuotesThePasswordHidesIt() {
        Connector connector =
                connectors.of("jdbc:h2:tcp://sa@" + host() + "/shop?SCHEMA=PUBLIC", PASSWORD);

        try (Database database = connector.open()) {
            assertThatThrownBy(
                            () -> database.describe("q", Optional.of("SELECT * FROM \"secret\"")))
                    .hasMessageContaining("not found")
                    .hasMessageNotContaining(PASSWORD);
        }
    }
}
