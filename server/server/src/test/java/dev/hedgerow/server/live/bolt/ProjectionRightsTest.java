package dev.hedgerow.server.live.bolt;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.Driver;

@Timeout(300)
final class ProjectionRightsTest {
    private static final String PROJECT = "CALL gds.graph.project('g', '*', '*') YIELD nodeCount";
    private static final String NAMES = "CALL gds.graph.list() YIELD graphName";

    @TempDir static Path folder;
    private static LiveServer server;
    private static int port;
    private final BoltDrivers drivers = new BoltDrivers();

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        port = server.openBolt(BoltLimits.DEFAULT);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void disconnect() {
        drivers.close();
    }

    private Driver graph(String name) {
        ok(server.post("/v1/graphs", Map.of("name", name)));
        Driver admin = drivers.connect(port, name, server.token());
        rows(admin, "CREATE (a)-[:R]->(b)-[:R]->(a)");
        return admin;
    }

    @Test
    void projectionIsOnlyForItsTokenAndEndsWithIt() {
        Driver admin = graph("own");
        LiveServer.Answer token =
                ok(server.post("/v1/tokens", Map.of("name", "reader", "right", "read")));
        Driver reader = drivers.connect(port, "own", token.text("token"));
        Driver namesake =
                drivers.connect(
                        port,
                        "own",
                        ok(server.post("/v1/tokens", Map.of("name", "reader", "right", "read")))
                                .text("token"));

        assertThat(rows(reader, PROJECT)).isEqualTo("[[2]]");

        assertThat(ok(server.cypher(token.text("token"), "own", "main", NAMES)).json().get("rows"))
                .hasSize(1);
        for (Driver other : List.of(admin, namesake)) {
            assertThat(rows(other, NAMES)).isEqualTo("[]");
            assertThatThrownBy(() -> rows(other, "CALL gds.graph.drop('g')"))
                    .hasMessageContaining("does not exist");
        }
        assertThat(code(() -> rows(reader, "CALL gds.wcc.write('g', {writeProperty: 'c'})")))
                .isEqualTo("ClientError.Security.Forbidden");
        assertThat(server.gauge("hedgerow.working.memory")).isPositive();
        ok(server.delete("/v1/tokens/" + token.text("id")));
        server.awaitGauge("hedgerow.working.memory", 0);
    }

    @Test
    void storedQueryCannotReachTheProjectionsOfWhoeverRunsIt() {
        var _ = graph("stored");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/stored/stored-queries/names",
                        Map.of("cypher", NAMES)));

        assertThat(server.post("/v1/graphs/stored/stored-queries/names/run", Map.of()).body())
                .contains("cannot use graph projections");
    }

    @Test
    void projectionEndsWithItsTag() {
        var _ = graph("tagged");
        ok(server.post("/v1/graphs/tagged/tags", Map.of("name", "v1")));
        ok(server.cypher(server.token(), "tagged", "v1", PROJECT));
        ok(server.delete("/v1/graphs/tagged/tags/v1"));
        ok(server.post("/v1/graphs/tagged/tags", Map.of("name", "v1")));

        assertThat(ok(server.cypher(server.token(), "tagged", "v1", NAMES)).json().get("rows"))
                .isEmpty();
    }

    @Test
    @LongTier
    void greedyTokensLoseProjectionsToOneThatHasFewer() {
        Driver admin = graph("full");
        var greedy = new ArrayList<Driver>();
        for (int i = 0; i < 2; i++) {
            Driver each =
                    drivers.connect(
                            port,
                            "full",
                            ok(server.post("/v1/tokens", Map.of("name", "greedy", "right", "read")))
                                    .text("token"));
            assertThatThrownBy(() ->
                            rows(
                                    each,
                                    "UNWIND range(1, 100000) AS i CALL gds.graph.project('g' + i, '*', '*') YIELD graphName RETURN count(*)"))
                    .hasMessageContaining("for the projections of this token");
            greedy.add(each);
        }

        rows(admin, "UNWIND range(1, 100000) AS i RETURN gds.graph.project('large', i).nodeCount");

        assertThat(greedy)
                .allSatisfy(each ->
                        assertThat(
                                        rows(
                                                each,
                                                "RETURN gds.graph.exists('g1'), gds.graph.exists('g50')"))
                                .isEqualTo("[[FALSE, TRUE]]"));
        rows(admin, "DROP DATABASE full");
        server.awaitGauge("hedgerow.working.memory", 0);
    }

    @Test
    void terminationEndsAnAlgorithm() {
        Driver admin = graph("endless");
        rows(admin, PROJECT);
        CompletableFuture<String> endless =
                CompletableFuture.supplyAsync(
                        () ->
                                code(() ->
                                        rows(
                                                admin,
                                                "CALL gds.pageRank.write('g', {writeProperty: 'p', dampingFactor: 0.999999999999999, maxIterations: 9000000000000000000, tolerance: 0})")),
                        Thread::startVirtualThread);
        Eventually.holds(() ->
                assertThat(rows(admin, "CALL gds.listProgress() YIELD status"))
                        .contains("RUNNING"));

        rows(
                admin,
                "SHOW TRANSACTIONS YIELD transactionId AS id, currentQuery WHERE currentQuery STARTS WITH 'CALL gds.pageRank' TERMINATE TRANSACTIONS id YIELD message RETURN message");

        assertThat(endless.join()).endsWith("Terminated");
        rows(admin, "CALL gds.graph.drop('g')");
    }
}
