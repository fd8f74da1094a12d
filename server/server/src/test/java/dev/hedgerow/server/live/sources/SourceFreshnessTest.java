package dev.hedgerow.server.live.sources;

import static dev.hedgerow.server.live.FedGraph.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.AlsoOtherPostgres;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The freshness in each answer, and queries that wait for a position of the log. */
@SystemTier
@AlsoOtherPostgres
@Timeout(300)
class SourceFreshnessTest extends PostgresFixture {
    private static final String ORDERS =
            """
            CREATE TABLE orders (org int, id int, total int, PRIMARY KEY (org, id));
            CREATE TABLE other (n int);
            INSERT INTO orders VALUES (1, 1, 5), (2, 1, 7)
            """;
    private static final String TOTAL = "MATCH (o:Order) RETURN sum(o.total)";
    private static final Map<String, Object> TABLE =
            Map.of("table", "public.orders", "type", "Order");

    /** Returns the position after the statement. */
    private String write(String statement) {
        sql(statement);
        return sql("SELECT pg_current_wal_lsn()").getFirst();
    }

    private boolean isAtLeast(JsonNode answer, String position) {
        return sql("SELECT ('%s'::pg_lsn >= '%s')::int"
                        .formatted(answer.at("/source/position").asString(), position))
                .equals(List.of("1"));
    }

    private static LiveServer.Answer ask(
            LiveServer at, String cypher, String position, int timeoutMs) {
        return at.post(
                "/v1/graphs/t1/query",
                Map.of("cypher", cypher, "minSourcePosition", position, "timeoutMs", timeoutMs));
    }

    private String read(LiveServer at, String cypher, String position) {
        JsonNode answer = ok(ask(at, cypher, position, 60_000));
        assertThat(isAtLeast(answer, position)).as("%s", answer).isTrue();
        return answer.at("/rows/0/0").toString();
    }

    private FedGraph tenant(int quietMs, Object... mapping) {
        sql(ORDERS);
        var graph = new FedGraph(server, "t1");
        graph.put(
                "/source",
                Map.of(
                        "upstream",
                        upstream(Map.of("mapping", List.of(mapping), "where", where("org", 1))),
                        "quietMs",
                        quietMs,
                        "limitMs",
                        600_000));
        graph.await("fresh");
        return graph;
    }

    @Test
    void everyClientReadsItsOwnWriteAndSeesTheFreshness() throws IOException {
        FedGraph graph = tenant(0, TABLE);
        String position = write("UPDATE orders SET total = 6 WHERE org = 1");
        assertThat(
                        command(
                                "query t1 --format csv --min-source-position %s MATCH(o:Order)RETURN(o.total)"
                                        .formatted(position)))
                .contains(" 6 ");

        graph.put("/stored-queries/total", Map.of("cypher", TOTAL));
        position = write("UPDATE orders SET total = 8 WHERE org = 1");
        JsonNode stored =
                graph.post("/stored-queries/total/run", Map.of("minSourcePosition", position));
        assertThat(stored.at("/rows/0/0").asInt()).isEqualTo(8);
        assertThat(stored.at("/source/state").asString()).isEqualTo("fresh");
        assertThat(stored.at("/source/lagMs").asLong()).isZero();

        position = write("UPDATE orders SET total = 9 WHERE org = 1; INSERT INTO other VALUES (1)");
        try (var bolt = BoltSocket.loggedOn(server.openBolt(BoltLimits.DEFAULT), server.token())) {
            bolt.send(
                    BoltSocket.RUN,
                    "MATCH (o:Order {total: 9}) RETURN 1",
                    Map.of(),
                    Map.of("db", "t1", "tx_metadata", Map.of("minSourcePosition", position)));
            bolt.send(BoltSocket.PULL, Map.of("n", -1L));
            assertThat(bolt.answers(2)).isEqualTo("SUCCESS RECORD");
            assertThat(String.valueOf(bolt.metadata())).contains("source={state=fresh, position=");
        }

        graph.act("pause");
        String reader =
                server.post("/v1/tokens", Map.of("name", "reader", "right", "read")).text("token");
        String transaction =
                "/transactions/" + graph.post("/transactions", Map.of()).get("id").asString();
        for (JsonNode answer :
                List.of(
                        ok(server.cypher(reader, "t1", "main", TOTAL)),
                        graph.post("/search", Map.of("text", "a")),
                        graph.post("/find", Map.of("type", "Order")),
                        graph.post(
                                transaction + "/statements", Map.of("cypher", TOTAL, "number", 1)),
                        ok(server.tool(reader, "query", Map.of("graph", "t1", "cypher", TOTAL)))
                                .at("/result/structuredContent"))) {
            assertThat(answer.at("/source/state").asString(""))
                    .as("%s", answer)
                    .isEqualTo("paused");
            assertThat(answer.at("/source/reason").asString()).isEqualTo("it is paused");
            assertThat(answer.at("/source/lagMs").asLong()).isPositive();
            assertThat(isAtLeast(answer, position)).isTrue();
        }
        assertThat(read(server, TOTAL, position)).isEqualTo("9");
        assertThat(ask(server, TOTAL, write("DELETE FROM orders"), 300_000).body())
                .contains("\"behind\"", "it is paused");
    }

