package dev.hedgerow.server.live.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Reviews find the look-alikes of their captions as the target changes, with one scan. */
final class NamesakesTest {
    private static final String G = "/v1/graphs/g";
    private static final String SCHEMA =
            "node Town { id: I64 @key  name: String  title: String?  label: F32? }";

    @TempDir Path folder;
    private LiveServer server;
    private int reviews;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 202);
        return answer.json();
    }

    private JsonNode write(String branch, String cypher) {
        return ok(server.cypher(server.token(), "g", branch, cypher));
    }

    private void create(boolean isOpen) {
        ok(
                server.post(
                        "/v1/graphs",
                        isOpen ? Map.of("name", "g") : Map.of("name", "g", "schema", SCHEMA)));
        write("main", "CREATE (:Town {id: 1, name: 'Bonn'}), (:Town {id: 2, name: 'Kiel'})");
    }

    /** Opens the review of a write, and returns the path of its changes. */
    private String review(String target, String cypher) {
        String branch = "b" + ++reviews;
        ok(server.post(G + "/branches", Map.of("name", branch, "from", target)));
        write(branch, cypher);
        ok(server.post(G + "/reviews", Map.of("from", branch, "into", target, "title", "Town")));
        return G + "/reviews/" + reviews + "/changes";
    }

    private String reviewOfNew(String target, String name) {
        return review(target, "CREATE (:Town {id: 99, name: '%s'})".formatted(name));
    }

    private boolean showsKey(String changes) {
        JsonNode view = ok(server.get(changes)).at("/changes/0/view");
        assertThat(view.isMissingNode()).isFalse();
        return view.findValues("key").stream().anyMatch(JsonNode::isString);
    }

    private boolean isTaken(String name) {
        return showsKey(reviewOfNew("main", name));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterReviewReadsNoColumns(boolean isOpen) {
        create(isOpen);
        assertThat(isTaken("B0nn")).isTrue();
        write("main", "CREATE (:Town {id: 3, name: 'Jena'})");
        String changes = reviewOfNew("main", "jé na");

        var queries = server.runtime().core().queries();
        queries.unload(new GraphId(server.get(G).text("id")));
        long scanned = queries.versionStatistics().scanned();
        assertThat(showsKey(changes)).isTrue();
        assertThat(queries.versionStatistics().scanned()).isEqualTo(scanned);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesFollowTheCommitsOfTheTarget(boolean isOpen) {
        create(isOpen);
        assertThat(isTaken("Ulm")).isFalse();
        write("main", "MATCH (t {id: 1}) SET t.name = 'ULM', t.title = 'Ulm'");
        assertThat(isTaken("Ulm")).isTrue();
        assertThat(isTaken("Bonn")).isFalse();
        assertThat(showsKey(review("main", "MATCH (t {id: 1}) DELETE t")))
                .as("a node is not its own namesake")
                .isFalse();

        String name = "😀".repeat(80);
        write("main", "MATCH (t {id: 1}) SET t.name = '%sa'".formatted(name));
        assertThat(isTaken(name + "b")).as("what is cut off does not count").isTrue();
        write("main", "MATCH (t {id: 1}) DELETE t");
        assertThat(isTaken("Ulm")).isFalse();
        assertThat(isTaken(name)).isFalse();
        write("main", "MATCH (t {id: 2}) SET t.label = 2.5");
        assertThat(isTaken("2.5")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesOfOtherBranchesAndOfErasedNodesDoNotCount(boolean isOpen) {
        create(isOpen);
        ok(server.post(G + "/branches", Map.of("name", "other")));
        write("other", "MATCH (t {id: 1}) SET t.name = 'Ulm'");
        assertThat(showsKey(reviewOfNew("other", "Ulm"))).isTrue();
        assertThat(isTaken("Ulm")).isFalse();
        assertThat(showsKey(reviewOfNew("other", "Bonn"))).isFalse();
        ok(server.delete(G + "/branches/other"));
        assertThat(isTaken("Bonn")).isTrue();

        String query = "MATCH (t {id: 1}) RETURN " + (isOpen ? "elementId(t)" : "toString(t.id)");
        String key = write("main", query).at("/rows/0/0").asString();
        var erasure = Map.of("type", isOpen ? "Node" : "Town", "key", List.of(key));
        server.ended(ok(server.post(G + "/erase", erasure)).get("id").asString());
        assertThat(isTaken("Bonn")).isFalse();
        assertThat(isTaken("Kiel")).isTrue();
    }
}
