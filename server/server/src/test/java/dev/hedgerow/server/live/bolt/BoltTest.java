package dev.hedgerow.server.live.bolt;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hedgerow.api.Comparison;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.QueryInGraph;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints.CompareRequest;
import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.core.route.LineSink;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.LocalRequests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.neo4j.driver.AccessMode;
import org.neo4j.driver.Bookmark;
import org.neo4j.driver.Config;
import org.neo4j.driver.Driver;
import org.neo4j.driver.NotificationSeverity;
import org.neo4j.driver.Result;
import org.neo4j.driver.Session;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.Transaction;
import org.neo4j.driver.TransactionConfig;
import org.neo4j.driver.Values;
import org.neo4j.driver.summary.Plan;
import org.neo4j.driver.summary.QueryType;
import org.neo4j.driver.summary.ResultSummary;

/** Bolt as Neo4j's Java driver sees it. */
@Timeout(120)
final class BoltTest {
    @TempDir static Path folder;
    private static final AtomicInteger GRAPHS = new AtomicInteger();
    private static LiveServer server;
    private static int port;

    private final BoltDrivers drivers = new BoltDrivers();
    private final String graph = "g" + GRAPHS.incrementAndGet();
    private final String path = "/v1/graphs/" + graph;
    private Driver admin;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        port = server.openBolt(BoltLimits.DEFAULT);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void createGraph() {
        admin = drivers.connect(port, graph, server.token());
        assertThat(server.post("/v1/graphs", Map.of("name", graph, "schema", "open")).status())
                .isEqualTo(201);
    }

    @AfterEach
    void closeDrivers() {
        drivers.close();
        server.awaitGauge("hedgerow.transactions.open", 0);
    }

    private static LiveServer.Answer token(Map<String, Object> rights) {
        var request = new HashMap<>(rights);
        request.put("name", "robin");
        return server.post("/v1/tokens", request);
    }

    private Driver as(String user, Map<String, Object> rights) {
        return drivers.connect(port, user, token(rights).text("token"));
    }

    private static String on(Driver driver, String database, String cypher) {
        try (Session session = driver.session(SessionConfig.forDatabase(database))) {
            return rows(session, cypher);
        }
    }

    @Test
    void planOfManyClausesIsShallowAndComplete() {
        try (Session session = admin.session()) {
            Plan deep =
                    session.run("EXPLAIN " + "CREATE () ".repeat(300))
                            .consume()
                            .queryPlan()
                            .orElseThrow();
            Plan small =
                    session.run("EXPLAIN " + "CREATE () ".repeat(3))
                            .consume()
                            .queryPlan()
                            .orElseThrow();

            assertThat(deep.children()).hasSizeGreaterThanOrEqualTo(300);
            assertThat(deep.children()).allMatch(step -> step.children().isEmpty());
            assertThat(small.children().getFirst().children()).hasSize(1);
        }
    }

    @Test
    void valuesAreReadAsTheyWereWritten() {
        Map<String, Object> properties =
                Map.of(
                        "text",
                        "é🙂".repeat(30_000),
                        "numbers",
                        List.of(-17L, 128L, 40_000L, Long.MIN_VALUE),
                        "float",
                        Double.NaN,
                        "bytes",
                        new byte[] {0, -1},
                        "zoned",
                        ZonedDateTime.parse("2026-10-25T02:30:00.123456789+01:00[Europe/Oslo]"),
                        "time",
                        OffsetTime.parse("08:30-03:30"),
                        "local",
                        LocalDateTime.parse("1815-12-10T08:30"),
                        "duration",
                        Values.isoDuration(1, -2, 3, 4),
                        "point",
                        Values.point(4979, 1, 2, 3));

        try (Session session = admin.session()) {
            var _ = session.run("CREATE (:A $p)<-[:R $p]-(:B)", Map.of("p", properties)).consume();
            var path = session.run("MATCH p = (:A)--() RETURN p").single().get(0).asPath();

            assertThat(path.start().asMap(value -> value))
                    .isEqualTo(Values.value(properties).asMap(value -> value));
            assertThat(path.relationships())
                    .singleElement()
                    .satisfies(each ->
                            assertThat(each.startNodeElementId())
                                    .isEqualTo(path.end().elementId()));
        }
    }

