package dev.hedgerow.server.live.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.Limits;
import dev.hedgerow.server.live.LiveServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Authentication, limits for requests, and access to the objects of others. */
@Timeout(300)
@SystemTier
class AccessTest {
    private static final Quotas QUOTAS =
            new Quotas(new Quotas.Quota(8, 6, 20, 90), new Quotas.Quota(6, 4, 5, 50), 0);

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder, Limits.DEFAULT, QUOTAS);
        server.towns("towns");
        server.post("/v1/graphs/towns/branches", Map.of("name", "agent/one"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String token(Map<String, ?> requested) {
        var made = server.post("/v1/tokens", requested);
        assertThat(made.status()).as(made.body()).isEqualTo(201);
        return made.text("token");
    }

    private static Map<String, Object> town(String code) {
        return Map.of("ops", List.of(Map.of("type", "Town", "data", Map.of("code", code))));
    }

    @Test
    void emptyListOfGraphsIsNoGraph() {
        String none = token(Map.of("name", "a", "right", "write", "graphs", List.of()));

        assertThat(server.ask(none, "GET", "/v1/graphs", null).json().get("graphs")).isEmpty();
        assertThat(server.ask(none, "GET", "/v1/graphs/towns", null).code())
                .isEqualTo("graph_not_found");
        assertThat(server.ask(none, "GET", "/v1/operations", null).json().get("operations"))
                .isEmpty();
        assertThat(server.ask(none, "GET", "/v1/tokens/self", null).json().get("graphs")).isEmpty();
    }

    @Test
    void emptyPrefixOfBranchesIsNoBranch() {
        String none = token(Map.of("name", "a", "right", "write", "branches", ""));

        for (String branch : List.of("main", "agent/one")) {
            var body = new HashMap<>(town("X"));
            body.put("on", branch);
            var refused = server.ask(none, "POST", "/v1/graphs/towns/mutate", body);
            assertThat(refused.code()).as(branch).isEqualTo("forbidden");
            assertThat(refused.text("detail")).contains("restricted to reading");
        }
        assertThat(server.ask(none, "GET", "/v1/graphs/towns", null).status()).isEqualTo(200);
    }

    @Test
    void emptyListsOfAnAccessKeyAllowNothing() {
        var keys = server.runtime().features().tables().keys();
        var noTable = Map.of("name", "a", "tables", List.of(), "actions", List.of("admin"));
        var noAction = Map.of("name", "a", "actions", List.of());
        for (Map<String, ?> requested : List.of(noTable, noAction)) {
            var made = server.post("/v1/keys", requested);
            assertThat(made.status()).as(made.body()).isEqualTo(201);
            var key = keys.find(made.text("id")).orElseThrow().key();
            assertThat(key.allows(ApiAction.GET_ITEM, Optional.of("items"))).isFalse();
            assertThat(key.allows(ApiAction.LIST_TABLES, Optional.empty())).isFalse();
        }
    }

    @Test
    void emptyFilterOfOperationsIsNotNoFilter() {
        assertThat(server.get("/v1/operations?graph=").code()).isEqualTo("graph_not_found");
        assertThat(server.get("/v1/operations?state=").code()).isEqualTo("invalid_request");
    }

    @Test
    void emptyNameOfABranchIsNotMain() {
        var town = new HashMap<>(town("E"));
        town.put("on", "");
        String line = "{\"type\": \"Town\", \"data\": {\"code\": \"E\"}}\n";
        String graph = "/v1/graphs/towns";

        assertThat(server.post(graph + "/mutate", town).code()).isEqualTo("invalid_request");
        assertThat(server.ask(server.token(), "POST", graph + "/load?on=", line).code())
                .isEqualTo("invalid_request");
        for (String path : List.of("/export?at=", "/log?on=", "/feed?on=", "/diff?from=main&to=")) {
            assertThat(server.get(graph + path).code()).as(path).isEqualTo("invalid_request");
        }
    }

    @Test
    void idempotencyKeyBelongsToItsToken() {
        String one = token(Map.of("name", "same", "right", "write"));
        String two = token(Map.of("name", "same", "right", "write"));
        for (String path : List.of("/v1/graphs/towns/mutate", "/v1/graphs/towns/load")) {
            var key = Map.of("Idempotency-Key", "shared" + path.length());
            var mine = server.ask(one, "POST", path, body(path, "I1"), key);
            var theirs = server.ask(two, "POST", path, body(path, "I2"), key);
            assertThat(mine.status()).as(mine.body()).isEqualTo(200);
            assertThat(theirs.status()).as(theirs.body()).isEqualTo(200);
            assertThat(theirs.text("commit")).isNotEqualTo(mine.text("commit"));
            assertThat(server.ask(one, "POST", path, body(path, "I1"), key).text("commit"))
                    .isEqualTo(mine.text("commit"));
        }
    }

    private static Object body(String path, String code) {
        return path.endsWith("load")
                ? "{\"type\": \"Town\", \"data\": {\"code\": \"%s\"}}\n".formatted("L" + code)
                : town(code);
    }

    @Test
    void bodyIsNotReadForACallerWithoutTheRight() {
        String reader = token(Map.of("name", "reader"));

        for (String path :
                List.of(
                        "/v1/graphs",
                        "/v1/graphs/towns/mutate",
                        "/v1/graphs/towns/load",
                        "/v1/graphs/towns/merge",
                        "/v1/graphs/towns/branches",
                        "/v1/graphs/towns/rename",
                        "/v1/graphs/towns/schema/apply",
                        "/v1/graphs/towns/warm",
                        "/v1/backups/local",
                        "/v1/tokens",
                        "/v1/keys",
                        "/v1/tables/PutItem")) {
            assertThat(server.ask(reader, "POST", path, "{not json").code())
                    .as(path)
                    .isEqualTo("forbidden");
            assertThat(server.ask("hg_none", "POST", path, "{not json").code())
                    .as(path)
                    .isEqualTo("unauthenticated");
        }
    }

    @Test
    void streamOfEventsEndsWithItsToken() throws Exception {
        var revoked = server.post("/v1/tokens", Map.of("name", "a"));

        try (var http = HttpClient.newHttpClient()) {
            var first = events(http, revoked.text("token"));
            var brief = server.post("/v1/tokens", Map.of("name", "b", "validSeconds", 5));
            var second = events(http, brief.text("token"));
            assertThat(server.delete("/v1/tokens/" + revoked.text("id")).status()).isEqualTo(200);

            assertThat(first.lines().toList()).anyMatch(line -> line.contains("unauthenticated"));
            assertThat(second.lines().toList()).anyMatch(line -> line.contains("unauthenticated"));
        }
    }

    private static BufferedReader events(HttpClient http, String token) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(server.url("/v1/events"))
                        .header("Authorization", "Bearer " + token)
                        .build();
        var response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
    }

    @Test
    void cancelNeedsTheRightThatStartingNeeds() {
        String agent = token(Map.of("name", "agent", "right", "write", "branches", "agent/"));
        String writer = token(Map.of("name", "writer", "right", "write"));
        server.towns("going");
        String warm = server.post("/v1/graphs/towns/warm", Map.of()).text("id");
        String remove = server.delete("/v1/graphs/going").text("id");
        String more = LiveServer.TOWNS + "node More { code: String @key }";
        String apply =
                server.post("/v1/graphs/towns/schema/apply", Map.of("schema", more))
                        .json()
                        .at("/operation/id")
                        .asString();

        assertThat(cancel(agent, warm).code()).isEqualTo("forbidden");
        assertThat(cancel(agent, apply).code()).isEqualTo("forbidden");
        assertThat(cancel(writer, remove).code()).isEqualTo("forbidden");
        assertThat(cancel(writer, apply).status()).isEqualTo(202);
        assertThat(cancel(server.token(), remove).status()).isEqualTo(202);
    }

    @Test
    void writerCancelsOnlyItsOwnQuery() throws Exception {
        String reader = token(Map.of("name", "reader"));
        String other = token(Map.of("name", "other", "right", "write"));
        String writer = token(Map.of("name", "writer", "right", "write"));
        String endless =
                """
                UNWIND range(1, 1000000) AS a UNWIND range(1, 1000000) AS b
                WITH a WHERE a < 0 CREATE (:Town {code: 'X'})\
                """;
        var body = Map.of("cypher", endless, "id", "change", "timeoutMs", 300_000);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var answer =
                    threads.submit(
                            () -> server.ask(writer, "POST", "/v1/graphs/towns/query", body));
            String path = "/v1/running-queries/change";
            // the list shows that the query changes the graph only after it was planned
            while (!server.get("/v1/running-queries").body().contains("\"changes\"")) {
                Thread.onSpinWait();
            }

            assertThat(server.ask(reader, "DELETE", path, null).status()).isEqualTo(404);
            assertThat(server.ask(other, "DELETE", path, null).status()).isEqualTo(404);
            assertThat(server.ask(writer, "DELETE", path, null).status()).isEqualTo(200);
            assertThat(answer.get().code()).isEqualTo("cancelled");
        }
    }

    private static LiveServer.Answer cancel(String token, String operation) {
        return server.ask(token, "POST", "/v1/operations/" + operation + "/cancel", null);
    }

    @Test
    void quotasLimitGraphsAndBranches() {
        String one = token(Map.of("name", "one", "right", "write"));
        String branches = "/v1/graphs/towns/branches";
        for (int i = 0; i < QUOTAS.token().branches(); i++) {
            assertThat(server.ask(one, "POST", branches, Map.of("name", "b" + i)).status())
                    .isEqualTo(201);
        }
        var more = server.ask(one, "POST", branches, Map.of("name", "more"));
        assertThat(more.code()).isEqualTo("limit_exceeded");
        assertThat(more.text("detail")).contains("one has created 4 branches");
        assertThat(server.post(branches, Map.of("name", "last")).status()).isEqualTo(201);
        assertThat(server.post(branches, Map.of("name", "more")).text("detail"))
                .contains("The graph has 6 branches");

        int graphs = server.get("/v1/graphs").json().get("graphs").size();
        for (int i = graphs; i < QUOTAS.tenant().graphs(); i++) {
            String name = i % 2 == 0 ? one : server.token();
            var requested = Map.of("name", "g" + i, "schema", LiveServer.TOWNS);
            assertThat(server.ask(name, "POST", "/v1/graphs", requested).status()).isEqualTo(201);
        }
        var requested = Map.of("name", "more", "schema", LiveServer.TOWNS);
        var refused = server.post("/v1/graphs", requested);
        assertThat(refused.code()).isEqualTo("limit_exceeded");
        assertThat(refused.text("detail")).contains("max-graphs-per-tenant");
        for (int i = graphs; i < QUOTAS.tenant().graphs(); i++) {
            server.delete("/v1/graphs/g" + i);
        }
    }

    @Test
    void quotaLimitsRequestsOfOneToken() throws Exception {
        String watcher = token(Map.of("name", "watcher"));
        try (var http = HttpClient.newHttpClient()) {
            for (int i = 0; i < QUOTAS.token().requests(); i++) {
                var _ = events(http, watcher);
            }
            var refused = server.ask(watcher, "GET", "/v1/graphs", null);
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.code()).isEqualTo("overloaded");
            assertThat(server.get("/v1/graphs").status()).isEqualTo(200);
            http.shutdownNow();
        }
    }
}
