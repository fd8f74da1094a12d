package dev.hedgerow.server.live.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What operators ask a server: which graphs need attention, what waits, and which queries are slow.
 */
@Timeout(120)
class OperateTest {
    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        server.towns("towns");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LiveServer.Answer apply(String added, int ifVersion) {
        String schema = server.get("/v1/graphs/towns/schema").text("text");
        String next = schema.replace("people: I64?", "people: I64?\n    " + added + ": I64?");
        var body = Map.of("schema", next, "ifVersion", ifVersion);
        var answer = server.post("/v1/graphs/towns/schema/apply", body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
        return answer;
    }

    @Test
    void failedOperationSaysWhatToDoAndRunsAgain() {
        String id = apply("later", 2).json().at("/operation/id").asString();
        JsonNode failed = server.ended(id);
        assertThat(failed.get("state").asString()).as(failed.toString()).isEqualTo("failed");
        assertThat(failed.at("/failure/fix").asString()).isNotEmpty();
        assertThat(server.get("/v1/graphs?sort=attention").json().at("/graphs/0/name").asString())
                .isEqualTo("towns");

        server.ended(apply("first", 1).json().at("/operation/id").asString());
        // the text of the first request has no property 'first', so it cannot be applied now
        String retry = "/v1/operations/" + id + "/retry";
        var retried = server.post(retry, "", "Idempotency-Key", "again");
        assertThat(retried.status()).as(retried.body()).isEqualTo(202);
        assertThat(retried.text("id")).isNotEqualTo(id);
        assertThat(server.post(retry, "", "Idempotency-Key", "again").text("id"))
                .isEqualTo(retried.text("id"));
        assertThat(server.ended(retried.text("id")).at("/failure/code").asString())
                .isEqualTo("schema_invalid");
    }

    @Test
    void waitingOperationNamesItsBlocker() {
        List<JsonNode> waiting = List.of();
        String schema = LiveServer.TOWNS;
        for (int round = 0; waiting.isEmpty() && round < 50; round++) {
            for (int i = 0; i < 10; i++) {
                // each has the properties of all before, so their order does not matter;
                // without the index, the request itself would end the operation
                String added = "km: F64?  p%dx%d: I64? @index ".formatted(round, i);
                schema = schema.replace("km: F64?", added);
                var body = Map.of("schema", schema);
                server.post("/v1/graphs/towns/schema/apply", body);
            }
            waiting =
                    server.get("/v1/operations?state=in-flight")
                            .json()
                            .get("operations")
                            .valueStream()
                            .filter(each -> !each.get("blockedBy").isEmpty())
                            .toList();
        }
        assertThat(waiting).isNotEmpty();
        assertThat(waiting.getFirst().at("/blockedBy/0/kind").asString()).isEqualTo("apply-schema");
    }

    @Test
    void graphsAreSortedAndPagedByTheServer() {
        for (String name : List.of("a", "behind", "c")) {
            server.towns(name);
        }
        var row = Map.of("type", "Town", "data", Map.of("code", "X"));
        server.post("/v1/graphs/behind/release", Map.of("action", "promote"));
        server.post("/v1/graphs/behind/mutate", Map.of("ops", List.of(row)));
        server.post("/v1/graphs/c/mutate", Map.of("ops", List.of(row)));
        row = Map.of("type", "Town", "data", Map.of("code", "Y"));
        server.post("/v1/graphs/c/mutate", Map.of("ops", List.of(row)));

        JsonNode first = server.get("/v1/graphs?sort=attention&limit=3").json();
        assertThat(names(first)).containsExactly("behind", "a", "c");
        String next = first.get("next").asString();
        assertThat(names(server.get("/v1/graphs?sort=attention&limit=3&after=" + next).json()))
                .containsExactly("towns");
        assertThat(names(server.get("/v1/graphs?sort=size&limit=1").json())).containsExactly("c");
        assertThat(server.get("/v1/graphs?sort=colour").code()).isEqualTo("invalid_request");
    }

    private static List<String> names(JsonNode page) {
        var names = new ArrayList<String>();
        page.get("graphs").forEach(graph -> names.add(graph.get("name").asString()));
        return names;
    }

    @Test
    void slowQueriesHaveNoValuesAndTheirPlan() {
        for (String code : List.of("A", "B", "secret")) {
            var body =
                    Map.of(
                            "cypher",
                            "MATCH (t:Town {code: '%s'}) RETURN t.people ORDER BY t.people"
                                    .formatted(code));
            assertThat(server.post("/v1/graphs/towns/query", body).status()).isEqualTo(200);
        }
        // a query that is not planned before its deadline does not count
        var endless =
                Map.of(
                        "cypher",
                        "UNWIND range(1, 1000000000) AS n UNWIND range(1, 1000000) AS m RETURN max(n + m)",
                        "timeoutMs",
                        3_000);
        assertThat(server.post("/v1/graphs/towns/query", endless).code())
                .isEqualTo("deadline_exceeded");

        var answer = server.get("/v1/slow-queries?sort=count");
        JsonNode most = answer.json().at("/queries/0");
        assertThat(answer.body()).doesNotContain("secret");
        assertThat(most.get("cypher").asString())
                .isEqualTo("MATCH (t:Town {code: ?}) RETURN t.people ORDER BY t.people");
        assertThat(most.get("count").asInt()).isEqualTo(3);
        assertThat(most.get("graph").asString()).isEqualTo("towns");
        assertThat(most.get("memoryBytes").asLong()).isPositive();
        assertThat(most.get("plan")).isNotEmpty();
        JsonNode failed = server.get("/v1/slow-queries?sort=count&after=1").json().at("/queries/0");
        assertThat(failed.get("cypher").asString()).startsWith("UNWIND range(?");
        assertThat(failed.get("failures").asInt()).isEqualTo(1);
        assertThat(failed.get("p99Ms").asDouble()).isGreaterThanOrEqualTo(2_000);
    }
}