    @Test
    void resultsAreNeverTruncatedAndCanBeReadByTurns() {
        try (Session session = admin.session();
                Transaction transaction = session.beginTransaction()) {
            Result read = transaction.run("UNWIND range(1, 50000) AS i RETURN i");
            Result written =
                    transaction.run(
                            "UNWIND range(1, 12000) AS i FOREACH (_ IN CASE WHEN i = 1 THEN [1] END | CREATE ()) RETURN i");
            Result endless =
                    transaction.run(
                            "UNWIND range(1, 1000000) AS i UNWIND range(1, 1000000) AS j RETURN i");

            assertThat(endless.next().get(0).asLong()).isOne();
            assertThat(endless.consume().queryType()).isEqualTo(QueryType.READ_ONLY);
            assertThat(written.list()).hasSize(12_000);
            assertThat(read.list()).hasSize(50_000);
        }
    }

    @Test
    void summaryHasCountersTypePlanAndWarnings() {
        try (Session session = admin.session();
                Session quiet =
                        admin.session(
                                SessionConfig.builder()
                                        .withMinimumNotificationSeverity(NotificationSeverity.OFF)
                                        .build())) {
            ResultSummary created =
                    session.run("CREATE (:Person {name: 'Ada'})-[:KNOWS]->()").consume();
            ResultSummary profiled =
                    session.run(
                                    "PROFILE MATCH (p:Person) WHERE EXISTS { (p)-->()-->() } OR p.name > 'A' RETURN p")
                            .consume();

            assertThat(
                            List.of(
                                    created.counters().nodesCreated(),
                                    created.counters().relationshipsCreated(),
                                    created.counters().propertiesSet()))
                    .containsExactly(2, 1, 1);
            assertThat(created.queryType()).isEqualTo(QueryType.WRITE_ONLY);
            assertThat(profiled.queryProfile().orElseThrow().children())
                    .singleElement()
                    .satisfies(last -> assertThat(last.children()).isNotEmpty());
            assertThat(
                            session.run("MATCH (p:Persn) RETURN p")
                                    .consume()
                                    .gqlStatusObjects()
                                    .toString())
                    .contains("Person");
            assertThat(
                            quiet.run("MATCH (p:Persn) RETURN p")
                                    .consume()
                                    .gqlStatusObjects()
                                    .toString())
                    .doesNotContain("Person");
        }
    }

    @Test
    void transactionIsOneCommitWhoseMessageHasNoValues() {
        try (Session session = admin.session()) {
            session.executeWriteWithoutResult(tx ->
                    List.of("CREATE (:A {secret: 'x'})", "CREATE (:B)")
                            .forEach(cypher -> rows(tx, cypher)));
            var _ =
                    session.run(
                                    "CREATE (:C)",
                                    TransactionConfig.builder()
                                            .withMetadata(Map.of("message", "by hand"))
                                            .build())
                            .consume();
        }

        assertThat(server.get(path + "/log").json().get("commits").findValuesAsString("message"))
                .hasSize(3)
                .startsWith("by hand", "");
    }

    @Test
    void databaseAndUserNamesAreAddresses() {
        rows(admin, "CREATE (:A)");
        String first =
                server.get(path + "/log").json().get("commits").get(0).get("commit").asString();
        rows(admin, "CREATE DATABASE `%s@agent/7`".formatted(graph));
        Driver agent =
                drivers.connect(
                        "neo4j", port, graph + "@agent/7", server.token(), Config.builder());
        rows(agent, "CREATE (:A)");
        on(agent, "neo4j", "CREATE (:A)");
        rows(admin, "MATCH (a) DELETE a");

        String count = "MATCH (a) RETURN count(a)";
        assertThat(
                        List.of(
                                on(admin, graph + "@agent/7", count),
                                on(agent, graph, count),
                                on(agent, graph + "@" + first, count)))
                .containsExactly("[[3]]", "[[0]]", "[[1]]");
        assertThat(code(() -> on(admin, graph + "@" + first, "CREATE ()")))
                .isEqualTo("ClientError.Statement.AccessMode");
        assertThat(List.of("none", graph + "@none"))
                .allSatisfy(name ->
                        assertThat(code(() -> on(admin, name, count)))
                                .isEqualTo("ClientError.Database.DatabaseNotFound"));
        assertThat(code(() -> rows(admin, "CREATE DATABASE " + graph)))
                .isEqualTo("ClientError.Database.ExistingDatabaseFound");
    }

