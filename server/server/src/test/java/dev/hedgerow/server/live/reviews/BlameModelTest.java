package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.uploads.GitMerge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Mirrors random reviews in a git repository with one file per value, and compares blame with
 * {@code git blame}.
 */
@Timeout(300)
final class BlameModelTest {
    private static final String SCHEMA =
            "node P { k: String @key  a: I64  b: I64 }\nedge R: P -> P { a: I64  b: I64 }";
    private static final String MATCH = "MATCH (n:P)-[r:R]->(m:P) ";
    private static final List<String> CELLS = List.of("n.a", "n.b", "r.a", "r.b", "m.a", "m.b");
    private static final List<String> PEOPLE = List.of("ann", "bob", "mia", "noor");

    @TempDir private Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private final Map<String, String> tokens = new HashMap<>();

    /** By value, each of which is written once, the review that merged it into main. */
    private final Map<String, String> reviews = new HashMap<>();

    private LiveServer server;
    private LiveGraph graph;
    private boolean isOpen;
    private int serial;

    @BeforeEach
    void start() throws IOException {
        server = LiveServer.withBulkPaths(folder, List.of());
        graph = new LiveGraph(server, "g");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void create(boolean open) throws Exception {
        isOpen = open;
        var team = Team.ofTokens(server);
        graph = team.graph("g", open ? "" : SCHEMA);
        PEOPLE.forEach(
                name -> tokens.put(name, team.token(Map.of("name", name, "right", "write"))));
        git("", "init", "--bare", "-q");
        ok(
                graph.run(
                        token("ann"),
                        "main",
                        "CREATE (:P {k: 'firstkey', a: -1, b: -2})-[:R {a: -3, b: -4}]->(:P {k: 'second', a: -5, b: -6})"));
        mirror("main", "ann", "");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blameAgreesWithGit(boolean open) throws Exception {
        create(open);
        for (int round = 0; round < Scale.of(24, 6); round++) {
            review(round);
            check("main");
        }
        stop();
        start();
        check("main");
    }

    @Test
    void erasureRemovesTheKeyOfAResolvedConflictFromTheLog() throws Exception {
        create(false);
        fork("work", "main");
        for (String branch : List.of("main", "work")) {
            write(branch, "n.a");
            write(branch, "m.a");
        }
        merge("work", "main", true);
        String typist = blame("main", "m.a").get("author").asString();

        server.ended(
                ok(graph.post(
                                server.token(),
                                "/erase",
                                Map.of("type", "P", "key", List.of("firstkey"))))
                        .text("id"));

        assertThat(FileSearch.filesWith(server.data(), "firstkey")).isEmpty();
        assertThat(get("/blame?type=P&key=second").at("/values/2/author").asString())
                .isEqualTo(typist);
    }

    /** The names of the branches are used again in each round. */
    private void review(int round) throws Exception {
        fork("work", "main");
        write("work", oneOf(CELLS));
        if (round % 2 == 0) {
            leaveOut();
        }
        fork("inner", "work");
        String disputed = CELLS.get(round % CELLS.size());
        for (String branch : List.of("main", "work", "inner")) {
            write(branch, disputed);
            write(branch, oneOf(CELLS));
        }
        merge("inner", "work", random.nextBoolean());
        merge("work", "main", round % 3 != 1);
    }

    private void leaveOut() throws Exception {
        String review = "/reviews/" + graph.review(token("ann"), "work").text("id");
        String row = get(review + "/changes").at("/changes/0/view/id").asString();
        ok(
                graph.post(
                        server.token(),
                        review + "/leave-out",
                        Map.of("ids", List.of(row), "ifFrom", head("work"))));
        mirror("work", "admin", "from refs/heads/work^0\nmerge refs/heads/main^0\n");
        check("work");
    }

    /** One person opens the review, one resolves its conflicts, and the administrator merges. */
    private void merge(String from, String into, boolean typesValues) throws Exception {
        String id =
                ok(graph.post(token("ann"), "/reviews", Map.of("from", from, "into", into)))
                        .text("id");
        String review = "/reviews/" + id;
        String resolver = oneOf(PEOPLE);
        var resolutions = new ArrayList<Map<String, Object>>();
        for (JsonNode conflict : get(review + "/conflicts").get("conflicts")) {
            var resolution =
                    new HashMap<String, Object>(
                            typesValues
                                    ? Map.of("value", serial++)
                                    : Map.of("take", oneOf(List.of("ours", "theirs"))));
            resolution.put("conflict", conflict.findValue("id"));
            resolution.put("digest", conflict.findValue("digest"));
            resolutions.add(resolution);
        }
        ok(
                server.ask(
                        token(resolver),
                        "PUT",
                        graph.path() + review + "/resolutions",
                        Map.of("resolutions", resolutions)));
        JsonNode effect = get(review).get("effect");
        List<String> before = values(into);
        ok(
                graph.post(
                        server.token(),
                        review + "/merge",
                        Map.of("ifFrom", head(from), "ifResolutions", effect.get("resolutions"))));
        values(into).stream()
                .filter(value -> !before.contains(value))
                .forEach(value -> reviews.put(value, id));
        mirror(
                into,
                resolver,
                "from refs/heads/%s^0\nmerge refs/heads/%s^0\n".formatted(into, from));
        ok(graph.delete(server.token(), from));
    }

    private void fork(String name, String from) throws Exception {
        ok(graph.post(token("ann"), "/branches", Map.of("name", name, "from", from)));
        git("", "branch", "-f", name, from);
    }

    private void write(String branch, String cell) throws Exception {
        String author = oneOf(PEOPLE);
        ok(graph.run(token(author), branch, MATCH + "SET %s = %d".formatted(cell, serial++)));
        mirror(branch, author, "from refs/heads/%s^0\n".formatted(branch));
    }

    /** The message of the git commit is the id of ours. */
    private void mirror(String branch, String author, String parents) throws Exception {
        var stream =
                new StringBuilder(
                        "commit refs/heads/%s\ncommitter %s <t@example.com> %d +0000\ndata <<END\n%s\nEND\n%s"
                                .formatted(branch, author, serial++, head(branch), parents));
        List<String> values = values(branch);
        for (int i = 0; i < CELLS.size(); i++) {
            stream.append(
                    "M 644 inline %s\ndata <<END\n%s\nEND\n"
                            .formatted(CELLS.get(i), values.get(i)));
        }
        git(stream.toString(), "fast-import", "--quiet");
    }

    private void check(String branch) throws Exception {
        for (String cell : CELLS) {
            JsonNode origin = blame(branch, cell);
            String author = origin.path("author").asString("");
            String commit = origin.path("commit").asString("");
            String value = origin.get("text").asString();
            String review = reviews.getOrDefault(value, "none");
            String context = "seed %d, %s on %s".formatted(seed, cell, branch);
            assertThat(git("", "blame", "--porcelain", branch, "--", cell))
                    .as(context)
                    .contains("author " + author, "summary " + commit, "\t" + value);
            assertThat(origin.path("review").asString("none")).as(context).isEqualTo(review);
            String history =
                    "CALL hedgerow.history(%s) YIELD blame WITH blame.%s AS b WHERE b IS NOT NULL RETURN b.author + b.commit + coalesce(b.review, 'none') LIMIT 1"
                            .formatted(cell.charAt(0), cell.charAt(2));
            assertThat(graph.column(branch, MATCH + history))
                    .as(context)
                    .containsExactly(author + commit + review);
        }
    }

    private JsonNode blame(String branch, String cell) {
        List<String> keys =
                graph.column(
                        branch,
                        MATCH + "UNWIND [n, m] AS x RETURN " + (isOpen ? "elementId(x)" : "x.k"));
        String entity =
                switch (cell.charAt(0)) {
                    case 'n' -> "type=P&key=" + keys.getFirst();
                    case 'm' -> "type=P&key=" + keys.getLast();
                    default -> "type=R&from=" + keys.getFirst() + "&to=" + keys.getLast();
                };
        return get("/blame?at=" + branch + "&" + entity)
                .get("values")
                .valueStream()
                .filter(each -> each.get("name").asString().equals(cell.substring(2)))
                .findFirst()
                .orElseThrow();
    }

    private List<String> values(String branch) {
        return graph.column(branch, MATCH + "UNWIND " + CELLS + " AS value RETURN value");
    }

    private String head(String branch) {
        return get("/branches/" + branch).get("commit").asString();
    }

    private JsonNode get(String path) {
        return ok(server.get(graph.path() + path)).json();
    }

    private String token(String name) {
        return Objects.requireNonNull(tokens.get(name));
    }

    private String oneOf(List<String> all) {
        return all.get(random.nextInt(all.size()));
    }

    private List<String> git(String input, String... arguments) throws Exception {
        return GitMerge.git(Files.createDirectories(folder.resolve("git")), input, arguments);
    }
}
