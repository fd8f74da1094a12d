package dev.hedgerow.server.live.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Conflicts, blame and the log name rows by their captions, in typed and in open graphs. */
final class CaptionsTest {
    private static final String G = "/v1/graphs/g";
    private static final String SCHEMA =
"""
node Town { id: I64 @key  name: String  people: I64? }
edge Road: Town -> Town { km: I64? }
edge Twin: Town -> Town @card(0..1)
""";

    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void create(boolean isOpen) {
        ok(
                server.post(
                        "/v1/graphs",
                        isOpen ? Map.of("name", "g") : Map.of("name", "g", "schema", SCHEMA)));
        write(
                "main",
                "CREATE (:Town {id: 1, name: 'Bonn'})-[:Road {km: 1}]->(:Town {id: 2, name: 'Kiel'}), (:Town {id: 3, name: 'Jena'})");
    }

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 202);
        return answer.json();
    }

    private JsonNode write(String branch, String cypher) {
        return ok(server.cypher(server.token(), "g", branch, cypher));
    }

    private JsonNode conflicts(String ours, String theirs) {
        ok(server.post(G + "/branches", Map.of("name", "b")));
        write("main", ours);
        write("b", theirs);
        JsonNode refused = server.post(G + "/merge", Map.of("from", "b")).json().get("conflicts");
        ok(server.post(G + "/reviews", Map.of("from", "b")));
        assertThat(ok(server.get(G + "/reviews/1/conflicts")).findValues("conflict"))
                .containsExactlyElementsOf(refused);
        return refused;
    }

    private List<String> summaries(String query) {
        return ok(server.get(G + "/log" + query)).findValuesAsString("summary");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void conflictsNameNodesAndTheEndsOfRelationships(boolean isOpen) {
        create(isOpen);
        String set = "MATCH (a)-[r:Road]->() SET a.people = %d, r.km = %<d";

        JsonNode conflicts = conflicts(set.formatted(2), set.formatted(3));

        assertThat(conflicts.findValuesAsString("problem"))
                .containsExactlyInAnyOrder(
                        "Town \"Bonn\": both branches changed people",
                        "Town \"Bonn\" -Road-> Town \"Kiel\": both branches changed km");
        assertThat(conflicts.findValuesAsString("id"))
                .anyMatch(id -> id.matches("(Town\\[1|Node\\[[0-9a-f-]{36})]\\.people"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void conflictNamesAnEndThatTheTargetHasDeleted(boolean isOpen) {
        create(isOpen);

        JsonNode conflicts =
                conflicts(
                        "MATCH (t {id: 3}) DELETE t",
                        "MATCH (a {id: 1}), (b {id: 3}) CREATE (a)-[:Road]->(b)");

        assertThat(conflicts.findValuesAsString("caption"))
                .containsExactly("Town \"Bonn\" -Road-> Town \"Jena\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void conflictNamesTheRelationshipThatHoldsADeletedNode(boolean isOpen) {
        create(isOpen);

        JsonNode conflicts =
                conflicts(
                        "MATCH (a {id: 1}), (b {id: 3}) CREATE (a)-[:Road]->(b)",
                        "MATCH (t {id: 3}) DELETE t");

        assertThat(conflicts.findValuesAsString("problem"))
                .containsExactly(
                        "Town \"Jena\": it was deleted on b, and has the relationship Town \"Bonn\" -Road-> Town \"Jena\" on main; the choice includes its relationship");
    }

    @Test
    void toOneConflictNamesItsTargets() {
        create(false);
        String twin = "MATCH (a {id: 1}), (b {id: %d}) CREATE (a)-[:Twin]->(b)";

        JsonNode conflicts = conflicts(twin.formatted(2), twin.formatted(3));

        assertThat(conflicts.findValuesAsString("text"))
                .containsExactly("null", "Town \"Kiel\"", "Town \"Jena\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blameTakesACaptionAndListsABoundedNumberOfCandidates(boolean isOpen) {
        create(isOpen);
        write("main", "UNWIND range(10, 20) AS id CREATE (:Town {id: id, name: 'Neustadt'})");
        String key =
                write(
                                "main",
                                "MATCH (t {id: 1}) RETURN %s"
                                        .formatted(isOpen ? "elementId(t)" : "toString(t.id)"))
                        .at("/rows/0/0")
                        .asString();
        write("main", "CREATE (:Town {id: 4, name: '%s'})".formatted(key));
        String blame = G + "/blame?type=";

        assertThat(ok(server.get(blame + "Town&key=Kiel")).findValuesAsString("text"))
                .contains("2");
        assertThat(ok(server.get(blame + "Town&key=" + key)).findValuesAsString("text"))
                .as("a key wins")
                .contains("\"Bonn\"");
        assertThat(ok(server.get(blame + "Road&from=Bonn&to=Kiel")).findValuesAsString("name"))
                .contains("km");
        assertThat(server.get(blame + "Town&key=Ulm").code()).isEqualTo("entity_not_found");
        String title = "Llanfair".repeat(12);
        write("main", "CREATE (:Town {id: 5, name: '%sA'})".formatted(title));
        ok(server.get(blame + "Town&key=" + title + "A"));
        assertThat(server.get(blame + "Town&key=" + title + "B").code())
                .isEqualTo("entity_not_found");
        JsonNode context = server.get(blame + "Town&key=Neustadt").json().get("context");
        assertThat(context.get("truncated").asBoolean()).isTrue();
        assertThat(context.findValuesAsString("key"))
                .hasSize(5)
                .allSatisfy(each ->
                        assertThat(server.get(blame + "Town&key=" + each).body())
                                .contains("Neustadt"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void logSummarizesCommitsWithoutAMessageAndForgetsErasedRows(boolean isOpen)
            throws IOException {
        create(isOpen);
        write("main", "MATCH (t {id: 3}) SET t.people = 5");
        String key =
                write(
                                "main",
                                "MATCH (t {id: 3}) RETURN %s"
                                        .formatted(isOpen ? "elementId(t)" : "toString(t.id)"))
                        .at("/rows/0/0")
                        .asString();
        write("main", "MATCH (t {id: 2}) DETACH DELETE t");
        ok(
                server.post(
                        G + "/query",
                        Map.of(
                                "cypher",
                                "MATCH (t {id: 1}) SET t.people = 1",
                                "message",
                                "Census")));
        String deletion = "Delete Town \"Kiel\"; delete Town \"Bonn\" -Road-> Town \"Kiel\"";

        assertThat(summaries(""))
                .containsExactly(
                        deletion,
                        "Update Town \"Jena\": people",
                        isOpen
                                ? "Insert 3 Node, insert 1 Relationship"
                                : "Insert 1 Road, insert 3 Town");
        assertThat(summaries("?limit=2")).as("the last of a page").containsExactly(deletion);

        server.ended(
                ok(server.post(
                                G + "/erase",
                                Map.of("type", isOpen ? "Node" : "Town", "key", List.of(key))))
                        .get("id")
                        .asString());
        assertThat(server.get(G + "/log").body()).doesNotContain("Jena");
        server.close();
        server = new LiveServer(folder);
        assertThat(server.get(G + "/log").body()).doesNotContain("Jena");
        assertThat(summaries("")).startsWith(deletion);
    }

    @Test
    void onlyTheFirstCommitsOfAPageCostADiff() {
        create(false);
        for (int i = 0; i < 101; i++) {
            write("main", "MATCH (t {id: 1}) SET t.people = " + i);
        }

        assertThat(summaries("?limit=101"))
                .endsWith("Update Town \"Bonn\": people", "Update 1 Town");
    }

    @Test
    void mergeHasItsAuthorAndReviewAndAgentsCanWriteItsNumberWithAHash() {
        create(false);
        String ann =
                ok(server.post("/v1/tokens", Map.of("name", "ann", "right", "write")))
                        .get("token")
                        .asString();
        ok(server.ask(ann, "POST", G + "/branches", Map.of("name", "b")));
        ok(server.cypher(ann, "g", "b", "MATCH (t {id: 1}) SET t.people = 1"));
        ok(server.ask(ann, "POST", G + "/reviews", Map.of("from", "b", "title", "Census")));
        assertThat(server.tool(ann, "reviews", Map.of("graph", "g", "review", "#1")).body())
                .contains("Census");
        ok(server.post(G + "/reviews/1/merge", Map.of()));

        JsonNode merge = ok(server.get(G + "/log")).at("/commits/0");
        assertThat(merge.get("author").asString())
                .isEqualTo("ann")
                .isNotEqualTo(merge.get("actor").asString());
        assertThat(merge.get("review").asString()).isEqualTo("1");
        assertThat(
                        server.tool(ann, "history", Map.of("graph", "g", "type", "Town", "key", 1))
                                .body())
                .contains("\"review\":\"1\"", "\"author\":\"ann\"");
    }
}
