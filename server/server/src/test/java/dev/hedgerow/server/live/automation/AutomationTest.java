package dev.hedgerow.server.live.automation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.Requests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Dependent operations, schedules and webhooks. The library of Standard Webhooks verifies every
 * delivery.
 */
@Timeout(300)
@SystemTier
final class AutomationTest {
    private static final String GRAPH = "/v1/graphs/towns";
    private static final String MARKER = "kQ7x2-marker";

    private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    private final AtomicInteger status = new AtomicInteger(200);

    @TempDir Path folder;
    private HttpServer receiver;
    private LiveServer server;
    private String secret = "";

    private record Received(HttpHeaders headers, String body) {}

    @BeforeEach
    void start() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    int answer =
                            exchange.getProtocol().equals("HTTP/1.1") ? status.getAndSet(200) : 426;
                    received.add(
                            new Received(
                                    HttpHeaders.of(exchange.getRequestHeaders(), (_, _) -> true),
                                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
                    // The length 0 makes the body chunked.
                    exchange.sendResponseHeaders(answer, 0);
                    exchange.close();
                });
        receiver.start();
        server = allowing();
        server.towns("towns");
    }

    private LiveServer allowing() throws IOException {
        return LiveServer.withFlags(
                folder, List.of("--webhook-hosts", "127.0.0.1:" + receiver.getAddress().getPort()));
    }

    @AfterEach
    void stop() {
        server.close();
        receiver.stop(0);
    }

    private static Answer ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    private Answer put(String path, Object body) {
        return server.ask(server.token(), "PUT", path, body);
    }

    private void subscribe(String... events) {
        String url = "http://127.0.0.1:%d/hidden-path".formatted(receiver.getAddress().getPort());
        secret =
                ok(put(
                                "/v1/webhooks/chat",
                                Map.of("url", url, "events", List.of(events), "graph", "towns")))
                        .text("secret");
    }

    private JsonNode next(String type) throws Exception {
        Received event = received.take();
        new Webhook(secret).verify(event.body(), event.headers().map());
        assertThat(event.body()).contains(type).doesNotContain(MARKER);
        return LiveServer.JSON.readTree(event.body()).get("data");
    }

    @Test
    void followerOfCommitsLearnsOfARestoreInPlace() throws Exception {
        server.ended(ok(server.post(GRAPH + "/backups", null)).text("id"));
        subscribe("branch.committed");
        String lost = write("main", "lost");
        String replaced = next("branch.committed").get("graphId").asString();

        String id = ok(server.post(GRAPH + "/restore", Map.of())).text("id");

        JsonNode restored = next("graph.restored");
        assertThat(restored.get("replaced").asString()).isEqualTo(replaced);
        assertThat(restored.get("graphId").asString()).isEqualTo(id).isNotEqualTo(replaced);
        write("main", "later");
        assertThat(next("branch.committed").get("previous").asString()).isEqualTo(lost);
    }

    private String write(String branch, String code) {
        return ok(server.post(
                        GRAPH + "/query",
                        Map.of(
                                "at",
                                branch,
                                "message",
                                code,
                                "cypher",
                                "CREATE (:Town {code: '%s'})".formatted(code))))
                .text("commit");
    }

    private void failCheck() {
        ok(
                put(
                        GRAPH + "/stored-queries/none",
                        Map.of("kind", "check", "cypher", "MATCH (t:Town) RETURN t")));
    }

    private static Map<String, Object> task(String action, String relation, String... others) {
        return Map.of("action", action, "graph", "towns", relation, List.of(others));
    }

    private Answer queue(Object... tasks) {
        return server.post("/v1/operations", Map.of("tasks", List.of(tasks)));
    }

    private JsonNode lastOperation() {
        return server.get(GRAPH).json().path("lastOperation");
    }

    @Test
    void O5_cycleIsRejectedAndNothingIsQueued() {
        assertThat(
                        queue(
                                        task("compact", "runsAfter"),
                                        task("warm", "runsAfter", "promote"),
                                        task("promote", "dependsOn", "warm"))
                                .text("detail"))
                .contains("warm -> promote -> warm");
        assertThat(lastOperation().isMissingNode()).isTrue();
    }

    @Test
    void checksGateQueuedPromotionsAndTheEndOfARelease() {
        server.ended(
                ok(queue(task("promote", "runsAfter"))).json().at("/operations/0/id").asString());
        JsonNode released = server.get(GRAPH + "/release").json().required("release");
        failCheck();

        JsonNode operations =
                ok(queue(
                                task("compact", "dependsOn", "promote"),
                                task("promote", "runsAfter"),
                                task("warm", "runsAfter", "compact")))
                        .json()
                        .get("operations");

        assertThat(
                        operations
                                .valueStream()
                                .map(each ->
                                        server.ended(each.get("id").asString())
                                                .at("/failure/code")
                                                .asString("")))
                .containsExactly("precondition_failed", "check_failed", "");
        assertThat(server.post(GRAPH + "/release", Map.of("action", "follow")).code())
                .isEqualTo("check_failed");
        assertThat(server.get(GRAPH + "/release").json().get("release")).isEqualTo(released);
    }

    @Test
    void tasksNeedTheRightsOfTheirActions() {
        server.towns("other");
        ok(put(GRAPH + "/branches/main", Map.of("protected", true)));
        String writer =
                ok(server.post(
                                "/v1/tokens",
                                Map.of("name", "w", "right", "write", "graphs", List.of("towns"))))
                        .text("token");
        assertThat(
                        List.of(
                                Requests.task("promote", "towns"),
                                Requests.task("compact", "towns"),
                                Requests.task("warm", "other"),
                                Requests.task("warm", "towns")))
                .map(each -> server.ask(writer, "POST", "/v1/operations", each).code())
                .containsExactly("forbidden", "forbidden", "graph_not_found", "");
        assertThat(server.ask(writer, "PUT", GRAPH + "/schedules/s", Requests.SCHEDULE).code())
                .isEqualTo("forbidden");
    }

    @Test
    void scheduleReportsItsFailureAndEndsWithItsGraph() throws Exception {
        failCheck();
        subscribe("operation.failed");
        ok(put(GRAPH + "/schedules/often", Map.of("action", "promote", "everyMs", 1000)));
        assertThat(next("operation.failed").get("code").asString()).isEqualTo("check_failed");

        server.ended(ok(server.delete(GRAPH)).text("id"));
        ok(server.post(GRAPH + "/undelete", Map.of()));
        assertThat(server.get(GRAPH + "/schedules").json().at("/schedules/0/paused").asBoolean())
                .isTrue();
        server.ended(ok(server.delete(GRAPH + "?purge=true")).text("id"));
        assertThat(server.get("/v1/webhooks").json().get("webhooks")).isEmpty();
    }

    @Test
    void eventsAndTheirRecordsHaveNoRowValuesAndNoSecrets() throws Exception {
        subscribe("branch.committed", "review.opened", "review.closed", "operation.failed");
        String commit = write("main", MARKER);
        assertThat(next("branch.committed").get("commit").asString()).isEqualTo(commit);
        ok(server.post(GRAPH + "/branches", Map.of("name", "b")));
        write("b", "C");
        String review =
                ok(server.post(GRAPH + "/reviews", Map.of("from", "b", "title", MARKER)))
                        .text("id");
        ok(server.delete(GRAPH + "/branches/b"));
        server.towns("other");
        for (String graph : List.of("/v1/graphs/other", GRAPH)) {
            assertThat(
                            server.post(
                                            graph + "/load",
                                            Map.of(
                                                    "type",
                                                    "Town",
                                                    "data",
                                                    Map.of("code", "X", "people", MARKER)))
                                    .body())
                    .contains(MARKER);
        }

        assertThat(next("review.opened").get("review").asString()).isEqualTo(review);
        next("review.closed");
        assertThat(next("operation.failed").get("graph").asString()).isEqualTo("towns");
        server.ended(
                ok(server.post(GRAPH + "/erase", Map.of("type", "Town", "key", List.of(MARKER))))
                        .text("id"));
        for (String hidden : List.of(MARKER, "hidden-path", secret.substring("whsec_".length()))) {
            assertThat(FileSearch.filesWith(server.data(), hidden)).isEmpty();
            assertThat(server.get("/v1/webhooks").body() + server.get("/v1/operations").body())
                    .doesNotContain(hidden);
        }
    }

    @Test
    void deliveryIsRetriedWithTheSameIdAndTheSecretSurvivesARestart() throws Exception {
        subscribe("graph.stale");
        server.close();
        server = allowing();
        status.set(302);

        server.ended(ok(server.post("/v1/webhooks/chat/test", "")).text("id"));

        assertThat(received).hasSizeGreaterThan(1);
        assertThat(
                        received.stream()
                                .map(each -> each.headers().firstValue("webhook-id"))
                                .distinct())
                .hasSize(1);
        next("webhook.test");
    }

    /**
     * The URL is decrypted before it is checked, so the cluster has the key of the single server.
     */
    @Test
    void hostIsCheckedAtCreationAndAtEachDelivery() throws IOException {
        assertThat(
                        put(
                                        "/v1/webhooks/x",
                                        Map.of(
                                                "url",
                                                server.url("/").toString(),
                                                "events",
                                                List.of("graph.stale")))
                                .text("detail"))
                .contains("webhook-hosts");
        subscribe("graph.stale");
        server.close();
        server = LiveServer.inCluster(folder);

        JsonNode delivery = server.ended(ok(server.post("/v1/webhooks/chat/test", "")).text("id"));

        assertThat(delivery.at("/failure/code").asString()).isEqualTo("forbidden");
        assertThat(received).isEmpty();
    }

    @Test
    @LongTier
    void loadCanBeCancelledAndLargeMergeIsAnOperation() throws IOException {
        byte[] rows =
                IntStream.range(0, 100_001)
                        .mapToObj("{\"type\":\"Town\",\"data\":{\"code\":\"t%d\"}}\n"::formatted)
                        .collect(Collectors.joining())
                        .getBytes(UTF_8);
        var cancelled = new ArrayList<String>();
        // the first read precedes the first progress report, which always reads the operation
        var input =
                new ByteArrayInputStream(rows) {
                    @Override
                    public synchronized int read(byte[] into, int offset, int length) {
                        if (cancelled.isEmpty()) {
                            cancelled.add(
                                    server.get("/v1/operations?graph=towns&state=in-flight")
                                            .json()
                                            .at("/operations/0/id")
                                            .asString());
                            ok(
                                    server.post(
                                            "/v1/operations/" + cancelled.getFirst() + "/cancel",
                                            ""));
                        }
                        return super.read(into, offset, length);
                    }
                };
        Core core = server.runtime().core();
        var load =
                new LoadResource.Load(
                        "main",
                        List.of(JsonLines.of(input, "rows", OptionalLong.empty())),
                        "",
                        Optional.empty(),
                        (_, _) -> {},
                        LoadRequest.Mode.MERGE);

        assertThatThrownBy(() ->
                        core.loads()
                                .load(
                                        core.accessTokens().caller(server.token(), ""),
                                        "towns",
                                        load))
                .hasMessageContaining("was cancelled");

        assertThat(lastOperation().get("state").asString()).isEqualTo("cancelled");
        assertThat(server.get(GRAPH).json().at("/counts/Town").asInt()).isEqualTo(2);
        assertThat(server.post("/v1/operations/" + cancelled.getFirst() + "/retry", "").code())
                .isEqualTo("wrong_state");

        ok(server.post(GRAPH + "/branches", Map.of("name", "b")));
        ok(server.post(GRAPH + "/load?on=b", new String(rows, UTF_8)));
        ok(server.post(GRAPH + "/merge", Map.of("from", "b")));
        assertThat(
                        server.get(GRAPH + "/branches")
                                .json()
                                .get("branches")
                                .valueStream()
                                .map(each -> each.at("/lastOperation/kind").asString()))
                .containsExactly("load", "merge");
    }

    @Test
    void forkAndLoadOfADumpAreOperationsAndCanBeCancelled() {
        ok(server.post(GRAPH + "/fork", Map.of("name", "copy")));
        assertThat(server.ended(server.newest("fork")).get("state").asString())
                .isEqualTo("succeeded");
        var dump =
                new ByteArrayInputStream(server.get(GRAPH + "/dump").body().getBytes(UTF_8)) {
                    @Override
                    public synchronized int read(byte[] into, int offset, int length) {
                        ok(
                                server.post(
                                        "/v1/operations/" + server.newest("load-dump") + "/cancel",
                                        ""));
                        return super.read(into, offset, length);
                    }
                };
        Core core = server.runtime().core();
        assertThatThrownBy(() ->
                        core.catalog()
                                .loadDump(
                                        core.accessTokens().caller(server.token(), ""),
                                        "loaded",
                                        dump,
                                        Optional.empty()))
                .hasMessageContaining("was cancelled");
        assertThat(server.get("/v1/graphs/loaded").status()).isEqualTo(404);
    }

    @Test
    void tableShowsItsOperationsToTokensThatSeeTables() {
        ok(
                server.post(
                        "/v1/tables/CreateTable",
"""
{"TableName": "items", "BillingMode": "PAY_PER_REQUEST", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
 "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "N"}]}
"""));
        String list = "/v1/operations?table=items";
        String id = server.get(list).json().at("/operations/0/id").asString();
        assertThat(server.ended(id).get("kind").asString()).isEqualTo("table-lifecycle");
        String scoped =
                server.post("/v1/tokens", Map.of("name", "a", "graphs", List.of("towns")))
                        .text("token");
        assertThat(server.ask(scoped, "GET", list, null).status()).isEqualTo(403);
        assertThat(server.ask(scoped, "GET", "/v1/operations/" + id, null).status()).isEqualTo(404);
    }
}
