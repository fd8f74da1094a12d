package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Conversions and drops over HTTP, with reviews and many graphs. */
@Timeout(300)
class SchemaConversionTest {
    private static final String SCHEMA = "node A { k: String @key  price: String  note: String? }";

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void create(String graph, String price) {
        server.post("/v1/graphs", Map.of("name", graph, "schema", SCHEMA));
        var _ =
                query(
                        graph,
                        "main",
                        "CREATE (:A {k: 'a', price: '%s', note: 'old'})".formatted(price));
    }

    private static String query(String graph, String at, String cypher) {
        var response =
                server.post("/v1/graphs/" + graph + "/query", Map.of("cypher", cypher, "at", at));
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response.json().get("rows").toString();
    }

    private static String ended(String operation) {
        return server.ended(operation).toString();
    }

    private static void apply(String graph, String branch, String schema) {
        var response =
                server.post(
                        "/v1/graphs/" + graph + "/schema/apply",
                        Map.of("schema", schema, "on", branch));
        assertThat(response.status()).as(response.body()).isEqualTo(202);
        assertThat(ended(response.json().get("operation").get("id").asString()))
                .contains("succeeded");
    }

    private static String converted(String expression) {
        return SCHEMA.replace(
                "price: String", "price: Decimal(12,2)? @convert(\"" + expression + "\")");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            textBlock =
                    """
                    1; toFloat(price); returns null for 1,50
                    2; 1 / (size(price) - 4); the expression fails
                    3; 0.125; more than 2 digits
                    4; rand(); current time or random numbers
                    5; datetime().year; current time or random numbers
                    6; COUNT { MATCH (n) }; other rows
                    7; 1 AS x, 2; a single expression
                    8; prize; prize
                    9; nullIf(toFloat(price), 0); 'obstacles':0
                    """)
    void planSaysWhatIsWrongWithAnExpression(int number, String expression, String expected) {
        create("e" + number, "1,50");
        assertThat(
                        server.post(
                                        "/v1/graphs/e" + number + "/schema/plan",
                                        Map.of("schema", converted(expression)))
                                .body())
                .contains(expected.replace("'", "\""));
    }

    @Test
    void reviewConvertsTheRowsOfTheOlderBranchAndCanBeUndone() {
        create("g", "1,50");
        server.post("/v1/graphs/g/branches", Map.of("name", "dev"));
        apply(
                "g",
                "dev",
                converted("toFloat(replace(price, ',', '.'))").replace("note: String?", ""));
        var _ = query("g", "main", "CREATE (:A {k: 'b', price: '2,25', note: 'new'})");
        String review =
                "/v1/graphs/g/reviews/"
                        + server.post("/v1/graphs/g/reviews", Map.of("from", "dev")).text("id");

        var conflict = server.get(review + "/conflicts").json().at("/conflicts/0/conflict");
        assertThat(conflict.get("problem").asString())
                .isEqualTo("A[b]: note was set on main and dropped on dev");
        var _ = query("g", "main", "MATCH (a:A {k: 'b'}) REMOVE a.note");
        assertThat(server.get(review).body()).contains("convert A.price", "drop A.note");
        assertThat(
                        server.post(
                                        "/v1/graphs/g/query",
                                        Map.of(
                                                "cypher",
                                                "MATCH (a:A) RETURN sum(a.price)",
                                                "merge",
                                                "dev"))
                                .body())
                .contains("3.75");
        String seen = server.get(review).json().at("/effect/resolutions").asString();
        var merged = server.post(review + "/merge", Map.of("ifResolutions", seen));
        assertThat(merged.status()).as(merged.body()).isEqualTo(200);
        assertThat(query("g", "main", "MATCH (a:A) RETURN sum(a.price)")).contains("3.75");

        String undo = server.post(review + "/undo", Map.of()).text("id");
        assertThat(server.post("/v1/graphs/g/reviews/" + undo + "/merge", Map.of()).status())
                .isEqualTo(200);
        assertThat(query("g", "main", "MATCH (a:A) RETURN a.price, a.note ORDER BY a.k"))
                .isEqualTo("[[\"1,50\",\"old\"],[\"2,25\",null]]");
    }

