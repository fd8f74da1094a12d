package dev.hedgerow.server.live.placement;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a moved graph needs of its destination, and requests that are repeated there. */
@SystemTier
@Timeout(300)
final class MoveDestinationTest {
    @TempDir Path folder;

    private static Answer move(LiveServer control, String graph) {
        return control.post("/v1/moves", Map.of("graph", graph, "to", "east"));
    }

    @Test
    void destinationNeedsTheModelsOfAGraph() throws IOException {
        try (var control =
                LiveServer.withModels(
                        folder.resolve("control"), "http://127.0.0.1:1/v1;model=mini")) {
            String schema =
                    "node Note { id: String @key\n text: String\n v: Vector(3)? @embed(\"text\", model: \"%s\") }";
            ok(
                    control.post(
                            "/v1/graphs",
                            Map.of("name", "notes", "schema", schema.formatted("mini"))));
            ok(
                    control.post(
                            "/v1/graphs",
                            Map.of("name", "unserved", "schema", schema.formatted("other"))));
            var _ = control.addCell("east");

            assertThat(move(control, "notes").body())
                    .contains("wrong_state", "east", "'mini'", "embedding-models");
            done(control, move(control, "unserved"));
        }
    }

    @Test
    @LongTier
    void destinationMustAllowTheHostsAndLocationsOfAGraph() throws IOException {
        try (var control =
                LiveServer.withFlags(
                        folder.resolve("control"), List.of("--webhook-hosts", "127.0.0.1:2"))) {
            control.towns("shop");
            ok(
                    control.ask(
                            control.token(),
                            "PUT",
                            "/v1/webhooks/own",
                            Map.of(
                                    "url",
                                    "http://127.0.0.1:2/secret",
                                    "graph",
                                    "shop",
                                    "events",
                                    List.of("graph.stale"))));
            var fed = new FedGraph(control, "files");
            fed.add(Map.of("address", fed.file("towns.csv", "id,name\n1,A\n")));
            var _ = control.addCell("east");

            assertThat(move(control, "shop").body())
                    .contains("wrong_state", "127.0.0.1:2", "webhook-hosts")
                    .doesNotContain("secret");
            assertThat(move(control, "files").body()).contains("wrong_state", "source-locations");
            ok(control.delete("/v1/webhooks/own"));
            done(control, move(control, "shop"));
        }
    }

    @Test
    void forkThatIsRepeatedAfterAMoveGetsItsFirstAnswer() throws IOException {
        try (var control = new LiveServer(folder.resolve("control"))) {
            control.towns("shop");
            Supplier<Answer> fork =
                    () ->
                            control.post(
                                    SHOP + "/fork",
                                    Map.of("name", "copy"),
                                    "Idempotency-Key",
                                    "once");
            JsonNode first = ok(fork.get()).json();
            var _ = control.addCell("east");

            for (String graph : List.of("copy", "shop")) {
                done(control, move(control, graph));
                assertThat(fork.get().json()).as(graph).isEqualTo(first);
            }
        }
    }
}
