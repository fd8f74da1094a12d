package dev.hedgerow.server.live.bolt;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.Driver;
import org.neo4j.driver.Session;
import org.neo4j.driver.Transaction;

/** {@code CREATE OR REPLACE DATABASE}, and the list of databases. */
@Timeout(120)
final class ReplaceDatabaseTest {
    private static final String COUNT = "MATCH (n) RETURN count(n)";
    private static final AtomicInteger GRAPHS = new AtomicInteger();

    @TempDir static Path folder;
    private static LiveServer server;
    private static int port;

    private final BoltDrivers drivers = new BoltDrivers();
    private final String graph = "g" + GRAPHS.incrementAndGet();
    private final String path = "/v1/graphs/" + graph;
    private Driver admin;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        port = server.openBolt(BoltLimits.DEFAULT);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void connect() {
        admin = drivers.connect(port, graph, server.token());
    }

    @AfterEach
    void closeDrivers() {
        drivers.close();
    }

    private static LiveServer.Answer ok(LiveServer.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    private void create(String schema) {
        ok(server.post("/v1/graphs", Map.of("name", graph, "schema", schema)));
    }

    private String replace() {
        return "CREATE OR REPLACE DATABASE %s WAIT".formatted(graph);
    }

    private Driver as(String right, boolean isScoped) {
        var request = new HashMap<String, Object>(Map.of("name", "robin", "right", right));
        if (isScoped) {
            request.put("graphs", List.of(graph));
        }
        return drivers.connect(port, graph, ok(server.post("/v1/tokens", request)).text("token"));
    }

    @Test
    void replacedGraphIsEmptyKeepsItsTokensAndCanBeUndeleted() {
        create(LiveServer.TOWNS);
        rows(admin, "CREATE (:Town {code: 'A'})");
        ok(server.post(path + "/release", Map.of("action", "promote")));
        String old = server.get(path).text("id");
        Driver application = as("write", true);

        rows(admin, replace());

        assertThat(rows(application, COUNT)).isEqualTo("[[0]]");
        rows(application, "CREATE (:Anything), (:Else)");
        assertThat(rows(admin, COUNT)).as("without the release").isEqualTo("[[2]]");
        ok(server.post("/v1/graphs/%s/undelete".formatted(old), Map.of("name", graph + "-old")));
        assertThat(rows(admin, "USE `%s-old` MATCH (t) RETURN t.code".formatted(graph)))
                .isEqualTo("[[\"A\"]]");
    }

    @Test
    void erasureInTheNewGraphLeavesTheOldOneRecoverable() {
        create("open");
        rows(admin, "CREATE ()");
        String old = server.get(path).text("id");
        rows(admin, replace());
        String node =
                ok(server.cypher(server.token(), graph, "main", "CREATE (n) RETURN elementId(n)"))
                        .json()
                        .at("/rows/0/0")
                        .asString();

        String erasure =
                ok(server.post(path + "/erase", Map.of("type", "Node", "key", List.of(node))))
                        .text("id");

        assertThat(server.ended(erasure).get("state").asString()).isEqualTo("succeeded");
        ok(server.post("/v1/graphs/%s/undelete".formatted(old), Map.of("name", graph + "-old")));
        assertThat(rows(admin, "USE `%s-old` %s".formatted(graph, COUNT))).isEqualTo("[[1]]");
    }

    @Test
    void replacementNeedsTheRightsToDeleteAndToCreate() {
        create("open");
        rows(admin, "CREATE ()");

        for (Driver weak : List.of(as("write", false), as("administer", true))) {
            assertThat(code(() -> rows(weak, replace())))
                    .isEqualTo("ClientError.Security.Forbidden");
        }
        rows(as("write", false), "CREATE OR REPLACE DATABASE `%s-new`".formatted(graph));

        assertThat(rows(admin, COUNT)).isEqualTo("[[1]]");
        ok(server.get(path + "-new"));
    }

    @Test
    void protectedMainStaysProtected() {
        create("open");
        ok(server.ask(server.token(), "PUT", path + "/branches/main", Map.of("protected", true)));

        rows(admin, replace());

        assertThat(code(() -> rows(as("write", true), "CREATE ()")))
                .isEqualTo("ClientError.Security.Forbidden");
    }

    @Test
    void rejectedOrRolledBackReplacementChangesNothing() {
        create("open");
        rows(admin, "CREATE ()");

        Map.of(
                        "neo4j",
                        "Use the database's real name",
                        "`%s@main`".formatted(graph),
                        "applies only to graphs",
                        graph + " IF NOT EXISTS",
                        "cannot have both")
                .forEach((name, words) ->
                        assertThatThrownBy(() -> rows(admin, "CREATE OR REPLACE DATABASE " + name))
                                .hasMessageContaining(words));
        try (Session session = admin.session();
                Transaction undone = session.beginTransaction()) {
            rows(undone, replace());
        }

        assertThat(rows(admin, COUNT)).isEqualTo("[[1]]");
    }

    @Test
    void nameIsNeverFreeDuringConcurrentReplacements() throws Exception {
        create("open");
        ok(server.post("/v1/graphs", Map.of("name", graph + "-home")));
        Driver outside = drivers.connect(port, graph + "-home", server.token());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> all =
                    IntStream.range(0, 4)
                            .mapToObj(_ -> threads.submit(() -> rows(outside, replace())))
                            .toList();
            do {
                assertThat(server.post("/v1/graphs", Map.of("name", graph)).code())
                        .isEqualTo("already_exists");
            } while (!all.stream().allMatch(Future::isDone));
            for (Future<String> each : all) {
                assertThat(each.get()).isEqualTo("[]");
            }
        }
        assertThat(server.get("/v1/deleted-graphs").json().findValuesAsString("name"))
                .filteredOn(graph::equals)
                .hasSize(4);
    }

    @Test
    void systemIsListedOnlyWhereASessionCanNameIt() {
        create("open");
        String list = "SHOW DATABASES YIELD name, type WHERE name = 'system'";

        assertThat(List.of(rows(admin, list), rows(admin, "SHOW DATABASE system YIELD name, type")))
                .containsOnly("[[\"system\", \"system\"]]");
        assertThat(ok(server.cypher(server.token(), graph, "main", list)).json().get("rows"))
                .isEmpty();
    }
}