    @Test
    void homeOfTheUserNeo4jIsTheOnlyGraphOfItsTokenOrIsCreatedByAWriter() {
        rows(as("neo4j", Map.of("right", "write", "graphs", List.of(graph))), "CREATE (:Mine)");
        assertThat(rows(admin, "MATCH (n:Mine) RETURN count(n)")).isEqualTo("[[1]]");

        assertThat(code(() -> rows(as("neo4j", Map.of("right", "read")), "RETURN 1")))
                .isEqualTo("ClientError.Database.DatabaseNotFound");
        rows(as("neo4j", Map.of("right", "write")), "CREATE (:Any {name: 1})");
        assertThat(server.get("/v1/graphs/neo4j").status()).isEqualTo(200);
    }

    @Test
    void rightsScopesAndProtectedBranchesHold() {
        rows(admin, "CREATE INDEX FOR (a:A) ON (a.k)");
        assertThat(
                        server.ask(
                                        server.token(),
                                        "PUT",
                                        path + "/branches/main",
                                        Map.of("protected", true))
                                .status())
                .isEqualTo(200);
        Driver reader = as(graph, Map.of("right", "read"));
        Driver agent =
                as(graph, Map.of("right", "write", "graphs", List.of(graph), "branches", "agent/"));
        rows(agent, "CREATE DATABASE `%s@agent/1`".formatted(graph));
        on(agent, graph + "@agent/1", "CREATE ()");

        for (Driver driver : List.of(reader, agent, as(graph, Map.of("right", "write")))) {
            for (String write : List.of("CREATE ()", "CREATE INDEX FOR (a:B) ON (a.k)")) {
                assertThat(code(() -> rows(driver, write)))
                        .isEqualTo("ClientError.Security.Forbidden");
            }
            assertThat(rows(driver, "CREATE INDEX IF NOT EXISTS FOR (a:A) ON (a.k)"))
                    .isEqualTo("[]");
        }
        for (String name : List.of("other", graph + "@other")) {
            assertThat(code(() -> rows(agent, "CREATE DATABASE `%s`".formatted(name))))
                    .isEqualTo("ClientError.Security.Forbidden");
        }
        server.towns(graph + "-secret");
        assertThat(code(() -> on(agent, graph + "-secret", "RETURN 1")))
                .isEqualTo("ClientError.Database.DatabaseNotFound");
        assertThat(code(() -> rows(drivers.connect(port, graph, "hg_wrong"), "RETURN 1")))
                .isEqualTo("ClientError.Security.Unauthorized");
    }

    @Test
    void commitAsksForTheTokenAndTheProtectionAgain() {
        LiveServer.Answer token = token(Map.of("right", "write"));
        Driver writer = drivers.connect(port, graph, token.text("token"));
        try (Session one = writer.session();
                Transaction first = one.beginTransaction();
                Session two = writer.session();
                Transaction second = two.beginTransaction()) {
            rows(first, "CREATE ()");
            rows(second, "CREATE ()");

            server.ask(server.token(), "PUT", path + "/branches/main", Map.of("protected", true));
            assertThat(code(first::commit)).isEqualTo("ClientError.Security.Forbidden");
            server.delete("/v1/tokens/" + token.text("id"));
            assertThat(code(second::commit)).isEqualTo("ClientError.Security.Unauthorized");
        }
        assertThat(rows(admin, "MATCH (n) RETURN count(n)")).isEqualTo("[[0]]");
    }

