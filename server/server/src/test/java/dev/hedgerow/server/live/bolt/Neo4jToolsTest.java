package dev.hedgerow.server.live.bolt;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.Session;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.Transaction;
import org.neo4j.driver.TransactionConfig;

/**
 * What tools for Neo4j use beside queries: administration, APOC's transactions, and other ways to
 * connect.
 */
@Timeout(120)
@SystemTier
final class Neo4jToolsTest {
    private static final String FORBIDDEN = "ClientError.Security.Forbidden";
    private static final String ITERATE =
            "CALL apoc.periodic.iterate('UNWIND range(1, 5) AS i RETURN i', 'CREATE (:A {i: i})', {batchSize: 2}) YIELD batches RETURN batches";
    private static final AtomicInteger GRAPHS = new AtomicInteger();

    @TempDir static Path folder;
    private static LiveServer server;
    private static int port;

    private final BoltDrivers drivers = new BoltDrivers();
    private final String graph = "g" + GRAPHS.incrementAndGet();
    private Driver admin;

    @BeforeAll
    static void start() throws IOException {
        server =
                LiveServer.withFlags(
                        folder.resolve("node"),
                        List.of(
                                "--csv-directories",
                                Files.createDirectory(folder.resolve("files")).toString()));
        port = server.openBolt(BoltLimits.DEFAULT, true);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void createGraph() {
        server.post("/v1/graphs", Map.of("name", graph));
        admin = drivers.connect(port, graph, server.token());
    }

    @AfterEach
    void closeDrivers() {
        drivers.close();
        server.awaitGauge("hedgerow.transactions.open", 0);
    }

    private String log() {
        return server.get("/v1/graphs/%s/log".formatted(graph)).body();
    }

    private Driver as(String user, String right) {
        return drivers.connect(
                port,
                user,
                server.post(
                                "/v1/tokens",
                                Map.of(
                                        "name",
                                        right + "r",
                                        "right",
                                        right,
                                        "graphs",
                                        List.of(graph)))
                        .text("token"));
    }

    @Test
    void callerListsOnlyItsGraphsAlsoWithoutAHomeDatabase() {
        rows(admin, "CREATE DATABASE `%s-other`".formatted(graph));
        Driver homeless = as("missing", "write");

        try (Session system = homeless.session(SessionConfig.forDatabase("system"))) {
            assertThat(rows(system, "SHOW DATABASES YIELD name, home"))
                    .isEqualTo("[[\"%s\", FALSE], [\"system\", FALSE]]".formatted(graph));
            assertThat(rows(system, "SHOW DATABASE `%s-other`".formatted(graph))).isEqualTo("[]");
            assertThat(rows(system, "SHOW CURRENT USER YIELD user, roles"))
                    .isEqualTo("[[\"writer\", [\"write\"]]]");
            assertThat(code(() -> rows(system, "CREATE ()")))
                    .isEqualTo("ClientError.Statement.AccessMode");
            assertThat(code(() -> rows(system, "USE `%s-other` RETURN 1".formatted(graph))))
                    .isEqualTo("ClientError.Database.DatabaseNotFound");
        }
    }

    @Test
    void droppedGraphComesBackAndADroppedBranchIsTheOnlyLoss() {
        rows(admin, "CREATE (:Kept)");
        rows(admin, "CREATE DATABASE `%s@b`".formatted(graph));
        rows(admin, "CREATE DATABASE `%s@c`".formatted(graph));

        assertThat(code(() -> rows(as(graph, "read"), "DROP DATABASE `%s@b`".formatted(graph))))
                .isEqualTo(FORBIDDEN);
        assertThat(code(() -> rows(as(graph, "write"), "DROP DATABASE " + graph)))
                .isEqualTo(FORBIDDEN);
        assertThatThrownBy(() -> rows(admin, "DROP DATABASE neo4j IF EXISTS"))
                .hasMessageContaining("Use the database's real name");
        rows(admin, "DROP DATABASE `%s@b`".formatted(graph));
        rows(admin, "DROP DATABASE `%s@b` IF EXISTS".formatted(graph));
        try (Session session = admin.session();
                Transaction undone = session.beginTransaction()) {
            rows(undone, "DROP DATABASE " + graph);
        }
        rows(admin, "DROP DATABASE %s DESTROY DATA".formatted(graph));

        assertThat(server.get("/v1/graphs/" + graph).code()).isEqualTo("graph_not_found");
        assertThat(server.post("/v1/graphs/%s/undelete".formatted(graph), Map.of()).status())
                .isEqualTo(200);
        assertThat(
                        server.get("/v1/graphs/%s/branches".formatted(graph))
                                .json()
                                .get("branches")
                                .findValuesAsString("name"))
                .containsExactlyInAnyOrder("main", "c");
        assertThat(rows(admin, "MATCH (n:Kept) RETURN count(n)")).isEqualTo("[[1]]");
    }

    @Test
    void useChoosesTheDatabaseOfATransactionOnce() {
        String use = "USE `%s@b` ".formatted(graph);
        rows(admin, "CREATE DATABASE `%s@b`".formatted(graph));
        try (Session session = admin.session()) {
            session.executeWriteWithoutResult(tx -> {
                rows(tx, use + "CREATE (:A)");
                rows(tx, use + "CREATE (:A)");
            });
            try (Transaction tx = session.beginTransaction()) {
                rows(tx, use + "CREATE (:Lost)");
                assertThatThrownBy(() -> rows(tx, "USE `%s` RETURN 1".formatted(graph)))
                        .hasMessageContaining("a transaction is bound to one database");
            }
            try (Transaction tx = session.beginTransaction()) {
                rows(tx, "RETURN 1");
                assertThatThrownBy(() -> rows(tx, use + "CREATE (:A)"))
                        .hasMessageContaining("a transaction is bound to one database");
            }
        }

        assertThat(rows(admin, use + "MATCH (n) RETURN count(n)")).isEqualTo("[[2]]");
        assertThat(rows(admin, "MATCH (n) RETURN count(n)")).isEqualTo("[[0]]");
        assertThat(
                        server.post(
                                        "/v1/graphs/%s/query".formatted(graph),
                                        Map.of("cypher", use + "CREATE ()"))
                                .code())
                .isEqualTo("cypher_invalid");
    }

    @Test
    void waiterNamesTheHolderWhoseTerminationFreesItsLocks() throws Exception {
        String others =
                "SHOW TRANSACTIONS YIELD database, transactionId, username, status, activeLockCount AS locks, currentQuery WHERE database = '%s' AND NOT currentQuery STARTS WITH 'SHOW' "
                        .formatted(graph);
        rows(admin, "CREATE (:A {n: 0})");
        Driver stranger = as(graph, "read");
        try (Session session = as(graph, "write").session();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Transaction holder = session.beginTransaction();
            rows(holder, "MATCH (a:A) SET a.n = 1");
            String id =
                    admin.executableQuery(others + "RETURN transactionId")
                            .execute()
                            .records()
                            .getFirst()
                            .get(0)
                            .asString();
            Future<String> waiter =
                    threads.submit(() -> rows(admin, "MATCH (a:A) SET a.n = a.n + 10 RETURN a.n"));
            server.awaitGauge("hedgerow.locks.waiting", 1);

            assertThat(rows(admin, others + "RETURN username, status, locks"))
                    .isEqualTo(
                            "[[\"writer\", \"Running\", 1], [\"admin\", \"Blocked by: [%s]\", 0]]"
                                    .formatted(id));
            assertThat(
                            server.get("/v1/running-queries")
                                    .json()
                                    .at("/queries/1/waitsFor/0")
                                    .asString())
                    .isEqualTo(id);
            assertThat(rows(stranger, others + "RETURN username")).isEqualTo("[]");
            assertThat(rows(stranger, "TERMINATE TRANSACTION '%s' YIELD message".formatted(id)))
                    .contains("not found");
            assertThat(
                            rows(
                                    admin,
                                    "TERMINATE TRANSACTION '%s' YIELD username, message"
                                            .formatted(id)))
                    .isEqualTo("[[\"writer\", \"Transaction terminated.\"]]");
            assertThat(waiter.get()).isEqualTo("[[10]]");
            assertThat(code(holder::commit)).isEqualTo("ClientError.Transaction.Terminated");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CALL apoc.cypher.run('CREATE ()', {})",
                "CALL apoc.cypher.doIt('CREATE ()', {})",
                "CALL apoc.when(true, 'CREATE ()')",
                "CALL apoc.do.case([true, 'CREATE ()'])",
                "RETURN apoc.cypher.runFirstColumnSingle('CREATE (n) RETURN n', {})",
                "CALL apoc.export.json.query('CREATE (n) RETURN n', null, {stream: true})",
                "CALL apoc.cypher.run('CALL apoc.cypher.doIt(\"CREATE ()\", {})', {})",
                "CALL apoc.cypher.run('CALL apoc.schema.assert({A: [\"a\"]}, {})', {})",
                "CALL apoc.cypher.run('CREATE DATABASE x', {})",
                "CALL apoc.schema.assert({A: ['a']}, {})",
                "CALL apoc.refactor.rename.label('A', 'B')",
                "CALL apoc.periodic.commit('CREATE () RETURN 0 LIMIT 1')",
                ITERATE
            })
    void readTokenWritesThroughNoProcedure(String cypher) {
        String head = log();

        assertThat(code(() -> rows(as(graph, "read"), cypher))).isEqualTo(FORBIDDEN);
        assertThat(
                        server.post(
                                        "/v1/graphs/%s/query".formatted(graph),
                                        Map.of("cypher", cypher, "readOnly", true))
                                .status())
                .isIn(400, 403);
        assertThat(log()).isEqualTo(head);
    }

    @Test
    void batchesOutlastTheirTransactionButCannotFollowItsChanges() {
        try (Session session = admin.session()) {
            try (Transaction undone = session.beginTransaction()) {
                assertThat(rows(undone, ITERATE)).isEqualTo("[[3]]");
                rows(undone, "CREATE (:B)");
            }
            try (Transaction tx = session.beginTransaction()) {
                rows(tx, "CREATE (:B)");
                assertThatThrownBy(() -> rows(tx, ITERATE))
                        .hasMessageContaining("only in an implicit transaction");
            }
            assertThat(rows(session, "MATCH (n) RETURN labels(n), count(*)"))
                    .isEqualTo("[[[\"A\"], 5]]");
            assertThat(
                            rows(
                                    session,
                                    "CALL apoc.refactor.rename.nodeProperty('i', 'j') YIELD total MATCH (n) RETURN total, sum(n.j), count(n.i)"))
                    .isEqualTo("[[5, 15, 0]]");
        }
    }

    @Test
    void periodicCommitFindsTheLimitOfALongStatement() {
        String statement =
                "MATCH (a:A) WHERE a.visited IS NULL WITH a LIMIT 2 SET a.visited = true RETURN count(a)";
        try (Session session = admin.session()) {
            rows(session, ITERATE);
            assertThat(
                            rows(
                                    session,
                                    "CALL apoc.periodic.commit('%s') YIELD updates RETURN updates"
                                            .formatted(statement)))
                    .isEqualTo("[[5]]");
        }
    }

    @Test
    void endlessBatchesEndWithTheTimeoutOfTheirClient() {
        var timeout = TransactionConfig.builder().withTimeout(Duration.ofMillis(300)).build();
        try (Session session = admin.session()) {
            assertThat(
                            code(() ->
                                    session.run(
                                                    "CALL apoc.periodic.commit('RETURN 1 LIMIT 1')",
                                                    timeout)
                                            .consume()))
                    .isEqualTo("ClientError.Transaction.TransactionTimedOutClientConfiguration");
        }
    }

    @Test
    void assertedSchemaIsAPartOfItsTransaction() {
        rows(admin, "CREATE INDEX old FOR (a:A) ON a.old");
        String change = "CALL apoc.schema.assert({}, {A: ['key']}) YIELD key, action";
        try (Session session = admin.session()) {
            try (Transaction undone = session.beginTransaction()) {
                rows(undone, change);
            }
            assertThat(session.<String>executeWrite(tx -> rows(tx, change)))
                    .isEqualTo("[[\"old\", \"DROPPED\"], [\"key\", \"CREATED\"]]");
            assertThat(rows(session, change)).isEqualTo("[[\"key\", \"KEPT\"]]");
        }
    }

    @Test
    void storedQueryDoesNotAdministerForWhoeverRunsIt() {
        String path = "/v1/graphs/%s/stored-queries/list".formatted(graph);
        assertThat(
                        server.ask(
                                        server.token(),
                                        "PUT",
                                        path,
                                        Map.of("cypher", "SHOW TRANSACTIONS"))
                                .status())
                .isLessThan(300);

        assertThat(server.post(path + "/run", Map.of()).code()).isEqualTo("forbidden");
    }

    @Test
    void jsonComesOnlyFromTheFoldersOfLoadCsv() throws IOException {
        Files.writeString(folder.resolve("files/a.json"), "[{\"a\": 1}, {\"a\": 2}] {\"a\": 4}");
        Files.writeString(folder.resolve("secret.json"), "{}");

        // more files than may be open at a time
        assertThat(
                        rows(
                                admin,
                                "UNWIND range(1, 200) AS i CALL (i) { CALL apoc.load.json('a.json') YIELD value RETURN value LIMIT 1 } RETURN count(*)"))
                .isEqualTo("[[200]]");
        assertThat(
                        rows(
                                admin,
                                "CALL apoc.load.json('file:///a.json') YIELD value RETURN sum(value.a)"))
                .isEqualTo("[[7]]");
        assertThat(code(() -> rows(admin, "CALL apoc.load.json('file:///../secret.json')")))
                .isEqualTo("ClientError.Statement.ExternalResourceFailed");
        assertThat(
                        code(() ->
                                rows(
                                        admin,
                                        "CALL apoc.load.json('http://127.0.0.1:%d/', '', {failOnError: false})"
                                                .formatted(server.port()))))
                .isEqualTo(FORBIDDEN);
    }

    @Test
    void bytesAreNotLostInSilence() {
        assertThatThrownBy(() ->
                        admin.executableQuery("RETURN apoc.convert.toJson($b)")
                                .withParameters(Map.of("b", new byte[] {1}))
                                .execute())
                .hasMessageContaining("cannot convert bytes");
    }

    @Test
    void errorsHaveTheWordsThatClientsMatch() {
        rows(admin, "CREATE INDEX a FOR (a:A) ON a.p");
        rows(admin, "CREATE CONSTRAINT FOR ()-[r:T]-() REQUIRE r.p IS UNIQUE");

        Map.of(
                        "CREATE INDEX b FOR (a:A) ON a.p",
                        "There already exists an index",
                        "CREATE ()-[:T {p: 1}]->()-[:T {p: 1}]->()",
                        "already exists with type `T` and property `p`",
                        "CALL apoc.util.validate(true, 'no %d', [1])",
                        "Caused by: java.lang.RuntimeException: no 1",
                        "RETURN someName()",
                        "'someName'",
                        "CALL gds.shortestPath.dijkstra.stream('g')",
                        "use hedgerow.algo.shortestPath")
                .forEach((cypher, words) ->
                        assertThatThrownBy(() -> rows(admin, cypher)).hasMessageContaining(words));
        assertThat(code(() -> rows(admin, "CREATE OR REPLACE ROLE a")))
                .isEqualTo("ClientError.Statement.UnsupportedAdministrationCommand");
    }

    @Test
    void clientWithoutAPasswordIsLetInAndOneWithAWrongOneIsNot() {
        try (Driver anonymous =
                GraphDatabase.driver("bolt://127.0.0.1:" + port, AuthTokens.none())) {
            assertThat(rows(anonymous, "RETURN 1")).isEqualTo("[[1]]");
        }
        assertThat(code(() -> rows(drivers.connect(port, graph, "wrong"), "RETURN 1")))
                .isEqualTo("ClientError.Security.Unauthorized");
    }

    @Test
    void webPageNeedsAnAllowedOriginAndAPassword() throws Exception {
        var received = new LinkedBlockingQueue<String>();
        var listener =
                new WebSocket.Listener() {
                    @Override
                    public @Nullable CompletionStage<?> onBinary(
                            WebSocket socket, ByteBuffer data, boolean last) {
                        received.add(StandardCharsets.ISO_8859_1.decode(data).toString());
                        socket.request(1);
                        return null;
                    }
                };
        URI address = URI.create("ws://127.0.0.1:" + port);
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThatThrownBy(() ->
                            client.newWebSocketBuilder()
                                    .header("Origin", "https://allowed.example.org")
                                    .buildAsync(address, listener)
                                    .join())
                    .cause()
                    .isInstanceOfSatisfying(
                            WebSocketHandshakeException.class,
                            e -> assertThat(e.getResponse().statusCode()).isEqualTo(403));

            WebSocket socket =
                    client.newWebSocketBuilder()
                            .header("Origin", "https://allowed.example")
                            .buildAsync(address, listener)
                            .join();
            // the handshake for Bolt 5.0, and a HELLO without credentials
            var _ =
                    socket.sendBinary(
                                    ByteBuffer.wrap(
                                            HexFormat.of()
                                                    .parseHex(
                                                            "6060b01700000005"
                                                                    + "0".repeat(24)
                                                                    + "0003b101a00000")),
                                    true)
                            .join();

            assertThat(received.take()).isEqualTo("\0\0\0\5");
            assertThat(received.take()).contains("Security.Unauthorized");
            socket.abort();
        }
    }
}
