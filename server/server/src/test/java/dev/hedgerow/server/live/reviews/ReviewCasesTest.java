package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * Enumerates small reviews: a change of the target, a change of the source, a resolution of their
 * conflicts, and a row that is left out. Random reviews miss the rare combinations.
 *
 * <p>Each case has its own two nodes, {@code a} and {@code b}, with a relationship from {@code a}
 * to {@code b} and a loop at {@code b}. The oracle is the difference between the commits of the
 * target before and after the merge, which shares no code with the preview.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReviewCasesTest {
    private static final String SCHEMA =
            "node P { name: String @key  v: I64? }\nedge R: P -> P { v: I64? }";
    private static final String A = "MATCH (a:P {name: 'a#'}) ";
    private static final String B = "MATCH (b:P {name: 'b#'}) ";

    enum Kind {
        TYPED,
        OPEN,
        STANDING
    }

    /** In a statement, {@code #} is the number of the case, and {@code ?} that of the side. */
    enum Edit {
        SET_A(A + "SET a.v = ?"),
        SET_B(B + "SET b.v = ?"),
        DELETE_A(A + "DETACH DELETE a"),
        DELETE_B(B + "DETACH DELETE b"),
        SET_R(A + "MATCH (a)-[r:R]->() SET r.v = ?"),
        DELETE_R(A + "MATCH (a)-[r:R]->() DELETE r"),
        ADD_R(A + B + "MERGE (b)-[:R]->(a)"),
        MOVE_R(A + "MATCH (a)-[r:R]->() DELETE r MERGE (c:P {name: 'c#'}) MERGE (a)-[:R]->(c)"),
        RECREATE_B(B + "DETACH DELETE b", "MERGE (b:P {name: 'b#'}) SET b.v = ?");

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<String> statements;

        Edit(String... statements) {
            this.statements = List.of(statements);
        }
    }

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

    @SystemTier
    @ParameterizedTest
    @EnumSource
    void mergeIsTheReviewWithoutTheRowsThatWereLeftOut(Kind kind) {
        enumerate(kind, Stream.of(Edit.values()).map(List::of).toList());
    }

    @LongTier
    @ParameterizedTest
    @EnumSource
    void thatHoldsForTwoChangesOfTheSource(Kind kind) {
        List<Edit> all = List.of(Edit.values());
        enumerate(
                kind,
                all.stream()
                        .flatMap(first ->
                                all.stream()
                                        .filter(second -> first.compareTo(second) < 0)
                                        .map(second -> List.of(first, second)))
                        .toList());
    }

    @ParameterizedTest
    @EnumSource
    void relationshipOfARestoredNodeIsLeftOutWithThatNode(Kind kind) {
        var review = new Case(create(kind), kind, Edit.DELETE_A, List.of(Edit.SET_A), "theirs");

        assertThat(review.leaveOut(review.idOf("-R->"))).isTrue();
        review.merge();

        assertThat(review.graph.column("main", "MATCH (n:P) RETURN n.name"))
                .containsExactly("b" + review.number);
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void newRelationshipOfARestoredNodeDependsOnThatNode(Kind kind) {
        var review =
                new Case(
                        create(kind),
                        kind,
                        Edit.DELETE_A,
                        List.of(Edit.SET_A, Edit.ADD_R),
                        "theirs");

        assertThat(review.leaveOut(review.idOf("insert node"))).isTrue();

        assertThat(review.rows).isEmpty();
    }

    @Test
    void conflictThatAResolutionBringsUpCanBeResolved() {
        LiveGraph graph = create(Kind.OPEN);
        var review = new Case(graph, Kind.OPEN, Edit.RECREATE_B, List.of(Edit.SET_R), "theirs");
        JsonNode conflicts = review.get(review.path + "/conflicts").get("conflicts");
        assertThat(conflicts.findValuesAsString("kind"))
                .containsExactlyInAnyOrder("id-collision", "deleted-and-changed");

        var resolutions =
                conflicts
                        .valueStream()
                        .map(each ->
                                Map.of("entity", each.at("/conflict/entity"), "take", "theirs"))
                        .toList();
        ok(review.post(review.path + "/close", Map.of()));
        ok(
                review.post(
                        "/merge",
                        Map.of(
                                "from",
                                "c" + review.number,
                                "into",
                                "main",
                                "resolutions",
                                resolutions)));

        assertThat(graph.column("main", "MATCH ()-[r]->() WHERE r.v = 2 RETURN type(r)"))
                .containsExactly("R");
    }

    private LiveGraph create(Kind kind) {
        var graph = new LiveGraph(server, "g" + serial++);
        ok(
                server.post(
                        "/v1/graphs",
                        kind == Kind.TYPED
                                ? Map.of("name", graph.name(), "schema", SCHEMA)
                                : Map.of("name", graph.name())));
        if (kind == Kind.STANDING) {
            ok(server.ask(server.token(), "PUT", graph.path() + "/memory", null));
        }
        return graph;
    }

    private void enumerate(Kind kind, List<List<Edit>> sources) {
        var failures = new ArrayList<String>();
        int accepted = 0;
        var refused = new ArrayList<String>();
        for (List<Edit> theirs : sources) {
            LiveGraph graph = create(kind);
            for (Edit ours : Edit.values()) {
                for (String side : List.of("ours", "theirs")) {
                    var whole = new Case(graph, kind, ours, theirs, side);

                    whole.check(failures, whole::merge);
                    for (int row = 0; row < whole.rows.size(); row++) {
                        var part = new Case(graph, kind, ours, theirs, side);
                        String id = List.copyOf(part.rows.keySet()).get(row);
                        part.check(
                                failures,
                                () -> {
                                    if (!part.leaveOut(id)) {
                                        refused.add(part.toString());
                                    }
                                    part.merge();
                                });
                        accepted++;
                    }
                    if (!whole.hadConflicts) {
                        break;
                    }
                }
            }
        }
        System.out.printf(
                "%s: %d leave-outs, of which these were refused:%n%s%n",
                kind, accepted, String.join("\n", refused));
        assertThat(failures).isEmpty();
        assertThat(refused).as("refusing is safe, but must be rare").hasSizeLessThan(accepted / 10);
    }

    /** An open review, whose conflicts are resolved. */
    private final class Case {
        private final int number = serial++;
        private final LiveGraph graph;
        private final Kind kind;
        private final String path;
        private final String token;
        private final List<String> story = new ArrayList<>();
        private boolean hadConflicts;

        /** By id, the text of each row that the review shows. */
        private Map<String, String> rows;

        Case(LiveGraph graph, Kind kind, Edit ours, List<Edit> theirs, String side) {
            this.graph = graph;
            this.kind = kind;
            story.add("%s: ours %s, theirs %s, take %s".formatted(kind, ours, theirs, side));
            run(
                    server.token(),
                    "main",
                    "MERGE (a:P {name: 'a#'}) MERGE (b:P {name: 'b#'}) MERGE (a)-[:R]->(b) MERGE (b)-[:R]->(b)",
                    0);
            boolean isStanding = kind == Kind.STANDING;
            String name = "c" + number;
            token =
                    isStanding
                            ? ok(server.post(
                                            "/v1/tokens",
                                            Map.of(
                                                    "name",
                                                    name,
                                                    "right",
                                                    "write",
                                                    "branches",
                                                    "agent/")))
                                    .text("token")
                            : server.token();
            String branch = isStanding ? standingBranch() : graph.branch(token, name);
            theirs.forEach(edit -> edit.statements.forEach(each -> run(token, branch, each, 2)));
            path =
                    "/reviews/"
                            + (isStanding
                                    ? ok(graph.post(token, "/memory/propose", Map.of()))
                                            .text("review")
                                    : graph.review(token, branch).text("id"));
            ours.statements.forEach(each -> run(server.token(), "main", each, 1));
            resolve(side);
            rows = shown();
        }

        /** The first fact of an agent creates its branch. It is merged at once. */
        private String standingBranch() {
            String review =
                    "/reviews/"
                            + ok(graph.post(
                                            token,
                                            "/memory/remember",
                                            Map.of(
                                                    "facts",
                                                    List.of(Map.of("text", "case " + number)))))
                                    .json()
                                    .at("/proposal/review")
                                    .asString();
            String branch = get(review).get("from").asString();
            ok(post(review + "/merge", Map.of()));
            ok(graph.post(token, "/memory/recall", Map.of()));
            return branch;
        }

        private void run(String as, String branch, String statement, int side) {
            ok(graph.run(as, branch, statement.replace("#", "" + number).replace("?", "" + side)));
        }

        private JsonNode get(String below) {
            return ok(server.get(graph.path() + below)).json();
        }

        private Answer post(String below, Map<String, ?> body) {
            return graph.post(server.token(), below, body);
        }

        /** A decision can bring up another conflict. */
        private void resolve(String side) {
            for (int round = 0;
                    round < 3 && get(path).at("/effect/openConflicts").asInt() > 0;
                    round++) {
                hadConflicts = true;

                var decisions =
                        get(path + "/conflicts")
                                .get("conflicts")
                                .valueStream()
                                .map(each ->
                                        Map.of(
                                                "conflict",
                                                each.at("/conflict/id"),
                                                "digest",
                                                each.at("/conflict/digest"),
                                                "take",
                                                side))
                                .toList();
                ok(
                        server.ask(
                                server.token(),
                                "PUT",
                                graph.path() + path + "/resolutions",
                                Map.of("resolutions", decisions)));
            }
        }

        private Map<String, String> shown() {
            return texts(get(path + "/changes"));
        }

        /** A join lists a node that stays as it is, which no difference between commits has. */
        private static Map<String, String> texts(JsonNode page) {
            var texts = new LinkedHashMap<String, String>();
            page.get("changes")
                    .valueStream()
                    .filter(row -> !row.path("before").equals(row.path("data")))
                    .forEach(row ->
                            texts.put(
                                    row.at("/view/id").asString(),
                                    "%s %s %s to %s"
                                            .formatted(
                                                    row.get("op").asString(),
                                                    row.has("edge") ? "-R->" : "node",
                                                    row.path("before"),
                                                    row.path("data"))));
            return texts;
        }

        /** The first row whose text has this part. */
        String idOf(String part) {
            return rows.keySet().stream()
                    .filter(id -> rows.getOrDefault(id, "").contains(part))
                    .findFirst()
                    .orElseThrow();
        }

        /** Returns false if the server refuses, which must change nothing. */
        boolean leaveOut(String id) {
            story.add("leave out " + rows.get(id) + " of " + rows.values());
            var request =
                    new HashMap<String, Object>(
                            Map.of(
                                    "ids",
                                    List.of(id),
                                    "ifFrom",
                                    get(path).at("/effect/fromCommit"),
                                    "splitMoves",
                                    true));
            Answer answer = post(path + "/leave-out", request);
            boolean hasDependents = answer.status() == 200 && !answer.json().has("commit");
            if (hasDependents) {
                assertThat(shown()).as("before the confirmation").isEqualTo(rows);
                request.put("withDependents", true);
                answer = post(path + "/leave-out", request);
            }
            story.add(answer.body());
            Map<String, String> before = rows;
            rows = shown();
            if (answer.status() != 200) {
                assertThat(answer.code()).isEqualTo("wrong_state");
                assertThat(rows).as("after a refusal").isEqualTo(before);
                return false;
            }
            assertThat(rows).as("the row is gone").doesNotContainKey(id);
            assertThat(before.entrySet()).as("nothing is added").containsAll(rows.entrySet());
            var removed = new HashSet<>(before.keySet());
            removed.removeAll(rows.keySet());
            removed.remove(id);
            answer.json().get("changes").forEach(row -> removed.remove(row.get("id").asString()));
            // the relationships that leave the node of a standing branch are part of it
            removed.removeIf(each ->
                    kind == Kind.STANDING
                            && before.getOrDefault(id, "").contains("node")
                            && before.getOrDefault(each, "").contains("-R->"));
            assertThat(removed).as("removed, but not confirmed").isEmpty();
            return true;
        }

        void merge() {
            JsonNode effect = get(path).get("effect");
            assertThat(effect.get("openConflicts").asInt()).as("conflicts").isZero();
            String before = effect.get("intoCommit").asString();
            Answer answer =
                    post(
                            path + "/merge",
                            Map.of(
                                    "ifFrom",
                                    effect.get("fromCommit"),
                                    "ifResolutions",
                                    effect.get("resolutions")));
            if (!effect.path("violations").isEmpty()) {
                // such as a relationship whose end is gone, if 'theirs' insists on it
                assertThat(answer.code()).isEqualTo("rows_invalid");
                return;
            }
            ok(answer);
            assertThat(texts(get("/diff?from=%s&to=main".formatted(before))))
                    .as("merged")
                    .isEqualTo(rows);
            if (kind == Kind.STANDING) {
                assertThat(ok(graph.post(token, "/memory/recall", Map.of())).json().get("warnings"))
                        .as("the branch follows main")
                        .isEmpty();
            }
        }

        void check(List<String> failures, Runnable step) {
            try {
                step.run();
            } catch (AssertionError e) {
                failures.add(this + "\n" + e.getMessage());
            }
        }

        @Override
        public String toString() {
            return String.join("; ", story);
        }
    }
}
