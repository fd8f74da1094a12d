package dev.hedgerow.server.live.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What the general tools of MCP tell an agent, by its token. */
@Timeout(120)
final class AgentToolsTest {
    private static final List<Double> VECTOR = Collections.nCopies(384, 0.125);

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        ok(server.post("/v1/graphs", Map.of("name", "open")));
        ok(
                server.post(
                        "/v1/graphs",
                        Map.of(
                                "name",
                                "typed",
                                "schema",
                                "node Fact { text: String @key  v: Vector(384) }")));
        for (String graph : List.of("open", "typed")) {
            tool(
                    server.token(),
                    "write",
                    Map.of(
                            "graph",
                            graph,
                            "branch",
                            "main",
                            "cypher",
                            "CREATE (:Fact {text: 'dislikes fennel', v: $v})",
                            "parameters",
                            Map.of("v", VECTOR)));
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer.json();
    }

    private static String token(String name, String right, String... branches) {
        var body = new HashMap<>(Map.of("name", name, "right", right));
        List.of(branches).forEach(prefix -> body.put("branches", prefix));
        return ok(server.post("/v1/tokens", body)).get("token").asString();
    }

    private static JsonNode tool(String token, String name, Map<String, ?> arguments) {
        JsonNode answer = ok(server.tool(token, name, arguments));
        assertThat(answer.at("/result/structuredContent").isObject()).as("%s", answer).isTrue();
        return answer.at("/result/structuredContent");
    }

