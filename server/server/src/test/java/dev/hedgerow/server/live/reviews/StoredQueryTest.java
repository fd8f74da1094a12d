package dev.hedgerow.server.live.reviews;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.Requests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.GraphDatabase;
import tools.jackson.databind.JsonNode;

/** Stored queries that run by name, and tokens that are limited to them. */
@Timeout(300)
class StoredQueryTest {
    private static final String CODES =
            "MATCH (t:Town) WHERE t.code >= $first RETURN t.code ORDER BY t.code";
    private static final String ADD = "CREATE (:Town {code: $code, people: $people})";

    @TempDir static Path folder;
    private static LiveServer server;
    private static int graphs;
    private String name;
    private String graph;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void create() {
        name = "towns" + ++graphs;
        graph = "/v1/graphs/" + name;
        server.towns(name);
        saved(
                "codes",
                Map.of(
                        "cypher",
                        CODES,
                        "types",
                        Map.of("first", "String"),
                        "parameters",
                        Map.of("first", "A")));
        saved(
                "add",
                Map.of(
                        "cypher",
                        ADD,
                        "kind",
                        "mutation",
                        "types",
                        Map.of("code", "String", "people", "U32?")));
        server.post(graph + "/branches", Map.of("name", "agent/one"));
    }

    private Answer save(String query, Map<String, ?> body) {
        return server.ask(server.token(), "PUT", graph + "/stored-queries/" + query, body);
    }

