package dev.hedgerow.server.live.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.ReadOnly;
import dev.hedgerow.server.live.Requests;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The scope of a token: its effect on every route. */
@Timeout(300)
@SystemTier
class TokenScopeTest {
    @TempDir static Path folder;
    private static LiveServer server;
    private static String secretGraph;
    private static String secretOperation;
    private static String agent;
    private static String everything;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        server.towns("open");
        secretGraph = server.towns("secret");
        for (String graph : List.of("open", "secret")) {
            String branches = "/v1/graphs/" + graph + "/branches";
            server.post(branches, Map.of("name", "agent/one"));
            server.post(branches, Map.of("name", "other"));
        }
        server.warmed("open");
        var begun = server.post("/v1/graphs/secret/warm", Map.of());
        secretOperation = begun.text("id");
        server.ended(secretOperation);
        agent = token(Map.of("name", "agent", "right", "administer", "graphs", List.of("open")));
        everything = token(Map.of("name", "colleague", "right", "administer"));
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

    private LiveServer.Answer asked(String token, HttpRoute route, String graph) {
        String path =
                route.path()
                        .replace("{graph}", graph)
                        .replace("{branch}", "agent%2Fone")
                        .replace("{review}", "999")
                        .replace("{tag}", "none")
                        .replace("{dataset}", "none")
                        .replace("{transaction}", "none.bWFpbg")
                        .replace("{type}/history", "Road/history?from=A&to=B")
                        .replace("{type}", "Town")
                        .replace("/blame", "/blame?type=Town&key=A")
                        .replace("{key}", "A")
                        .replace("{operation}", secretOperation)
                        .replace("{name}", graph)
                        .replace("{view}", "query")
                        .replace("{version}", "none")
                        .replace("{file}", "main.js")
                        .replaceAll("\\{(cell|tier|tenant|user)}", "any")
                        .replace("{import}", "one")
                        .replace("{token}", "to_00000000000000000000000000")
                        .replace("{key}", "AK00000000000000000000000000")
                        .replace("{member}", "in_00000000000000000000000000")
                        .replace("{action}", "DeleteTable");
        String query =
                switch (path.substring(path.lastIndexOf('/') + 1)) {
                    case "diff" -> "?from=main";
                    case "checks" -> path.endsWith("/merge/checks") ? "?from=main" : "";
                    case "pushes" -> "?branch=agent/pushed&base=co_0000000000001";
                    case "publications" ->
                            route.method().equals("DELETE") ? "?location=/nowhere" : "";
                    default -> "";
                };
        String name = route.method() + " " + route.path();
        assertThat(Set.of("POST", "PUT").contains(route.method()))
                .as("%s has a body to send: add it to Requests", name)
                .isEqualTo(Requests.BODIES.containsKey(name));
        Object body = Requests.BODIES.get(name);
        return body == null
                ? server.ask(token, route.method(), path + query, null)
                : server.ask(token, route.method(), path + query, body);
    }

    @Test
    void X1_noRouteOfAnotherGraphAnswersNeitherByNameNorById() {
        int looked = 0;
        for (HttpRoute route : server.routes()) {
            if (route.path().contains("{graph}")) {
                for (String graph : List.of("secret", secretGraph)) {
                    var answer = asked(agent, route, graph);

                    boolean isOfTheTenant =
                            (route.method() + route.path())
                                    .matches(".*/(rename|fork|undelete)|PUT.*/dump");
                    assertThat(answer.code())
                            .as("%s %s: %s", route.method(), route.path(), answer)
                            .isEqualTo(isOfTheTenant ? "forbidden" : "graph_not_found");
                    assertThat(answer.body()).doesNotContain("Town");
                    looked++;
                }
            }
        }
        assertThat(looked).isGreaterThan(30);
        var still = server.get("/v1/graphs/secret").json();
        assertThat(still.at("/counts/Town").asInt()).isEqualTo(2);
    }

