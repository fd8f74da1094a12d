package dev.hedgerow.server.live.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SeaweedFs;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Sources that need no other process, and how a source meets writers, checks, releases and erasure.
 */
@Timeout(300)
@SystemTier
class SourceTest {
    private static final String ALL = "MATCH (i:Item) RETURN i.id, i.n ORDER BY i.id";

    @TempDir static Path folder;
    private static LiveServer server;
    private static LiveServer bulk;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("usual"));
        bulk = LiveServer.withSmallTransactions(folder.resolve("bulk"));
    }

    @AfterAll
    static void stop() {
        server.close();
        bulk.close();
    }

    private static FedGraph items(String name) {
        return items(server, name);
    }

    private static FedGraph items(LiveServer host, String name) {
        var graph = new FedGraph(host, name);
        return graph.add(Map.of("address", graph.file("items.csv", "id,n\n1,10\n2,20\n")));
    }

    private static FedGraph change(FedGraph graph, String rows) {
        graph.file("items.csv", "id,n\n" + rows);
        return graph.act("touch");
    }

    @Test
    void directoryIsRefreshedAndKeepsWhatUsersHaveAdded() throws IOException {
        FedGraph graph = items("files");
        graph.editSchema(" n: I64", " own: String?\n n: I64");
        FedGraph.ok(graph.query("MATCH (i:Item) SET i.own = 'mine'"));
        graph.file("orders/part-0.csv", "order_id,item_id\n7,1\n");
        graph.file("orders/part-1.csv", "order_id,item_id\n8,3\n");
        graph.file("orders/_SUCCESS", "");
        change(graph, "1,\n3,30\n").await("fresh");
        assertThat(
                        graph.rows(
                                "MATCH (i:Item) OPTIONAL MATCH (o:Order)-->(i) RETURN i.id, i.n, i.own, o.order_id ORDER BY i.id"))
                .containsExactly("1|null|mine|7", "3|30|null|8");

        graph.act("touch").await("fresh");
        assertThat(graph.commits("snapshot")).hasSize(2);
        assertThat(server.get(graph.path("/branches")).json().get("branches")).hasSize(1);

        Files.move(server.files().resolve("files/orders"), server.files().resolve("files/_orders"));
        assertThat(graph.act("touch").failure()).contains("Order is missing from the files");
        assertThat(graph.act("migrate").await("fresh").get("types")).hasToString("[\"Item\"]");
    }

    @Test
    void partitionsAreColumnsAndDeltaTablesAreRefused() {
        FedGraph graph = items("partitioned");
        graph.file("orders/country=DE/part-0.csv", "order_id\n7\n");
        graph.file("orders/country=FR/part-0.csv", "order_id\n8\n");
        graph.file("notes/day=1/first.csv", "note_id\n5\n");
        graph.act("touch").await("fresh");
        assertThat(
                        graph.rows(
                                "MATCH (o:Order), (n:Note) RETURN o.country, n.day ORDER BY o.order_id"))
                .containsExactly("DE|1", "FR|1");

        graph.file("orders/_delta_log/0.json", "{}");
        assertThat(graph.act("touch").failure()).contains("Delta Lake");
    }

    @Test
    void optionsBesideTheFilesAcceptTheRowsThatTheErrorsName() {
        FedGraph graph = items("lenient");
        assertThat(change(graph, "1,11\n2,12,13\n").failure())
                .contains("skipBadRows")
                .doesNotContain("--skip");
        graph.file("items.csv", "id,n\n1,11\n,12\n");
        assertThat(graph.act("resume").failure()).contains("key", "_import.json", "skipBadRows");
        graph.file("_import.json", "{\"skipBadRows\": true}");
        graph.act("resume").await("fresh");
        assertThat(graph.rows(ALL)).containsExactly("1|11");

        assertThat(change(graph, "1,11\n,12\n3\n").failure()).contains("padShortRows");
        graph.file("_import.json", "{\"skipBadRows\": true, \"padShortRow\": true}");
        graph.act("resume")
                .await(
                        () ->
                                graph.source()
                                        .at("/failure/detail")
                                        .asString("")
                                        .matches("_import.json must .*padShortRow'.*"),
                        true);
        graph.file(
                "_import.json",
                "{\"skipBadRows\": true, \"padShortRows\": true, \"nulls\": [\"Infinity\"]}");
        graph.file("items.csv", "id,n\n1,11\n,12\n3\n4,Infinity\n");
        graph.act("resume").await("fresh");
        assertThat(graph.rows(ALL)).containsExactly("1|11", "3|null", "4|null");

        assertThat(change(graph, "1,11\nTotal,11\n").failure()).contains("{\"skipTotals\": true}");
        graph.file("_import.json", "{\"skipTotals\": true, \"skipLines\": 1}");
        graph.file("items.csv", "Items\nid,n\n1,11\nTotal,11\n");
        graph.act("resume").await("fresh");
        assertThat(graph.rows(ALL)).containsExactly("1|11");
        assertThat(graph.source().toString())
                .contains("skipped 1 row of totals: 'Total' in line 4");
    }

    @Test
    void agentSeesTheStatusOfASourceAndRefreshesIt() {
        FedGraph graph = items("agent");
        graph.file("items.csv", "id,n\n1,11\n");
        String reader =
                server.post("/v1/tokens", Map.of("name", "looks", "right", "read")).text("token");
        BiFunction<String, String, JsonNode> source =
                (token, action) ->
                        server.tool(token, "source", Map.of("graph", "agent", "action", action))
                                .json()
                                .path("result");

        assertThat(source.apply(reader, "status").at("/structuredContent/state").asString(""))
                .isEqualTo("fresh");
        assertThat(source.apply(reader, "refresh").toString()).contains("forbidden");
        assertThat(source.apply(server.token(), "refresh").path("isError").asBoolean(false))
                .isFalse();
        graph.awaitRows(ALL, "1|11");
    }

    private static void reserve(FedGraph graph, Map<String, Set<String>> types) {
        var id = new GraphId(server.get(graph.path("")).text("id"));
        var _ =
                server.runtime()
                        .core()
                        .store()
                        .transact(tx -> {
                            Graphs.reserve(tx, id, types);
                            return id;
                        });
    }

    /** Writes as earlier releases allowed it on branches. */
    private static String writeUnchecked(FedGraph graph, String branch, String cypher) {
        reserve(graph, Map.of());
        String commit = FedGraph.ok(graph.query(branch, cypher)).get("commit").asString();
        reserve(graph, Map.of("Item", Set.of("id", "n")));
        return commit;
    }

    private static FedGraph manyItems(LiveServer host, String name) {
        FedGraph graph = items(host, name);
        change(
                        graph,
                        IntStream.rangeClosed(1, 3_000)
                                .mapToObj(id -> id + ",1\n")
                                .collect(Collectors.joining()))
                .await("fresh");
        return graph;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void branchRefusesAtOnceWhatItCouldNeverMerge(boolean isBulk) {
        LiveServer host = isBulk ? bulk : server;
        FedGraph graph = manyItems(host, "early");
        graph.editSchema(" n: I64", " own: String?\n n: I64");
        graph.post("/branches", Map.of("name", "work"));
        String schema = host.get(graph.path("/schema")).text("text");

        assertThat(
                        List.of(
                                graph.query("work", "MATCH (i:Item) SET i.n = 0"),
                                graph.query("work", "MATCH (i:Item) DELETE i"),
                                graph.query("work", "CREATE (:Item {id: 0, n: 9})"),
                                host.post(
                                        graph.path("/load?on=work"),
                                        "{\"type\": \"Item\", \"data\": {\"id\": 0}}\n"),
                                host.post(
                                        graph.path("/schema/apply"),
                                        Map.of(
                                                "on",
                                                "work",
                                                "schema",
                                                schema.replace(" n: I64", " n: String")))))
                .allSatisfy(answer ->
                        assertThat(answer.body()).contains("managed by the graph's source"));

        FedGraph.ok(graph.query("work", "MATCH (i:Item {id: 2}) SET i.own = 'mine'"));
        change(graph, "0,7\n2,5\n").await("fresh");
        graph.post("/merge", Map.of("from", "main", "into", "work"));
        graph.post("/merge", Map.of("from", "work"));
        assertThat(graph.rows("MATCH (i:Item) RETURN i.id, i.n, i.own ORDER BY i.id"))
                .containsExactly("0|7|null", "2|5|mine");
    }

    @Test
    void branchCanUndoItsEarlierWritesToTheSource() {
        FedGraph graph = items("undone");
        graph.post("/branches", Map.of("name", "old"));
        writeUnchecked(graph, "old", "MATCH (a {id: 1}), (b {id: 2}) SET a.n = 0 DELETE b");
        String last = writeUnchecked(graph, "old", "CREATE (:Item {id: 8})");
        writeUnchecked(graph, "old", "CREATE (:Item {id: 9})");

        assertThat(graph.query("old", "MATCH (a {id: 1}) SET a.n = 5").body())
                .contains("managed by the graph's source");
        FedGraph.ok(
                graph.query(
                        "old",
                        "MATCH (a {id: 1}), (b {id: 9}) SET a.n = 10 DELETE b CREATE (:Item {id: 2, n: 20})"));
        graph.post("/revert", Map.of("commit", last, "on", "old"));
        graph.post("/merge", Map.of("from", "old"));
        assertThat(graph.rows(ALL)).containsExactly("1|10", "2|20");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void snapshotReportsTheAnnotationsThatItDeletes(boolean isBulk) {
        FedGraph graph = manyItems(isBulk ? bulk : server, "reported");
        graph.editSchema(" n: I64", " own: String?\n n: I64");
        graph.editSchema("node Item", "edge Like: Item -> Item\nnode Item");
        FedGraph.ok(graph.query("MATCH (i:Item) WHERE i.id <= 3 SET i.own = 'mine'"));
        FedGraph.ok(
                graph.query("MATCH (a:Item {id: 1}), (b:Item {id: 2}) CREATE (a)-[:Like]->(b)"));
        change(graph, "1,5\n").await("fresh");
        assertThat(graph.commits("snapshot"))
                .extracting(each -> each.get("message").asString())
                .containsExactly(
                        "snapshot of the source, deleting annotations: Item.own 2, Like 1",
                        "snapshot of the source",
                        "snapshot of the source");
    }

    @Test
    void otherWritersAreRefusedOnEveryPath() {
        FedGraph graph = items("owned");
        String first = graph.commits("snapshot").getFirst().get("commit").asString();
        change(graph, "1,11\n2,20\n").await("fresh");
        graph.post("/branches", Map.of("name", "what-if"));
        writeUnchecked(graph, "what-if", "MATCH (i:Item) SET i.n = 0");

        assertThat(
                        List.of(
                                graph.query("CREATE (:Item {id: 9, n: 9})"),
                                graph.query("MATCH (i:Item) SET i.n = 0"),
                                graph.query("MATCH (i:Item) DELETE i"),
                                server.post(
                                        graph.path("/load?mode=sync"),
                                        "{\"type\": \"Item\", \"data\": {\"id\": 1, \"n\": 11}}\n"),
                                server.post(graph.path("/merge"), Map.of("from", "what-if")),
                                server.post(graph.path("/revert-to"), Map.of("at", first)),
                                graph.tryEditSchema(" n: I64", " n: String"),
                                graph.tryEditSchema(" n: I64?", " m: I64? @rename_from(\"n\")"),
                                graph.tryEditSchema(
                                        "node Item", "node Other @rename_from(\"Item\")")))
                .allSatisfy(answer ->
                        assertThat(answer.body()).contains("managed by the graph's source"));
        assertThat(graph.rows(ALL)).containsExactly("1|11", "2|20");

        FedGraph.ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/copy/dump",
                        server.get(graph.path("/dump")).body()));
        FedGraph.ok(new FedGraph(server, "copy").query("MATCH (i:Item) DELETE i"));
        FedGraph.ok(server.delete(graph.path("/source")));
        graph.post("/merge", Map.of("from", "what-if"));
        assertThat(graph.tryAdd(Map.of("address", graph.file("_", ""))).code())
                .isEqualTo("already_exists");
    }

    @Test
    void failedCheckLeavesAReviewAndALaterSnapshotIsPromoted() {
        FedGraph graph = items("checked");
        graph.put(
                "/stored-queries/positive",
                Map.of("kind", "check", "cypher", "MATCH (i:Item) WHERE i.n < 0 RETURN i"));
        graph.post("/release", Map.of("action", "promote"));

        change(graph, "1,-1\n")
                .await(() -> graph.source().at("/failure/code").asString(""), "check_failed");
        graph.await(
                () -> server.get(graph.path("/reviews")).body().contains("fails a check"), true);
        assertThat(graph.commits("snapshot")).hasSize(1);
        assertThat(graph.warnings()).contains("a snapshot has failed");

        change(graph, "1,1\n").act("resume").awaitRows(ALL, "1|1");
        graph.await("fresh");
        graph.post("/release", Map.of("action", "rollback"));
        graph.act("touch").await("fresh");
        assertThat(graph.rows(ALL)).containsExactly("1|10", "2|20");
        assertThat(graph.warnings()).contains("a release is pinned");
    }

    @Test
    void writerCanTouchButCannotReachTheBranchOfARebuild() {
        FedGraph graph = items("reserved");
        String writer =
                server.post("/v1/tokens", Map.of("name", "source", "right", "write")).text("token");
        graph.post("/branches", Map.of("name", "source/one"));

        assertThat(
                        List.of(
                                server.ask(
                                        writer,
                                        "POST",
                                        graph.path("/branches"),
                                        Map.of("name", "source/two")),
                                server.ask(
                                        writer,
                                        "POST",
                                        graph.path("/query"),
                                        Map.of(
                                                "at",
                                                "source/one",
                                                "cypher",
                                                "CREATE (:Item {id: 9, n: 9})")),
                                server.ask(
                                        writer,
                                        "DELETE",
                                        graph.path("/branches/source%2Fone"),
                                        null),
                                server.ask(
                                        writer,
                                        "POST",
                                        graph.path("/source"),
                                        Map.of("action", "pause")),
                                server.ask(
                                        writer,
                                        "POST",
                                        "/v1/operations",
                                        Requests.task("refresh", "reserved"))))
                .extracting(LiveServer.Answer::status)
                .containsOnly(403);
        FedGraph.ok(server.ask(writer, "POST", graph.path("/source"), Map.of("action", "touch")));
    }

    @Test
    void promotionWaitsForTheLockAndOutlastsAReplacement() {
        FedGraph graph = items("locked");
        graph.post("/release", Map.of("action", "promote"));
        graph.post("/lock", Map.of("holder", "test"));
        assertThat(change(graph, "1,1\n").await("fresh").at("/failure/code").asString())
                .isEqualTo("locked");
        graph.add(Map.of("address", graph.file("_", "")), "replace");
        FedGraph.ok(server.delete(graph.path("/lock")));
        graph.act("resume").awaitRows(ALL, "1|1");
    }

    @Test
    void steadyWriterDoesNotStarveACheckedRebuild() {
        FedGraph graph = items("written");
        graph.editSchema("node Item", "node Note {}\nnode Item");
        graph.put(
                "/stored-queries/slow",
                Map.of(
                        "kind",
                        "check",
                        "cypher",
                        "CALL apoc.util.sleep(300) WITH 1 AS n WHERE n < 0 RETURN n"));
        change(graph, "1,1\n")
                .await(
                        () -> {
                            FedGraph.ok(graph.query("CREATE (:Note)"));
                            return graph.rows(ALL);
                        },
                        List.of("1|1"));
    }

    @Test
    void protectedMainNeedsConsent() {
        FedGraph graph = items("guarded");
        var upstream = Map.of("address", graph.file("_", ""));
        var protect = Map.of("protected", true);
        LiveServer.Answer refused =
                server.ask(server.token(), "PUT", graph.path("/branches/main"), protect);
        assertThat(refused.body()).contains("wrong_state", "--replace --allow-protected");
        change(graph, "1,1\n").awaitRows(ALL, "1|1");
        graph.post("/branches", Map.of("name", "staging"));
        graph.put("/branches/staging", protect);

        graph.add(upstream, "replace", "allowProtected").put("/branches/main", protect);
        change(graph, "1,2\n").awaitRows(ALL, "1|2");
        assertThat(graph.tryAdd(upstream, "replace").body()).contains("--allow-protected");
    }

    @Test
    void mainThatAnEarlierReleaseHasProtectedPausesTheSource() {
        FedGraph graph = items("paused");
        var core = server.runtime().core();
        var id = new GraphId(server.get(graph.path("")).text("id"));
        var _ =
                core.store()
                        .transact(tx -> {
                            core.graphs().open(id).protect(tx, "main", true, false, 0);
                            return id;
                        });
        graph.put("/branches/main", Map.of("protected", true, "allowSelfMerge", true));
        assertThat(change(graph, "1,1\n").failure()).contains("--allow-protected");
        assertThat(
                        graph.add(
                                        Map.of("address", graph.file("_", "")),
                                        "replace",
                                        "allowProtected")
                                .rows(ALL))
                .containsExactly("1|1");
    }

    @Test
    void readersSeeWholeSnapshotsOnEveryRouteDuringRebuilds() {
        FedGraph graph = items("busy");
        String sum = "MATCH (i:Item) RETURN sum(i.n)";
        try (var driver =
                org.neo4j.driver.GraphDatabase.driver(
                        "bolt://127.0.0.1:" + server.openBolt(BoltLimits.DEFAULT),
                        org.neo4j.driver.AuthTokens.basic("busy", server.token()))) {
            for (int round = 1; round <= 3; round++) {
                int first = 1_000 * round;
                change(
                        graph,
                        IntStream.range(first, first + 3_000)
                                .mapToObj(id -> id + "," + (id % 100 == 0 ? 1 : 0) + "\n")
                                .collect(Collectors.joining()));
                do {
                    assertThat(graph.rows(sum)).containsExactly("30");
                    assertThat(overMcp("busy", sum)).contains("[[30]]");
                    assertThat(
                                    driver.executableQuery(sum)
                                            .execute()
                                            .records()
                                            .getFirst()
                                            .get(0)
                                            .asInt())
                            .isEqualTo(30);
                    assertThat(server.get(graph.path("/export")).body().lines().count())
                            .isIn(2L, 3_000L);
                    assertThat(
                                    graph.post(
                                                    "/find",
                                                    Map.of("type", "Item", "where", Map.of("n", 1)))
                                            .get("rows")
                                            .size())
                            .isIn(0, 30);
                } while (graph.source().get("state").asString().equals("stale"));
            }
            assertThat(graph.commits("snapshot")).hasSize(4);
            graph.act("pause");
            assertThat(driver.executableQuery(sum).execute().summary().gqlStatusObjects())
                    .anyMatch(each -> each.statusDescription().contains("it is paused"));
        }
    }

    private static void table(String operation, String body) {
        FedGraph.ok(server.post("/v1/tables/" + operation, body.replace('\'', '"')));
    }

    private static String put(int id, String more) {
        return "{'TableName': 'items', 'Item': {'id': {'N': '%d'}, %s}}".formatted(id, more);
    }

    @Test
    void tableIsFollowedByItsStreamAndPromoted() {
        table(
                "CreateTable",
                """
                {'TableName': 'items', 'BillingMode': 'PAY_PER_REQUEST', 'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}],
                 'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'N'}], 'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_IMAGE'}}
                """);
        var graph = new FedGraph(server, "table");
        graph.await(
                () ->
                        server.post("/v1/tables/DescribeTable", Map.of("TableName", "items"))
                                .body()
                                .contains("ACTIVE"),
                true);
        table("PutItem", put(1, "'n': {'N': '100'}"));
        graph.add(Map.of("address", "dynamodb://items"))
                .post("/release", Map.of("action", "promote"));

        table(
                "TransactWriteItems",
                "{'TransactItems': [{'Put': %s}, {'Put': %s}]}"
                        .formatted(put(1, "'n': {'N': '60'}"), put(2, "'n': {'N': '40'}")));
        graph.awaitRows(ALL, "1|60", "2|40");
        assertThat(graph.commits("follow")).hasSize(1);
        table("PutItem", put(1, "'tags': {'SS': ['a']}"));
        graph.awaitRows("MATCH (i:Item {id: 1}) RETURN i.n, i.tags", "null|[\"a\"]");
        table("DeleteItem", "{'TableName': 'items', 'Key': {'id': {'N': '1'}}}");
        graph.awaitRows(ALL, "2|40");
    }

    /** H2 reads the property once, when it initializes its classes. */
    private static Server startH2() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        try {
            return Server.createTcpServer("-tcpPort", "0", "-key", "shop", "mem:shop").start();
        } finally {
            System.clearProperty("h2.bindAddress");
        }
    }

    @Test
    void operatorsDriverReadsH2AndErasureCoversFailures(@TempDir Path own) throws Exception {
        String marker = "Zq7xW3vK9mB2pL5t";
        Server h2 = startH2();
        String host = "127.0.0.1:" + h2.getPort();
        String jar =
                Path.of(Server.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                        .toString();
        try (var server =
                        LiveServer.withFlags(
                                own, List.of("--source-hosts", host, "--jdbc-drivers", jar));
                var connection = DriverManager.getConnection("jdbc:h2:mem:shop", "sa", "secret");
                var sql = connection.createStatement()) {
            sql.execute(
                    """
                    CREATE TABLE people (name varchar PRIMARY KEY, pay decimal(9,2), born timestamp, boss varchar REFERENCES people);
                    INSERT INTO people VALUES ('a', 1.5, '2000-01-01 10:00:00', 'a'), ('%s', 2, NULL, NULL), ('b', 3, NULL, NULL)
                    """
                            .formatted(marker));
            var graph = new FedGraph(server, "g");
            String address = "jdbc:h2:tcp://sa@" + host + "/shop";
            for (String hostile :
                    List.of(
                            address + ";INIT=RUNSCRIPT FROM 'x'",
                            address + "?INIT=x",
                            address.replace("tcp", "file"),
                            address.replace(host, "127.0.0.1:1"),
                            "/etc",
                            "s3://other/x")) {
                assertThat(graph.tryAdd(Map.of("address", hostile)).text("detail"))
                        .as(hostile)
                        .containsAnyOf("Expected jdbc:", "operator");
            }
            graph.add(Map.of("address", address, "password", "secret"));
            assertThat(graph.rows("MATCH (p:Person)-[:HasBoss]->(b) RETURN p.PAY, p.BORN, b.NAME"))
                    .containsExactly("1.50|2000-01-01T10:00:00Z|a");

            graph.editSchema("Decimal(9,2)?", "Decimal(9,2)? @range(0..)");
            sql.execute("UPDATE people SET pay = -1 WHERE boss IS NULL");
            assertThat(graph.act("touch").await("paused").toString()).contains(marker);
            graph.act("skip").await("fresh");
            assertThat(FileSearch.filesWith(server.data().resolve("store"), marker)).isNotEmpty();
            JsonNode erasure =
                    server.ended(
                            graph.post("/erase", Map.of("type", "Person", "key", List.of(marker)))
                                    .get("id")
                                    .asString());
            assertThat(erasure.toString()).contains("succeeded", "returns with the next snapshot");
            assertThat(graph.source().toString()).doesNotContain(marker).contains("PEOPLE[b]");
            assertThat(FileSearch.filesWith(server.data().resolve("store"), marker)).isEmpty();
        } finally {
            h2.stop();
        }
    }

    @Test
    @LongTier
    void bucketIsRefreshedByAnOperation(@TempDir Path own) throws Exception {
        try (var s3 = SeaweedFs.start(Files.createDirectory(own.resolve("s3")));
                var server =
                        LiveServer.withFlags(
                                own,
                                Stream.concat(
                                                s3.flags().stream(),
                                                Stream.of("--source-locations", "s3://lake/in"))
                                        .toList())) {
            s3.put("in/items.csv", "id,n\n1,10\n");
            FedGraph graph = new FedGraph(server, "g").add(Map.of("address", "s3://lake/in"));
            s3.put("in/items.csv", "id,n\n2,20\n");
            server.ended(
                    FedGraph.ok(server.post("/v1/operations", Requests.task("refresh", "g")))
                            .at("/operations/0/id")
                            .asString());
            assertThat(graph.rows(ALL)).containsExactly("2|20");
        }
    }

    private static String overMcp(String graph, String cypher) {
        var call = Map.of("name", "query", "arguments", Map.of("graph", graph, "cypher", cypher));
        return server.post(
                        "/mcp",
                        Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", call))
                .body();
    }
}