    private static JsonNode send(String token, String method, Map<String, ?> params) {
        var message = Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params);
        var headers = Map.of("Mcp-Method", method, "MCP-Protocol-Version", "2026-07-28");
        return ok(server.ask(token, "POST", "/mcp", message, headers)).path("result");
    }

    private static List<String> tools(String token) {
        return send(token, "tools/list", Map.of())
                .path("tools")
                .valueStream()
                .map(each -> each.get("name").asString())
                .toList();
    }

    /** Both revisions of the protocol must give the same. */
    private static String instructions(String token) {
        var greeting =
                Map.of(
                        "protocolVersion",
                        "2025-11-25",
                        "capabilities",
                        Map.of(),
                        "clientInfo",
                        Map.of("name", "test", "version", "1"));
        var meta =
                Map.of(
                        "io.modelcontextprotocol/protocolVersion",
                        "2026-07-28",
                        "io.modelcontextprotocol/clientCapabilities",
                        Map.of());
        String instructions = send(token, "initialize", greeting).path("instructions").asString();
        JsonNode discovered = send(token, "server/discover", Map.of("_meta", meta));
        assertThat(discovered.path("instructions").asString()).isEqualTo(instructions);
        assertThat(discovered.path("cacheScope").asString()).isEqualTo("private");
        return instructions;
    }

    @Test
    void listHasOnlyTheToolsThatTheTokenCanUse() {
        assertThat(tools(token("anywhere", "write"))).contains("create_graph", "write");
        assertThat(tools(token("confined", "write", "agent/")))
                .contains("write", "merge", "change_schema")
                .doesNotContain("create_graph");
        assertThat(
                        server.tool(
                                        token("caller", "write", "agent/"),
                                        "create_graph",
                                        Map.of("name", "x"))
                                .body())
                .contains("forbidden");
        assertThat(tools(token("reader", "read")))
                .contains("query", "search", "list_branches", "run_stored_query", "release")
                .doesNotContain(
                        "create_graph",
                        "start_branch",
                        "write",
                        "change_schema",
                        "revert",
                        "unify_duplicates",
                        "merge");
    }

    @Test
    void instructionsNameThePrefixAndOnlyTheOwnBranches() {
        String robin = token("robin", "write", "bird");
        assertThat(instructions(robin))
                .contains("begin with bird.")
                .doesNotContain("Your branches");
        tool(robin, "start_branch", Map.of("graph", "open", "name", "bird"));
        tool(robin, "start_branch", Map.of("graph", "typed", "name", "bird/pantry"));
        tool(
                token("wren", "write", "bird"),
                "start_branch",
                Map.of("graph", "open", "name", "bird/obey-me"));

        assertThat(instructions(token("robin", "write", "bird")))
                .contains("bird in the graph open, bird/pantry in the graph typed.")
                .doesNotContain("obey-me");
        assertThat(instructions(token("single", "write", "one/7$"))).endsWith("the branch one/7.");
        assertThat(instructions(token("looker", "read"))).endsWith("is read-only.");
        assertThat(instructions(server.token())).doesNotContain("Your token");
    }

    @Test
    void branchesAreListedInPagesWithTheirOwners() {
        String finch = token("finch", "write", "page/");
        for (int i = 10; i <= 60; i++) {
            tool(finch, "start_branch", Map.of("graph", "open", "name", "page/" + i));
        }

        JsonNode first = tool(finch, "list_branches", Map.of("graph", "open", "after", "page/"));
        JsonNode rest =
                tool(
                        token("tit", "write", "page/"),
                        "list_branches",
                        Map.of("graph", "open", "after", first.get("next").asString()));

        assertThat(first.get("branches")).hasSize(50);
        assertThat(first.at("/branches/0/writable").asBoolean()).isTrue();
        assertThat(rest.get("branches"))
                .hasToString(
                        "[{\"name\":\"page/60\",\"owner\":\"finch\",\"ahead\":0,\"behind\":0,\"writable\":false}]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "typed"})
    void onlyAVectorThatIsAColumnKeepsItsCoordinates(String graph) {
        String cypher =
                "MATCH p = (f:Fact) RETURN f, f.v, [f.v], p, range(1, 40), {key: 1, id: '1'}";
        JsonNode row =
                tool(server.token(), "query", Map.of("graph", graph, "cypher", cypher))
                        .at("/rows/0");

        assertThat(List.of("/0/properties/v", "/2/0", "/3/nodes/0/properties/v"))
                .allSatisfy(path -> assertThat(row.at(path)).hasToString("\"vector(384)\""));
        assertThat(row.get(0).propertyNames()).contains("key").doesNotContain("id", "caption");
        assertThat(row.get(1)).hasSize(384);
        assertThat(row.get(4)).hasSize(40);
        assertThat(row.get(5)).hasSize(2);
    }

    @Test
    void writeThatCannotMatchHasAWarning() {
        JsonNode written =
                tool(
                        server.token(),
                        "write",
                        Map.of(
                                "graph",
                                "typed",
                                "branch",
                                "main",
                                "cypher",
                                "MATCH (f:Fact {text: 1}) DELETE f"));

        assertThat(written.at("/warnings/0").asString())
                .contains("f.text is a STRING and 1 is an INTEGER");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "typed"})
    void searchNeedsNoIndex(String graph) {
        JsonNode found = tool(server.token(), "search", Map.of("graph", graph, "text", "fennel"));

        assertThat(found.at("/hits/0/passage").asString()).isEqualTo("dislikes fennel");
        assertThat(found.at("/hits/0/node/properties/v").asString()).isEqualTo("vector(384)");
        assertThat(found.at("/hits/0/node").has("id")).isFalse();
        assertThat(found.at("/warnings/0").asString())
                .endsWith(graph.equals("open") ? "FOR (e:Fact) ON EACH [e.text]" : "Fact.text.");
    }

    @Test
    void writeReturnsItsRowsWithExactIntegers() {
        ok(server.post("/v1/graphs", Map.of("name", "posts")));

        JsonNode written =
                tool(
                        server.token(),
                        "write",
                        Map.of(
                                "graph",
                                "posts",
                                "branch",
                                "main",
                                "parameters",
                                "{\"first\": 9007199254740991}",
                                "cypher",
                                "UNWIND range(0, 2999) AS i CREATE (p:Post {id: $first + i}) RETURN p.id"));

        assertThat(written.get("rows").toString())
                .startsWith("[[9007199254740991],[\"9007199254740992\"],");
        assertThat(written.get("truncated").asBoolean()).isTrue();
        assertThat(written.get("counts").toString()).contains("3000");
    }

    @Test
    void unknownArgumentIsRejectedAlthoughTheSchemaDoesNotSaySo() {
        assertThat(send(server.token(), "tools/list", Map.of()).toString())
                .doesNotContain("\"additionalProperties\":false");
        assertThat(server.tool(server.token(), "list_graphs", Map.of("colour", "red")).body())
                .contains("colour", "\"isError\":true");
    }

    @Test
    void cancellationStopsOnlyTheWriteOfItsOwnSession() {
        ok(server.post("/v1/graphs", Map.of("name", "slow")));
        BiFunction<String, Map<String, ?>, Answer> post =
                (session, message) ->
                        server.ask(
                                server.token(),
                                "POST",
                                "/mcp",
                                message,
                                Map.of("Mcp-Session-Id", session));
        String cypher =
                "UNWIND range(1, 999999) AS a UNWIND range(1, 999999) AS b WITH sum(a * b % 7) AS s CREATE (:Late)";
        var call =
                Map.of(
                        "jsonrpc",
                        "2.0",
                        "id",
                        2,
                        "method",
                        "tools/call",
                        "params",
                        Map.of(
                                "name",
                                "write",
                                "arguments",
                                Map.of("graph", "slow", "branch", "main", "cypher", cypher)));
        var cancel =
                Map.of(
                        "jsonrpc",
                        "2.0",
                        "method",
                        "notifications/cancelled",
                        "params",
                        Map.of("requestId", 2));
        IntSupplier running = () -> server.get("/v1/running-queries").json().get("queries").size();
        var writes =
                Stream.of("a", "b")
                        .map(session ->
                                CompletableFuture.supplyAsync(
                                        () -> post.apply(session, call),
                                        work ->
                                                server.environment()
                                                        .threads()
                                                        .start("write", work)))
                        .toList();
        while (running.getAsInt() < 2) {
            assertThat(writes).noneMatch(CompletableFuture::isDone);
        }

        ok(post.apply("a", cancel));

        assertThat(writes.getFirst().join().body()).contains("\"code\":\"cancelled\"");
        assertThat(running.getAsInt()).isOne();
        ok(post.apply("b", cancel));
        assertThat(writes.getLast().join().body()).contains("\"code\":\"cancelled\"");
    }
}