    @Test
    void positionOfOtherTenantsAndTablesIsReachedOnEveryMember() throws IOException {
        server.close();
        server =
                LiveServer.inCluster(
                        folder.resolve("1"), false, List.of("--source-hosts", postgres.host()));
        try (var member = LiveServer.joining(folder.resolve("2"), server)) {
            tenant(0, TABLE);
            assertThat(ask(member, TOTAL, "7F/0", 200).body())
                    .contains("lacks the position 7F/0", "has not reached it");
            for (int total = 0; total < 10; total++) {
                sql("UPDATE orders SET total = %d WHERE org = 1".formatted(total));
                String position =
                        write(
                                total % 2 == 0
                                        ? "INSERT INTO other VALUES (1)"
                                        : "UPDATE orders SET total = total + 1 WHERE org = 2");
                assertThat(read(total < 5 ? server : member, TOTAL, position))
                        .isEqualTo("" + total);
            }
        }
    }

    @Test
    void readerEndsTheQuietPeriodOfAQuery() {
        FedGraph graph =
                tenant(
                        600_000,
                        TABLE,
                        Map.of(
                                "table",
                                "sums",
                                "type",
                                "Sum",
                                "key",
                                List.of("org"),
                                "query",
                                "SELECT org, sum(total) AS total FROM orders GROUP BY 1"));
        String sum = "MATCH (s:Sum) RETURN s.total";
        for (int id = 2; id < 4; id++) {
            String position = write("INSERT INTO orders VALUES (1, %d, 5)".formatted(id));
            graph.awaitRows(TOTAL, "" + 5 * id);
            JsonNode early = ok(graph.query(sum));
            assertThat(early.at("/rows/0/0").asInt()).isEqualTo(5 * id - 5);
            assertThat(early.at("/source/state").asString()).isEqualTo("stale");
            assertThat(isAtLeast(early, position)).isFalse();
            assertThat(read(server, sum, position)).isEqualTo("" + 5 * id);
        }
    }

    @Test
    void releaseHasItsOwnPositionAndGetsMergedReviews() {
        FedGraph graph = tenant(0, TABLE);
        graph.editSchema("total: I64?", "total: I64?\n  note: String?");
        graph.put(
                "/stored-queries/positive",
                Map.of("kind", "check", "cypher", "MATCH (o:Order) WHERE o.total < 0 RETURN o"));
        graph.post("/release", Map.of("action", "promote"));

        graph.post("/branches", Map.of("name", "agent"));
        ok(server.cypher(server.token(), "t1", "agent", "MATCH (o:Order) SET o.note = 'rent'"));
        String review = graph.post("/reviews", Map.of("from", "agent")).get("id").asString();
        graph.post("/reviews/" + review + "/merge", Map.of());
        graph.awaitRows("MATCH (o:Order) RETURN o.note", "rent");

        String good = write("UPDATE orders SET total = 6 WHERE org = 1");
        assertThat(read(server, TOTAL, good)).isEqualTo("6");
        String bad = write("UPDATE orders SET total = -1 WHERE org = 1");
        graph.await(() -> ok(graph.query(TOTAL)).at("/source/state").asString(), "behind");
        JsonNode held = ok(graph.query(TOTAL));
        assertThat(held.at("/source/reason").asString()).contains("a release is pinned");
        assertThat(List.of(isAtLeast(held, good), isAtLeast(held, bad)))
                .containsExactly(true, false);
        assertThat(ask(server, TOTAL, bad, 200).body()).contains("a release is pinned");
    }

    @Test
    void erasureOfEarlierValuesWaitsForTheSource() {
        FedGraph graph = tenant(0, TABLE);
        String first = ok(graph.query(TOTAL)).get("commit").asString();
        var earlier = Map.of("cypher", "MATCH (o:Order) RETURN {row: o, earlier: ['total']}");
        assertThat(
                        server.post(
                                        graph.path("/erase/dry-run"),
                                        Map.of("cypher", "MATCH (o:Order) RETURN o"))
                                .body())
                .contains("in the database if a source owns them");
        graph.act("pause");
        sql("UPDATE orders SET total = 0");
        assertThat(server.post(graph.path("/erase"), earlier).body())
                .contains("\"behind\"", "it is paused");

        graph.act("resume");
        server.ended(graph.post("/erase", earlier).get("id").asString());

        assertThat(
                        graph.post(
                                        "/query",
                                        Map.of(
                                                "cypher",
                                                "MATCH (o:Order) RETURN o.id, o.total",
                                                "at",
                                                first))
                                .get("rows")
                                .toString())
                .isEqualTo("[[1,null]]");
        assertThat(read(server, TOTAL, write("UPDATE orders SET total = total + 3")))
                .isEqualTo("3");
    }

    @Test
    void positionThatCannotBeAwaitedIsRefused() {
        var graph = new FedGraph(server, "t1");
        assertThat(ok(graph.query("RETURN 1")).has("source")).isFalse();
        assertThat(ask(server, "RETURN 1", "0/1", 1).body()).contains("follows PostgreSQL");
        for (String invalid : List.of("", "12", "0/", "G/1", "FFFFFFFF/0", "0/123456789")) {
            assertThat(ask(server, "RETURN 1", invalid, 1).body()).contains("such as 0/16B3748");
        }
        graph.post("/branches", Map.of("name", "b"));
        assertThat(
                        server.post(
                                        graph.path("/query"),
                                        Map.of(
                                                "cypher",
                                                "RETURN 1",
                                                "at",
                                                "b",
                                                "minSourcePosition",
                                                "0/1"))
                                .body())
                .contains("must read main");
    }
}