    @Test
    void X1_noOtherRouteTellsOfAnotherGraph() {
        for (HttpRoute route : server.routes()) {
            boolean lists =
                    route.method().equals("GET")
                            && !route.path().contains("{graph}")
                            && !route.path().equals("/v1/events");
            if (lists || route.path().contains("{operation}")) {
                var answer = asked(agent, route, "open");

                String about = "%s %s: %s".formatted(route.method(), route.path(), answer);
                assertThat(answer.body()).as(about).doesNotContain("\"secret\"", secretGraph);
                if (route.path().contains("{operation}")) {
                    assertThat(answer.code()).as(about).isEqualTo("operation_not_found");
                }
            }
        }
        assertThat(server.ask(everything, "GET", "/v1/graphs", null).body()).contains("secret");
        assertThat(server.ask(agent, "GET", "/v1/graphs", null).body()).contains("open");
    }

    @Test
    void X1_routesWithoutAGraphNeedATokenForAllGraphs() {
        for (String path : List.of("/v1/instances", "/v1/volumes", "/v1/tokens", "/v1/keys")) {
            var answer = server.ask(agent, "GET", path, null);
            assertThat(answer.code()).as(path).isEqualTo("forbidden");
            assertThat(answer.text("detail"))
                    .contains(
                            "it is restricted to 1 graph",
                            "Use a token that is valid for all graphs");
        }
        var made = Map.of("name", "more", "schema", LiveServer.TOWNS);
        assertThat(server.ask(agent, "POST", "/v1/graphs", made).code()).isEqualTo("forbidden");
        var copy = Map.of("directory", folder.resolve("copy").toString());
        assertThat(server.ask(agent, "POST", "/v1/backups/local", copy).code())
                .isEqualTo("forbidden");
        var requested = Map.of("name", "wider", "right", "administer");
        assertThat(server.ask(agent, "POST", "/v1/tokens", requested).code())
                .isEqualTo("forbidden");
        var key = Map.of("name", "mine");
        assertThat(server.ask(agent, "POST", "/v1/keys", key).code()).isEqualTo("forbidden");
        assertThat(server.ask(agent, "POST", "/v1/tables/ListTables", Map.of()).code())
                .isEqualTo("forbidden");
        var rename = Map.of("name", "mine");
        assertThat(server.ask(agent, "POST", "/v1/graphs/open/rename", rename).code())
                .isEqualTo("forbidden");
    }

    @Test
    void X1_streamOfEventsHasOnlyTheCallersOperations() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            String request =
                    "GET /v1/events HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n"
                            .formatted(agent);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var lines =
                    new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            var seen = new StringBuilder();
            // a heartbeat follows the existing operations
            for (String line = lines.readLine(); line != null && !line.equals(":"); ) {
                seen.append(line).append('\n');
                line = lines.readLine();
            }