    @Test
    void sessionThatOnlyReadsCannotWriteAndNobodyIsImpersonated() {
        try (Session reader =
                        admin.session(
                                SessionConfig.builder()
                                        .withDefaultAccessMode(AccessMode.READ)
                                        .build());
                Session other =
                        admin.session(
                                SessionConfig.builder().withImpersonatedUser("ann").build())) {
            for (String write :
                    List.of(
                            "CREATE ()",
                            "CREATE DATABASE new",
                            "CREATE INDEX FOR (a:A) ON (a.k)")) {
                assertThat(code(() -> rows(reader, write)))
                        .isEqualTo("ClientError.Statement.AccessMode");
            }
            assertThat(code(() -> rows(other, "RETURN 1")))
                    .isEqualTo("ClientError.Security.Forbidden");
        }
    }

    @Test
    void releaseHidesLaterCommitsExceptFromABookmarkOfItsOwnBranch() {
        assertThat(server.post(path + "/release", Map.of("action", "promote")).status())
                .isEqualTo(200);
        String other = graph + "-other";
        rows(admin, "CREATE DATABASE `%s`".formatted(other));
        Function<String, Set<Bookmark>> write =
                database -> {
                    try (Session session = admin.session(SessionConfig.forDatabase(database))) {
                        rows(session, "CREATE ()");
                        return session.lastBookmarks();
                    }
                };
        Function<Set<Bookmark>, String> read =
                bookmarks -> {
                    try (Session session =
                            admin.session(
                                    SessionConfig.builder().withBookmarks(bookmarks).build())) {
                        return rows(session, "MATCH (n) RETURN count(n)");
                    }
                };

        assertThat(Stream.of(Set.<Bookmark>of(), write.apply(graph), write.apply(other)).map(read))
                .containsExactly("[[0]]", "[[1]]", "[[0]]");
        assertThat(code(() -> read.apply(Set.of(Bookmark.from("FB:abc")))))
                .isEqualTo("ClientError.Transaction.InvalidBookmark");
    }

