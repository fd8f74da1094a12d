package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends the largest and most repetitive inputs to each parser and compiler of a server with a small
 * heap. Each gets an answer, or an error that blames the request.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
class RepetitiveInputsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int TEXT = 1_040_000;
    private static final int POLICY = 399_000;

    private static final String GRAPH = "/v1/graphs/g";
    private static final String SCHEMA = "node A { id: I64 @key  s: String? } edge R: A -> A\n";

    private final HttpClient http = HttpClient.newHttpClient();
    private PackagedServer server;
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) {
        server = AcceptanceFixture.server(folder);
        server.set("HEDGEROW_HEAP", "256m");
        server.start();
        ok(post("/v1/graphs", Map.of("name", "g", "schema", SCHEMA)));
    }

    /** One input that ends the server must not fail the others. */
    @BeforeEach
    void restartIfEnded() {
        if (!server.isRunning()) {
            server.start();
        }
    }

    @AfterAll
    void stop() {
        http.shutdownNow();
        server.close();
    }

    /** Copies of a text, in which {@code #} is the number of the copy. */
    private static List<String> copies(int count, String text) {
        return IntStream.range(0, count)
                .mapToObj(i -> text.replace("#", String.valueOf(i)))
                .toList();
    }

    private static String many(int count, String text, String separator) {
        return String.join(separator, copies(count, text));
    }

    private static String fill(int length, String text) {
        return text.repeat(length / text.length());
    }

    /** An edge type with 961 pairs of ends, whose properties are enums. */
    static String pairs(int properties, int words) {
        return pairs(enums(properties, words));
    }

    private static String pairs(String body) {
        String ends = many(31, "N#", "|");
        return many(31, "node N# { id: I64 @key }\n", "")
                + "edge E: %s -> %s { %s }".formatted(ends, ends, body);
    }

    private static String inherited(String body) {
        return "interface I { id: I64 @key "
                + body
                + " }"
                + many(999, "node N# implements I {}", "\n");
    }

    private static String enums(int properties, int words) {
        return many(properties, "p#: enum(" + many(words, "w#", ",") + ")?", "\n");
    }

    static Stream<Named<String>> schemas() {
        return Stream.of(
                named("pairs of enums", pairs(490, 400)),
                named(
                        "pairs of descriptions",
                        pairs("p: I64 @description(\"" + fill(10_000, "x") + "\")")),
                named("pairs just below the limit", pairs(many(55, "p#: I64", " "))),
                named("inherited enums", inherited(enums(490, 400))),
                named("inherited properties", inherited(many(499, "p#: I64", " "))),
                named("inherited annotations", inherited(many(100_000, "@a#", " "))),
                named("inherited errors", inherited(many(20_000, "p#: I64", " "))),
                named(
                        "unknown ends",
                        many(900, "node N# {}", " ") + "edge E: N1 -> " + many(100_000, "M#", "|")),
                named(
                        "unknown columns",
                        "node A {" + enums(500, 1) + many(50_000, "@index(q#)", " ") + "}"),
                named(
                        "patterns",
                        "node A { s: String "
                                + many(30_000, "@check(s, \"(a{30}){30}#\")", " ")
                                + "}"),
                named(
                        "exponents",
                        "node A {" + many(500, "p#: Json @default(\"1e999999999\")", " ") + "}"),
                named("brackets", "node A { p: " + fill(TEXT, "[")),
                named("nested options", "node A @a(" + fill(300_000, "a:") + "1) {}"),
                named(
                        "open rules",
                        "open node "
                                + fill(250, "L")
                                + "{"
                                + many(45_000, "p#: String @unique", " ")
                                + "}"));
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void schemaIsAnswered(String schema) {
        post(GRAPH + "/schema/plan", Map.of("schema", schema));
        post("/v1/graphs", Map.of("name", "s" + serial++, "schema", schema));
    }

    static Stream<Named<String>> statements() {
        return Stream.of(
                named("longest", "RETURN" + fill(TEXT, " ") + "1"),
                named("spaces", "RETURN" + fill(230_000, " ") + "1"),
                named("list", "RETURN [" + many(49_000, "1", ",") + "]"),
                named("sum", "RETURN " + many(49_000, "1", "+")),
                named(
                        "disjunction",
                        "MATCH (a:A) WHERE " + many(16_000, "a.id=#", " OR ") + " RETURN a"),
                named("path", "MATCH ()" + "-->()".repeat(19_000) + " RETURN 1"),
                named(
                        "nested lists",
                        "RETURN " + "[({a:".repeat(32) + many(40_000, "1", "+") + "})]".repeat(32)),
                named("chained comparisons", "RETURN " + "(1<".repeat(40) + "1" + "<1)".repeat(40)),
                named(
                        "simple cases",
                        "RETURN "
                                + "CASE ".repeat(40)
                                + "1"
                                + " WHEN 1, 2, 3 THEN 1 END".repeat(40)),
                named(
                        "doubled strings",
                        "WITH 'x' AS a " + "WITH a + a AS a ".repeat(900) + "RETURN size(a)"),
                named(
                        "wide scopes",
                        "WITH " + many(990, "1 AS a#", ",") + " WITH *".repeat(990) + " RETURN 1"),
                named("unions", many(490, "MATCH (a)-->(b)-->(c) RETURN a", " UNION ")));
    }

    @ParameterizedTest
    @MethodSource("statements")
    void cypherIsAnswered(String cypher) {
        post(GRAPH + "/query", Map.of("cypher", cypher, "timeoutMs", 2_000));
    }

    /** This has no short deadline, which would end it before its operators are created. */
    @Test
    void wideDistinctClausesAreChargedForTheirColumns() {
        String cypher =
                "WITH " + many(990, "1 AS a#", ",") + " WITH DISTINCT *".repeat(500) + " RETURN 1";
        assertThat(post(GRAPH + "/query", Map.of("cypher", cypher)).body())
                .contains("limit_exceeded");
    }

    private static String matching(String clauses) {
        return "query q0() { match { $a: A\n" + clauses + " } return { $a.id } }";
    }

    static Stream<Named<String>> gqFiles() {
        return Stream.of(
                named(
                        "queries",
                        many(10_000, "query q#() { match { $a: A } return { $a.id } }", "\n")),
                named("bindings", matching(many(5_000, "$b#: A", "\n"))),
                named("traversals", matching(many(4_500, "$a r $b#", "\n"))),
                named("most traversals", matching(many(60_000, "$a r $b#", "\n"))),
                named("disjunction", matching(many(13_000, "$a.id = #", " or "))),
                named("negations", matching("not { $a r $a ".repeat(90) + "}".repeat(90))),
                named("parentheses", matching(fill(190_000, "("))),
                named("inserts", "query q0() {" + many(10_000, "insert A { id: # }", "\n") + "}"));
    }

    @ParameterizedTest
    @MethodSource("gqFiles")
    void gqIsAnswered(String text) {
        post(
                GRAPH + "/gq/run",
                Map.of(
                        "file",
                        Map.of("text", text, "edition", 2),
                        "name",
                        "q0",
                        "timeoutMs",
                        2_000));
    }

    @Test
    void parameterTypeIsAnswered() {
        send(
                "PUT",
                GRAPH + "/stored-queries/q",
                "application/json",
                JSON.writeValueAsString(
                        Map.of("cypher", "RETURN $p", "types", Map.of("p", fill(4_000_000, "[")))));
    }

    static Stream<Named<String>> policies() {
        String rule = "\n- {id: r#, group: %s, graphs: [%s], actions: [read]}";
        return Stream.of(
                named("scalars", "rules: [" + fill(POLICY, "a,") + "]"),
                named("empty pairs", "rules: [" + fill(POLICY, "? ,") + "]"),
                named("brackets", fill(POLICY, "[")),
                named(
                        "patterns",
                        "rules:"
                                + many(1_000, rule.formatted("'oidc:g'", many(60, "g#", ",")), "")),
                named(
                        "aliases",
                        "rules:"
                                + rule.replace("#", "")
                                        .formatted("&g oidc:" + fill(330_000, "x"), "g")
                                + many(999, rule.formatted("*g ", "g"), "")));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void policyIsAnswered(String text) {
        post("/v1/policy", Map.of("text", text));
    }

    private static Map<String, ?> choice(String field, Object value) {
        return Map.of("files", Map.of("a.csv", Map.of(field, value)));
    }

    private static Map<String, ?> columns(int count, String field, String value) {
        return choice(
                "columns",
                copies(count, "c#").stream()
                        .collect(
                                Collectors.toMap(
                                        name -> name,
                                        name -> Map.of(field, value.replace("#", name)))));
    }

    static Stream<Named<Map<String, ?>>> mappings() {
        return Stream.of(
                named("schema", Map.of("schema", pairs(490, 400))),
                named("unknown columns", columns(10_000, "name", "x#")),
                named("enums", columns(400, "type", "enum(" + many(1_000, "w#", ",") + ")")),
                named("long type", columns(1, "type", fill(3_000_000, "["))),
                named("edges", columns(400, "edge", "E#")),
                named("long name", choice("type", fill(3_000_000, "T"))),
                named("key", choice("key", copies(150_000, "c1"))),
                named("names", choice("names", copies(150_000, "n#"))),
                named("nulls", Map.of("nulls", copies(50_000, "n#"))));
    }

    @ParameterizedTest
    @MethodSource("mappings")
    void importMappingIsAnswered(Map<String, ?> mapping) {
        String path = "/v1/imports/i" + serial++;
        ok(
                send(
                        "PUT",
                        path + "/files/a.csv",
                        "application/octet-stream",
                        many(400, "c#", ",") + "\n" + many(400, "w#", ",")));
        post(path + "/proposal", mapping);
        ok(send("DELETE", path, "application/json", ""));
    }

    @Test
    void reviewOfControlCharactersIsAnswered() {
        String graph = "/v1/graphs/escapes";
        ok(post("/v1/graphs", Map.of("name", "escapes")));
        ok(post(graph + "/branches", Map.of("name", "b")));
        // Each of these characters is shown as eight, of two bytes each.
        Map<String, String> text = Map.of("s", "→" + fill(200_000, "\u200b"));
        ok(
                post(
                        graph + "/query",
                        Map.of(
                                "at",
                                "b",
                                "cypher",
                                "UNWIND range(1, 10) AS i CREATE (:A {s: $s})",
                                "parameters",
                                text)));
        // Rendering ends at the limit, before the response is measured. A review has pages.
        assertThat(send("GET", graph + "/diff?from=main&to=b", "application/json", "").body())
                .contains("limit_exceeded");
        String review =
                JSON.readTree(post(graph + "/reviews", Map.of("from", "b")).body())
                        .path("id")
                        .asString();
        ok(send("GET", graph + "/reviews/" + review + "/changes", "application/json", ""));
    }

    private static void ok(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response::body).isLessThan(300);
    }

    private HttpResponse<String> post(String path, Map<String, ?> body) {
        return send("POST", path, "application/json", JSON.writeValueAsString(body));
    }

    /** Requires a success, or the kind of error that tells a caller to change the input. */
    private HttpResponse<String> send(String method, String path, String type, String body) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(server.url() + path))
                        .header("Authorization", "Bearer " + server.token().orElseThrow())
                        .header("Content-Type", type)
                        .timeout(Duration.ofMinutes(1))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();

        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                        .exceptionally(e -> {
                            throw new AssertionError(server.logTail(), e);
                        })
                        .join();

        if (response.statusCode() >= 300) {
            JsonNode problem = JSON.readTree(response.body());
            assertThat(problem.path("code").asString())
                    .as("%.500s", problem)
                    .isIn(
                            "schema_invalid",
                            "cypher_invalid",
                            "invalid_request",
                            "limit_exceeded",
                            "request_too_large",
                            "deadline_exceeded");
            assertThat(problem.path("detail").asString().length())
                    .as("%.500s", problem)
                    .isBetween(10, 5_000);
        }
        return response;
    }
}
