package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.database.Database;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.store.KeyRange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What belongs to a graph besides its rows, in a server and in a program that lacks its features.
 */
@Timeout(120)
final class GraphPartsTest {
    /**
     * What may stay of a purged graph: rows of the store itself, operations without their
     * schedules, the registry's and the catalog's memory of its id.
     */
    private static final Pattern MAY_STAY =
            Pattern.compile("20\\[audit.*|" + "([1-7]|30)\\[.*|16\\[(?!(8|12), ).*|18\\[graph, .*");

    /** A program turns it off, which other tests of this process would notice. */
    private static final Logger LOG = Logger.getLogger("dev.hedgerow");

    @TempDir Path folder;

    @AfterEach
    void logAgain() {
        LOG.setLevel(null);
    }

    @Test
    void purgeLeavesNoRowOfAnyPartInTheWholeStore() throws IOException {
        try (var server = new LiveServer(folder)) {
            var shop = new FedGraph(server, "shop");
            shop.add(Map.of("address", shop.file("Lamp.csv", "id,name\n1,a\n")));
            shop.editSchema("node Lamp", LiveServer.TOWNS + "node Lamp");
            var tour = new GraphTour(server);
            tour.routes().stream()
                    .filter(route -> !route.path().endsWith("/hibernate"))
                    .forEach(tour::ask);
            ok(
                    server.ask(
                            server.token(),
                            "PUT",
                            "/v1/webhooks/own",
                            Map.of(
                                    "url",
                                    "http://127.0.0.1:1",
                                    "graph",
                                    "shop",
                                    "events",
                                    List.of("graph.stale"))));
            String id = server.get(GraphTour.SHOP).text("id");
            assertThat(keysWith(server, id))
                    .as("before")
                    .anyMatch(key -> key.startsWith("20[copy"))
                    .anyMatch(key -> key.startsWith("20[review"))
                    .anyMatch(key -> key.startsWith("28["))
                    .anyMatch(key -> key.startsWith("29["))
                    .anyMatch(key -> key.startsWith("32[backup"));

            JsonNode report = done(server, server.delete(GraphTour.SHOP + "?purge=true"));
            server.ended(server.newest("remove-graph"));

            assertThat(keysWith(server, id))
                    .filteredOn(MAY_STAY.asMatchPredicate().negate())
                    .isEmpty();
            assertThat(report.get("remaining").toString()).contains("created as 'forked'");
        }
    }

    private static List<String> keysWith(LiveServer server, String id) {
        try (var now = server.runtime().core().store().snapshot()) {
            return StreamSupport.stream(now.stream(KeyRange.ALL).spliterator(), false)
                    .filter(row ->
                            row.key().toString().contains(id)
                                    || new String(row.value(), StandardCharsets.ISO_8859_1)
                                            .contains(id))
                    .map(row -> row.key().toString())
                    .toList();
        }
    }

    @Test
    void serverAndProgramTakeTurnsButOnlyTheServerCanRemoveItsParts() throws IOException {
        Path data = folder.resolve("data");
        try (Database db = Database.open(data)) {
            db.createGraph("shop").run("CREATE (:Town {code: 'A'})");
        }
        try (var server = new LiveServer(folder)) {
            ok(LiveFleet.query(server, "shop", "MATCH (a:Town) CREATE (a)-[:Road]->(:Town)"));
            assertThat(server.get("/v1/graphs").body()).contains("shop");
        }
        try (Database db = Database.open(data)) {
            assertThat(db.session("shop").run("MATCH ()-[r]->() RETURN r").rows()).hasSize(1);

            assertThatThrownBy(() -> db.deleteGraph("shop")).hasMessageContaining("reviews");
            assertThatThrownBy(() -> db.eraseGraph("shop"))
                    .hasMessageContaining("in embedded mode: a server has used");
            assertThatThrownBy(() -> db.eraseNode("shop", "Node", "x"))
                    .hasMessageContaining("in embedded mode: a server has used");
        }
        try (var server = new LiveServer(folder)) {
            done(server, server.delete(GraphTour.SHOP + "?purge=true"));
        }
    }

    @Test
    @SystemTier
    void programRefusesTheDirectoryOfAClusterOrFleet() throws IOException {
        LiveServer.inCluster(folder.resolve("member")).close();
        try (var control = new LiveServer(folder.resolve("control"))) {
            control.addCell("east");
        }

        assertThatThrownBy(() -> Database.open(folder.resolve("member/data")))
                .hasMessageContaining("cluster");
        for (String cell : List.of("control/data", "control/east/data")) {
            assertThatThrownBy(() -> Database.open(folder.resolve(cell)))
                    .hasMessageContaining("cell of a fleet");
        }
    }
}