    @Test
    void deadlockAndConflictAreTransient() throws Exception {
        rows(admin, "CREATE (:A), (:B)");

        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                Session one = admin.session();
                Session two = admin.session()) {
            Transaction older = one.beginTransaction(isolated("serializable"));
            Transaction younger = two.beginTransaction();
            rows(older, "MATCH (a:A) SET a.n = COUNT { (:C) }");
            rows(younger, "MATCH (b:B) SET b.n = 2");
            Future<String> waiter = threads.submit(() -> rows(older, "MATCH (b:B) SET b.n = 1"));

            assertThat(code(() -> rows(younger, "MATCH (a:A) SET a.n = 2")))
                    .isEqualTo("TransientError.Transaction.DeadlockDetected");
            waiter.get();
            rows(admin, "CREATE (:C)");
            assertThat(code(older::commit)).isEqualTo("TransientError.Transaction.Outdated");
        }
    }

    @Test
    void commandsOfATransactionWaitForItsCommitAndDoNotMixWithWrites() {
        String create = "CREATE INDEX k FOR (a:A) ON (a.k)";
        try (Session session = admin.session()) {
            try (Transaction transaction = session.beginTransaction()) {
                rows(transaction, create);
                assertThat(code(() -> rows(transaction, "CREATE ()")))
                        .isEqualTo("ClientError.Transaction.ForbiddenDueToTransactionType");
            }
            assertThat(
                            session.<Integer>executeWrite(
                                    tx -> tx.run(create).consume().counters().indexesAdded()))
                    .isOne();
            assertThat(code(() -> rows(session, create)))
                    .isEqualTo("ClientError.Schema.EquivalentSchemaRuleAlreadyExists");
        }
    }

    @Test
    void concurrentCommandsBesideTransactionsFailNoneAndScanNothing() throws Exception {
        rows(admin, "CREATE (:A {n: 0})");
        double scanned = server.counter("hedgerow.query.versions.scanned");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Object>> clients =
                    IntStream.range(0, 30)
                            .mapToObj(client ->
                                    Executors.callable(() -> {
                                        try (Session session = admin.session();
                                                Transaction transaction =
                                                        session.beginTransaction()) {
                                            rows(transaction, "CREATE (:A {n: 1})");
                                            rows(
                                                    admin,
                                                    "CREATE INDEX IF NOT EXISTS FOR (a:A) ON (a.p%d)"
                                                            .formatted(client % 20));
                                            rows(transaction, "CREATE (:A {n: 1})");
                                            transaction.commit();
                                        }
                                    }))
                            .toList();
            for (Future<Object> client : threads.invokeAll(clients)) {
                client.get();
            }
        }

        assertThat(rows(admin, "MATCH (a:A) RETURN sum(a.n)")).isEqualTo("[[60]]");
        assertThat(server.counter("hedgerow.query.versions.scanned")).isEqualTo(scanned);
    }

    @Test
    void restExecutesCommandsToo() {
        Map<String, Object> create =
                Map.of("cypher", "CREATE CONSTRAINT FOR (a:A) REQUIRE a.k IS UNIQUE");

        assertThat(
                        server.post(
                                        path + "/query",
                                        Map.of("cypher", "CREATE DATABASE never", "readOnly", true))
                                .code())
                .isEqualTo("invalid_request");
        assertThat(server.post(path + "/query", create).status()).isEqualTo(200);
        assertThat(code(() -> rows(admin, "CREATE (:A {k: 1}), (:A {k: 1.0})")))
                .isEqualTo("ClientError.Schema.ConstraintValidationFailed");
    }

    @Test
    void portUsesTheCertificateOfTheServer(@TempDir Path other) throws IOException {
        try (LiveServer secure = LiveServer.withTls(other);
                var own = new BoltDrivers()) {
            int tls = secure.openBolt(BoltLimits.DEFAULT);
            var trust =
                    Config.TrustStrategy.trustCustomCertificateSignedBy(
                            secure.data().resolve("cluster/authority.pem").toFile());

            assertThat(
                            rows(
                                    own.connect(
                                            "neo4j",
                                            tls,
                                            "neo4j",
                                            secure.token(),
                                            Config.builder()
                                                    .withEncryption()
                                                    .withTrustStrategy(trust)),
                                    "RETURN 1"))
                    .isEqualTo("[[1]]");
            assertThat(
                            catchThrowable(
                                    own.connect(tls, "neo4j", secure.token())::verifyConnectivity))
                    .isNotNull();
        }
    }

    @Test
    void commandsOfATransactionSeeEachOtherAndAreOneCommit() {
        rows(admin, "CREATE CONSTRAINT person FOR (p:Person) REQUIRE p.id IS UNIQUE");
        int commits = server.get(path + "/log").json().get("commits").size();
        String names = "SHOW INDEXES YIELD name, properties";
        String expected = "[[\"names\", [\"name\"]], [\"person\", [\"id\", \"land\"]]]";
        for (String isolation : List.of("serializable", "read committed")) {
            try (Session session = admin.session();
                    Transaction transaction = session.beginTransaction(isolated(isolation))) {
                rows(transaction, "DROP CONSTRAINT person");
                rows(
                        transaction,
                        "CREATE CONSTRAINT person FOR (p:Person) REQUIRE (p.id, p.land) IS UNIQUE");
                rows(transaction, "CREATE INDEX names FOR (p:Person) ON p.name");
                rows(transaction, "CREATE INDEX towns FOR (p:Person) ON p.town");
                rows(transaction, "DROP INDEX towns");

                assertThat(rows(transaction, names)).isEqualTo(expected);
                assertThat(rows(transaction, "MATCH (p:Person {name: 'Ada'}) RETURN p"))
                        .isEqualTo("[]");
                assertThat(rows(admin, names)).isEqualTo("[[\"person\", [\"id\"]]]");
                if (!isolation.equals("serializable")) {
                    transaction.commit();
                }
            }
        }

        assertThat(rows(admin, names)).isEqualTo(expected);
        assertThat(server.get(path + "/log").json().get("commits")).hasSize(commits + 1);
    }

    private static TransactionConfig isolated(String level) {
        return TransactionConfig.builder().withMetadata(Map.of("isolation", level)).build();
    }

    @Test
    void failedCommitKeepsNoneOfItsCommands() {
        rows(admin, "CREATE CONSTRAINT by_id FOR (p:Person) REQUIRE p.id IS UNIQUE");
        rows(admin, "CREATE (:Person {id: 1, mail: 'a'}), (:Person {id: 2, mail: 'a'})");
        try (Session session = admin.session();
                Transaction transaction = session.beginTransaction()) {
            rows(transaction, "DROP CONSTRAINT by_id");
            rows(transaction, "CREATE CONSTRAINT by_mail FOR (p:Person) REQUIRE p.mail IS UNIQUE");

            assertThat(code(transaction::commit))
                    .isEqualTo("DatabaseError.Schema.ConstraintCreationFailed");
        }

        assertThat(rows(admin, "SHOW CONSTRAINTS YIELD name")).isEqualTo("[[\"by_id\"]]");
        assertThat(code(() -> rows(admin, "CREATE (:Person {id: 1})")))
                .isEqualTo("ClientError.Schema.ConstraintValidationFailed");
    }

    @Test
    void createDatabaseIsTheOnlyStatementOfItsTransaction() {
        String create = "CREATE DATABASE `%s@new`".formatted(graph);
        try (Session session = admin.session()) {
            for (String other : List.of("RETURN 1", "CREATE INDEX FOR (a:A) ON (a.k)", create)) {
                for (List<String> both : List.of(List.of(create, other), List.of(other, create))) {
                    assertThat(
                                    code(() ->
                                            session.executeWriteWithoutResult(
                                                    tx -> both.forEach(each -> rows(tx, each)))))
                            .isEqualTo("ClientError.Transaction.ForbiddenDueToTransactionType");
                }
            }
            session.executeWriteWithoutResult(tx -> rows(tx, create));
        }

        assertThat(on(admin, graph + "@new", "RETURN 1")).isEqualTo("[[1]]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MATCH (a:A) SET a.n = 0", "CREATE INDEX k FOR (a:A) ON (a.k)"})
    void transactionDoesNotCommitIntoANewBranchOfTheSameName(String change) {
        rows(admin, "CREATE (:A {n: 5})");
        server.post(path + "/branches", Map.of("name", "draft"));
        try (Session session = admin.session(SessionConfig.forDatabase(graph + "@draft"));
                Transaction transaction = session.beginTransaction()) {
            rows(transaction, change);
            server.delete(path + "/branches/draft");
            server.post(path + "/branches", Map.of("name", "draft"));

            // the watchdog can look between the deletion and the creation
            assertThat(code(transaction::commit))
                    .isIn(
                            "TransientError.Transaction.Outdated",
                            "ClientError.Database.DatabaseNotFound");
        }

        assertThat(on(admin, graph + "@draft", "MATCH (a:A) RETURN a.n")).isEqualTo("[[5]]");
        assertThat(on(admin, graph + "@draft", "SHOW INDEXES")).isEqualTo("[]");
    }

    @Test
    void revocationEndsIdleAndWaitingTransactionsAndFreesTheirLocks() throws IOException {
        rows(admin, "CREATE (:A), (:B), (:C)");
        LiveServer.Answer token = token(Map.of("right", "write"));
        try (Session session = admin.session();
                Transaction holder = session.beginTransaction();
                BoltSocket idle = begun(token.text("token"), "MATCH (a:A) SET a.n = 1");
                BoltSocket waiting = begun(token.text("token"), "MATCH (b:B) SET b.n = 1")) {
            rows(holder, "MATCH (c:C) SET c.n = 1");
            waiting.run("MATCH (c:C) SET c.n = 2", -1);
            server.awaitGauge("hedgerow.locks.waiting", 1);

            server.delete("/v1/tokens/" + token.text("id"));

            assertThat(waiting.answer()).isEqualTo("Unauthorized");
            server.awaitGauge("hedgerow.transactions.open", 1);
            rows(holder, "MATCH (n) SET n.n = 3");
            idle.send(BoltSocket.COMMIT);
            assertThat(idle.answer()).isEqualTo("Unauthorized");
        }
    }

    /** An open transaction after one statement without rows. */
    private BoltSocket begun(String token, String cypher) throws IOException {
        BoltSocket client = BoltSocket.loggedOn(port, token);
        client.send(
                BoltSocket.BEGIN,
                Map.of("db", graph, "tx_metadata", Map.of("isolation", "serializable")));
        client.run(cypher, -1);
        assertThat(client.answers(3)).isEqualTo("SUCCESS SUCCESS SUCCESS");
        return client;
    }

    /** An auto-commit statement of whose rows the client has so many. */
    private BoltSocket pulled(String cypher, int rows) throws IOException {
        BoltSocket client = BoltSocket.loggedOn(port, server.token());
        client.send(BoltSocket.RUN, cypher, Map.of(), Map.of("db", graph));
        if (rows > 0) {
            client.send(BoltSocket.PULL, Map.of("n", (long) rows));
        }
        assertThat(client.answers(rows == 0 ? 1 : rows + 2)).endsWith("SUCCESS");
        return client;
    }

    @ParameterizedTest
    @CsvSource({"erasure, Outdated", "purge, DatabaseNotFound"})
    void transactionsAndOpenResultsReadNothingAfterAnErasure(String kind, String code)
            throws IOException {
        rows(admin, "CREATE (:A {name: 'Ada'}), (:A {name: 'Bob'})");
        String id =
                server.post(
                                path + "/query",
                                Map.of("cypher", "MATCH (a {name: 'Ada'}) RETURN elementId(a)"))
                        .json()
                        .at("/rows/0/0")
                        .asString();
        String read = "MATCH (a:A) RETURN a.name";
        List<Reply.Lines> streams =
                List.of(
                        unsent(
                                QueryEndpoints.QUERY,
                                new QueryInGraph(graph, ValueForm.PLAIN, Query.of(read))),
                        unsent(StoredQueryEndpoints.COMPARE, comparison(read)));
        try (BoltSocket snapshot = begun(server.token(), "MATCH (n:None) RETURN n");
                BoltSocket unread = pulled(read, 0);
                BoltSocket partly = pulled(read, 1);
                BoltSocket written = pulled("MATCH (a:A) SET a.n = 1 RETURN a.name", 1)) {
            LiveServer.Answer erasure =
                    kind.equals("purge")
                            ? server.delete(path + "?purge=true")
                            : server.post(
                                    path + "/erase", Map.of("type", "Node", "key", List.of(id)));
            assertThat(erasure.status()).as(erasure.body()).isEqualTo(202);
            assertThat(server.ended(erasure.text("id")).get("state").asString())
                    .isEqualTo("succeeded");

            snapshot.run(read, -1);
            Stream.of(unread, partly, written)
                    .forEach(each -> each.send(BoltSocket.PULL, Map.of("n", -1L)));

            assertThat(Stream.of(snapshot, unread, partly).map(BoltSocket::answer))
                    .containsOnly(code);
            // it has committed, so it must not be repeated
            assertThat(written.answer()).isEqualTo("TransactionCommitFailed");
            assertThat(streams)
                    .allSatisfy(each ->
                            assertThat(catchThrowable(() -> each.writing().write(new NoLines())))
                                    .isInstanceOf(HedgerowException.class));
        }
    }

    private CompareRequest comparison(String cypher) {
        var none = Optional.<String>empty();
        return new CompareRequest(
                graph,
                none,
                none,
                new Comparison.Compare(
                        Optional.empty(),
                        Optional.of(cypher),
                        Optional.empty(),
                        none,
                        Comparison.CompareTarget.of("main"),
                        Optional.empty()));
    }

    /** A streamed response of REST before its first line. */
    private <Q> Reply.Lines unsent(Endpoint<Q, ?> endpoint, Q request) {
        var headers = Map.of("authorization", "Bearer " + server.token(), "accept", Endpoint.LINES);
        HttpRoute route =
                server.routes().stream()
                        .filter(each -> each.path().equals(endpoint.path()))
                        .findFirst()
                        .orElseThrow();
        return (Reply.Lines)
                route.handler()
                        .handle(
                                new LocalRequests(List.of(route), Environment.system().clock())
                                        .call(endpoint, request, headers));
    }

    private static final class NoLines implements LineSink {
        @Override
        public void line(Object value) {
            throw new AssertionError("a line was sent: " + value);
        }

        @Override
        public void raw(byte[] line) {
            line(line.length);
        }

        @Override
        public void flush() {}
    }
}
