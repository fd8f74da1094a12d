package dev.hedgerow.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.WriteResult;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client with the addresses of two servers, of which the first one fails. */
@Timeout(30)
@SystemTier
class FailoverTest {
    private static final String JSON = "application/json";
    private static final String EVENTS = "text/event-stream";
    private static final String PROBLEM = "application/problem+json";
    private static final String PROGRESS = "event: progress\ndata: {\"done\": 1}\n\n";
    private static final Load LOAD = new Load("main", List.of(), List.of(), List.of(), "", null);
    private static final String LOCKED = "{\"code\": \"locked\"}";
    private static final String WRITTEN =
            "{\"graph\": \"g\", \"branch\": \"main\", \"commit\": \"co_1\", \"replayed\": false, \"counts\": {}}";

    @AutoClose private final FakeServer first;
    @AutoClose private final FakeServer second;

    FailoverTest() throws IOException {
        first = new FakeServer();
        second = new FakeServer();
    }

    private GraphClient graph(URI firstUrl) {
        var address =
                new Address(
                        List.of(firstUrl, second.url()),
                        Optional.of("secret"),
                        TrustedCertificates.PUBLIC);
        return HedgerowClient.connect(address, Environment.system(), Duration.ofSeconds(10))
                .graph("g");
    }

    private WriteResult load() {
        return graph(first.url()).load(LOAD, Load.Listener.NONE);
    }

    private void assertOneKey() {
        assertThat(second.calls)
                .extracting(FakeServer.Call::key)
                .containsOnly(first.calls.getFirst().key());
    }

    @Test
    void callLeavesAServerThatAnswersNothing() throws IOException {
        second.then(200, JSON, WRITTEN);
        // as for a stopped process, the kernel accepts the connections
        try (var stopped = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            GraphClient graph = graph(URI.create("http://127.0.0.1:" + stopped.getLocalPort()));

            assertThat(graph.mutate("main", List.of(), Optional.empty()).commit())
                    .isEqualTo("co_1");
        }
    }

    @Test
    void callLeavesAServerThatStopsInItsResponse() {
        first.stopsInResponse().then(200, JSON, "{");
        second.then(200, JSON, WRITTEN);

        assertThat(graph(first.url()).mutate("main", List.of(), Optional.empty()).commit())
                .isEqualTo("co_1");
        assertOneKey();
    }

    @Test
    void slowCallStaysOnAServerThatAnswersHealthChecks() {
        first.slow().then(200, JSON, WRITTEN);

        assertThat(load().commit()).isEqualTo("co_1");
        assertThat(second.calls).isEmpty();
    }

    @Test
    void loadOfALostServerBeginsAgainAndWaitsForItsLock() {
        first.then(200, EVENTS, PROGRESS).then(200, JSON, WRITTEN);
        second.then(200, EVENTS, "event: problem\ndata: %s\n\n".formatted(LOCKED));

        assertThat(load().commit()).isEqualTo("co_1");
        assertOneKey();
    }

    @Test
    void writeWhoseFirstAttemptWasLostEndsWithAnUnknownOutcome() {
        first.then(200, EVENTS, PROGRESS);
        for (int i = 0; i < 10; i++) {
            first.then(503, PROBLEM, "{\"code\": \"not_ready\"}");
        }
        GraphClient graph =
                HedgerowClient.connect(
                                new Address(first.url(), Optional.empty()),
                                Environment.system(),
                                Duration.ofMillis(200))
                        .graph("g");

        assertThatThrownBy(() -> graph.load(LOAD, Load.Listener.NONE))
                .hasFieldOrPropertyWithValue("code", "outcome_unknown");
    }

    @Test
    void lockOfAnotherWriterIsReportedAtOnce() {
        first.then(409, PROBLEM, LOCKED);

        assertThatThrownBy(this::load).hasFieldOrPropertyWithValue("code", "locked");
        assertThat(second.calls).isEmpty();
    }
}
