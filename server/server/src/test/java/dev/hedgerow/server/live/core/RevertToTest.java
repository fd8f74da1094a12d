package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Reverts to earlier states over HTTP. */
@Timeout(300)
class RevertToTest {
    @TempDir Path folder;

    private static String write(LiveServer server, String key, int value) {
        var row = Map.of("type", "A", "data", Map.of("k", key, "n", value));
        return server.post("/v1/graphs/g/mutate", Map.of("ops", List.of(row))).text("commit");
    }

    @Test
    void revertIsPreviewedAndWrittenAsOneCommit() throws IOException {
        try (var server = new LiveServer(folder)) {
            var schema = "node A { k: String @key  n: I32 }";
            server.post("/v1/graphs", Map.of("name", "g", "schema", schema));
            String good = write(server, "a", 1);
            String head = write(server, "a", 2);

            var preview =
                    server.post("/v1/graphs/g/revert-to", Map.of("at", good, "dryRun", true))
                            .json();
            assertThat(preview.get("commit").asString()).isEqualTo(head);
            var change = preview.get("diff").get(0);
            assertThat(change.get("before").get("n").asInt()).isEqualTo(2);
            assertThat(change.get("data").get("n").asInt()).isEqualTo(1);

            var moved = server.post("/v1/graphs/g/revert-to", Map.of("at", good, "ifHead", good));
            assertThat(moved.status()).as(moved.body()).isEqualTo(412);
            var reverted =
                    server.post("/v1/graphs/g/revert-to", Map.of("at", good, "ifHead", head));
            assertThat(reverted.status()).as(reverted.body()).isEqualTo(200);
            assertThat(reverted.json().get("counts").get("A").get("updated").asInt()).isEqualTo(1);
            assertThat(server.get("/v1/graphs/g/nodes/A/a").body()).contains("\"n\":1");
            assertThat(server.get("/v1/graphs/g/log").json().get("commits")).hasSize(4);

            String unknown = "co_" + "0".repeat(12) + "1";
            assertThat(server.post("/v1/graphs/g/revert-to", Map.of("at", unknown)).text("code"))
                    .isEqualTo("commit_not_found");
        }
    }

    private static List<String> texts(Answer answer, String field) {
        return ok(answer).json().path(field).valueStream().map(JsonNode::asString).toList();
    }

    private static void save(LiveServer server, String name, String kind, String cypher) {
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/g/stored-queries/" + name,
                        Map.of("kind", kind, "cypher", cypher)));
    }

    private static void addIndexAndConstraint(LiveServer server, boolean isTyped) {
        if (isTyped) {
            String schema = "node A { k: String @key  n: I32? @index  m: I32? @unique }";
            done(server, server.post("/v1/graphs/g/schema/apply", Map.of("schema", schema)));
        } else {
            ok(query(server, "g", "CREATE INDEX by_n FOR (a:A) ON (a.n)"));
            ok(query(server, "g", "CREATE CONSTRAINT one_m FOR (a:A) REQUIRE a.m IS UNIQUE"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void revertListsTheIndexesConstraintsChecksAndQueriesThatItUndoes(boolean isTyped)
            throws IOException {
        try (var server = new LiveServer(folder)) {
            ok(
                    server.post(
                            "/v1/graphs",
                            isTyped
                                    ? Map.of(
                                            "name",
                                            "g",
                                            "schema",
                                            "node A { k: String @key  n: I32?  m: I32? }")
                                    : Map.of("name", "g")));
            save(server, "same", "saved", "RETURN 1");
            save(server, "edited", "saved", "RETURN 1");
            save(server, "gone", "watched", "RETURN 1");
            String good = server.get("/v1/graphs/g").text("commit");
            addIndexAndConstraint(server, isTyped);
            // more rows than a preview lists
            ok(query(server, "g", "UNWIND range(1, 1001) AS i CREATE (:A {k: toString(i)})"));
            save(server, "edited", "saved", "RETURN 2");
            save(server, "positive", "check", "MATCH (a:A) WHERE a.n < 0 RETURN a.k");
            ok(server.delete("/v1/graphs/g/stored-queries/gone"));
            String path = "/v1/graphs/g/revert-to";

            assertThat(texts(server.post(path, Map.of("at", good, "dryRun", true)), "queries"))
                    .hasSize(2)
                    .noneMatch(each -> each.contains("check"));
            var body = Map.of("at", good, "revertChecks", true);
            Answer preview =
                    server.post(path, Map.of("at", good, "revertChecks", true, "dryRun", true));
            Answer reverted = server.post(path, body, "Idempotency-Key", "once");
            Answer retried = server.post(path, body, "Idempotency-Key", "once");

            for (Answer each : List.of(preview, reverted, retried)) {
                assertThat(texts(each, "schema"))
                        .hasSize(2)
                        .allMatch(step -> step.startsWith("drop "))
                        .anyMatch(step -> step.toLowerCase(Locale.ROOT).contains("index"))
                        .anyMatch(step -> step.toLowerCase(Locale.ROOT).contains("unique"));
                assertThat(texts(each, "queries"))
                        .containsExactly(
                                "change the stored query 'edited'",
                                "add the watched query 'gone'",
                                "delete the check 'positive'");
            }
            Answer again = server.post(path, Map.of("at", good));
            assertThat(texts(again, "schema")).isEmpty();
            assertThat(texts(again, "queries")).isEmpty();
        }
    }
}
