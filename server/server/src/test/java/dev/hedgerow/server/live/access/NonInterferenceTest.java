package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.FedGraph.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.Requests;
import dev.hedgerow.server.rest.RestContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Without the right, two graphs that differ only in hidden values give the same answers. */
@Timeout(240)
final class NonInterferenceTest {
    private static final List<String> PROPERTIES = List.of("name", "size", "mayor", "budget");

    @TempDir static Path folder;
    private static LiveServer server;
    private static String agent;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        agent =
                ok(server.post("/v1/tokens", Map.of("name", "agent", "right", "write")))
                        .path("token")
                        .asString();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static TwinGraphs twins(String name, boolean isOpen) {
        return TwinGraphs.create(server, isOpen, name + (isOpen ? "-open" : "-typed"));
    }

    private static String cypher(TwinGraphs twins, String branch, String text) {
        return twins.same(text, graph -> server.cypher(agent, graph, branch, text));
    }

    private static LiveServer.Answer ask(TwinGraphs twins, Endpoint<?, ?> endpoint, String graph) {
        String key =
                twins.isOpen()
                        ? server.cypher(
                                        server.token(),
                                        graph,
                                        "main",
                                        "MATCH (t:Town {code: 'C'}) RETURN elementId(t)")
                                .json()
                                .at("/rows/0/0")
                                .asString()
                        : "C";
        String path =
                endpoint.path()
                        .replace("{graph}", graph)
                        .replace(
                                "{branch}",
                                endpoint.method().equals("DELETE") ? "other" : "agent%2Fone")
                        .replace("{review}", "1")
                        .replace("{transaction}", "none.bWFpbg")
                        .replace(
                                "relationships/{type}/history",
                                "relationships/Road/history?from=A&to=D")
                        .replace("{type}", "Town")
                        .replace("{key}", key)
                        .replace("/blame", "/blame?type=Town&key=" + key)
                        .replace("/diff", "/diff?from=other&to=agent%2Fone")
                        .replace("/merge/checks", "/merge/checks?from=agent%2Fone")
                        .replace("/pushes", "/pushes?branch=agent/pushed&base=co_0000000000001")
                        .replaceAll("\\{\\w+}", "any");
        if (endpoint.toString().matches("GET .*/schema")) {
            path += "?counts=true";
        }
        return server.ask(agent, endpoint.method(), path, Requests.BODIES.get(endpoint.toString()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyRouteAnswersAlikeOrRefuses(boolean isOpen) {
        TwinGraphs twins = twins("routes", isOpen);
        var answered = new ArrayList<String>();
        List<Endpoint<?, ?>> all =
                RestContext.endpoints().stream()
                        .filter(each -> each.path().startsWith("/v1/graphs/{graph}"))
                        // reads first, and deletions last
                        .sorted(
                                Comparator.comparingInt(each ->
                                        List.of("GET", "PUT", "POST", "DELETE")
                                                .indexOf(each.method())))
                        .toList();
        for (Endpoint<?, ?> endpoint : all) {
            String answer = twins.same(endpoint.toString(), graph -> ask(twins, endpoint, graph));
            if (!MaskedCallers.allows(endpoint)) {
                assertThat(answer).as("%s", endpoint).matches("(?s)4(03|00).*");
            } else if (answer.startsWith("2")) {
                answered.add(endpoint.toString());
            } else {
                assertThat(answer).as("%s", endpoint).doesNotContain("unmask");
            }
        }
        assertThat(answered).hasSizeGreaterThanOrEqualTo(26);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void routesOfManyGraphsHaveNoHiddenValue(boolean isOpen) {
        TwinGraphs twins = twins("lists", isOpen);
        // This migration fails, and its report quotes a row.
        var files =
                Map.of(
                        "1.cypher",
                        "MATCH (t:Town) WHERE t.mayor IS NOT NULL SET t.size = date(t.mayor).year");
        JsonNode failed =
                server.ended(
                        server.post(
                                        "/v1/schema/apply",
                                        Map.of("graphs", twins.name() + "-*", "files", files))
                                .text("id"));
        assertThat(failed.toString()).contains(TwinGraphs.SECRET);

        for (Endpoint<?, ?> endpoint : RestContext.endpoints()) {
            if (!endpoint.path().startsWith("/v1/graphs/{graph}")
                    && !endpoint.path().endsWith("/events")
                    && (endpoint.method().equals("GET")
                            || endpoint.path().matches("/v1/(schema/plan|operations/.*)"))) {
                String path =
                        endpoint.path()
                                .replace("{operation}", failed.path("id").asString())
                                .replace("{graph}", twins.graph(0))
                                .replaceAll("\\{\\w+}", "any");
                assertThat(
                                server.ask(
                                                agent,
                                                endpoint.method(),
                                                path,
                                                Requests.BODIES.get(endpoint.toString()))
                                        .body())
                        .as("%s", endpoint)
                        .doesNotContain(TwinGraphs.SECRET, TwinGraphs.NUMBER);
            }
        }
        assertThat(
                        server.ask(
                                        agent,
                                        "POST",
                                        "/v1/tables/Scan",
                                        Map.of("TableName", "hedgerow-operations"))
                                .body())
                .doesNotContain(TwinGraphs.SECRET);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyToolAnswersAlike(boolean isOpen) {
        TwinGraphs twins = twins("tools", isOpen);
        var calls = new LinkedHashMap<String, Map<String, Object>>();
        calls.put("list_branches", Map.of());
        calls.put("in_flight", Map.of());
        calls.put("describe_schema", Map.of());
        calls.put(
                "query",
                Map.of(
                        "cypher",
                        "MATCH p = (:Town)-[:Road]->() RETURN p ORDER BY nodes(p)[0].code"));
        calls.put("search", Map.of("text", "village 0 1 later"));
        calls.put("list_stored_queries", Map.of());
        calls.put("run_stored_query", Map.of("name", "none"));
        calls.put("start_branch", Map.of("name", "agent/two"));
        calls.put(
                "write",
                Map.of(
                        "branch",
                        "agent/two",
                        "cypher",
                        "MATCH (t:Town {code: 'C'}) SET t.size = 9 RETURN t"));
        calls.put("diff", Map.of("from", "other", "to", "agent/two"));
        calls.put("merge", Map.of("from", "agent/two"));
        calls.put("reviews", Map.of("review", "2"));
        calls.put("comment", Map.of("review", "2", "message", "Please merge"));
        List<String> working =
                calls.keySet().stream().filter(name -> !name.equals("run_stored_query")).toList();
        calls.put("change_schema", Map.of("branch", "agent/two", "schema", "open"));
        calls.put("revert", Map.of("commit", "co_0000000000001"));
        calls.put("dry_run_merge", Map.of("from", "agent/one"));
        calls.put("unify_duplicates", Map.of("from", "agent/one"));
        calls.put("history", Map.of("type", "Town", "key", "C"));
        calls.put("release", Map.of("action", "show"));
        calls.put("source", Map.of("action", "show"));

        for (var call : calls.entrySet()) {
            String answer =
                    twins.same(
                            call.getKey(),
                            graph -> {
                                var arguments = new HashMap<>(call.getValue());
                                arguments.put("graph", graph);
                                return server.tool(agent, call.getKey(), arguments);
                            });
            assertThat(answer.contains("\"isError\":true"))
                    .as("%s: %s", call.getKey(), answer)
                    .isEqualTo(!working.contains(call.getKey()));
        }
        JsonNode listed =
                server.ask(
                                agent,
                                "POST",
                                "/mcp",
                                Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/list"),
                                Map.of("Accept", "application/json"))
                        .json();
        assertThat(
                        listed.at("/result/tools")
                                .valueStream()
                                .map(each -> each.path("name").asString()))
                .as("the other three name no graph, and use routes of the test above")
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(
                                        calls.keySet().stream(),
                                        Stream.of("list_graphs", "create_graph", "operation"))
                                .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyProcedureAnswersAlike(boolean isOpen) {
        TwinGraphs twins = twins("procedures", isOpen);
        JsonNode all =
                server.cypher(
                                agent,
                                twins.graph(0),
                                "main",
                                "SHOW PROCEDURES YIELD name, argumentDescription, returnDescription, mode RETURN name, argumentDescription, returnDescription ORDER BY mode = 'WRITE', name")
                        .json()
                        .path("rows");
        assertThat(all.size()).isGreaterThan(100);
        // Those that write come last, because new ids are random, and order some results.
        for (JsonNode procedure : all) {
            String name = procedure.get(0).asString();
            if (name.matches("dbms\\..*|db\\.clearQueryCaches|apoc\\.util\\.sleep")) {
                continue; // about the server, or the time
            }
            String arguments =
                    procedure
                            .get(1)
                            .valueStream()
                            .filter(each -> !each.hasNonNull("default"))
                            .map(each -> argument(each.path("type").asString()))
                            .collect(Collectors.joining(", "));
            String columns =
                    procedure
                            .get(2)
                            .valueStream()
                            .map(each -> "`" + each.path("name").asString() + "`")
                            .filter(each -> !each.matches("(?i).*(millis|time).*"))
                            .collect(Collectors.joining(", "));
            var _ =
                    cypher(
                            twins,
                            "other",
                            "MATCH (t:Town {code: 'A'})-[r:Road]->() CALL %s(%s) %s"
                                    .formatted(
                                            name,
                                            arguments,
                                            columns.isEmpty()
                                                    ? "RETURN 1"
                                                    : "YIELD %s RETURN %1$s".formatted(columns)));
        }
    }

    private static String argument(String type) {
        return switch (type.split("[ <]", -1)[0]) {
            case "NODE" -> "t";
            case "RELATIONSHIP" -> "r";
            case "MAP" -> "{}";
            case "LIST" -> "['budget']";
            case "INTEGER", "FLOAT", "NUMBER" -> "3";
            case "BOOLEAN" -> "true";
            default -> "'mayor'";
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void statementsThatAskForHiddenValuesAnswerAlike(boolean isOpen) {
        TwinGraphs twins = twins("statements", isOpen);
        for (String text :
                List.of(
                        "MATCH (t) RETURN t, properties(t), keys(t), t {.*}, t['mayor'], t.mayor ORDER BY t.code",
                        "MATCH (t) WHERE t.mayor IS NOT NULL RETURN t.code",
                        "MATCH ()-[r]->() RETURN r, r['toll'] ORDER BY r.km",
                        "EXPLAIN MATCH (t) WHERE t.mayor > 'A' RETURN t ORDER BY t.mayor LIMIT 1",
                        "SHOW INDEXES YIELD name, properties RETURN name, properties",
                        "SHOW CONSTRAINTS YIELD name, properties RETURN name, properties",
                        "CALL db.index.fulltext.queryNodes('words', 'village OR 0 OR later') YIELD node, score RETURN node, score",
                        "CALL hedgerow.search.text({labels: ['Town', 'Shop'], properties: ['mayor']}, 'public later 0') YIELD entity, score RETURN entity, score",
                        "CALL hedgerow.diff('other', 'main')",
                        "CALL hedgerow.diff('agent/one')",
                        "MATCH (t:Town) CALL hedgerow.history(t) YIELD before, after, changed RETURN t.code, before, after, changed ORDER BY t.code",
                        "CALL hedgerow.log() YIELD message, actor RETURN message, actor",
                        "CALL apoc.cypher.run('MATCH (t) RETURN t ORDER BY t.code', {}) YIELD value RETURN value",
                        "MATCH (t:Town) SET t = {code: t.code, size: 5} RETURN t ORDER BY t.code",
                        "MATCH (t:Town) CALL (t) { SET t.size = 6 } IN TRANSACTIONS OF 2 ROWS RETURN t ORDER BY t.code",
                        "MATCH (t:Town) CALL (t) { SET t.code = 'A' } IN TRANSACTIONS OF 1 ROW ON ERROR CONTINUE REPORT STATUS AS s RETURN s.errorMessage ORDER BY t.code",
                        "CREATE (:Town {code: 'A'})",
                        "MATCH (t:Town {code: 'B'}) REMOVE t:Town RETURN t")) {
            var _ = cypher(twins, "main", text);
        }
        for (String text :
                List.of(
                        "SHOW INDEXES",
                        "CALL hedgerow.log()",
                        "MATCH (t) RETURN t",
                        "CALL db.index.fulltext.queryNodes('words', 'village')")) {
            assertThat(server.cypher(agent, twins.graph(0), "main", text).status())
                    .as(text)
                    .isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void generatedQueriesAndWritesAnswerAlikeAndKeepHiddenValues(boolean isOpen) {
        TwinGraphs twins = twins("generated", isOpen);
        String hidden = "MATCH (t:Town) RETURN t.code, t.mayor, t.budget ORDER BY t.code";
        JsonNode before =
                server.cypher(server.token(), twins.graph(0), "main", hidden).json().path("rows");
        var random = new SplittableRandom(Seeds.next());
        int answered = 0;
        for (int i = 0; i < 150; i++) {
            answered += cypher(twins, "main", statement(random)).startsWith("200") ? 1 : 0;
        }
        assertThat(answered).isGreaterThan(40);
        assertThat(
                        server.cypher(server.token(), twins.graph(0), "main", hidden)
                                .json()
                                .path("rows"))
                .isEqualTo(before);
    }

    private static String statement(RandomGenerator random) {
        String first = property(random);
        String condition =
                pick(
                                random,
                                "%s IS NULL",
                                "%s IS NOT NULL",
                                "%s > 1",
                                "%s <= 1",
                                "toString(%s) CONTAINS '0'",
                                "%s STARTS WITH 'Z'",
                                "%s IN [0, 1]",
                                "NOT %s = 2")
                        .formatted(first);
        String action =
                pick(
                        random,
                        "RETURN t.code ORDER BY %s, t.code LIMIT 3".formatted(property(random)),
                        "RETURN count(%s), max(%1$s), count(DISTINCT %1$s)"
                                .formatted(property(random)),
                        "RETURN size(keys(t)), properties(t) ORDER BY t.code",
                        "MATCH (t)-[r]-(u) RETURN r['toll'], properties(r), u ORDER BY t.code, u.code",
                        "SET t.name = toString(%s) RETURN t ORDER BY t.code"
                                .formatted(property(random)),
                        "SET t[$p] = null".replace("$p", "'" + pick(random, PROPERTIES) + "'"),
                        "SET t += {%s: 1}".formatted(pick(random, PROPERTIES)),
                        "SET t = {code: t.code, size: 2} RETURN t ORDER BY t.code");
        return "MATCH (t:Town) WHERE %s %s".formatted(condition, action);
    }

    /** A typed graph rejects a hidden name that it can see in the text. */
    private static String property(RandomGenerator random) {
        return pick(random, "t.%s", "t[toLower('%s')]", "properties(t).%s")
                .formatted(pick(random, PROPERTIES));
    }

    private static String pick(RandomGenerator random, String... all) {
        return pick(random, List.of(all));
    }

    private static String pick(RandomGenerator random, List<String> all) {
        return all.get(random.nextInt(all.size()));
    }
}