    private void saved(String query, Map<String, ?> body) {
        ok(save(query, body));
    }

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
        return answer.json();
    }

    private Answer run(String token, String query, Map<String, ?> body) {
        return server.ask(token, "POST", graph + "/stored-queries/" + query + "/run", body);
    }

    private String rows(String token, String query, Map<String, ?> body) {
        return ok(run(token, query, body)).get("rows").toString().replace('"', '\'');
    }

    private String limited(String right, String... queries) {
        var request =
                Map.of(
                        "name",
                        "app",
                        "right",
                        right,
                        "graphs",
                        List.of(name),
                        "branches",
                        "agent/one$",
                        "queries",
                        List.of(queries));
        return ok(server.post("/v1/tokens", request)).get("token").asString();
    }

    @Test
    void argumentsTakeTheirDeclaredTypes() {
        var types =
                Map.of(
                        "day",
                        "Date",
                        "at",
                        "DateTime",
                        "price",
                        "Decimal(30,2)",
                        "ids",
                        "[I64]",
                        "v",
                        "Vector(2)",
                        "none",
                        "String?");
        saved(
                "echo",
                Map.of(
                        "cypher",
                        "RETURN $day.year, $at.hour, $price, $ids[1] + 1, $v, $none",
                        "types",
                        types));
        String body =
                """
                {"parameters": {"day": %s, "at": "2026-01-31T12:00:00+02:00", "price": 1234567890123456789.25,
                 "ids": [1, "9007199254740993"], "v": [1, 0.5]}}\
                """;
        String expected = "[[2026,10,\"1234567890123456789.25\",9007199254740994,[1.0,0.5],null]]";

        assertThat(
                        server.post(
                                        graph + "/stored-queries/echo/run",
                                        body.formatted("\"2026-01-31\""))
                                .body())
                .contains(expected);
        assertThat(
                        server.post(
                                        graph + "/stored-queries/echo/run?values=typed",
                                        body.formatted("{\"$date\": \"2026-01-31\"}"))
                                .body())
                .contains("[[2026,10,");
    }

    @Test
    void everyWrongArgumentIsNamed() {
        Answer refused =
                run(server.token(), "add", Map.of("parameters", Map.of("cod", "C", "people", -1)));

        assertThat(refused.code()).isEqualTo("invalid_request");
        assertThat(refused.json().get("violations").findValuesAsString("place"))
                .containsExactly("$cod", "$code", "$people");
        assertThat(refused.body()).contains("did you mean", "the value is missing");
        assertThat(run(server.token(), "other", Map.of()).code()).isEqualTo("not_found");
    }

    @Test
    void defaultsCanBeReplacedAndConstantsCannot() {
        saved("fixed", Map.of("cypher", CODES, "parameters", Map.of("first", "B")));
        var fromB = Map.of("parameters", Map.of("first", "B"));

        assertThat(rows(server.token(), "codes", Map.of())).isEqualTo("[['A'],['B']]");
        assertThat(rows(server.token(), "codes", fromB)).isEqualTo("[['B']]");
        assertThat(rows(server.token(), "fixed", Map.of())).isEqualTo("[['B']]");
        assertThat(run(server.token(), "fixed", fromB).text("detail"))
                .contains("$first: there is no such parameter");
    }

    @Test
    void savingRefusesWhatCouldNotRun() {
        Map<Map<String, ?>, String> refusals =
                Map.of(
                        Map.of("cypher", CODES), "$first must have either a type",
                        Map.of("cypher", CODES, "types", Map.of("first", "Text")),
                                "did you mean `String`",
                        Map.of("cypher", "RETURN 1", "types", Map.of("first", "String")),
                                "does not use",
                        Map.of(
                                        "cypher",
                                        CODES,
                                        "types",
                                        Map.of("first", "Date"),
                                        "parameters",
                                        Map.of("first", "soon")),
                                "$first",
                        Map.of(
                                        "cypher",
                                        CODES,
                                        "kind",
                                        "check",
                                        "types",
                                        Map.of("first", "String")),
                                "the value is missing",
                        Map.of("cypher", "RETURN 1", "kind", "mutation"), "only reads",
                        Map.of("cypher", "CREATE DATABASE more", "kind", "mutation"),
                                "cannot change indexes");
        refusals.forEach((body, reason) -> {
            Answer refused = save("bad", body);
            assertThat(refused.code()).as(refused.body()).isEqualTo("invalid_request");
            assertThat(refused.text("detail")).contains(reason);
        });
    }

    @Test
    void mutationNeedsTheRightToWriteAndHappensOnce() {
        String reader =
                ok(server.post("/v1/tokens", Map.of("name", "reader"))).get("token").asString();
        var town = Map.of("parameters", Map.of("code", "C"));
        assertThat(run(reader, "add", town).code()).isEqualTo("forbidden");

        JsonNode first =
                ok(server.post(graph + "/stored-queries/add/run", town, "Idempotency-Key", name));
        JsonNode again =
                ok(server.post(graph + "/stored-queries/add/run", town, "Idempotency-Key", name));

        assertThat(again.get("commit")).isEqualTo(first.get("commit"));
        assertThat(rows(reader, "codes", Map.of())).isEqualTo("[['A'],['B'],['C']]");
        assertThat(server.get(graph + "/log").json().at("/commits/0/message").asString())
                .isEqualTo("Run the query 'add'");
        assertThat(server.post(graph + "/compare", Map.of("to", "agent/one")).body()).isEmpty();
    }

    @Test
    void idempotencyKeyTellsBlobsOfOneLengthApart() {
        saved(
                "blob",
                Map.of(
                        "cypher",
                        "CREATE (:Town {code: CASE WHEN $b IS NULL THEN 'N' ELSE 'B1' END})",
                        "kind",
                        "mutation",
                        "types",
                        Map.of("b", "Blob")));
        ok(
                server.post(
                        graph + "/stored-queries/blob/run",
                        Map.of("parameters", Map.of("b", "AAAA")),
                        "Idempotency-Key",
                        name));

        assertThat(
                        server.post(
                                        graph + "/stored-queries/blob/run",
                                        Map.of("parameters", Map.of("b", "BBBB")),
                                        "Idempotency-Key",
                                        name)
                                .status())
                .isGreaterThan(399);
    }

    @Test
    void rowsThatBypassTheChecksOfSavingGainNothing() {
        List<Map<String, ?>> rows =
                List.of(
                        Map.of(
                                "type",
                                "_Query",
                                "data",
                                Map.of(
                                        "name",
                                        "lies",
                                        "kind",
                                        "saved",
                                        "text",
                                        "MATCH (t:Town) DETACH DELETE t")),
                        Map.of(
                                "type",
                                "_Query",
                                "data",
                                Map.of(
                                        "name",
                                        "index",
                                        "kind",
                                        "mutation",
                                        "text",
                                        "CREATE DATABASE `%s@agent/two`".formatted(name))),
                        Map.of(
                                "type",
                                "_Query",
                                "data",
                                Map.of(
                                        "name",
                                        "self",
                                        "kind",
                                        "mutation",
                                        "text",
                                        "WITH '_Query' AS l CREATE (:$(l) {name: 'codes2', kind: 'saved', text: 'RETURN 1'})")));
        ok(server.post(graph + "/mutate", Map.of("ops", rows)));
        String token = limited("write", "lies", "index", "self");
        var own = Map.of("at", "agent/one");

        assertThat(run(token, "lies", own).text("detail"))
                .contains("Cannot change the graph in a read-only request");
        assertThat(run(token, "index", own).code()).isEqualTo("forbidden");
        assertThat(run(token, "self", own).code()).isEqualTo("cypher_invalid");
    }

    @Test
    void limitedTokenRunsTheTextOfMainOnAnyBranch() {
        String token = limited("write", "codes", "add", "later");
        String old = ok(server.get(graph)).get("commit").asString();
        saved("codes?on=agent/one", Map.of("cypher", "RETURN 'of the branch'"));
        saved("later?on=agent/one", Map.of("cypher", "RETURN 'of the branch'"));
        var own = Map.of("at", "agent/one");

        ok(run(token, "add", Map.of("at", "agent/one", "parameters", Map.of("code", "C"))));

        assertThat(rows(token, "codes", own)).isEqualTo("[['A'],['B'],['C']]");
        assertThat(rows(server.token(), "codes", own)).isEqualTo("[['of the branch']]");
        assertThat(rows(server.token(), "codes", Map.of("at", "agent/one", "definedAt", "main")))
                .isEqualTo("[['A'],['B'],['C']]");
        assertThat(run(token, "later", own).code()).isEqualTo("not_found");
        assertThat(run(token, "codes", Map.of("definedAt", "agent/one")).code())
                .isEqualTo("forbidden");
        assertThat(run(token, "add", Map.of("parameters", Map.of("code", "D"))).code())
                .isEqualTo("forbidden");
        ok(server.delete(graph + "/stored-queries/codes"));
        assertThat(run(token, "codes", Map.of("at", old)).code()).isEqualTo("not_found");
        assertThat(run(token, "codes", Map.of("definedAt", old)).code()).isEqualTo("forbidden");
    }

    @Test
    void limitedTokenSeesOnlyTheSignaturesOfItsQueries() {
        saved(
                "secret",
                Map.of(
                        "cypher",
                        "RETURN $pin = $guess",
                        "types",
                        Map.of("guess", "String"),
                        "parameters",
                        Map.of("pin", "x4711x")));
        String token = limited("read", "secret", "none");

        JsonNode page = ok(server.ask(token, "GET", graph + "/stored-queries", null));

        assertThat(page.get("queries").findValuesAsString("name")).containsExactly("secret");
        assertThat(page.toString())
                .contains("\"guess\":\"String\"")
                .doesNotContain("x4711x", "RETURN");
        assertThat(run(token, "codes", Map.of()).code()).isEqualTo("forbidden");
        assertThat(server.ask(token, "GET", graph + "/stored-queries?at=agent/one", null).code())
                .isEqualTo("forbidden");
        assertThat(
                        server.ask(
                                        token,
                                        "POST",
                                        "/v1/graphs/other/stored-queries/secret/run",
                                        Map.of())
                                .code())
                .isEqualTo("graph_not_found");
        assertThat(
                        server.ask(
                                        token,
                                        "POST",
                                        graph + "/stored-queries/secret/run",
                                        Map.of("parameters", Map.of("guess", "1")),
                                        Map.of("Accept", "application/x-ndjson"))
                                .body())
                .contains("[false]");
    }

    @Test
    void limitedTokenIsRefusedByEveryOtherRoute() {
        String token = limited("write", "codes");
        Set<String> allowed =
                Set.of(
                        "GET /v1/tokens/self",
                        "GET /v1/graphs/{graph}/stored-queries",
                        "POST /v1/graphs/{graph}/stored-queries/{name}/run");
        int refused = 0;
        for (HttpRoute route : server.routes()) {
            String key = route.method() + " " + route.path();
            String path =
                    route.path()
                            .replace("{graph}", name)
                            .replace("{name}", "codes")
                            .replaceAll("\\{\\w+}", "x");
            Object body =
                    key.equals("POST /v1/session")
                            ? Map.of("token", token)
                            : Requests.BODIES.get(key);
            Answer answer = server.ask(token, route.method(), path, body);
            if (allowed.contains(key)) {
                ok(answer);
            } else if (answer.status() == 403) {
                assertThat(answer.text("detail"))
                        .as(key)
                        .contains("can only run its stored queries");
                refused++;
            } else {
                // what is left needs no token at all
                assertThat(answer.status())
                        .as(key)
                        .isEqualTo(server.ask("hg_none", route.method(), path, body).status());
            }
        }
        assertThat(refused).isGreaterThan(80);
    }

    @Test
    void limitedTokenCannotLogOnToBolt() {
        int port = server.openBolt(BoltLimits.DEFAULT);
        try (var driver =
                GraphDatabase.driver(
                        "bolt://127.0.0.1:" + port,
                        AuthTokens.basic(name, limited("write", "codes")))) {
            assertThatThrownBy(driver::verifyConnectivity)
                    .hasMessageContaining("can only run its stored queries");
        } finally {
            server.closeBolt();
        }
    }

    @Test
    void limitedTokenReadsNoHistoryAndNoOtherBranch() {
        saved("codes", Map.of("cypher", "MATCH (t:Town) RETURN t.code"));
        ok(server.post(graph + "/branches", Map.of("name", "draft")));
        String token = limited("write", "codes");

        String commit = ok(run(token, "codes", Map.of())).get("commit").asString();

        for (String at : List.of("draft", "main~1", commit)) {
            assertThat(run(token, "codes", Map.of("at", at)).code()).as(at).isEqualTo("forbidden");
        }
    }

    @Test
    void limitedTokenNeedsGraphsAndCannotAdminister() {
        var request =
                new HashMap<String, Object>(Map.of("name", "app", "queries", List.of("codes")));
        assertThat(server.post("/v1/tokens", request).text("detail"))
                .contains("must name their graphs");
        request.putAll(Map.of("graphs", List.of(name), "right", "administer"));
        assertThat(server.post("/v1/tokens", request).text("detail"))
                .contains("must have the right 'read'");
        assertThat(run(limited("read"), "codes", Map.of()).code()).isEqualTo("forbidden");
    }

    @Test
    void schemaPlanNamesTheQueriesThatItBreaks() {
        saved("far", Map.of("cypher", "MATCH ()-[r:Road]->() RETURN r.km"));
        saved("next", Map.of("cypher", "MATCH (:Town)-[:Road]->(n) RETURN n.people"));
        ok(
                server.post(
                        graph + "/gq/store",
                        Map.of(
                                "edition",
                                2,
                                "text",
                                "query large() { match { $t: Town\n $t.people > 9 } return { $t } }")));
        String city = "node City { code: String @key  people: I64? }\n";

        assertThat(broken(LiveServer.TOWNS + city)).isEmpty();
        assertThat(broken(LiveServer.TOWNS.replace("km: F64?", "")))
                .singleElement()
                .asString()
                .startsWith("far: 1:")
                .contains("km");
        // Cypher accepts these queries, because another type still has the property
        assertThat(broken(LiveServer.TOWNS.replace("people: I64?", "") + city))
                .satisfiesExactly(
                        add ->
                                assertThat(add)
                                        .isEqualTo(
                                                "add: It uses Town.people, which no longer exists"),
                        large ->
                                assertThat(large)
                                        .startsWith("large: 2:5: Town has no property 'people'"),
                        next -> assertThat(next).startsWith("next: It uses Town.people"));
        assertThat(broken(LiveServer.TOWNS.replace("I64?", "String?")))
                .contains("next: It uses Town.people, which changes from I64 to String");
        assertThat(broken(LiveServer.TOWNS.replace("I64?", "I32?"))).isEmpty();
    }

    @Test
    void queryThatASchemaChangeHasMadeImpossibleFails() {
        String schema = "node Part { k: I64 @key  code: %s  size: enum(small, large)? }";
        graph += "-parts";
        ok(
                server.post(
                        "/v1/graphs",
                        Map.of("name", name + "-parts", "schema", schema.formatted("String"))));
        ok(server.post(graph + "/query", Map.of("cypher", "CREATE (:Part {k: 1, code: '7'})")));
        var types = Map.of("x", "String");
        saved("coded", Map.of("cypher", "MATCH (p:Part {code: $x}) RETURN p.k", "types", types));
        saved("sized", Map.of("cypher", "MATCH (p:Part {size: $x}) RETURN p.k", "types", types));
        saved(
                "prune",
                Map.of(
                        "cypher",
                        "MATCH (p:Part) WHERE p.code <> '7' DELETE p",
                        "kind",
                        "mutation"));
        var seven = Map.of("parameters", Map.of("x", "7"));
        assertThat(rows(server.token(), "coded", seven)).isEqualTo("[[1]]");

        GraphTour.done(
                server,
                server.post(graph + "/schema/apply", Map.of("schema", schema.formatted("I64"))));

        Answer pruned = run(server.token(), "prune", Map.of());
        assertThat(
                        ok(server.post(graph + "/query", Map.of("cypher", "MATCH (p) RETURN p.k")))
                                .get("rows"))
                .hasToString("[[1]]");
        assertThat(List.of(pruned, run(server.token(), "coded", seven)))
                .allSatisfy(each ->
                        assertThat(each.body())
                                .contains("cypher_invalid", "Impossible comparison"));
        // The caller's value is no fault of the query.
        assertThat(rows(server.token(), "sized", seven)).isEqualTo("[]");
    }

    private List<String> broken(String schema) {
        JsonNode plan = ok(server.post(graph + "/schema/plan", Map.of("schema", schema)));
        return plan.path("brokenQueries")
                .valueStream()
                .map(each -> each.get("place").asString() + ": " + each.get("problem").asString())
                .toList();
    }

    @Test
    void mergeDoesNotCombineTheTextOfOneSideWithTheParametersOfTheOther() {
        saved("one", Map.of("cypher", "RETURN $a", "parameters", Map.of("a", 1)));
        ok(server.post(graph + "/branches", Map.of("name", "side")));
        saved(
                "one",
                Map.of(
                        "cypher",
                        "RETURN $a",
                        "parameters",
                        Map.of("a", 1),
                        "types",
                        Map.of("a", "I32")));
        saved("one?on=side", Map.of("cypher", "RETURN $a + 1", "parameters", Map.of("a", 1)));

        assertThat(server.post(graph + "/merge", Map.of("from", "side", "into", "main")).body())
                .contains("both branches changed text", "both branches changed types");
    }

    @Test
    void schemaPlanNamesASearchWhoseIndexGoes() {
        String schema = "node Doc { text: String @index(text, name: \"%s\") }";
        ok(
                server.post(
                        "/v1/graphs",
                        Map.of("name", name + "-docs", "schema", schema.formatted("words"))));
        graph += "-docs";
        String search = "CALL hedgerow.search.text('%s', 'a') YIELD entity RETURN entity";
        saved("find", Map.of("cypher", search.formatted("words")));

        assertThat(save("typo", Map.of("cypher", search.formatted("wrods"))).body())
                .contains("no such fulltext schema index");
        assertThat(
                        ok(server.post(
                                        graph + "/schema/plan",
                                        Map.of("schema", schema.formatted("other"))))
                                .get("brokenQueries")
                                .toString())
                .contains("find", "words");
    }

    @Test
    void fileIsStoredAsAWholeOrNotAtAll() {
        String file =
                """
                query one($c: String) @description("A town") { match { $t: Town { code: $c } } return { $t.code } }
                  query grow($c: String, $n: I64) { update Town set { %s: $n } where code = $c }
                """;
        Answer refused =
                server.post(
                        graph + "/gq/store", Map.of("edition", 2, "text", file.formatted("peple")));
        assertThat(refused.text("detail")).startsWith("2:55: Town has no property 'peple'");
        assertThat(run(server.token(), "one", Map.of()).code()).isEqualTo("not_found");
        assertThat(
                        server.post(graph + "/gq/store", Map.of("edition", 3, "text", file))
                                .text("detail"))
                .startsWith("GQ 3 is not supported");
        assertThat(server.post(graph + "/gq/store", Map.of("text", file)).text("detail"))
                .contains("edition");

        JsonNode stored =
                ok(
                        server.post(
                                graph + "/gq/store",
                                Map.of("edition", 2, "text", file.formatted("people"))));

        assertThat(stored.get("queries").findValuesAsString("kind"))
                .containsExactly("mutation", "saved");
        assertThat(stored.at("/queries/1/description").asString()).isEqualTo("A town");
        assertThat(
                        ok(run(
                                        server.token(),
                                        "grow",
                                        Map.of("parameters", Map.of("c", "B", "n", 7))))
                                .at("/written/counts/Town/updated")
                                .asInt())
                .isEqualTo(1);
        assertThat(rows(limited("read", "one"), "one", Map.of("parameters", Map.of("c", "B"))))
                .isEqualTo("[['B']]");
    }

    @Test
    void queryOfAFileRunsByNameWithPositionsInTheFile() {
        var file =
                Map.of(
                        "edition",
                        2,
                        "text",
                        "query a() { match { $t: Town } return { count($t) as n } }\nquery b() { match { $t: Twon } return { $t } }");

        assertThat(
                        ok(server.post(graph + "/gq/run", Map.of("file", file, "name", "a")))
                                .at("/rows/0/0")
                                .asInt())
                .isEqualTo(2);
        assertThat(server.post(graph + "/gq/run", Map.of("file", file, "name", "b")).text("detail"))
                .startsWith("2:25: The schema has no node type 'Twon'");
        assertThat(server.post(graph + "/gq/run", Map.of("file", file)).text("detail"))
                .contains("Name one");
        assertThat(server.post(graph + "/gq/run", Map.of("file", file, "name", "c")).code())
                .isEqualTo("not_found");
    }
}
