package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.query.Queries;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
@Timeout(120)
class AdmissionTest {
    private static final String SCHEMA = "node A { id: I64 @key  v: I64? %s }";

    /** The request itself tries the first 10,000 rows. */
    private static final String SLOW =
            "@convert(\"CASE WHEN id <= 10000 THEN 1 ELSE reduce(s = 0, a IN range(1, 25) | s + reduce(t = 0, b IN range(1, 300) | t + (a * b + id) % 7)) END\")";

    @TempDir Path folder;

    @Test
    void routesAndLargeBodiesWaitForASlotExceptCancellationAndHealth() throws IOException {
        var release = new CompletableFuture<Boolean>();
        try (var server = new LiveServer(folder);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Queries queries = server.runtime().core().queries();
            var holders = new AtomicInteger();
            List<CompletableFuture<Answer>> answers;
            List<CompletableFuture<Answer>> large;
            try {
                for (int i = 0; i < 256; i++) {
                    threads.execute(() ->
                            queries.admit(
                                    "x/hog",
                                    Duration.ofMinutes(1),
                                    _ -> holders.incrementAndGet() > 0 && release.join()));
                }
                Eventually.holds(
                        () -> assertThat(holders.get() + queries.load().waiting()).isEqualTo(256));
                answers =
                        Stream.of("/v1/graphs", "/v1/tokens", "/v1/audit")
                                .map(path ->
                                        CompletableFuture.supplyAsync(
                                                () -> server.get(path), threads))
                                .toList();
                Eventually.holds(
                        () -> assertThat(holders.get() + queries.load().waiting()).isEqualTo(259));
                Map<String, String> body = Map.of("unknown", "x".repeat(100_000));
                large =
                        Stream.of("/v1/graphs/g/query", "/mcp")
                                .map(path ->
                                        CompletableFuture.supplyAsync(
                                                () -> server.post(path, body), threads))
                                .toList();
                Eventually.holds(
                        () -> assertThat(holders.get() + queries.load().waiting()).isEqualTo(261));

                assertThat(server.get("/healthz").status()).isEqualTo(200);
                assertThat(
                                server.post(
                                                "/v1/operations/op_%s/cancel"
                                                        .formatted("0".repeat(26)),
                                                null)
                                        .code())
                        .isEqualTo("operation_not_found");
                assertThat(answers).noneMatch(CompletableFuture::isDone);
            } finally {
                release.complete(true);
            }
            assertThat(answers).allMatch(each -> each.join().status() == 200);
            assertThat(large).allMatch(each -> each.join().status() == 400);
        }
    }

    @Test
    void conversionOfAnAgentYieldsToMainAndOnlyTheOperatorSeesItFromOutside() throws IOException {
        try (var server = new LiveServer(folder)) {
            String acme = server.post("/v1/tenants", Map.of("name", "acme")).text("token");
            String other = server.post("/v1/tenants", Map.of("name", "other")).text("token");
            String writer =
                    server.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
            String agent =
                    server.ask(
                                    acme,
                                    "POST",
                                    "/v1/tokens",
                                    Map.of("name", "wren", "right", "write", "branches", "agent/"))
                            .text("token");
            server.ask(
                    acme,
                    "POST",
                    "/v1/graphs",
                    Map.of("name", "g", "schema", SCHEMA.formatted("")));
            server.ask(agent, "POST", "/v1/graphs/g/branches", Map.of("name", "agent/a"));
            server.cypher(agent, "g", "agent/a", "UNWIND range(1, 20000) AS i CREATE (:A {id: i})");
            String slow = apply(server, agent, "agent/a", SLOW);
            String path = "/v1/operations/" + slow;
            String list = "/v1/operations?allTenants=true&state=in-flight";
            Eventually.holds(() ->
                    assertThat(server.get(path).json().at("/progress/done").asInt(0))
                            .isGreaterThanOrEqualTo(10_000));
            String ofMain = apply(server, acme, "main", "w: I64?");

            assertThat(
                            server.runtime()
                                    .core()
                                    .operations()
                                    .require(new OperationId(slow))
                                    .work()
                                    .deadline())
                    .isBefore(server.environment().clock().instant().plusSeconds(31));
            assertThat(server.get(list).body()).contains(slow, ofMain);
            assertThat(server.get("/v1/operations").body()).doesNotContain(slow);
            for (String stranger : List.of(other, writer)) {
                assertThat(server.ask(stranger, "GET", list, null).status()).isEqualTo(403);
                assertThat(server.ask(stranger, "POST", path + "/cancel", null).status())
                        .isEqualTo(404);
            }
            assertThat(server.post(path + "/cancel", null).status()).isEqualTo(202);
            assertThat(server.ended(slow).get("state").asString()).isEqualTo("cancelled");
            assertThat(server.ended(ofMain).get("state").asString()).isEqualTo("succeeded");
            assertThat(server.post(path + "/retry", null).status()).isEqualTo(403);
            assertThat(server.audit(""))
                    .anyMatch(entry -> entry.contains("cancel an operation of acme"));
        }
    }