            assertThat(seen).contains("event: operation", "warm");
            assertThat(seen).doesNotContain(secretGraph, secretOperation);
        }
    }

    @Test
    void tokenForReadingChangesNothing() {
        String reader = token(Map.of("name", "reader"));
        for (HttpRoute route : server.routes()) {
            boolean writes =
                    !route.method().equals("GET") && !ReadOnly.ROUTES.contains(route.path());
            if (writes) {
                var answer = asked(reader, route, "open");
                assertThat(answer.code()).as("%s: %s", route.path(), answer).isEqualTo("forbidden");
            }
        }
        assertThat(server.ask(reader, "GET", "/v1/graphs/open", null).status()).isEqualTo(200);
    }

    @Test
    void tokenForSomeBranchesWritesToNoOther() {
        String writer = token(Map.of("name", "w", "right", "write", "branches", "agent/"));
        String graph = "/v1/graphs/open";
        var row = Map.of("type", "Town", "data", Map.of("code", "W"));
        var onMain = Map.of("ops", List.of(row));
        var onItsOwn = Map.of("ops", List.of(row), "on", "agent/own");
        assertThat(
                        server.ask(writer, "POST", graph + "/branches", Map.of("name", "agent/own"))
                                .status())
                .isEqualTo(201);

        var refused = server.ask(writer, "POST", graph + "/mutate", onMain);
        assertThat(refused.code()).isEqualTo("forbidden");
        assertThat(refused.text("detail"))
                .contains("cannot write to the branch '", "branches that begin with 'agent/'");
        assertThat(server.ask(writer, "POST", graph + "/mutate", onItsOwn).status()).isEqualTo(200);
        for (var merge :
                List.of(
                        Map.of("from", "agent/one"),
                        Map.of("from", "agent/one", "into", "other"))) {
            assertThat(server.ask(writer, "POST", graph + "/merge", merge).code())
                    .isEqualTo("forbidden");
        }
        var load = "{\"type\": \"Town\", \"data\": {\"code\": \"Y\"}}\n";
        for (String on : List.of("", "?on=other")) {
            assertThat(server.ask(writer, "POST", graph + "/load" + on, load).code())
                    .isEqualTo("forbidden");
        }
        var pick = Map.of("commit", server.get(graph).text("commit"));
        for (String path : List.of("/revert", "/cherry-pick")) {
            assertThat(server.ask(writer, "POST", graph + path, pick).code())
                    .isEqualTo("forbidden");
        }
        assertThat(server.ask(writer, "GET", graph + "/dump", null).code()).isEqualTo("forbidden");
        var branch = Map.of("name", "theirs");
        assertThat(server.ask(writer, "POST", graph + "/tags", branch).code())
                .isEqualTo("forbidden");
        assertThat(server.ask(writer, "POST", graph + "/branches", branch).code())
                .isEqualTo("forbidden");
        assertThat(server.ask(writer, "DELETE", graph + "/branches/other", null).code())
                .isEqualTo("forbidden");
        assertThat(server.ask(writer, "POST", graph + "/warm", Map.of()).code())
                .isEqualTo("forbidden");
    }

    @Test
    void revokedTokenIsRefused() {
        var made = server.post("/v1/tokens", Map.of("name", "short-lived"));
        String secret = made.text("token");
        assertThat(server.ask(secret, "GET", "/v1/tokens/self", null).text("name"))
                .isEqualTo("short-lived");

        server.delete("/v1/tokens/" + made.text("id"));

        assertThat(server.ask(secret, "GET", "/v1/tokens/self", null).status()).isEqualTo(401);
        assertThat(server.get("/v1/tokens").body()).doesNotContain("short-lived");
        assertThat(server.delete("/v1/tokens/" + made.text("id")).status()).isEqualTo(404);
    }

    @Test
    void expiredTokenIsRefused() {
        String secret = token(Map.of("name", "brief", "validSeconds", 1));
        var deadline = server.environment().clock().deadline(java.time.Duration.ofMinutes(4));
        var answer = server.ask(secret, "GET", "/v1/graphs", null);
        while (answer.status() == 200 && !deadline.passed(server.environment().clock())) {
            server.environment().clock().sleep(java.time.Duration.ofMillis(50));
            answer = server.ask(secret, "GET", "/v1/graphs", null);
        }

        assertThat(answer.code()).isEqualTo("unauthenticated");
        assertThat(answer.text("detail")).contains("expired at");
    }

    @Test
    void secretIsNowhereInTheDataFolder() throws IOException {
        String secret = token(Map.of("name", "hidden"));
        byte[] requested = secret.substring("hg_".length()).getBytes(StandardCharsets.US_ASCII);
        try (var files = Files.walk(server.data())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                assertThat(content.contains(new String(requested, StandardCharsets.US_ASCII)))
                        .as(file.toString())
                        .isFalse();
            }
        }
        assertThat(server.get("/v1/tokens").body()).doesNotContain(secret);
    }
}
