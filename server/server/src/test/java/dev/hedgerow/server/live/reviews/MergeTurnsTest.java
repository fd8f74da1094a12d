package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The automatic merges of agents cannot starve the merge of a person. */
@Timeout(300)
@SystemTier
final class MergeTurnsTest {
    private static final String GRAPH = "/v1/graphs/g";

    @TempDir private Path folder;

    @Test
    void personGetsATurnAmongAgents() throws Exception {
        try (var server = new LiveServer(folder)) {
            compete(server, server);
        }
    }

    @Test
    void personGetsATurnAmongAgentsOfAnotherServer() throws Exception {
        try (var first = LiveServer.inCluster(folder.resolve("first"));
                var second = LiveServer.joining(folder.resolve("second"), first)) {
            compete(first, second);
        }
    }

    private static void compete(LiveServer agents, LiveServer person)
            throws InterruptedException, ExecutionException {
        ok(agents.post("/v1/graphs", Map.of("name", "g")));
        put(
                agents,
                "/stored-queries/prices",
                Map.of("kind", "check", "cypher", "MATCH (p:Product) WHERE p.price <= 0 RETURN p"));
        put(agents, "/branches/main", Map.of("protected", true));
        ok(
                agents.post(
                        GRAPH + "/rules",
                        Map.of(
                                "merges",
                                Map.of("main", Map.of("rows", 1, "rowsPerHour", 100_000)))));
        ok(agents.post(GRAPH + "/branches", Map.of("name", "catalog")));
        String review =
                propose(
                                agents,
                                "catalog",
                                "UNWIND range(1, 5000) AS i CREATE (:Product {price: i})")
                        .text("id");
        var merged = new AtomicInteger();
        var isDone = new AtomicBoolean();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var all = new ArrayList<Future<?>>();
            for (int i = 0; i < 3; i++) {
                String branch = "agent/" + i;
                ok(agents.post(GRAPH + "/branches", Map.of("name", branch)));
                all.add(
                        threads.submit(() -> {
                            while (!isDone.get()) {
                                Answer answer = propose(agents, branch, "CREATE (:Note)");
                                assertThat(answer.text("state"))
                                        .as(answer.body())
                                        .isEqualTo("merged");
                                merged.incrementAndGet();
                            }
                        }));
            }
            try {
                await(agents, () -> merged.get() > 10 || all.stream().anyMatch(Future::isDone));
                ok(
                        person.ask(
                                agents.token(),
                                "POST",
                                GRAPH + "/reviews/" + review + "/merge",
                                Map.of()));
            } finally {
                isDone.set(true);
            }
            for (Future<?> each : all) {
                each.get();
            }
        }
    }

    private static void put(LiveServer server, String path, Map<String, ?> body) {
        ok(server.ask(server.token(), "PUT", GRAPH + path, body));
    }

    private static Answer propose(LiveServer server, String branch, String cypher) {
        ok(server.post(GRAPH + "/query", Map.of("at", branch, "cypher", cypher)));
        return ok(server.post(GRAPH + "/reviews", Map.of("from", branch)));
    }
}
