package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.FedGraph.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Two graphs that differ only in hidden values, now and in their history. */
record TwinGraphs(LiveServer server, boolean isOpen, String name) {
    /** Each hidden string has it, and each hidden number {@link #NUMBER}. */
    static final String SECRET = "Zq9secret";

    static final String NUMBER = "7654321";

    private static final String TYPED =
            """
            node Town {
              code: String @key
              name: String?
              size: I64?
              mayor: String? @unique
              budget: I64? @index
              @index(name, mayor, kind: fulltext, name: "words")
            }
            node Shop { code: String @key  mayor: String? }
            edge Road: Town -> Town { km: I64?  toll: I64? }
            """;

    static TwinGraphs create(LiveServer server, boolean isOpen, String name) {
        var twins = new TwinGraphs(server, isOpen, name);
        String base = name + "-base";
        ok(server.post("/v1/graphs", Map.of("name", base, "schema", isOpen ? "open" : TYPED)));
        if (isOpen) {
            twins.write(base, "CREATE CONSTRAINT one FOR (t:Town) REQUIRE t.mayor IS UNIQUE");
            twins.write(base, "CREATE CONSTRAINT coded FOR (t:Town) REQUIRE t.code IS UNIQUE");
            twins.write(base, "CREATE INDEX rich FOR (t:Town) ON (t.budget)");
            twins.write(base, "CREATE FULLTEXT INDEX words FOR (t:Town) ON EACH [t.name, t.mayor]");
        }
        twins.write(
                base,
                "UNWIND range(0, 5) AS i CREATE (:Town {code: ['A', 'B', 'C', 'D', 'E', 'F'][i], name: 'town ' + i, size: i % 3})");
        twins.write(
                base,
                "MATCH (a:Town), (b:Town) WHERE a.code < b.code AND a.size = b.size CREATE (a)-[:Road {km: a.size}]->(b)");
        twins.write(base, "CREATE (:Shop {code: 'S', mayor: 'public'})");
        twins.fill(0);
        twins.fill(1);
        return twins;
    }

    private void fill(int side) {
        String graph = graph(side);
        // A dump keeps the ids, and the hash key that orders rows.
        String dump = server.get("/v1/graphs/" + name + "-base/dump").body();
        ok(server.ask(server.token(), "PUT", path(side, "/dump"), dump));
        write(
                graph,
                "MATCH (t:Town) WHERE t.size <> %d SET t.mayor = '%s %d ' + t.code, t.budget = %s0 + %d * t.size"
                        .formatted(side, SECRET, side, NUMBER, 1 - 2 * side));
        write(
                graph,
                "MATCH ()-[r:Road]->() WHERE r.km <> %d SET r.toll = %s%d"
                        .formatted(side, NUMBER, side));
        write(
                graph,
                "MATCH (t:Town {code: 'C'}) SET t.name = 'village', t.budget = %s%d"
                        .formatted(NUMBER, side));
        ok(server.post(path(side, "/branches"), Map.of("name", "agent/one")));
        ok(server.post(path(side, "/branches"), Map.of("name", "other")));
        // The branch conflicts with main only on one side.
        ok(
                server.cypher(
                        server.token(),
                        graph,
                        "agent/one",
                        "MATCH (t:Town {code: 'F'}) DETACH DELETE t"));
        write(
                graph,
                "MATCH (t:Town {code: '%s'}) SET t.mayor = '%s later'"
                        .formatted(side == 0 ? "F" : "E", SECRET));
        ok(server.post(path(side, "/rules"), Map.of("captions", Map.of("Town", "mayor"))));
        ok(server.post(path(side, "/reviews"), Map.of("from", "agent/one")));
        ok(
                server.post(
                        path(side, "/hidden"),
                        Map.of("hide", List.of("Town.mayor", "Town.budget", "toll"))));
    }

    void write(String graph, String cypher) {
        ok(
                server.post(
                        "/v1/graphs/" + graph + "/query",
                        Map.of("cypher", cypher, "message", "set " + SECRET)));
    }

    String graph(int side) {
        return name + "-" + (side == 0 ? "x" : "y");
    }

    String path(int side, String rest) {
        return "/v1/graphs/" + graph(side) + rest;
    }

    /** Makes a request to each graph, and returns the answer that both give. */
    String same(String what, Function<String, Object> request) {
        String first = comparable(request.apply(graph(0)), 0);
        assertThat(comparable(request.apply(graph(1)), 1)).as(what).isEqualTo(first);
        return first;
    }

    /** Without ids and times. */
    private String comparable(Object answer, int side) {
        String text =
                answer instanceof Answer http
                        ? http.status() + " " + http.body()
                        : answer.toString();
        assertThat(text).doesNotContainIgnoringCase(SECRET).doesNotContain(NUMBER);
        return text.replace(graph(side), "GRAPH")
                .replaceAll("\\b(co|gr|op|to|re|qu|tx)_\\w+", "ID")
                .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "ID")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll(
                        "(?i)(\\\\?\"(\\w*(Ms|millis\\w*)|id|requestId|transaction|instance)\\\\?\":)(\\\\?\"[^\"]*\"|[\\d.E-]+)",
                        "$1_")
                .replaceAll("\\d{12,}", "ID");
    }
}
