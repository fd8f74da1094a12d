package dev.hedgerow.server.live.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.BrowserRequests;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.tables.TableKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A change through one server is seen by all others at once, although they cache what they have
 * used before. Each change is repeated, because another server is late only for a moment.
 */
@Timeout(120)
@SystemTier
final class ClusterCachesTest {
    private static final int MEMBERS = 3;
    private static final int ROUNDS = 20;
    private static final List<LiveServer> SERVERS = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        SERVERS.add(LiveServer.inCluster(folder.resolve("0")));
        for (int i = 1; i < MEMBERS; i++) {
            SERVERS.add(
                    LiveServer.joining(folder.resolve(Integer.toString(i)), SERVERS.getFirst()));
        }
    }

    @AfterAll
    static void stop() {
        SERVERS.reversed().forEach(LiveServer::close);
    }

    private static LiveServer server(int number) {
        return SERVERS.get(number % MEMBERS);
    }

    private static String table(LiveServer server, String operation, String body) {
        return server.post("/v1/tables/" + operation, LiveServer.JSON.readTree(body)).body();
    }

    /** What the DynamoDB port does with a request that this key has signed. */
    private static String withKey(LiveServer server, String id) {
        TableKeys keys = server.runtime().features().tables().keys();
        Optional<TableKeys.Secret> found = keys.find(id);
        if (found.isEmpty()) {
            return "unknown";
        }
        ApiResponse answer =
                server.runtime()
                        .features()
                        .tables()
                        .tables()
                        .answer(
                                "ListTables",
                                "{}".getBytes(StandardCharsets.UTF_8),
                                keys.permission(found.get()));
        return answer.status() + answer.error();
    }

    @Test
    void revokedAccessKeyIsRefusedByEveryServer() {
        for (int i = 0; i < ROUNDS; i++) {
            LiveServer server = server(i);
            String id =
                    server.post("/v1/keys", Map.of("name", "shop", "actions", List.of("admin")))
                            .text("id");
            for (LiveServer each : SERVERS) {
                assertThat(withKey(each, id)).isEqualTo("200");
            }
            assertThat(server.delete("/v1/keys/" + id).status()).isEqualTo(200);
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(withKey(each, id)).isIn("unknown", "400UnrecognizedClientException");
            }
        }
    }

    @Test
    void revokedTokenIsRefusedByEveryServer() {
        for (int i = 0; i < ROUNDS; i++) {
            LiveServer server = server(i);
            LiveServer.Answer made =
                    server.post("/v1/tokens", Map.of("name", "ada", "right", "read"));
            String secret = made.text("token");
            for (LiveServer each : SERVERS) {
                assertThat(each.ask(secret, "GET", "/v1/graphs", null).status()).isEqualTo(200);
            }
            server.delete("/v1/tokens/" + made.text("id"));
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(each.ask(secret, "GET", "/v1/graphs", null).status()).isEqualTo(401);
            }
        }
    }

    @Test
    void sessionIsValidOnEveryServerUntilItsTokenIsRevoked() {
        for (int i = 0; i < ROUNDS; i++) {
            LiveServer.Answer made = server(i).post("/v1/tokens", Map.of("name", "ada"));
            String[] session =
                    BrowserRequests.session(
                            BrowserRequests.signIn(server(i), "token", made.text("token")));
            for (LiveServer each : SERVERS) {
                assertThat(BrowserRequests.read(each, session)).isEqualTo(200);
            }
            server(i + 1).delete("/v1/tokens/" + made.text("id"));
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(BrowserRequests.read(each, session)).isEqualTo(401);
            }
        }
    }

    @Test
    void changedTableIsSeenByEveryServer() {
        for (int i = 0; i < ROUNDS; i++) {
            String key = "key" + i;
            String created =
                    table(
                            server(i),
                            "CreateTable",
                            """
                            {"TableName":"things","BillingMode":"PAY_PER_REQUEST",
                             "AttributeDefinitions":[{"AttributeName":"%1$s","AttributeType":"S"}],
                             "KeySchema":[{"AttributeName":"%1$s","KeyType":"HASH"}]}
                            """
                                    .formatted(key));
            assertThat(created).contains("TableDescription");
            awaitTable(server(i), "ACTIVE");
            String item = "{\"TableName\":\"things\",\"Key\":{\"%s\":{\"S\":\"a\"}}}";
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(table(each, "GetItem", item.formatted(key))).isEqualTo("{}");
            }
            table(server(i + 1), "DeleteTable", "{\"TableName\":\"things\"}");
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(table(each, "GetItem", item.formatted(key))).contains("not_found");
            }
            awaitTable(server(i), "not_found");
        }
    }

    private static void awaitTable(LiveServer server, String state) {
        String seen = "";
        while (!seen.contains(state)) {
            seen = table(server, "DescribeTable", "{\"TableName\":\"things\"}");
        }
    }

    @Test
    void changedGraphAndSchemaAreSeenByEveryServer() {
        for (int i = 0; i < ROUNDS; i++) {
            LiveServer server = server(i);
            server.post("/v1/graphs", Map.of("name", "towns", "schema", LiveServer.TOWNS));
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(query(each, "MATCH (t:Town) RETURN count(t)")).contains("[[0]]");
            }
            String more = LiveServer.TOWNS + "node More { code: String @key }";
            LiveServer.Answer applied =
                    server.post("/v1/graphs/towns/schema/apply", Map.of("schema", more));
            String operation = applied.json().at("/operation/id").asString();
            assertThat(server.ended(operation).get("state").asString()).isEqualTo("succeeded");
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(query(each, "MATCH (m:More) RETURN count(m)")).contains("[[0]]");
            }
            assertThat(server(i + 1).delete("/v1/graphs/towns").status()).isEqualTo(202);
            for (LiveServer each : SERVERS.reversed()) {
                assertThat(query(each, "RETURN 1")).contains("graph_not_found");
            }
        }
    }

    private static String query(LiveServer server, String cypher) {
        return server.post("/v1/graphs/towns/query", Map.of("cypher", cypher)).body();
    }

    @Test
    void metricsDescribeTheCluster() {
        // a pause ends the lease and can cause an election
        Eventually.holds(ClusterCachesTest::assertMetricsOfAStableCluster);
    }

    private static void assertMetricsOfAStableCluster() {
        double leaders = 0;
        for (LiveServer each : SERVERS) {
            assertThat(metric(each, "voters")).isEqualTo(MEMBERS);
            assertThat(metric(each, "silent")).isZero();
            assertThat(metric(each, "term")).isPositive();
            assertThat(metric(each, "log_committed")).isPositive();
            assertThat(metric(each, "apply_lag")).isBetween(0.0, 100.0);
            assertThat(metric(each, "read_lag_seconds")).isPositive();
            assertThat(metric(each, "intents")).isZero();
            assertThat(metric(each, "lease")).isEqualTo(metric(each, "leads"));
            assertThat(metric(each, "sessions")).isEqualTo(metric(each, "leads") * MEMBERS);
            assertThat(metric(each, "log_bytes")).isPositive();
            assertThat(metric(each, "log_held")).isBetween(0.0, 1.0);
            assertThat(metric(each, "peer_connections")).isGreaterThanOrEqualTo(MEMBERS - 1);
            assertThat(metric(each, "peer_unanswered_total")).isNotNegative();
            leaders += metric(each, "leads");
        }
        // the founder has led while the others joined
        assertThat(metric(server(0), "log_appends_seconds_count")).isPositive();
        assertThat(metric(server(0), "log_appends_seconds_sum")).isPositive();
        assertThat(metric(server(0), "log_appended_bytes_total")).isPositive();
        assertThat(leaders).isEqualTo(1);
    }

    private static double metric(LiveServer server, String name) {
        return server.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("hedgerow_cluster_" + name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
