package dev.hedgerow.server.live.placement;

import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.exceptions.Neo4jException;

/** Bolt, MCP and erasures where a graph has left, or a cell is down. */
@Timeout(300)
class FleetFaultsTest {
    @TempDir Path folder;
    private LiveFleet fleet;
    private LiveServer west;
    private int bolt;

    @BeforeEach
    void start() throws IOException {
        fleet = new LiveFleet(folder, "east", "west");
        west = fleet.cell("west");
        fleet.cell("east").openBolt(BoltLimits.DEFAULT);
        bolt = west.openBolt(BoltLimits.DEFAULT);
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    private String token(String... graphs) {
        return west.post("/v1/tokens", Map.of("name", "app", "graphs", List.of(graphs)))
                .text("token");
    }

    /** The result of a query, or the code of its failure. */
    private String overBolt(String token, String database) {
        try (var driver =
                        GraphDatabase.driver("bolt://127.0.0.1:" + bolt, AuthTokens.bearer(token));
                var session = driver.session(SessionConfig.forDatabase(database))) {
            return session.run("MATCH (t:Town) RETURN t.code").single().get(0).asString();
        } catch (Neo4jException e) {
            return e.code();
        }
    }

    private String tools(String token) {
        return west.ask(
                        token,
                        "POST",
                        "/mcp",
                        Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/list"))
                .body();
    }

    @Test
    void storedQueriesStayToolsWhileOtherCellsAreDown() {
        for (String cell : List.of("east", "west")) {
            fleet.create(cell, cell);
            west.ask(
                    west.token(),
                    "PUT",
                    "/v1/graphs/%s/stored-queries/one".formatted(cell),
                    Map.of("cypher", "RETURN 1"));
        }
        String token = token("east", "west");
        assertThat(tools(token)).contains("east__one", "west__one");

        fleet.stop("control");
        assertThat(tools(token)).contains("east__one", "west__one");

        fleet.stop("east");
        assertThat(tools(token)).contains("west__one").doesNotContain("east__one");
    }

    @Test
    void loginCheckOfADriverNeedsNoControlCell() {
        fleet.create("shop", "west");
        String token = token("shop");
        assertThat(overBolt(token, "system")).isEqualTo("shop");

        fleet.stop("control");

        assertThat(overBolt(token, "system")).isEqualTo("shop");
    }

    @Test
    void ownerThatCannotCheckATokenReportsNoUnknownCommit() {
        fleet.create("far", "east");
        fleet.create("near", "west");
        String token = token("far", "near");
        assertThat(overBolt(token, "near")).isEqualTo("near");
        assertThat(towns(west, "far")).isEqualTo("far");

        fleet.stop("control");

        assertThat(overBolt(token, "far")).endsWith("DatabaseUnavailable");
    }

    @Test
    void formerOwnerDoesNotWaitForANameThatIsGone() {
        fleet.create("old", "west");
        west.ended(west.post("/v1/moves", Map.of("graph", "old", "to", "east")).text("id"));
        west.post("/v1/graphs/old/rename", Map.of("name", "new"));

        assertThat(overBolt(west.token(), "old")).endsWith("DatabaseNotFound");
    }

    @Test
    void patternOfATokenIsMatchedWithTheNameBehindAnId() {
        String token = token("cust/*");

        assertThat(overBolt(token, fleet.create("cust/1", "east"))).isEqualTo("cust/1");
        assertThat(overBolt(token, fleet.create("secret", "east"))).endsWith("DatabaseNotFound");
    }

    @Test
    void erasureNamesADeletedGraphOfItsNameInAnotherCell() {
        String deleted = fleet.create("shop", "east");
        west.ended(west.delete("/v1/graphs/shop").text("id"));
        fleet.create("shop", "west");

        var erasure =
                west.post("/v1/graphs/shop/erase", Map.of("type", "Town", "key", List.of("shop")));

        assertThat(west.ended(erasure.text("id")).at("/output/remaining").toString())
                .contains(deleted);
    }

    @Test
    @LongTier
    void moveCanFailAlthoughTheControlCellOnceHadTheGraph() {
        fleet.create("shop", "control");
        west.ended(west.post("/v1/moves", Map.of("graph", "shop", "to", "east")).text("id"));
        west.ended(west.post("/v1/graphs/shop/hibernate", null).text("id"));
        DurableFiles.delete(folder.resolve("east/archive/hibernated"));

        var move =
                west.ended(
                        west.post("/v1/moves", Map.of("graph", "shop", "to", "west")).text("id"));

        assertThat(move.get("state").asString()).isEqualTo("failed");
    }

    @Test
    void openResultOutlastsAMoveUntilAnErasureFollows() throws IOException {
        fleet.create("shop", "west");
        LiveFleet.query(west, "shop", "CREATE (:Town {code: 'a'}), (:Town {code: 'b'})");
        try (var reader = BoltSocket.loggedOn(bolt, west.token())) {
            reader.send(
                    BoltSocket.RUN, "MATCH (t:Town) RETURN t.code", Map.of(), Map.of("db", "shop"));
            assertThat(reader.answer()).isEqualTo("SUCCESS");

            west.ended(west.post("/v1/moves", Map.of("graph", "shop", "to", "east")).text("id"));
            reader.send(BoltSocket.PULL, Map.of("n", 1L));
            assertThat(reader.answers(2)).isEqualTo("RECORD SUCCESS");

            west.ended(
                    west.post("/v1/graphs/shop/erase", Map.of("type", "Town", "key", List.of("b")))
                            .text("id"));
            reader.send(BoltSocket.PULL, Map.of("n", -1L));
            assertThat(reader.answer()).isEqualTo("DatabaseUnavailable");
        }
    }
}
