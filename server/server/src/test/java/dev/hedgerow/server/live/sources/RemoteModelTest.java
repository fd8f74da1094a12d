package dev.hedgerow.server.live.sources;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.ClonePair.Kind;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * Makes the same random edits on a clone, which pushes and pulls, and on branches of one graph.
 * Their rows and conflicts must be equal, apart from assigned ids.
 */
@Timeout(900)
@SystemTier
final class RemoteModelTest {
    private static final String ROWS =
            "MATCH (a) OPTIONAL MATCH (a)-[r]->(b) RETURN a.k, a.text, a.name, a.n, type(r), r.w, b.k";

    private static final String MIGRATE = "migrate";

    private static final List<List<String>> EDITS =
            List.of(
                    List.of("MERGE (i:Item {k: #a}) SET i.n = #n"),
                    List.of("MATCH (i:Item {k: #a}) SET i.name = 'n#n'"),
                    List.of("MATCH (i:Item {k: #a}) SET i.n = null"),
                    List.of(
                            "MERGE (a:Item {k: #a}) MERGE (b:Item {k: #b}) MERGE (a)-[r:Next]->(b) SET r.w = #n"),
                    List.of(
                            "MATCH (i:Item {k: #a}) CREATE (n:Note {text: 't#n'})-[:About]->(i), (n)-[:About]->(i)"),
                    List.of(
                            "MATCH (n:Note)-[r:About]->(:Item {k: #a}) SET r.w = #n, n.text = 't#n'"),
                    List.of("MATCH ()-[r]->(:Item {k: #a}) DELETE r"),
                    List.of("MATCH (i:Item {k: #a}) DETACH DELETE i"),
                    List.of("MATCH (i:Item {k: #a}) DETACH DELETE i", "MERGE (i:Item {k: #a})"),
                    List.of(
                            "MATCH (i:Item {k: #a}) DETACH DELETE i",
                            "MERGE (i:Item {k: #a}) SET i.name = 'again'"),
                    List.of(
                            "MATCH (:Item {k: 1})-[r:Next]->(:Item {k: 2}) DELETE r",
                            "MATCH (a:Item {k: 1}), (b:Item {k: 2}) MERGE (a)-[:Next]->(b)"),
                    List.of(MIGRATE));

    @TempDir static Path folder;
    private static LiveServer origin;
    private static LiveServer local;

    @BeforeAll
    static void start() throws IOException {
        origin = new LiveServer(folder.resolve("origin"));
        local = ClonePair.reader(folder.resolve("local"), origin);
    }

