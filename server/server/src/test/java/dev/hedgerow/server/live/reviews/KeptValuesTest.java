package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A conversion that keeps a value is no change of the row. Every other one is. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KeptValuesTest {
    private static final String STOPS = "node Stop { id: I64 @key  x: %s  note: String? }\n";

    /**
     * @param edit the value that the branch sets after the conversion; empty for none
     */
    private record Case(String from, String to, String value, String edit, boolean isChanged) {}

    private static final List<Case> CASES =
            List.of(
                    new Case("Decimal(9,4)?", "Decimal(9,6)?", "51.5143", "", false),
                    new Case("Decimal(9,4)?", "Decimal(9,6)?", "51.5143", "51.514301", true),
                    new Case("Decimal(9,4)?", "Decimal(9,6)?", "null", "", false),
                    new Case("Decimal(9,4)?", "Decimal(9,6)?", "null", "0", true),
                    new Case("Decimal(9,4)?", "Decimal(9,6)?", "0", "null", true),
                    new Case("Decimal(9,4)?", "F64?", "0.1", "", false),
                    new Case("Decimal(30,20)?", "F64?", "'0.10000000000000000001'", "", true),
                    new Case("F64?", "Decimal(9,4)?", "0.1", "", false),
                    new Case("I32?", "I64?", "7", "", false),
                    new Case("I64?", "Decimal(9,2)?", "7", "", false),
                    new Case("I64?", "F64?", "7", "", false),
                    new Case("I64?", "F64?", "7", "7.5", true),
                    new Case("I64?", "F64?", "1152921504606846976", "", false),
                    new Case("I64?", "F64? @convert(\"toFloat(x)\")", "9007199254740993", "", true),
                    new Case("U64?", "Decimal(22,1)?", "'18446744073709551615'", "", false),
                    new Case("F32?", "F64?", "0.1", "", false),
                    new Case("F32?", "F64?", "0.5", "0.25", true),
                    new Case("F64?", "F32?", "0.123456789012", "", true),
                    new Case("[I64]?", "[F64]?", "[1, 2]", "", false),
                    new Case("[I64]?", "[F64]?", "[1, 2]", "[2.0, 1.0]", true),
                    new Case("I64?", "[I64]?", "1", "", true),
                    new Case("I64?", "String?", "7", "", true),
                    new Case("Bool?", "I64?", "true", "", true),
                    new Case("Date?", "DateTime?", "date('2026-01-31')", "", true),
                    new Case(
                            "Uuid?",
                            "String?",
                            "'0190c3a0-0000-7000-8000-000000000001'",
                            "",
                            false),
                    new Case("I64?", "F64? @convert(\"x * 2.0\")", "0", "", false),
                    new Case("I64?", "F64? @convert(\"x * 2.0\")", "7", "", true),
                    new Case("I64?", "F64? @convert(\"x * 2.0\")", "7", "7.0", false),
                    new Case("String?", "String? @convert(\"toLower(x)\")", "'a'", "", false),
                    new Case("String?", "String? @convert(\"toLower(x)\")", "'A'", "", true));

    private LiveServer server;
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    /** Returns the commit of the statement, at which the branch {@code dev} begins. */
    private String create(String schema, String cypher) {
        String name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        ok(
                server.post(
                        "/v1/graphs",
                        schema.isEmpty()
                                ? Map.of("name", name)
                                : Map.of("name", name, "schema", schema)));
        run("main", cypher);
        post("/branches", Map.of("name", "dev"));
        return run("main", "RETURN 1").get("commit").asString();
    }

    private JsonNode post(String path, Map<String, ?> body) {
        return ok(server.post(graph + path, body)).json();
    }

    private JsonNode get(String path) {
        return ok(server.get(graph + path)).json();
    }

    private JsonNode run(String at, String cypher) {
        return post("/query", Map.of("at", at, "cypher", cypher));
    }

    private void apply(String branch, String schema) {
        done(server, server.post(graph + "/schema/apply", Map.of("on", branch, "schema", schema)));
    }

    private void open() {
        post("/reviews", Map.of("from", "dev"));
    }

    private static Stream<String> types() {
        return IntStream.range(0, CASES.size()).mapToObj(i -> "T" + i);
    }

    private static Case of(String type) {
        return CASES.get(Integer.parseInt(type.substring(1)));
    }

    private static String schema(Function<Case, String> valueType) {
        return types().map(type ->
                        "node %s { id: I64 @key  x: %s }\n"
                                .formatted(type, valueType.apply(of(type))))
                .collect(Collectors.joining());
    }

    private static List<String> texts(JsonNode array, String pointer) {
        return array.valueStream().map(each -> each.at(pointer).asString()).toList();
    }

    @Test
    void everyViewListsExactlyTheChangedValues() {
        String first =
                create(
                        schema(Case::from),
                        types().map(type ->
                                        "CREATE (:%s {id: 1, x: %s})"
                                                .formatted(type, of(type).value()))
                                .collect(Collectors.joining(" ")));
        apply("dev", schema(Case::to));
        types().filter(type -> !of(type).edit().isEmpty())
                .forEach(type ->
                        run("dev", "MATCH (n:%s) SET n.x = %s".formatted(type, of(type).edit())));
        open();
        List<String> changed = types().filter(type -> of(type).isChanged()).toList();

        assertThat(texts(get("/reviews/1/changes").get("changes"), "/type"))
                .as("review")
                .containsExactlyInAnyOrderElementsOf(changed);
        for (String range : List.of("from=main&to=dev", "from=dev&to=main")) {
            assertThat(texts(get("/diff?" + range).get("changes"), "/type"))
                    .as(range)
                    .containsExactlyInAnyOrderElementsOf(changed);
        }
        assertThat(
                        texts(
                                run("dev", "CALL hedgerow.changes() YIELD labels RETURN labels[0]")
                                        .get("rows"),
                                "/0"))
                .as("Cypher")
                .containsExactlyInAnyOrderElementsOf(changed);
        for (String result : List.of("n", "n.x")) {
            String cypher =
                    types().map(type ->
                                    "MATCH (n:%s) RETURN '%1$s' AS type, %s AS x"
                                            .formatted(type, result))
                            .collect(Collectors.joining(" UNION ALL "));
            JsonNode comparison =
                    post("/compare", Map.of("cypher", cypher, "to", Map.of("review", "1")));
            assertThat(texts(comparison.get("changed"), "/to/0"))
                    .as("comparison")
                    .containsExactlyInAnyOrderElementsOf(changed);
        }

        post("/reviews/1/merge", Map.of());
        assertThat(
                        types().filter(type ->
                                get("/nodes/" + type + "/1/history").get("commits").size() > 1))
                .as("history")
                .containsExactlyElementsOf(changed);
        assertThat(
                        types().filter(type ->
                                texts(get("/blame?key=1&type=" + type).get("values"), "/commit")
                                        .stream()
                                        .anyMatch(commit -> !commit.equals(first))))
                .as("blame")
                .containsExactlyElementsOf(
                        changed.stream().filter(type -> !of(type).edit().equals("null")).toList());
    }

    @Test
    void anotherTypeOfAnOpenGraphsValueIsAChange() {
        create("", "CREATE (:Stop {x: 1})");
        run("dev", "MATCH (s) SET s.x = 1.0");
        open();

        assertThat(texts(get("/reviews/1/changes").at("/changes/0/view/fields"), "/name"))
                .containsExactly("x");
        assertThat(get("/diff?from=main&to=dev").get("changes")).hasSize(1);
        assertThat(run("dev", "CALL hedgerow.changes() YIELD changed RETURN changed").get("rows"))
                .hasToString("[[[\"x\"]]]");
    }

    private Answer leaveOut(int stop) {
        String id =
                get("/reviews/1/changes")
                        .get("changes")
                        .valueStream()
                        .filter(row -> row.at("/data/id").asInt(-1) == stop)
                        .findFirst()
                        .orElseThrow()
                        .at("/view/id")
                        .asString();
        return server.post(
                graph + "/reviews/1/leave-out",
                Map.of(
                        "ids",
                        List.of(id),
                        "ifFrom",
                        get("/reviews/1").at("/effect/fromCommit").asString()));
    }

    @Test
    void rowsThatASchemaChangeDoesNotAlterCanBeLeftOut() {
        create(
                STOPS.formatted("I64") + "node Old { id: I64 @key }",
                "UNWIND range(0, 2) AS i CREATE (:Stop {id: i, x: i})");
        apply("dev", STOPS.formatted("F64 @convert(\"x * x\")"));
        run("dev", "MATCH (s:Stop) SET s.note = 'new'");
        open();
        assertThat(texts(get("/reviews/1/changes").at("/changes/0/view/fields"), "/name"))
                .containsExactly("note");
        String digest = get("/reviews/1").at("/effect/resolutions").asString();

        assertThat(leaveOut(2).body()).contains("schema change that affects existing rows");
        ok(leaveOut(1));

        assertThat(get("/reviews/1").at("/effect/resolutions").asString()).isNotEqualTo(digest);
        post("/reviews/1/merge", Map.of("ifFrom", get("/reviews/1").at("/effect/fromCommit")));
        assertThat(run("main", "MATCH (s:Stop) RETURN s.x, s.note ORDER BY s.id").get("rows"))
                .hasToString("[[0.0,\"new\"],[1.0,null],[4.0,\"new\"]]");
        assertThat(
                        get("/log")
                                .get("commits")
                                .valueStream()
                                .map(each -> each.get("converts").asBoolean()))
                .as("the counts of the merge include the row that was left out")
                .containsExactly(true, false, false);
    }

    @Test
    void droppedUniqueRuleIsNoFieldOfEachChangedRow() {
        create(STOPS.formatted("I64 @unique"), "CREATE (:Stop {id: 1, x: 1})");
        apply("dev", STOPS.formatted("I64"));
        run("dev", "MATCH (s) SET s.note = 'new'");
        open();

        assertThat(texts(get("/reviews/1/changes").at("/changes/0/view/fields"), "/name"))
                .containsExactly("note");
    }

    @Test
    void summaryShowsTheLargestChanges() {
        create(STOPS.formatted("F64"), "UNWIND range(1, 300) AS i CREATE (:Stop {id: i, x: i})");
        run(
                "dev",
                "MATCH (s) SET s.x = s.x + CASE s.id WHEN 150 THEN -11 WHEN 99 THEN 2 ELSE 0.1 END");
        open();

        JsonNode group = get("/reviews/1/groups").at("/groups/0");
        assertThat(group.get("text").asString())
                .containsPattern(
                        "largest changes of x:\n.*150.*: 150.0 → 139.0 .*\n.*99.*: 99.0 → 101.0 .*\n *x: from");
        assertThat(
                        group.at("/columns")
                                .valueStream()
                                .filter(column ->
                                        column.get("scope").asString().equals("largest changes")))
                .singleElement()
                .satisfies(column -> assertThat(column.get("values")).hasSize(2));
    }
}
