package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** A job that opens a review for each release leaves no branches and no outdated reviews. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class WeeklyImportTest {
    private static final String FILE = "people.csv";
    private static final Map<String, Object> SYNC = Map.of("sync", true);

    private Path folder;
    private LiveServer server;
    private int serial;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        folder = directory;
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private ImportedGraph create(Kind kind) {
        return ImportedGraph.create(server, "g" + serial++, kind, FILE, people(30));
    }

    private static String people(int age) {
        return "id,name,age\n1,Ann,%d\n2,Bob,40\n".formatted(age);
    }

    /** The id of the review, or an empty string. */
    private static String release(ImportedGraph graph, Map<String, ?> options, String... files) {
        var choices = new HashMap<String, Object>(options);
        choices.put("graph", graph.name());
        Answer answer = graph.run(choices, Map.of("graph", graph.name()), files);
        ok(answer);
        return answer.json().path("review").asString("");
    }

    private static String sync(ImportedGraph graph, int age) {
        return release(graph, SYNC, FILE, people(age));
    }

    private JsonNode review(ImportedGraph graph, String id) {
        return server.get(graph.path("/reviews/" + id)).json();
    }

    private List<String> waiting(ImportedGraph graph) {
        return server.get(graph.path("/reviews?state=open"))
                .json()
                .get("reviews")
                .valueStream()
                .map(each -> each.get("id").asString())
                .sorted()
                .toList();
    }

    private static int branches(ImportedGraph graph) {
        return graph.rows("CALL hedgerow.branches() YIELD name RETURN name").size();
    }

    private ImportedGraph branchOf(ImportedGraph graph, String id) {
        return new ImportedGraph(
                server, graph.token(), graph.name(), review(graph, id).get("from").asString());
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void branchEndsWithItsReviewUnlessSomebodyHasChangedIt(Kind kind) {
        ImportedGraph graph = create(kind);
        graph.post("/reviews/%s/merge".formatted(sync(graph, 31)), Map.of());
        graph.post("/reviews/%s/close".formatted(sync(graph, 32)), Map.of());
        graph.post("/merge", Map.of("from", branchOf(graph, sync(graph, 33)).branch()));
        assertThat(branches(graph)).isOne();
        assertThat(server.get(graph.path("/reviews/1/groups")).body()).contains("30 → 31");

        branchOf(graph, sync(graph, 34)).rows("MATCH (p:Person {id: 2}) SET p.name = 'Rob'");
        graph.post("/reviews/4/close", Map.of());

        assertThat(sync(graph, 33)).isEmpty();
        assertThat(branches(graph)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void identicalFilesOpenNoSecondReview(Kind kind) throws IOException {
        ImportedGraph graph = create(kind);
        String id = release(graph, Map.of(), FILE, people(31));
        graph.rows("MATCH (p:Person {id: 2}) SET p.name = 'Rob'");
        server.close();
        server = new LiveServer(folder);
        graph = new ImportedGraph(server, server.token(), graph.name(), "main");

        assertThat(release(graph, Map.of(), FILE, people(31))).isEqualTo(id);
        assertThat(sync(graph, 31)).as("another option").isNotEqualTo(id);
        graph.post("/reviews/%s/close".formatted(id), Map.of());
        assertThat(release(graph, Map.of(), FILE, people(31)))
                .as("after a rejection")
                .isEqualTo("3");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void syncSupersedesItsPredecessor(Kind kind) {
        ImportedGraph graph = create(kind);
        sync(graph, 31);

        sync(graph, 32);

        assertThat(waiting(graph)).containsExactly("2");
        assertThat(review(graph, "1").get("timeline").toString())
                .contains("Superseded by review 2");
        assertThat(sync(graph, 30)).isEmpty();
        assertThat(waiting(graph)).isEmpty();
        assertThat(branches(graph)).isOne();
    }

    @Test
    void syncSupersedesNothingThatAnybodyCouldMiss() {
        ImportedGraph graph = create(Kind.TYPED);
        String token =
                server.post("/v1/tokens", Map.of("name", "other-job", "right", "write"))
                        .text("token");
        release(graph, Map.of(), FILE, people(31));
        release(graph, SYNC, FILE, people(32), "towns.csv", "town_id,name\nA,Bonn\n");
        sync(new ImportedGraph(server, token, graph.name(), "main"), 33);
        release(graph, Map.of("sync", true, "dataset", "other"), FILE, "id,name,age\n3,Cy,50\n");
        branchOf(graph, sync(graph, 34)).rows("MATCH (p:Person {id: 2}) SET p.name = 'Rob'");
        String resolved = sync(graph, 35);
        graph.rows("MATCH (p:Person {id: 1}) SET p.age = 36");
        JsonNode conflict =
                server.get(graph.path("/reviews/%s/conflicts".formatted(resolved)))
                        .json()
                        .at("/conflicts/0/conflict");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        graph.path("/reviews/%s/resolutions".formatted(resolved)),
                        Map.of(
                                "resolutions",
                                List.of(
                                        Map.of(
                                                "conflict",
                                                conflict.get("id"),
                                                "digest",
                                                conflict.get("digest"),
                                                "take",
                                                "ours")))));

        sync(graph, 36);

        assertThat(waiting(graph)).containsExactly("1", "2", "3", "4", "5", "6", "7");
    }

    @Test
    void syncSupersedesNoReviewOfANewKey() {
        ImportedGraph graph = create(Kind.TYPED);
        Map<String, Object> key =
                Map.of("sync", true, "files", Map.of(FILE, Map.of("key", List.of("name"))));
        release(graph, key, FILE, people(30));
        graph.rows("MATCH (p:Person {id: 2}) SET p.age = 41");

        assertThat(sync(graph, 30)).isEmpty();
        assertThat(waiting(graph)).containsExactly("1");
        graph.post("/reviews/%s/merge".formatted(release(graph, key, FILE, people(30))), Map.of());
        assertThat(graph.query("MATCH (p:Person {name: 'Bob'}) RETURN p.age")).isEqualTo("[[41]]");
    }
}