    @AfterAll
    static void stop() {
        local.close();
        origin.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void clonesGiveTheRowsAndConflictsOfBranchesInOneGraph(Kind kind) {
        var history = new History(kind, new Random(Seeds.next()));
        for (int round = 0; round < Scale.of(60, 5); round++) {
            history.round(round);
        }
        assertThat(origin.get(history.pair.path("/branches")).body()).doesNotContain(".push-");
    }

    private static final class History {
        private final ClonePair pair;
        private final ClonePair model;
        private final Random random;
        private final Map<String, Map<String, Object>> users = new TreeMap<>();
        private final Map<String, String> migrations = new TreeMap<>();
        private final List<String> steps = new ArrayList<>();

        History(Kind kind, Random random) {
            this.random = random;
            pair = ClonePair.create(origin, local, kind);
            model = ClonePair.create(origin, origin, kind);
            ok(pair.cloneWith(Map.of()));
            Answer token =
                    origin.post(
                            "/v1/tokens",
                            Map.of("name", "mia", "right", "write", "branches", "mia/"));
            users.put("mia", Map.of("token", ok(token).text("token")));
            users.put("admin", Map.of());
        }

        void round(int round) {
            steps.clear();
            migrations.put(
                    round + 1 + "_double.cypher",
                    "MATCH (i:Item) SET i.n = (2 * coalesce(i.n, 1)) % 1009");
            var reviews = new TreeMap<String, String>();
            users.forEach((user, token) -> {
                String branch = user + "/r" + round;
                List.of(pair, model)
                        .forEach(each -> each.branch(branch, "CREATE (:Note {text: 'start'})"));
                work(branch, token).ifPresent(review -> reviews.put(branch, review));
            });
            for (int i = random.nextInt(3); i > 0; i--) {
                edit(origin, "main");
            }
            if (random.nextInt(5) == 0) {
                erase(1 + random.nextInt(4));
            }
            reviews.forEach(this::merge);
            reviews.keySet()
                    .forEach(branch ->
                            ok(local.delete(pair.path("/branches/" + branch.replace("/", "%2F")))));
            pair.pulled();
            assertSameRows(local, "main");
        }

        /** Edits a branch and pushes it twice. Returns its review, unless it must not merge. */
        private Optional<String> work(String branch, Map<String, Object> token) {
            if (random.nextBoolean()) {
                // The clone's own merge joins what both have created, and must find the same
                // conflicts.
                edit(local, branch);
                edit(origin, "main");
                pair.pulled();
                var merge = Map.of("from", "main", "into", branch);
                steps.add("merge main into " + branch);
                assertThat(conflicts(local, pair, merge))
                        .as("%s", steps)
                        .isEqualTo(conflicts(origin, model, merge));
                assertThat(local.post(pair.path("/merge"), merge).code())
                        .isEqualTo(origin.post(model.path("/merge"), merge).code());
            }
            String review = "";
            for (int push = 0; push < 2; push++) {
                edit(local, branch);
                edit(local, branch);
                steps.add("push " + branch);
                Answer pushed = pair.push(branch, token);
                if (pushed.code().equals("check_failed")) {
                    // The clone refuses early what the merge refuses in one graph.
                    assertThat(origin.post(model.path("/merge"), Map.of("from", branch)).body())
                            .as("%s", steps)
                            .contains("has missed newer rows of main");
                    return Optional.empty();
                }
                review = ok(pushed).text("review");
                assertSameRows(origin, branch);
            }
            return Optional.of(review);
        }

        private void edit(LiveServer server, String branch) {
            String a = "" + (1 + random.nextInt(4));
            String b = "" + (1 + random.nextInt(4));
            String n = "" + random.nextInt(1000);
            for (String edit : EDITS.get(random.nextInt(EDITS.size()))) {
                String cypher = edit.replace("#a", a).replace("#b", b).replace("#n", n);
                steps.add(branch + ": " + cypher);
                run(server, pair, branch, cypher);
                run(origin, model, branch, cypher);
            }
        }

        private void run(LiveServer server, ClonePair graph, String branch, String cypher) {
            if (cypher.equals(MIGRATE)) {
                done(
                        server,
                        server.post(
                                "/v1/schema/apply",
                                Map.of("graphs", graph.name(), "files", migrations, "on", branch)));
            } else {
                ok(server.cypher(server.token(), graph.name(), branch, cypher));
            }
        }

        private void erase(int k) {
            if (!model.rows("main", "MATCH (i:Item {k: %d}) RETURN 1".formatted(k)).equals("[]")) {
                steps.add("erase " + k);
                // later steps create the item again
                pair.erase(k, true);
                model.erase(k);
            }
        }

        private void merge(String branch, String review) {
            steps.add("merge " + branch);
            var merge = Map.of("from", branch);
            assertThat(conflicts(origin, pair, merge))
                    .as("%s", steps)
                    .isEqualTo(conflicts(origin, model, merge));
            ok(origin.post(pair.path("/reviews/%s/close".formatted(review)), Map.of()));
            var resolved = Map.of("from", branch, "take", random.nextBoolean() ? "ours" : "theirs");
            assertThat(origin.post(pair.path("/merge"), resolved).code())
                    .as("%s", steps)
                    .isEqualTo(origin.post(model.path("/merge"), resolved).code());
            assertSameRows(origin, "main");
        }

        private static List<String> conflicts(
                LiveServer server, ClonePair graph, Map<String, String> merge) {
            return ok(server.post(graph.path("/merge/dry-run"), merge))
                    .json()
                    .get("conflicts")
                    .valueStream()
                    .map(each ->
                            Stream.of("/type", "/kind", "/property")
                                            .map(each::at)
                                            .map(JsonNode::toString)
                                            .collect(Collectors.joining(" "))
                                    + (each.path("kind").asString().equals("property")
                                                    && !each.path("property")
                                                            .asString("")
                                                            .equals("execution")
                                            ? " %s %s %s"
                                                    .formatted(
                                                            each.at("/base/value"),
                                                            each.at("/ours/value"),
                                                            each.at("/theirs/value"))
                                            : ""))
                    .sorted()
                    .toList();
        }

        private void assertSameRows(LiveServer server, String branch) {
            assertThat(rows(server, pair, branch))
                    .as("%s", steps)
                    .isEqualTo(rows(origin, model, branch));
        }

        private static List<String> rows(LiveServer server, ClonePair graph, String at) {
            return ok(server.cypher(server.token(), graph.name(), at, ROWS))
                    .json()
                    .get("rows")
                    .valueStream()
                    .map(JsonNode::toString)
                    .sorted()
                    .toList();
        }
    }
}
