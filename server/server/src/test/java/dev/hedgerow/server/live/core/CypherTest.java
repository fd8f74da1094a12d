package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Cypher over HTTP: queries, results and errors. */
@Timeout(300)
class CypherTest {
    private static final String SCHEMA =
            """
            node A { name: String @key }
            edge R: A -> A { at: DateTime  total: Decimal(12,2) }
            """;

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        var made = server.post("/v1/graphs", Map.of("name", "g", "schema", SCHEMA));
        assertThat(made.status()).as(made.body()).isEqualTo(201);
        write(
                Map.of("type", "A", "data", Map.of("name", "a")),
                Map.of("type", "A", "data", Map.of("name", "b")),
                Map.of(
                        "edge",
                        "R",
                        "from",
                        "a",
                        "to",
                        "b",
                        "data",
                        Map.of("at", "2026-01-31T12:00:00Z", "total", "12.50")));
        server.warmed("g");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String write(Map<?, ?>... rows) {
        var written = server.post("/v1/graphs/g/mutate", Map.of("ops", List.of(rows)));
        assertThat(written.status()).as(written.body()).isEqualTo(200);
        return written.text("commit");
    }

    private static LiveServer.Answer ask(String cypher) {
        return server.post("/v1/graphs/g/query", Map.of("cypher", cypher));
    }

    @Test
    void columnsAreNamedAsTheQueryHasThem() {
        JsonNode columns = ask("MATCH (n:A) RETURN labels(n), count(*)").json().get("columns");

        assertThat(columns.findValuesAsString("name")).containsExactly("labels(n)", "count(*)");
    }

    @Test
    void missingOrBlankQueryIsRejected() {
        assertThat(server.post("/v1/graphs/g/query", Map.of()).text("detail"))
                .contains("cypher: is missing");
        assertThat(server.post("/v1/graphs/g/query", Map.of("cypher", " ")).text("detail"))
                .startsWith("The query is empty");
    }

    /** A client sends a typed value back as it came, and gets the same one. */
    @Test
    void typedValuesReturnUnchanged() {
        var values = new LinkedHashMap<String, Object>();
        values.put("a", Map.of("$date", "2026-01-31"));
        values.put("b", Map.of("$datetime", "2026-01-31T12:00+01:00[Europe/Berlin]"));
        values.put("c", Map.of("$localdatetime", "2026-01-31T12:00"));
        values.put("d", Map.of("$time", "12:00+01:00"));
        values.put("e", Map.of("$localtime", "12:00"));
        values.put("f", Map.of("$duration", "P1Y2M3DT-4H-0.5S"));
        values.put("p", Map.of("$point", List.of(4326, 10.5, 60.0)));
        values.put("g", Map.of("$decimal", "19.90"));
        values.put("h", Map.of("$float", "NaN"));
        values.put("i", Map.of("$map", Map.of("$date", "no date")));
        values.put("j", Map.of("name", List.of(Map.of("$date", "2026-01-31"))));
        Map<String, Object> query =
                Map.of("cypher", "RETURN $all", "parameters", Map.of("all", values));

        var answer = server.post("/v1/graphs/g/query?values=typed", query);

        assertThat(answer.json().at("/rows/0/0"))
                .as(answer.body())
                .isEqualTo(new ObjectMapper().valueToTree(values));
    }

    @Test
    void typedParametersCompareWithProperties() {
        var query =
                Map.of(
                        "cypher",
                        "MATCH (n)-[r:R]->() WHERE r.at <= $at AND r.total = $total RETURN n, r",
                        "parameters",
                        Map.of(
                                "at",
                                Map.of("$datetime", "2026-01-31T13:00:00+01:00"),
                                "total",
                                Map.of("$decimal", "12.5")));

        var rows = server.post("/v1/graphs/g/query?values=typed", query).json().at("/rows");

        assertThat(rows.at("/0/0/$node/id").asString()).isEqualTo("a");
        assertThat(rows.at("/0/1/$edge/properties/total/$decimal").asString()).isEqualTo("12.50");
    }

    @Test
    void wrongTypedParameterIsRefused() {
        for (Map<String, String> value :
                List.of(Map.of("$date", "31.1.2026"), Map.of("$day", "Monday"))) {
            var answer =
                    server.post(
                            "/v1/graphs/g/query?values=typed",
                            Map.of("cypher", "RETURN $a", "parameters", Map.of("a", value)));
            assertThat(answer.status()).as(answer.body()).isEqualTo(400);
        }
    }

    /** Results of a time are cached, so a time that is not over must not be one. */
    @Test
    void timeThatIsNotOverShowsLaterCommits() {
        var query =
                Map.of(
                        "cypher",
                        "MATCH (n:A) RETURN count(*)",
                        "at",
                        Instant.now().plusSeconds(50).toString());
        int before = server.post("/v1/graphs/g/query", query).json().at("/rows/0/0").asInt();

        write(Map.of("type", "A", "data", Map.of("name", "later")));

        assertThat(server.post("/v1/graphs/g/query", query).json().at("/rows/0/0").asInt())
                .isEqualTo(before + 1);
        write(Map.of("op", "delete", "type", "A", "data", Map.of("name", "later")));
    }

