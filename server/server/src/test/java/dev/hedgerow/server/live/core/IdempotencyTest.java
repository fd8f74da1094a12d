package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.core.KeyedWrites.ops;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.ReadOnly;
import dev.hedgerow.server.live.core.KeyedWrites.Write;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Every write with an idempotency key happens once, and a repetition gets the same response. */
@Timeout(300)
@SystemTier
class IdempotencyTest {
    /** They need a user and a provider, and so have a test of their own. */
    private static final List<String> OF_USERS =
            List.of(
                    "POST /v1/graphs/{graph}/reviews/{review}/approve",
                    "POST /v1/users",
                    "PUT /v1/users/{user}",
                    "DELETE /v1/users/{user}",
                    "PUT /v1/tenants/{tenant}/oidc",
                    "POST /v1/policy",
                    "DELETE /v1/tenants/{tenant}/oidc");

    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                LiveServer.withFlags(
                        folder, List.of("--provider", "local:" + folder.resolve("pool")));
        server.towns("towns");
        server.post("/v1/graphs/towns/branches", Map.of("name", "old"));
        server.post("/v1/graphs/towns/branches", Map.of("name", "new"));
        var row = Map.of("type", "Town", "data", Map.of("code", "N"));
        server.post("/v1/graphs/towns/mutate", Map.of("on", "new", "ops", List.of(row)));
        server.warmed("towns");
        server.warmed("towns");
        server.post("/v1/graphs/towns/release", Map.of("action", "promote"));
        server.post("/v1/graphs/towns/mutate", ops("O"));
        server.post("/v1/graphs/towns/release", Map.of("action", "promote"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void writeRepeatedWithItsKeyHappensOnce() {
        Map<String, Write> writes = new KeyedWrites(server, folder).writes();
        Set<String> routes = new TreeSet<>();
        server.routes().stream()
                .filter(route -> !route.method().equals("GET"))
                .filter(route -> !ReadOnly.ROUTES.contains(route.path()))
                .filter(route -> !ReadOnly.REPEATABLE.contains(route.path()))
                .forEach(route -> routes.add(route.method() + " " + route.path()));
        routes.removeAll(OF_USERS);
        assertThat(new TreeSet<>(writes.keySet())).as("writes that are tried").isEqualTo(routes);

        writes.forEach((route, write) -> {
            if (route.equals("POST /v1/moves")) {
                server.addCell("far");
            }
            String method = route.substring(0, route.indexOf(' '));
            var key = Map.of("Idempotency-Key", "key-" + route.replaceAll("\\W", ""));
            refusedAfterARevocation(route, method, write);
            var first = server.ask(server.token(), method, write.path(), write.body(), key);
            settle(route, first);
            var again = server.ask(server.token(), method, write.path(), write.body(), key);
            assertThat(first.status()).as("%s: %s", route, first).isBetween(200, 299);
            assertThat(again.status()).as("%s: %s", route, again).isEqualTo(first.status());
            assertThat(lasting(again)).as(route).isEqualTo(lasting(first));

            var other =
                    server.ask(server.token(), method, write.otherPath(), write.otherBody(), key);
            assertThat(other.code()).as("%s: %s", route, other).isEqualTo("token_reused");
        });
        assertThat(server.get("/v1/graphs/made").status()).isEqualTo(200);
        assertThat(server.get("/v1/graphs/spare").status()).isEqualTo(200);
        assertThat(server.get("/v1/graphs/other").status()).isEqualTo(404);
    }

    @Test
    void writeOfAUserOrProviderRepeatedWithItsKeyHappensOnce(@TempDir Path own) throws IOException {
        try (var provider = new ForgedProvider();
                var server = provider.server(own)) {
            String mia = provider.jwt("mia", "staff");
            server.policy(
                    "rules: [{id: a, group: 'oidc:staff', graphs: ['*'], actions: [administer]}]");
            server.towns("g");
            server.post("/v1/graphs/g/branches", Map.of("name", "x"));
            String review = server.post("/v1/graphs/g/reviews", Map.of("from", "x")).text("id");
            List<Object> bodies =
                    List.of(
                            Map.of(),
                            Map.of("name", "noor", "password", "12345678"),
                            Map.of("disabled", true),
                            "",
                            server.get("/v1/tenants/default/oidc").body(),
                            Map.of("text", server.get("/v1/policy").text("text")),
                            "");
            assertThat(server.ask(mia, "GET", "/v1/tokens/self", null).status()).isEqualTo(200);
            for (int i = 0; i < OF_USERS.size(); i++) {
                String[] route =
                        OF_USERS.get(i)
                                .replace("{graph}", "g")
                                .replace("{review}", review)
                                .replace("{user}", "noor")
                                .replace("{tenant}", "default")
                                .split(" ", 2);
                Supplier<Integer> entries =
                        () ->
                                (int)
                                        server.audit("").stream()
                                                .filter(each ->
                                                        !each.matches(
                                                                ".*(sign in|close a provider).*"))
                                                .count();
                // a user cannot remove the own provider
                String caller = i < OF_USERS.size() - 1 ? mia : server.token();
                int before = entries.get();
                for (int again = 0; again < 2; again++) {
                    assertThat(
                                    server.ask(
                                                    caller,
                                                    route[0],
                                                    route[1],
                                                    bodies.get(i),
                                                    Map.of("Idempotency-Key", "k" + i))
                                            .status())
                            .as(route[1])
                            .isBetween(200, 201);
                }
                assertThat(entries.get()).as(route[1]).isEqualTo(before + 1);
            }
        }
    }

    /** This test has a valid request for each write, so it also holds back their bodies. */
    private void refusedAfterARevocation(String route, String method, Write write) {
        if (write.body() == null || write.body().equals("")) {
            return;
        }
        var thief = server.post("/v1/tokens", Map.of("name", "thief", "right", "administer"));
        var late =
                server.askLate(
                        thief.text("token"),
                        method,
                        write.path(),
                        write.body(),
                        () -> server.delete("/v1/tokens/" + thief.text("id")));
        assertThat(late.status()).as("%s: %s", route, late).isEqualTo(401);
    }

    /** Waits for the end of an operation, because its state changes between two responses. */
    private void settle(String route, LiveServer.Answer first) {
        // a delivery to a closed port is retried for hours
        if (first.status() == 202 && !route.contains("webhooks")) {
            JsonNode document = single(first);
            server.ended(
                    document.path("operation").path("id").asString(document.path("id").asString()));
        }
        assertThat(first.body()).as(route).startsWith("{");
    }

    private static JsonNode single(LiveServer.Answer answer) {
        return answer.json().has("operations") ? answer.json().at("/operations/0") : answer.json();
    }

    /** The response without values that change with time or are returned only once. */
    private static JsonNode lasting(LiveServer.Answer answer) {
        var json = (ObjectNode) single(answer);
        if (json.has("quietMs")) {
            // the first load of a source runs meanwhile
            json.remove(List.of("behind", "operation", "types", "history"));
        }

        if (json.has("heartbeatAt")) {
            // a heartbeat of the cell can arrive meanwhile
            json.remove(List.of("heartbeatAt", "storedBytes", "freeBytes", "memoryBytes"));
        }
        if (json.path("operation").isObject()) {
            json.set("operation", json.get("operation").get("id"));
        }
        json.remove(
                List.of(
                        "replayed",
                        "token",
                        "secret",
                        "state",
                        "steps",
                        "failure",
                        "progress",
                        "output",
                        "attempt",
                        "startedAt",
                        "endedAt",
                        "freshness",
                        // an estimate of RocksDB
                        "diskBytes",
                        "lastOperation"));
        return json;
    }

    @Test
    void keyThatIsNoneIsRefused() {
        for (String key : List.of("with space", "x".repeat(129))) {
            var refused =
                    server.ask(
                            server.token(),
                            "POST",
                            "/v1/graphs/towns/mutate",
                            ops("T"),
                            Map.of("Idempotency-Key", key));
            assertThat(refused.status()).isEqualTo(400);
            assertThat(refused.text("detail")).contains("Idempotency-Key", "1 to 128");
        }
    }
}