    @Test
    void previewOfARestoreNamesTheStepsOfItsSchema() {
        create("r", "1");
        String before = server.get("/v1/graphs/r").text("commit");
        apply("r", "main", SCHEMA.replace("note: String?", ""));

        assertThat(
                        server.post("/v1/graphs/r/revert-to", Map.of("at", before, "dryRun", true))
                                .json()
                                .get("schema")
                                .toString())
                .contains("add A.note");
    }

    @Test
    void manyGraphsAreConvertedExceptThoseWithObstacles() {
        create("c-good", "12");
        create("c-bad", "twelve");

        var begun =
                server.post(
                        "/v1/schema/apply",
                        Map.of(
                                "graphs",
                                "c-*",
                                "schema",
                                SCHEMA.replace("price: String", "price: I32")));

        assertThat(ended(begun.text("id"))).contains("\"changed\":1", "\"failed\":1", "c-bad");
        assertThat(query("c-good", "main", "MATCH (a:A) RETURN a.price + 1")).isEqualTo("[[13]]");
        assertThat(query("c-bad", "main", "MATCH (a:A) SET a.price = 'any' RETURN a.price"))
                .contains("any");
    }

    private static Map<String, Object> addition(String owner, String name, String type) {
        return Map.of("addProperty", Map.of("owner", owner, "name", name, "type", type));
    }

    @Test
    void concurrentAdditionsAllTakeEffect() throws Exception {
        create("adding", "1");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var calls =
                    IntStream.range(0, 6)
                            .<Callable<String>>mapToObj(i ->
                                    () ->
                                            server.post(
                                                            "/v1/graphs/adding/schema/apply",
                                                            addition("A", "p" + i, "I64"))
                                                    .body())
                            .toList();
            for (var response : threads.invokeAll(calls)) {
                assertThat(response.get()).contains("succeeded");
            }
        }
        assertThat(server.get("/v1/graphs/adding/schema").text("text"))
                .contains("p0", "p1", "p2", "p3", "p4", "p5");
    }

    @Test
    void additionCanReuseTheOldNameOfARenamedProperty() {
        create("reused", "1");
        apply(
                "reused",
                "main",
                converted("toFloat(price) * 2")
                        .replace("note: String?", "memo: String? @rename_from(\"note\")"));
        assertThat(
                        server.post(
                                        "/v1/graphs/reused/schema/apply",
                                        addition("A", "note", "String"))
                                .body())
                .contains("succeeded");
        assertThat(query("reused", "main", "MATCH (a:A) RETURN a.memo, a.note, toInteger(a.price)"))
                .isEqualTo("[[\"old\",null,2]]");
    }

    @Test
    void invalidAdditionIsRejected() {
        create("strict", "1");
        var link = Map.of("name", "R", "from", "A", "to", "A");
        Map.of(
                        addition("B", "x", "I64"),
                        "Unknown type 'B'",
                        addition("A", "note", "I64"),
                        "already has",
                        addition("A", "x", "I64 @unique"),
                        "schema_invalid",
                        addition("A", "x", "I64 } node B {"),
                        "schema_invalid",
                        Map.of("addRelationship", link, "schema", SCHEMA),
                        "exactly one",
                        Map.of("addRelationship", link, "ifVersion", 2),
                        "precondition_failed")
                .forEach((body, error) ->
                        assertThat(server.post("/v1/graphs/strict/schema/apply", body).body())
                                .contains(error));
        server.post("/v1/graphs", Map.of("name", "loose"));
        assertThat(server.post("/v1/graphs/loose/schema/apply", addition("A", "x", "I64")).body())
                .contains("is open");
    }
}
