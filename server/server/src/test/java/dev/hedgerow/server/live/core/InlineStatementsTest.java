package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.SpanCounts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which statements the event loops of Bolt and REST execute themselves. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class InlineStatementsTest {
    private static final String POINT = "MATCH (t:Town {code: 'A'}) RETURN t.code, size($text)";

    private final SpanCounts spans = new SpanCounts();
    private LiveServer server;
    private BoltSocket bolt;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder, Environment.system().withTracer(spans));
        server.towns("towns");
        bolt = BoltSocket.loggedOn(server.openBolt(BoltLimits.DEFAULT), server.token());
    }

    @AfterAll
    void stop() throws IOException {
        bolt.close();
        server.close();
    }

    private BiConsumer<String, Map<String, Object>> client(String port) {
        return port.equals("rest")
                ? (cypher, parameters) ->
                        ok(
                                server.post(
                                        "/v1/graphs/towns/query",
                                        Map.of("cypher", cypher, "parameters", parameters)))
                : this::overBolt;
    }

    private void overBolt(String cypher, Map<String, Object> parameters) {
        bolt.together(() -> {
            bolt.send(BoltSocket.RUN, cypher, parameters, Map.of("db", "towns"));
            bolt.send(BoltSocket.PULL, Map.of("n", -1L));
        });
        for (int summaries = 0; summaries < 2; ) {
            String answer = bolt.answer();
            assertThat(answer).isIn("SUCCESS", "RECORD");
            summaries += answer.equals("SUCCESS") ? 1 : 0;
        }
    }

    /** A cold or busy machine exceeds the budget, so it takes as many attempts as it needs. */
    @ParameterizedTest
    @ValueSource(strings = {"bolt", "rest"})
    void shortReadStaysOnTheLoop(String port) {
        int before = spans.inline("execution");
        for (int i = 0; i < 20_000 && spans.inline("execution") == before; i++) {
            client(port).accept(POINT, Map.of("text", ""));
        }

        assertThat(spans.inline("execution")).isGreaterThan(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bolt", "rest"})
    void everythingElseLeavesIt(String port) {
        String growing = "UNWIND range(1, $n) AS i WITH i WHERE i % 7 = 0 RETURN count(*)";
        String large = "RETURN [i IN range(1, $n) | $text]";
        Map<String, Map<String, Object>> statements =
                Map.of(
                        "MATCH (t:Town {code: 'B'}) SET t.people = 1",
                        Map.of(),
                        "CALL db.labels()",
                        Map.of(),
                        POINT,
                        Map.of("text", "x".repeat(9_000)),
                        growing,
                        Map.of("n", 1_000_000L),
                        large,
                        Map.of("n", 100L, "text", "x".repeat(4_000)));
        for (int i = 0; i < 3; i++) {
            statements.forEach((cypher, parameters) -> {
                // The plan remembers a short run, and must not rely on that.
                for (int run = 0; run < 10; run++) {
                    client(port).accept(cypher, Map.of("n", 1L, "text", "x"));
                }
                int before = spans.inline("query");
                client(port).accept(cypher, parameters);
                assertThat(spans.inline("query")).as(cypher).isEqualTo(before);
            });
        }
    }

    /** Finding the names of an open graph can scan it. */
    @Test
    void warningsAboutUnknownNamesAreMadeOutsideTheLoopForEachVersion() {
        ok(server.post("/v1/graphs", Map.of("name", "open")));
        String read = "MATCH (n) RETURN n.missing";
        for (int i = 0; i < 30; i++) {
            ok(query(server, "open", "CREATE ({id: 1})"));
            int before = spans.inline("query");
            assertThat(query(server, "open", read).body()).contains("has the property 'missing'");
            assertThat(spans.inline("query")).isEqualTo(before);
            assertThat(query(server, "open", read).body()).contains("has the property 'missing'");
        }
        ok(query(server, "open", "CREATE ({missing: 1})"));

        assertThat(query(server, "open", read).body()).doesNotContain("has the property");
    }

    @Test
    void pullThatComesLaterDoesNotTakeAProcedureBackToTheLoop() {
        int before = spans.inline("query");
        for (int i = 0; i < 100; i++) {
            bolt.send(BoltSocket.RUN, "CALL db.labels()", Map.of(), Map.of("db", "towns"));
            assertThat(bolt.answer()).isEqualTo("SUCCESS");
            bolt.send(BoltSocket.PULL, Map.of("n", -1L));
            assertThat(bolt.answers(2)).isEqualTo("RECORD SUCCESS");
        }

        assertThat(spans.inline("query")).isEqualTo(before);
    }

    /** Jetty serves a connection for as long as it has a further request. */
    @Test
    void pipelinedRequestsGiveJettysThreadBack() throws IOException {
        String body = "{\"cypher\": \"RETURN 1\"}";
        client("rest").accept("RETURN 1", Map.of());
        String request =
                "POST /v1/graphs/towns/query HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%sContent-Length: %d\r\n\r\n%s";
        String all =
                request.formatted(server.token(), "", body.length(), body).repeat(99)
                        + request.formatted(
                                server.token(), "Connection: close\r\n", body.length(), body);
        int before = spans.inline("plan");
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream().write(all.getBytes(StandardCharsets.UTF_8));
            String responses =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(responses.split("HTTP/1.1 200", -1)).hasSize(101);
        }
        assertThat(spans.inline("plan") - before).isBetween(1, 99);
    }
}
