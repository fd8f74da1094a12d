package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * A to-one relationship merges like a property. Each town has one combination of changes, which
 * both sides also make to a real property: that is the oracle.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ToOneMergeTest {
    private static final String TYPED =
            """
            node Town { id: I64 @key  value: String?  code: I64? %s }
            node Region { name: String @key }
            node City { name: String @key }
            edge In: Town -> Region | City @card(0..1) { since: I64? }
            """;
    private static final String OPEN = "open\nnode Town { @card(In, 0..1) %s }";

    /** A target, and the property of the relationship. The empty text is no relationship. */
    private static final List<String> VALUES =
            List.of("", "west", "west1", "north", "north1", "bonn");

    private static final List<String> BASES = List.of("", "west");

    private LiveServer server;
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private LiveGraph create(boolean isOpen) {
        var graph = new LiveGraph(server, "g" + serial++);
        ok(
                server.post(
                        "/v1/graphs",
                        Map.of(
                                "name",
                                graph.name(),
                                "schema",
                                (isOpen ? OPEN : TYPED).formatted(""))));
        run(
                graph,
                "main",
                "CREATE (:Region {name: 'west'}), (:Region {name: 'north'}), (:City {name: 'bonn'})");
        return graph;
    }

    private void run(LiveGraph graph, String branch, String cypher) {
        ok(graph.run(server.token(), branch, cypher));
    }

    /** Gives the towns with these ids a value, and keeps a relationship whose target stays. */
    private void set(LiveGraph graph, String branch, IntStream towns, String value) {
        String match = "MATCH (t:Town) WHERE t.id IN %s ".formatted(towns.boxed().toList());
        String target = value.replace("1", "");
        run(
                graph,
                branch,
                match
                        + "SET t.value = '%s' WITH t MATCH (t)-[r:In]->(n) WHERE n.name <> '%s' DELETE r"
                                .formatted(value, target));
        if (!value.isEmpty()) {
            run(
                    graph,
                    branch,
                    match
                            + "MATCH (n:%s {name: '%s'}) WHERE NOT (t)-[:In]->(n) CREATE (t)-[:In]->(n)"
                                    .formatted(target.equals("bonn") ? "City" : "Region", target));
            run(
                    graph,
                    branch,
                    match
                            + "MATCH (t)-[r:In]->() SET r.since = "
                            + (value.endsWith("1") ? "1" : "null"));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void everyCombinationMergesLikeAProperty(boolean isOpen, boolean isLarge) {
        int size = VALUES.size();
        int towns = BASES.size() * size * size;
        LiveGraph graph = create(isOpen);
        run(
                graph,
                "main",
                "UNWIND range(0, %d) AS id CREATE (:Town {id: id})".formatted(towns - 1));
        for (int base = 0; base < BASES.size(); base++) {
            set(
                    graph,
                    "main",
                    IntStream.range(base * size * size, (base + 1) * size * size),
                    BASES.get(base));
        }
        graph.branch(server.token(), "dev");
        for (String value : VALUES) {
            set(
                    graph,
                    "main",
                    IntStream.range(0, towns).filter(id -> VALUES.get(id % size).equals(value)),
                    value);
            set(
                    graph,
                    "dev",
                    IntStream.range(0, towns)
                            .filter(id -> VALUES.get(id / size % size).equals(value)),
                    value);
        }
        if (isLarge) {
            // a new unique rule makes a merge read whole types
            String schema = isOpen ? OPEN.formatted("@unique(code)") : TYPED.formatted("@unique");
            done(
                    server,
                    graph.post(
                            server.token(),
                            "/schema/apply",
                            Map.of("on", "dev", "schema", schema)));
        }
        List<JsonNode> conflicts =
                ok(graph.post(server.token(), "/merge/dry-run", Map.of("from", "dev")))
                        .json()
                        .get("conflicts")
                        .valueStream()
                        .toList();

        // In a typed graph, both sides add the same row here, which merges property by property.
        List<Integer> sameRow = isOpen ? List.of() : List.of(8, 13, 22, 27, 58, 63);
        for (String side : List.of("ours", "theirs", "base")) {
            graph.branch(server.token(), side);
            var resolutions = conflicts.stream().map(each -> resolution(each, side)).toList();
            ok(
                    graph.post(
                            server.token(),
                            "/merge",
                            Map.of("from", "dev", "into", side, "resolutions", resolutions)));

            assertThat(
                            graph.column(
                                    side,
                                    """
                                    MATCH (t:Town) WHERE NOT t.id IN %s OPTIONAL MATCH (t)-[r:In]->(n)
                                    WITH t, coalesce(n.name, '') + coalesce(toString(r.since), '') AS found
                                    WHERE found <> t.value RETURN toString(t.id) + ': ' + found + ' for ' + t.value\
                                    """
                                            .formatted(sameRow)))
                    .as(side)
                    .isEmpty();
        }
    }

    private static Map<String, Object> resolution(JsonNode conflict, String side) {
        var resolution =
                new HashMap<String, Object>(Map.of("entity", conflict.get("entity"), "take", side));
        if (conflict.has("property")) {
            resolution.put("property", conflict.get("property"));
        }
        return resolution;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoMovesAreOneConflictThatNamesTheTargets(boolean isOpen) {
        LiveGraph graph = movedTwice(isOpen);

        JsonNode conflicts =
                ok(graph.post(server.token(), "/merge/dry-run", Map.of("from", "dev")))
                        .json()
                        .get("conflicts");

        assertThat(conflicts).hasSize(1);
        JsonNode conflict = conflicts.get(0);
        assertThat(conflict.get("kind").asString()).isEqualTo("to-one");
        assertThat(conflict.get("property").asString()).isEqualTo(":In");
        Map.of("base", "west", "ours", "north", "theirs", "bonn")
                .forEach((side, target) -> {
                    assertThat(conflict.get(side).get("text").asString())
                            .contains(target)
                            .isEqualTo(conflict.get(side).get("value").asString());
                    assertThat(conflict.get(side).has("commit")).as(side).isTrue();
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keptTargetDoesNotGetBackARelationshipThatWasMoved(boolean isOpen) {
        LiveGraph graph = create(isOpen);
        run(graph, "main", "MATCH (n:Region {name: 'west'}) CREATE (:Town {id: 1})-[:In]->(n)");
        graph.branch(
                server.token(),
                "dev",
                "MATCH (n:Region {name: 'west'}) DETACH DELETE n",
                "MATCH (t:Town), (n:City) CREATE (t)-[:In]->(n)");
        run(graph, "main", "MATCH (n:Region {name: 'west'}) CREATE (:Town {id: 2})-[:In]->(n)");

        ok(graph.post(server.token(), "/merge", Map.of("from", "dev", "take", "ours")));

        assertThat(graph.column("main", "MATCH (t:Town)-[:In]->(n) RETURN n.name ORDER BY t.id"))
                .containsExactly("bonn", "west");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void crissCrossMergesThatKeptBothMovesConflictAgain(boolean isOpen) {
        LiveGraph graph = movedTwice(isOpen);
        graph.branch(server.token(), "copy");
        ok(graph.post(server.token(), "/merge", Map.of("from", "dev", "take", "ours")));
        ok(
                graph.post(
                        server.token(),
                        "/merge",
                        Map.of("from", "copy", "into", "dev", "take", "ours")));

        assertThat(graph.post(server.token(), "/merge", Map.of("from", "dev")).code())
                .isEqualTo("merge_conflict");
        ok(graph.post(server.token(), "/merge", Map.of("from", "dev", "take", "theirs")));
        assertThat(graph.column("main", "MATCH (:Town)-[:In]->(n) RETURN n.name"))
                .containsExactly("bonn");
    }

    @Test
    void leavingOutAMoveAwayFromAKeptTargetAlsoKeepsTheOldRelationship() {
        LiveGraph graph = create(true);
        run(graph, "main", "MATCH (n:Region {name: 'west'}) CREATE (:Town {id: 1})-[:In]->(n)");
        graph.branch(
                server.token(),
                "dev",
                "MATCH (n:Region {name: 'west'}) DETACH DELETE n",
                "MATCH (t:Town), (n:City) CREATE (t)-[:In]->(n)");
        run(graph, "main", "MATCH (n:Region {name: 'west'}) SET n.size = 1");

        JsonNode answer = ok(leaveOutInserts(resolvedReview(graph, "ours"))).json();

        assertThat(answer.get("dependents").asInt()).isEqualTo(1);
    }

    /** Opens a review of dev, resolves its only conflict, and returns its path. */
    private String resolvedReview(LiveGraph graph, String side) {
        String review = graph.path() + "/reviews/" + graph.review(server.token(), "dev").text("id");
        JsonNode conflict = server.get(review + "/conflicts").json().at("/conflicts/0/conflict");
        var decision =
                Map.of(
                        "conflict",
                        conflict.get("id"),
                        "digest",
                        conflict.get("digest"),
                        "take",
                        side);
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        review + "/resolutions",
                        Map.of("resolutions", List.of(decision))));
        return review;
    }

    private LiveServer.Answer leaveOutInserts(String review) {
        List<JsonNode> added =
                server.get(review + "/changes")
                        .json()
                        .get("changes")
                        .valueStream()
                        .filter(row -> row.get("op").asString().equals("insert"))
                        .map(row -> row.at("/view/id"))
                        .toList();

        return server.post(
                review + "/leave-out",
                Map.of(
                        "ids",
                        added,
                        "splitMoves",
                        true,
                        "ifFrom",
                        server.get(review).json().at("/effect/fromCommit")));
    }

    /** The town moves to Bonn on the branch dev, and to the north on main. */
    private LiveGraph movedTwice(boolean isOpen) {
        LiveGraph graph = create(isOpen);
        run(graph, "main", "MATCH (n:Region {name: 'west'}) CREATE (:Town {id: 1})-[:In]->(n)");
        String move = "MATCH (t:Town)-[r:In]->(), (n:%s) DELETE r CREATE (t)-[:In]->(n)";
        graph.branch(server.token(), "dev", move.formatted("City"));
        run(graph, "main", move.formatted("Region {name: 'north'}"));
        return graph;
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void moveToADeletedTargetBringsItBack(boolean isOpen, boolean isLarge) {
        LiveGraph graph = movedTwice(isOpen);
        run(graph, "main", "MATCH (n:City) DELETE n");
        if (isLarge) {
            String schema = isOpen ? OPEN.formatted("@unique(code)") : TYPED.formatted("@unique");
            done(
                    server,
                    graph.post(
                            server.token(),
                            "/schema/apply",
                            Map.of("on", "dev", "schema", schema)));
        }

        ok(graph.post(server.token(), "/merge", Map.of("from", "dev", "take", "theirs")));

        assertThat(
                        ok(graph.post(
                                        server.token(),
                                        "/query",
                                        Map.of(
                                                "cypher",
                                                "MATCH (:Town)-[:In]->(c:City) RETURN count(c)")))
                                .json()
                                .at("/rows/0/0")
                                .asInt())
                .isEqualTo(1);
    }

    @Test
    void leavingOutAMoveThatWonItsConflictSuggestsOurs() {
        LiveGraph graph = movedTwice(false);
        String review = resolvedReview(graph, "theirs");

        assertThat(leaveOutInserts(review).body())
                .contains("new conflict", "resolve their conflict with 'ours'");
    }
}