    @Test
    void conversionThatExpiresDuringARestartLeavesNoPendingSchema() throws IOException {
        String slow;
        Instant later;
        try (var server = new LiveServer(folder)) {
            String writer =
                    server.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
            server.post("/v1/graphs", Map.of("name", "g", "schema", SCHEMA.formatted("")));
            assertThat(
                            server.ask(
                                            server.token(),
                                            "PUT",
                                            "/v1/graphs/g/branches/main",
                                            Map.of("protected", true))
                                    .status())
                    .isEqualTo(200);
            server.ask(writer, "POST", "/v1/graphs/g/branches", Map.of("name", "draft"));
            server.cypher(writer, "g", "draft", "UNWIND range(1, 20000) AS i CREATE (:A {id: i})");
            slow = apply(server, writer, "draft", SLOW);
            Eventually.holds(() ->
                    assertThat(
                                    server.get("/v1/operations/" + slow)
                                            .json()
                                            .at("/progress/done")
                                            .asInt(0))
                            .isPositive());
            apply(server, server.token(), "main", "w: I64?");
            later = server.environment().clock().instant().plusSeconds(40);
        }
        try (var server = LiveServer.startedAt(later, folder, List.of())) {
            assertThat(server.ended(slow).get("state").asString()).isEqualTo("expired");

            Eventually.holds(() ->
                    assertThat(
                                    server.post(
                                                    "/v1/graphs/g/schema/plan",
                                                    Map.of(
                                                            "on",
                                                            "draft",
                                                            "schema",
                                                            SCHEMA.formatted("")))
                                            .json()
                                            .get("steps"))
                            .isEmpty());
        }
    }

    @Test
    void committedMutationIsAcknowledgedWithoutADiffThatDoesNotFit() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.post(
                    "/v1/graphs", Map.of("name", "g", "schema", SCHEMA.formatted("text: String")));
            server.runtime().core().queries().limitMemory(() -> 1 << 20);
            var rows =
                    Stream.of(1, 2, 3, 4)
                            .map(id ->
                                    Map.of(
                                            "type",
                                            "A",
                                            "data",
                                            Map.of("id", id, "text", "x".repeat(500_000))))
                            .toList();

            Answer answer =
                    server.post("/v1/graphs/g/mutate", Map.of("ops", rows, "return", "diff"));

            assertThat(answer.status()).isEqualTo(200);
            assertThat(answer.json().at("/counts/A/inserted").asInt()).isEqualTo(4);
            assertThat(answer.json().has("diff")).isFalse();
        }
    }

    private static String apply(LiveServer server, String token, String branch, String part) {
        Answer answer =
                server.ask(
                        token,
                        "POST",
                        "/v1/graphs/g/schema/apply",
                        Map.of("on", branch, "schema", SCHEMA.formatted(part)));
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
        return answer.json().at("/operation/id").asString();
    }
}
