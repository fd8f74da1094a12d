package dev.hedgerow.server.live.runtime;

import static dev.hedgerow.server.live.runtime.TraceCollector.attributes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.query.SlowQueryLog;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.trace.OtlpTracer;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.TransactionConfig;

/** Traces and the query log of two cells. Clients talk to the one that does not have the graph. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
class TracesTest {
    private static final String QUERY = "POST /v1/graphs/{graph}/query";
    private static final String FORWARDED = QUERY + " > forward > " + QUERY;
    private static final String CALLER = "00f067aa0ba902b7";

    private final Logger logger = Logger.getLogger(SlowQueryLog.class.getName());
    private final List<Map<?, ?>> lines = new CopyOnWriteArrayList<>();
    private final AtomicInteger traces = new AtomicInteger();
    private TraceCollector collector;
    private LiveFleet fleet;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        logger.setLevel(Level.INFO);
        logger.setFilter(line -> {
            lines.add((Map<?, ?>) line.getParameters()[0]);
            return false;
        });
        collector = new TraceCollector();
        fleet =
                new LiveFleet(
                        folder,
                        List.of(
                                "--otlp-endpoint",
                                collector.url(),
                                "--slow-query-threshold",
                                "0ms"),
                        "east");
        var _ = fleet.create("towns", "east");
    }

    @AfterAll
    void stop() {
        fleet.close();
        collector.close();
        logger.setFilter(null);
        logger.setLevel(null);
    }

    private String newTrace() {
        return "%032x".formatted(traces.incrementAndGet());
    }

    private static String parent(String trace) {
        return "00-%s-%s-01".formatted(trace, CALLER);
    }

    private LiveServer.Answer query(String traceparent, String cypher) {
        return fleet.control()
                .post(
                        "/v1/graphs/towns/query",
                        Map.of("cypher", cypher, "parameters", Map.of("p", "planted-parameter")),
                        "traceparent",
                        traceparent);
    }

    private Map<String, String> line(String trace) {
        List<Map<?, ?>> found =
                lines.stream().filter(line -> trace.equals(line.get("trace"))).toList();
        assertThat(found).hasSize(1);
        return found.getFirst().entrySet().stream()
                .collect(
                        Collectors.toMap(
                                each -> String.valueOf(each.getKey()),
                                each -> String.valueOf(each.getValue())));
    }

    @Test
    void oneTraceSpansTwoCellsAndTheLogNamesIt() throws InterruptedException {
        String trace = newTrace();
        String commit =
                query(parent(trace), "CREATE (t:Town {code: 'B'}) RETURN t.code").text("commit");

        // until its parent has arrived, the span of the second cell looks like a root
        var _ = collector.await(trace, FORWARDED);
        assertThat(
                        TraceCollector.hex(
                                collector.await(trace, QUERY).getParentSpanId().toByteArray()))
                .isEqualTo(CALLER);
        assertThat(attributes(collector.await(trace, QUERY + " > forward")))
                .containsEntry("hedgerow.cell", "east");
        for (String stage : List.of("admission", "snapshot", "plan", "execution", "commit")) {
            var _ = collector.await(trace, FORWARDED + " > query > " + stage);
        }
        String text = "CREATE (t:Town {code: ?}) RETURN t.code";
        assertThat(attributes(collector.await(trace, FORWARDED + " > query")))
                .containsEntry("db.query.text", text)
                .containsEntry("db.namespace", "towns")
                .containsEntry("hedgerow.commit", commit);
        assertThat(line(trace))
                .containsEntry("outcome", "ok")
                .containsEntry("rows", "1")
                .containsEntry("graph", "towns")
                .containsEntry("commit", commit)
                .containsEntry("actor", "admin")
                .containsEntry("text", text);
    }

    @Test
    void listOfAllCellsIsOneTrace() throws InterruptedException {
        String trace = newTrace();
        var _ =
                fleet.control()
                        .ask(
                                fleet.control().token(),
                                "GET",
                                "/v1/graphs",
                                null,
                                Map.of("traceparent", parent(trace)));

        var _ = collector.await(trace, "GET /v1/graphs > fan-out > forward > GET /v1/graphs");
    }

    @Test
    void boltTakesTheTraceFromMetadataThroughATunnel() throws InterruptedException {
        String written = newTrace();
        String invalid = newTrace();
        var _ = fleet.cell("east").openBolt(BoltLimits.DEFAULT);
        try (var drivers = new BoltDrivers();
                var session =
                        drivers.connect(
                                        fleet.control().openBolt(BoltLimits.DEFAULT),
                                        "neo4j",
                                        fleet.control().token())
                                .session(SessionConfig.forDatabase("towns"))) {
            session.executeWriteWithoutResult(
                    tx -> tx.run("CREATE (:Town {code: 'C'})").consume(), metadata(written));
            assertThat(BoltDrivers.code(() -> session.run("RETURN (", metadata(invalid)).consume()))
                    .endsWith("SyntaxError");
        }

        var _ = collector.await(written, "bolt transaction > bolt transaction > query > execution");
        var _ = collector.await(written, "bolt transaction > bolt transaction > commit");
        assertThat(attributes(collector.await(invalid, "bolt transaction > bolt transaction")))
                .containsEntry("error.type", "cypher_invalid");
        assertThat(line(invalid)).containsEntry("outcome", "cypher_invalid");
    }

    private static TransactionConfig metadata(String trace) {
        return TransactionConfig.builder()
                .withMetadata(Map.of("traceparent", parent(trace)))
                .build();
    }

    @Test
    void mcpTakesTheTraceFromMeta() throws InterruptedException {
        String trace = newTrace();
        Map<String, Object> call =
                Map.of(
                        "name",
                        "query",
                        "arguments",
                        Map.of("graph", "towns", "cypher", "RETURN 1"),
                        "_meta",
                        Map.of("traceparent", parent(trace)));
        var _ =
                fleet.control()
                        .post(
                                "/mcp",
                                Map.of(
                                        "jsonrpc",
                                        "2.0",
                                        "id",
                                        1,
                                        "method",
                                        "tools/call",
                                        "params",
                                        call),
                                "Accept",
                                "application/json");

        var _ = collector.await(trace, "mcp > forward > " + QUERY + " > query");
        assertThat(attributes(collector.await(trace, "mcp")))
                .containsEntry("gen_ai.tool.name", "query");
    }

    @Test
    void operationIsATraceOfItsSteps() throws InterruptedException {
        fleet.control().warmed("towns");

        assertThat(attributes(collector.await("", "operation warm > step")))
                .containsKey("hedgerow.step");
    }

    @Test
    void neitherSpansNorLogHaveValuesOrSecrets() throws InterruptedException {
        String trace = newTrace();
        String failed = newTrace();
        var _ =
                query(
                        parent(trace),
                        "RETURN 'planted-literal' AS a, 31337424242 AS b, $p AS c // planted-comment");
        var _ = query(parent(trace), "RETURN 'O'planted', 'planted-after-a-stray-quote'");
        var _ = query(parent(trace), "CREATE USER ann SET PASSWORD 'planted'");
        var _ =
                fleet.control()
                        .ask(
                                fleet.control().token(),
                                "GET",
                                "/v1/graphs/planted-path?at=planted",
                                null,
                                Map.of("traceparent", parent(trace)));
        // its message quotes the key
        assertThat(query(parent(failed), "UNWIND [1, 2] AS i CREATE (:Town {code: $p})").body())
                .contains("planted");

        assertThat(collector.await(failed, FORWARDED + " > query").getStatus().getCode())
                .isEqualTo(Status.StatusCode.STATUS_CODE_ERROR);
        assertThat(line(failed).get("outcome")).isNotEqualTo("ok");
        assertThat(List.of(collector.bytes(), lines.toString()))
                .allSatisfy(text ->
                        assertThat(text)
                                .contains("RETURN ? AS a")
                                .doesNotContain("planted", "31337424242", fleet.control().token()));
    }

    @Test
    void callerDecidesAboutSamplingAndAnInvalidParentIsIgnored() throws InterruptedException {
        String unsampled = newTrace();
        String last = newTrace();
        var _ = query("00-%s-%s-00".formatted(unsampled, CALLER), "RETURN 1");
        assertThat(query("nonsense", "RETURN 1").status()).isEqualTo(200);
        var _ = query(parent(last), "RETURN 1");

        var _ = collector.await(last, FORWARDED);
        assertThat(collector.spans())
                .noneMatch(span ->
                        TraceCollector.hex(span.getTraceId().toByteArray()).equals(unsampled));
        assertThat(line(unsampled)).containsEntry("outcome", "ok");
    }

    @Test
    void sampleOfZeroRecordsOnlyTheTracesOfCallers() {
        try (var tracer =
                new OtlpTracer(URI.create(collector.url()), 0, "1", Environment.system())) {
            for (Optional<String> parent :
                    List.of(Optional.<String>empty(), Optional.of(parent(newTrace())))) {
                try (var span = tracer.begin(Tracer.Kind.SERVER, "sampled", parent)) {
                    assertThat(span.isRecorded()).isEqualTo(parent.isPresent());
                }
            }
        }
    }

    @Test
    void collectorThatHangsDelaysNoRequest(@TempDir Path folder) throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var server =
                        LiveServer.withFlags(
                                folder,
                                List.of(
                                        "--otlp-endpoint",
                                        "http://127.0.0.1:" + silent.getLocalPort()))) {
            var _ = server.towns("towns");
            try (var _ = silent.accept()) {
                assertPromptAnswer(server);
                for (int i = 0; i < 20_000; i++) {
                    server.environment()
                            .tracer()
                            .begin(Tracer.Kind.INTERNAL, "fills the queue", Optional.empty())
                            .close();
                }

                assertPromptAnswer(server);
                assertThat(server.counter("hedgerow.spans.ended")).isGreaterThan(20_000);
                assertThat(server.counter("hedgerow.spans.exported")).isZero();
            }
        }
    }

    /** The exporter gives up on a batch after 10 s. */
    private static void assertPromptAnswer(LiveServer server) {
        assertThat(
                        assertTimeoutPreemptively(
                                Duration.ofSeconds(9), () -> LiveFleet.towns(server, "towns")))
                .isEqualTo("A B");
    }
}