    @Test
    void timeBeforeTheGraphIsNotFound() {
        var answer =
                server.post("/v1/graphs/g/query", Map.of("cypher", "RETURN 1", "at", "2020-01-01"));

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.text("detail"))
                .startsWith("The graph did not exist at 2020-01-01T23:59:59.999Z: it was created");
    }

    @Test
    void decimalsAreExactAndTimesAreText() {
        var answer = ask("MATCH ()-[r:R]->() RETURN sum(r.total), r.at, r.at.year").json();

        assertThat(answer.get("rows").toString())
                .isEqualTo("[[\"12.50\",\"2026-01-31T12:00:00Z\",2026]]");
        assertThat(answer.get("columns").findValuesAsString("type"))
                .containsExactly("DECIMAL", "ZONED DATETIME", "INTEGER");
    }

    @Test
    void changesAreOneCommitWithCounts() {
        var query =
                Map.of(
                        "cypher",
                        "CREATE (n:A {name: 'd'})-[:R {at: datetime('2026-01-01T00:00Z'), total: 1}]->(n) RETURN n.name",
                        "message",
                        "by a query");
        var answer = server.post("/v1/graphs/g/query", query).json();

        assertThat(answer.get("rows").toString()).isEqualTo("[[\"d\"]]");
        JsonNode counts = answer.get("written").get("counts");
        assertThat(counts.get("A").get("inserted").asInt()).isEqualTo(1);
        assertThat(counts.get("R").get("inserted").asInt()).isEqualTo(1);
        JsonNode commit = server.get("/v1/graphs/g/log").json().get("commits").get(0);
        assertThat(commit.get("commit")).isEqualTo(answer.get("commit"));
        assertThat(commit.get("message").asString()).isEqualTo("by a query");
        assertThat(ask("MATCH (n:A {name: 'd'}) DETACH DELETE n").status()).isEqualTo(200);
    }

    /** Reviews see the result of a merge before it. */
    @Test
    void queryReadsThePreviewOfAMerge() {
        server.post("/v1/graphs/g/branches", Map.of("name", "review"));
        var create = Map.of("cypher", "CREATE (:A {name: 'm'})", "at", "review");
        assertThat(server.post("/v1/graphs/g/query", create).status()).isEqualTo(200);
        String count = "MATCH (n:A {name: 'm'}) RETURN count(*)";
        var merged = Map.of("cypher", count, "merge", "review");

        assertThat(server.post("/v1/graphs/g/query", merged).json().get("rows").toString())
                .isEqualTo("[[1]]");
        assertThat(ask(count).json().get("rows").toString()).isEqualTo("[[0]]");
        var change = Map.of("cypher", "CREATE (:A {name: 'n'})", "merge", "review");
        assertThat(server.post("/v1/graphs/g/query", change).code()).isEqualTo("invalid_request");
    }

    @Test
    void repeatedChangeIsMadeOnce() {
        var query = Map.of("cypher", "CREATE (n:A {name: 'e'}) RETURN n.name");
        var first = server.post("/v1/graphs/g/query", query, "Idempotency-Key", "create-e");
        var second = server.post("/v1/graphs/g/query", query, "Idempotency-Key", "create-e");

        assertThat(first.json().get("written").get("replayed").asBoolean()).isFalse();
        assertThat(second.json().get("written").get("replayed").asBoolean()).isTrue();
        assertThat(second.text("commit")).isEqualTo(first.text("commit"));
        assertThat(ask("MATCH (n:A {name: 'e'}) DELETE n").status()).isEqualTo(200);
    }

    @Test
    void readerCannotChangeTheGraph() {
        String reader = server.post("/v1/tokens", Map.of("name", "reader")).text("token");
        String path = "/v1/graphs/g/query";

        assertThat(
                        server.ask(reader, "POST", path, Map.of("cypher", "MATCH (n) RETURN n"))
                                .status())
                .isEqualTo(200);
        assertThat(
                        server.ask(
                                        reader,
                                        "POST",
                                        path,
                                        Map.of("cypher", "CREATE (:A {name: 'r'})"))
                                .code())
                .isEqualTo("forbidden");
    }

    @Test
    void refusedChangeListsItsViolations() {
        var answer = ask("CREATE (:A {name: 'a'})");

        assertThat(answer.code()).isEqualTo("rows_invalid");
        assertThat(answer.text("detail")).contains("A[a]: already exists");
    }

    /** Pages of a thousand rows are sent one by one; the header names the types of the first. */
    @Test
    void longResultIsStreamed() {
        List<String> lines = stream("UNWIND range(1, 25000) AS i RETURN i, toString(i) AS text");

        assertThat(lines).hasSize(25_002);
        assertThat(lines.getFirst())
                .startsWith("{\"header\":")
                .contains("{\"name\":\"i\",\"type\":\"INTEGER\"}");
        assertThat(lines.get(25_000)).isEqualTo("[25000,\"25000\"]");
        assertThat(lines.getLast()).startsWith("{\"summary\":").contains("\"rows\":25000");
        assertThat(stream("UNWIND range(1, 25000) AS i RETURN 1 / (i - 20000)").getLast())
                .startsWith("{\"problem\":")
                .contains("cypher_invalid");
        assertThat(stream("MATCH (n:Nothing) RETURN n").getFirst()).contains("cypher_invalid");
        assertThat(stream("MATCH (n:A {name: 'x'}) RETURN n")).hasSize(2);
    }

    private static List<String> stream(String cypher) {
        var body = Map.of("cypher", cypher);
        return server.post("/v1/graphs/g/query", body, "Accept", "application/x-ndjson")
                .body()
                .lines()
                .toList();
    }

    @Test
    void runningQueryIsListedAndCancelled() throws Exception {
        String endless =
                "UNWIND range(1, 1000000) AS a UNWIND range(1, 1000000) AS b WITH a WHERE a < 0 RETURN a";
        var body = Map.of("cypher", endless, "id", "endless", "timeoutMs", 300_000);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var answer = threads.submit(() -> server.post("/v1/graphs/g/query", body));
            while (!server.get("/v1/running-queries").body().contains("endless")) {
                Thread.onSpinWait();
            }
            assertThat(server.post("/v1/graphs/g/query", body).code()).isEqualTo("already_exists");
            assertThat(server.delete("/v1/running-queries/endless").status()).isEqualTo(200);

            assertThat(answer.get().code()).isEqualTo("cancelled");
        }
        assertThat(server.delete("/v1/running-queries/endless").code())
                .isEqualTo("entity_not_found");
    }

    @Test
    void P4_holderOfTheMaterializationLockChangesReleases() {
        String path = "/v1/graphs/g/lock";
        String token = server.post(path, Map.of("holder", "nightly")).text("token");
        var promote = Map.of("action", "promote");

        assertThat(server.post(path, Map.of("holder", "other")).code()).isEqualTo("locked");
        assertThat(server.post("/v1/graphs/g/release", promote).code()).isEqualTo("locked");
        String header = "X-Materialization-Lock-Token";
        assertThat(server.post("/v1/graphs/g/release", promote, header, token).status())
                .isEqualTo(200);
        assertThat(server.post(path, Map.of("leaseMs", 60_000), header, token).text("token"))
                .isEqualTo(token);
        release(Map.of("action", "follow"), header, token);
        assertThat(server.delete(path).json().has("held")).isFalse();
        assertThat(server.post("/v1/graphs/g/release", promote, header, token).code())
                .isEqualTo("stale_epoch");
    }

    @Test
    void releaseDecidesWhatReadersSee() {
        String count = "MATCH (n:A) RETURN count(*)";
        String before = ask(count).json().get("rows").toString();
        var promoted = release(Map.of("action", "promote"));
        String commit = write(Map.of("type", "A", "data", Map.of("name", "c")));

        assertThat(ask(count).json().get("rows").toString()).isEqualTo(before);
        var requested = Map.of("cypher", count, "minCommit", commit);
        assertThat(server.post("/v1/graphs/g/query", requested).code()).isEqualTo("behind");
        assertThat(promoted.get("freshness").get("visible").asString()).isNotEqualTo(commit);
        release(Map.of("action", "follow"));
        assertThat(server.post("/v1/graphs/g/query", requested).text("commit")).isEqualTo(commit);
    }

    private static JsonNode release(Map<String, String> change, String... headers) {
        var answer = server.post("/v1/graphs/g/release", change, headers);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    @Test
    void unknownNameOfAnOpenGraphIsAWarning() {
        server.post("/v1/graphs", Map.of("name", "open", "schema", "open"));
        var written = server.post("/v1/graphs/open/query", Map.of("cypher", "CREATE (:Person)"));
        var read =
                server.post("/v1/graphs/open/query", Map.of("cypher", "MATCH (n:Persn) RETURN 1"));

        assertThat(written.json().has("warnings")).as(written.body()).isFalse();
        assertThat(read.json().at("/warnings/0").asString())
                .isEqualTo("1:10: The label 'Persn' does not exist; did you mean `Person`?");
    }

    @Test
    void nameThatAStatementRemovesIsNoWarning() {
        server.post("/v1/graphs", Map.of("name", "emptied", "schema", "open"));
        String path = "/v1/graphs/emptied/query";
        for (String removal : List.of("DELETE a", "CALL (a) { DELETE a } IN TRANSACTIONS")) {
            server.post(path, Map.of("cypher", "CREATE (:Airport {name: 'Abilene'})"));

            var removed =
                    server.post(
                            path,
                            Map.of(
                                    "cypher",
                                    "MATCH (a:Airport|Harbour {name: 'Abilene'}) " + removal));

            assertThat(removed.json().path("warnings").toString())
                    .as(removed.body())
                    .contains("Harbour")
                    .doesNotContain("Airport", "name");
        }
    }
}
