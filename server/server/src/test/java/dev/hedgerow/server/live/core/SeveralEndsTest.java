package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Relationship types with several ends and free names, through Cypher and the REST API. */
@Timeout(300)
class SeveralEndsTest {
    private static final String SCHEMA =
            """
            interface __Entity__ { id: I64 @key }
            node Person { id: I64 @key }
            node Post implements __Entity__ { `seen by`: I64? }
            node `short/reply` implements __Entity__ {}
            edge likes: Person -> __Entity__ @card(0..3) { _n: I64? }
            edge likes: Person -> Person { from: String? }
            edge Post: Person -> __Entity__ { `seen by`: I64? }
            edge KNOWS: Person -> Person
            """;

    @TempDir static Path folder;
    private static LiveServer server;
    private static int graphs;
    private String graph = "";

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
        String name = "g" + graphs++;
        graph = "/v1/graphs/" + name;
        ok(server.post("/v1/graphs", Map.of("name", name, "schema", SCHEMA)));
        rows(
                """
                CREATE (a:Person {id: 1}), (p:Post {id: 1, `seen by`: 7}), (c:`short/reply` {id: 1}),
                  (a)-[:likes {_n: 1}]->(p), (a)-[:likes {_n: 1}]->(c), (a)-[:likes {from: 'x'}]->(a),
                  (a)-[:Post {`seen by`: 7}]->(p), (a)-[:KNOWS]->(a)
                """);
    }

    private static JsonNode ok(LiveServer.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 202);
        return answer.json();
    }

    private LiveServer.Answer query(String cypher) {
        return server.post(graph + "/query", Map.of("cypher", cypher));
    }

    private String rows(String cypher) {
        return ok(query(cypher)).get("rows").toString().replace('"', '\'');
    }

    private LiveServer.Answer mutate(Map<?, ?> op) {
        return server.post(graph + "/mutate", Map.of("ops", List.of(op)));
    }

    @Test
    void cypherSeesOneTypeAndDistinctRelationships() {
        assertThat(
                        rows(
                                "MATCH ()-[r:likes]->(b) RETURN type(r), labels(b)[0] AS l, r._n, r.from ORDER BY l"))
                .isEqualTo(
                        "[['likes','Person',null,'x'],['likes','Post',1,null],['likes','short/reply',1,null]]");
        assertThat(rows("MATCH ()-[r:likes]->() RETURN count(DISTINCT elementId(r))"))
                .isEqualTo("[[3]]");
        assertThat(rows("MATCH ()-[r:likes]->(:Post) RETURN r"))
                .contains("'type':'likes','edge':'Person:likes:Post'");
        assertThat(rows("MATCH ()-[r:KNOWS]->() RETURN r")).doesNotContain("'edge'");
    }

    @Test
    void createAndMergeChooseThePairByTheirNodes() {
        rows("CREATE (:Person {id: 2})");
        String merge =
                "MATCH (a:Person {id: 2}), (m:__Entity__) MERGE (a)-[r:likes]->(m) SET r._n = 5";
        rows(merge);
        rows(merge);
        assertThat(rows("MATCH ()-[r:likes {_n: 5}]->() RETURN count(*)")).isEqualTo("[[2]]");
        assertThat(query("MATCH (p:Post) CREATE (p)-[:likes]->(p)").text("detail"))
                .contains("likes must begin at a node of the type Person, not Post");
        assertThat(query("MATCH (a:Person) CREATE (a)-[:Post]->(a)").text("detail"))
                .contains("must end at a node of the type Post or short/reply, not Person");
    }

    @Test
    void cardinalityCountsAllPairsOfOneDeclaration() {
        rows("MATCH (a:Person) CREATE (a)-[:likes]->(:Post {id: 2})");
        assertThat(query("MATCH (a:Person) CREATE (a)-[:likes]->(:`short/reply` {id: 2})").body())
                .contains("at least 4 outgoing relationships of type likes");
    }

    @Test
    void rowMustNameItsPair() {
        assertThat(mutate(Map.of("op", "delete", "edge", "likes", "from", 1, "to", 1)).body())
                .contains("Person:likes:Post, Person:likes:short/reply, Person:likes:Person");
        JsonNode written =
                ok(mutate(Map.of("op", "delete", "edge", "Person:likes:Post", "from", 1, "to", 1)));
        assertThat(written.get("counts").propertyNames()).containsExactly("Person:likes:Post");
        assertThat(rows("MATCH ()-[:likes]->(m:__Entity__) RETURN labels(m)[0]"))
                .isEqualTo("[['short/reply']]");
    }

    @Test
    void changeOfMatchingEdgesLeavesTheNodesOfThatName() {
        JsonNode written =
                ok(mutate(Map.of("op", "delete", "edge", "Post", "where", Map.of("seen by", 7))));
        assertThat(written.get("counts").propertyNames()).containsExactly("Person:Post:Post");
        written = ok(mutate(Map.of("op", "delete", "edge", "likes", "where", Map.of("_n", 1))));
        assertThat(written.get("counts").size()).isEqualTo(2);
    }

    @Test
    void findPagesThroughAllPairs() {
        var found = new ArrayList<String>();
        var request = new HashMap<String, Object>(Map.of("type", "likes", "limit", 1));
        for (int i = 0; i < 3; i++) {
            JsonNode page = ok(server.post(graph + "/find", request));
            page.get("rows").forEach(row -> found.add(row.get("edge").asString()));
            assertThat(page.has("next")).isEqualTo(i < 2);
            request.put("after", page.path("next"));
        }
        assertThat(found)
                .containsExactly(
                        "Person:likes:Post", "Person:likes:short/reply", "Person:likes:Person");
        assertThat(ok(server.get(graph + "/nodes/short%2Freply/1")).toString())
                .contains("short/reply");
    }

    @Test
    void addedEndChangesNoResultOfTheOtherPair() {
        ok(server.post(graph + "/branches", Map.of("name", "dev")));
        String wider = SCHEMA.replace("KNOWS: Person -> Person", "KNOWS: Person -> Post | Person");
        JsonNode plan =
                ok(server.post(graph + "/schema/apply", Map.of("schema", wider, "on", "dev")));
        server.ended(plan.get("operation").get("id").asString());
        String create = "MATCH (a:Person), (p:Post) CREATE (a)-[:KNOWS]->(p)";
        ok(server.post(graph + "/query", Map.of("cypher", create, "at", "dev")));
        String knows = "MATCH ()-[r:KNOWS]->() RETURN r";
        var compare = Map.of("cypher", knows, "to", Map.of("merge", Map.of("from", "dev")));
        JsonNode result = ok(server.post(graph + "/compare", compare)).findParent("added");
        assertThat(result.get("added")).singleElement().asString().contains("Person:KNOWS:Post");
        assertThat(result.get("removed")).isEmpty();
    }
}
