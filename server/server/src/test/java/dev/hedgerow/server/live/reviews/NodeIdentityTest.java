package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restricted token chooses no generated node id, and a review shows the nodes that it joins. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NodeIdentityTest {
    private static final String ID = "0e1f0000-0000-7000-8000-00000000000a";
    private static final String KEYLESS = "node Note { n: I64? }\nedge R: Note -> Note";
    private static final String KEYED = "node Account { k: String @key  admin: Bool?  n: I64? }";
    private static final String IDS = "MATCH (e:Note) RETURN elementId(e)";

    private LiveServer server;
    private Team team;
    private String robin = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        team = Team.ofTokens(server);
        robin = team.agent("robin");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private LiveGraph graph(String schema) {
        return team.graph("g" + serial++, schema);
    }

    /** Loads a loop, and then its node. */
    private void load(LiveGraph graph, String token, String branch, boolean isOpen, int n) {
        Map<String, ?> loop =
                Map.of("type", "R", "identity", List.of(":R"), "properties", Map.of());
        List<Map<String, ?>> rows =
                isOpen
                        ? List.of(
                                Writes.edge("Relationship", ID, ID.toUpperCase(Locale.ROOT), loop),
                                Writes.node(ID, "Note", Map.of("n", n)))
                        : List.of(
                                Writes.edge("R", ID, ID, Map.of()),
                                Map.of("type", "Note", "id", ID, "data", Map.of("n", n)));
        String lines =
                rows.stream()
                        .map(LiveServer.JSON::writeValueAsString)
                        .collect(Collectors.joining("\n"));
        ok(
                server.ask(
                        token,
                        "POST",
                        graph.path() + "/load?on=" + branch,
                        lines,
                        Map.of("Content-Type", "application/x-ndjson")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unknownIdMapsToOneIdForEachActor(boolean isOpen) {
        LiveGraph graph = graph(isOpen ? "" : KEYLESS);
        String own = graph.branch(robin, "agent/a");
        for (int n = 1; n <= 3; n++) {
            load(graph, team.agent("robin"), own, isOpen, n);
        }
        load(graph, robin, graph.branch(robin, "agent/b"), isOpen, 1);
        String wren = team.agent("wren");
        load(graph, wren, graph.branch(wren, "agent/c"), isOpen, 1);

        assertThat(graph.column(own, "MATCH (e)-[:R]->(e) RETURN e.n")).containsExactly("3");
        assertThat(graph.column(own, IDS))
                .hasSize(1)
                .noneMatch(id -> id.contains(ID))
                .isEqualTo(graph.column("agent/b", IDS))
                .isNotEqualTo(graph.column("agent/c", IDS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void knownIdIsKeptAndItsDeletionCanBeRetried(boolean isOpen) {
        LiveGraph graph = graph(isOpen ? "" : KEYLESS);
        load(graph, team.person(), "main", isOpen, 1);
        String own = graph.branch(robin, "agent/a");
        load(graph, robin, own, isOpen, 2);
        assertThat(graph.column(own, IDS)).hasSize(1).allMatch(id -> id.contains(ID));

        Map<String, ?> row = Map.of("op", "delete", "type", isOpen ? "Node" : "Note", "id", ID);
        for (int attempt = 0; attempt < 2; attempt++) {
            ok(
                    server.ask(
                            robin,
                            "POST",
                            graph.path() + "/mutate",
                            Map.of("on", own, "ops", List.of(row)),
                            Map.of("Idempotency-Key", graph.name())));
        }
        assertThat(graph.column(own, IDS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reloadAfterADeletionKeepsTheIdOfMain(boolean isOpen) {
        LiveGraph graph = graph(isOpen ? "" : KEYLESS);
        load(graph, team.person(), "main", isOpen, 1);
        String own = graph.branch(robin, "agent/a", "MATCH (e) DETACH DELETE e");

        load(graph, robin, own, isOpen, 1);

        assertThat(graph.column(own, IDS)).isEqualTo(graph.column("main", IDS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", KEYLESS})
    void ruleDoesNotMergeACopyOfAPersonsPendingNode(String schema) {
        LiveGraph graph = graph(schema);
        graph.protect();
        ok(
                graph.post(
                        team.person(),
                        "/rules",
                        Map.of("merges", Map.of("main", Map.of("rows", 10)))));
        String commit =
                ok(graph.run(
                                team.person(),
                                graph.branch(team.person(), "hers"),
                                "CREATE (:Note {n: 1})"))
                        .text("commit");
        String own = graph.branch(robin, "agent/a");
        ok(graph.post(robin, "/cherry-pick", Map.of("commit", commit, "on", own)));

        assertThat(graph.review(robin, own).body())
                .contains("copies a node that is pending on hers");
        assertThat(
                        graph.review(robin, graph.branch(robin, "agent/b", "CREATE (:Note {n: 2})"))
                                .text("state"))
                .isEqualTo("merged");
    }

    @Test
    void tokenOfTheSameNameFindsItsMemoryUnderAnotherPrefix() {
        LiveGraph graph = graph("");
        graph.protect();
        String narrow = team.token(Map.of("name", "finch", "right", "write", "branches", "bots/"));
        ok(
                graph.post(
                        narrow,
                        "/memory/remember",
                        Map.of("facts", List.of(Map.of("text", "The office closes at six.")))));
        String rotated = team.token(Map.of("name", "finch", "memory", graph.name()));

        assertThat(graph.post(rotated, "/memory/recall", Map.of()).body())
                .contains("closes at six");
    }

    /** A sync always takes the bulk path, which encodes whole batches. */
    @Test
    void bulkLoadOfATableMapsIds() {
        LiveGraph graph = graph(KEYLESS);
        String own = graph.branch(robin, "agent/a");
        String form =
                Stream.of(
                                "\"node\"\r\n\r\nNote=n.csv",
                                "\"edge\"\r\n\r\nR=r.csv",
                                "\"file\"; filename=\"n.csv\"\r\n\r\nid,n\nchosen,1\n",
                                "\"file\"; filename=\"r.csv\"\r\n\r\nfrom,to\nchosen,chosen\n")
                        .map(part -> "--b\r\nContent-Disposition: form-data; name=" + part + "\r\n")
                        .collect(Collectors.joining("", "", "--b--\r\n"));

        ok(
                server.ask(
                        robin,
                        "POST",
                        graph.path() + "/load?mode=sync&on=" + own,
                        form,
                        Map.of("Content-Type", "multipart/form-data; boundary=b")));

        assertThat(graph.column(own, "MATCH (e)-[:R]->(e) RETURN elementId(e)"))
                .hasSize(1)
                .noneMatch(id -> id.contains("chosen"));
    }

    @Test
    void importOnAnAgentsBranchCanBeRepeated() {
        LiveGraph graph = graph("");
        String own = graph.branch(robin, "agent/a");
        String file =
                "{'directed': true, 'nodes': [{'id': '%1$s'}, {'id': 'b'}], 'links': [{'source': '%1$s', 'target': 'b'}]}"
                        .formatted(ID)
                        .replace('\'', '"');
        for (int round = 0; round < 3; round++) {
            String path = "/v1/imports/0123456789abcdef0123456789abcde" + round;
            Map<String, ?> target = Map.of("graph", graph.name(), "on", own);
            ok(server.ask(robin, "PUT", path + "/files/graph.json", file));
            ok(server.ask(robin, "POST", path + "/proposal", target));
            ok(server.ask(robin, "POST", path + "/load", target));
        }
        assertThat(graph.column(own, "MATCH (e)-->() RETURN elementId(e)"))
                .hasSize(1)
                .doesNotContain(ID);
    }

    @Test
    void uploadDoesNotCommitToAnotherActorsBranchOfTheSameName() {
        LiveGraph graph = graph(KEYED);
        String name = graph.branch(robin, "agent/a");
        Runnable swap =
                () -> {
                    ok(graph.delete(robin, name));
                    graph.branch(team.agent("wren"), name);
                };

        Answer late =
                server.askLate(
                        robin,
                        "POST",
                        graph.path() + "/load?on=" + name,
                        Map.of("type", "Account", "data", Map.of("k", "a")),
                        swap);

        assertThat(late.body()).contains("forbidden", "belongs to wren");
    }

    private String shown(LiveGraph graph, Answer review) {
        return ok(server.get(graph.path() + "/reviews/" + review.text("id") + "/groups"))
                .json()
                .get("groups")
                .valueStream()
                .map(group -> group.get("text").asString())
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", KEYED})
    void reviewShowsAndBindsTheWholeRowOfAJoin(String schema) {
        LiveGraph graph = graph(schema);
        String person = team.person();
        ok(graph.run(person, "main", "MERGE (e:Account {k: 'old'}) SET e.admin = true"));
        String create = "UNWIND ['more', 'less', 'same'] AS k MERGE (e:Account {k: k}) WITH e ";
        String own =
                graph.branch(
                        robin,
                        "agent/a",
                        create + "WHERE e.k = 'more' SET e.n = 1",
                        "MATCH (e {k: 'old'}) SET e.n = 2");
        ok(graph.run(person, "main", create + "WHERE e.k <> 'same' SET e.admin = false"));
        Answer review = graph.review(robin, own);

        String joined = "entity: created on both branches → joined";
        assertThat(shown(graph, review).lines())
                .containsExactlyInAnyOrder(
                        "~ Account \"more\"  "
                                + joined
                                + ", k: \"more\", n: null → 1, admin: false",
                        "~ Account \"less\"  " + joined + ", k: \"less\", admin: false",
                        "~ Account \"old\"  n: null → 2");

        ok(graph.run(person, "main", "MATCH (e {k: 'more'}) SET e.admin = true"));
        assertThat(graph.merge(person, review).code()).isEqualTo("precondition_failed");
    }

    @Test
    void foldedJoinsNameTheValuesThatTheyKeep() {
        LiveGraph graph = graph("");
        String create = "UNWIND range(1, 25) AS k MERGE (e:Account {k: k})";
        String own = graph.branch(robin, "agent/a", create);
        ok(graph.run(team.person(), "main", create + " SET e.admin = true"));

        assertThat(shown(graph, graph.review(robin, own)))
                .contains("joined with the target's node, admin stays true");
    }

    /** A new default makes the preview a bulk merge. */
    @Test
    void bulkPreviewShowsAJoin() {
        String schema = KEYED + "\nnode Other { k: String @key %s }";
        LiveGraph graph = graph(schema.formatted(""));
        String own = graph.branch(robin, "agent/a", "CREATE (:Account {k: 'a'})");
        done(
                server,
                graph.post(
                        robin,
                        "/schema/apply",
                        Map.of("on", own, "schema", schema.formatted("b: Bool @default(true)"))));
        ok(graph.run(team.person(), "main", "CREATE (:Account {k: 'a', admin: true})"));

        assertThat(shown(graph, graph.review(robin, own))).contains("joined", "admin: true");
    }
}
