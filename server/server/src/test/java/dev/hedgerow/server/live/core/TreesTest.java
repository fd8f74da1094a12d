package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Trees of branches: their layout, and their deletion in any order or as a whole. */
@Timeout(300)
@SystemTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TreesTest {
    private LiveServer server;
    private String admin = "";
    private String robin = "";
    private String wren = "";
    private String name = "";
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        admin = server.token();
        robin = token("robin", "agent/");
        wren = token("wren", "agent/");
    }

    private String token(String actor, String branches) {
        var body = Map.of("name", actor, "right", "write", "branches", branches);
        return ok(server.post("/v1/tokens", body)).text("token");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void create() {
        name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        ok(server.post("/v1/graphs", Map.of("name", name)));
    }

    private Answer post(String token, String path, Map<String, ?> body) {
        return server.ask(token, "POST", graph + path, body);
    }

    /** Each branch is a fork of the one before it, and has a node with its name. */
    private void line(String token, String... branches) {
        for (int i = 1; i < branches.length; i++) {
            ok(post(token, "/branches", Map.of("name", branches[i], "from", branches[i - 1])));
            write(token, branches[i]);
        }
    }

    private void write(String token, String branch) {
        ok(server.cypher(token, name, branch, "CREATE (:N {on: '%s'})".formatted(branch)));
    }

    private List<String> nodes(String branch) {
        return ok(server.cypher(admin, name, branch, "MATCH (n) RETURN n.on ORDER BY n.on"))
                .json()
                .get("rows")
                .valueStream()
                .map(row -> row.get(0).asString())
                .toList();
    }

    private String path(String branch) {
        return graph + "/branches/" + branch.replace("/", "%2F");
    }

    private Answer deleteTree(String token, String branch) {
        return server.ask(token, "DELETE", path(branch) + "/tree", null);
    }

    private List<JsonNode> tree() {
        return ok(server.get(path("main") + "/tree")).json().get("branches").valueStream().toList();
    }

    private Map<String, String> parents() {
        var parents = new TreeMap<String, String>();
        tree().stream()
                .skip(1)
                .forEach(each ->
                        parents.put(each.get("name").asString(), each.get("parent").asString()));
        return parents;
    }

    private Graph open() {
        return server.runtime().core().graphs().find("default", name).orElseThrow();
    }

    /** Creates b0 below main, and then b1 and so on. */
    private void grow(int count, IntFunction<Integer> parent) {
        Graph open = open();
        for (int i = 0; i < count; i++) {
            var from = new ViewAddress.Head(i == 0 ? "main" : "b" + parent.apply(i));
            var _ = open.createBranch(CreateBranch.of("b" + i, "ann").from(from));
        }
    }

    @Test
    void deepTreeIsListedDepthFirstWithASmallIndent() {
        int count = Scale.of(2_000, 200);
        // a line of the even branches, each with a leaf
        grow(count, i -> i % 2 == 0 ? i - 2 : i - 1);

        List<JsonNode> tree = tree();

        assertThat(tree).hasSize(count + 1);
        assertThat(tree.getFirst().get("descendants").asInt()).isEqualTo(count);
        var last = new TreeMap<Integer, String>();
        for (JsonNode entry : tree) {
            int depth = entry.get("depth").asInt();
            assertThat(entry.path("parent").asString(""))
                    .isEqualTo(last.getOrDefault(depth - 1, ""));
            assertThat(entry.get("indent").asInt()).isLessThanOrEqualTo(5);
            last.put(depth, entry.get("name").asString());
        }
        assertThat(last.lastKey()).isGreaterThanOrEqualTo(count / 2);
    }

    @Test
    void eventsNameABranchBeyondTheFirstThousand() throws IOException, InterruptedException {
        grow(1_000, _ -> 0);
        var request =
                HttpRequest.newBuilder(server.url("/v1/events?graph=" + name))
                        .header("Authorization", "Bearer " + admin)
                        .build();
        try (var http = HttpClient.newHttpClient();
                var body = http.send(request, BodyHandlers.ofInputStream()).body()) {
            var lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            while (!lines.readLine().startsWith("id: ")) {}

            write(admin, "main");
            write(admin, "b0");

            assertThat(lines.lines().filter(line -> line.contains("\"branch\":")).limit(2))
                    .anyMatch(line -> line.contains("\"branch\":\"main\""));
        }
    }

    /** The stream reads the head of main last, so many branches let a commit get ahead of it. */
    @Test
    void eventsNameACommitRightAfterTheResponseHasBegun() throws IOException, InterruptedException {
        grow(1_000, _ -> 0);
        write(admin, "main");
        var request =
                HttpRequest.newBuilder(server.url("/v1/events?graph=" + name))
                        .header("Authorization", "Bearer " + admin)
                        .build();
        try (var http = HttpClient.newHttpClient();
                var body = http.send(request, BodyHandlers.ofInputStream()).body()) {
            write(admin, "main");

            var lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            while (!lines.readLine().startsWith("id: ")) {}
            write(admin, "b0");
            var events = new ArrayList<String>();
            lines.lines().takeWhile(line -> !line.contains("\"b0\"")).forEach(events::add);
            lines.lines().takeWhile(line -> !line.startsWith("id: ")).forEach(events::add);
            assertThat(events).anyMatch(line -> line.contains("\"branch\":\"main\""));
        }
    }

    @Test
    void reviewIntoADeletedBranchIsClosedAndTheWorkOfItsForksGoesOn() {
        line(admin, "main", "a", "b", "c");
        ok(post(admin, "/release", Map.of("action", "promote", "branch", "c")));
        write(admin, "c");
        String into =
                "/reviews/"
                        + ok(post(admin, "/reviews", Map.of("from", "b", "into", "a"))).text("id");
        String below =
                "/reviews/"
                        + ok(post(admin, "/reviews", Map.of("from", "c", "into", "b"))).text("id");
        String tx =
                "/transactions/" + ok(post(admin, "/transactions", Map.of("at", "b"))).text("id");
        ok(
                post(
                        admin,
                        tx + "/statements",
                        Map.of("number", 1, "cypher", "CREATE (:N {on: 'tx'})")));

        ok(server.delete(path("a")));
        done(server, post(admin, "/compact", Map.of()));

        assertThat(parents()).isEqualTo(Map.of("b", "main", "c", "b"));
        Answer closed = ok(server.get(graph + into));
        assertThat(List.of(closed.text("state"), closed.text("into")))
                .containsExactly("closed", "a");
        assertThat(nodes("c")).as("the release").containsExactly("a", "b", "c");
        ok(server.ask(admin, "POST", graph + tx + "/commit", null));
        ok(post(admin, below + "/merge", Map.of()));
        assertThat(nodes("b")).containsExactly("a", "b", "c", "c", "tx");
        assertThat(ok(server.get(path("b"))).json().get("ahead").asInt()).isEqualTo(4);
    }

    @Test
    void loadIntoAForkOutlastsTheDeletionOfItsParent() {
        String towns = "/v1/graphs/" + name + "-towns";
        server.towns(name + "-towns");
        ok(server.post(towns + "/branches", Map.of("name", "a")));
        ok(server.post(towns + "/branches", Map.of("name", "b", "from", "a")));
        String row = "{\"type\": \"Town\", \"data\": {\"code\": \"late\"}}";

        ok(
                server.askLate(
                        admin,
                        "POST",
                        towns + "/load?on=b",
                        row,
                        () -> ok(server.delete(towns + "/branches/a"))));

        ok(server.get(towns + "/nodes/Town/late?at=b"));
    }

    @Test
    void forkPointIsACommitAndARepeatedCreationFindsItsBranch() {
        line(admin, "main", "a");
        String head = ok(server.get(path("a"))).text("commit");
        write(admin, "main");
        String create = "CALL hedgerow.branch.create('b', {from: 'a'}) YIELD created";
        ok(server.cypher(admin, name, "main", create));

        assertThat(
                        ok(server.cypher(admin, name, "main", create))
                                .json()
                                .at("/rows/0/0")
                                .asBoolean())
                .isFalse();
        write(admin, "b");
        assertThat(ok(server.get(path("b"))).text("forkedAt")).isEqualTo(head);
    }

    @Test
    void historyOfAMergedLineSaysWhoChangedWhichProperty() {
        write(admin, "main");
        line(robin, "main", "agent/a");
        ok(server.cypher(robin, name, "agent/a", "MATCH (n {on: 'main'}) SET n.score = 6"));
        line(admin, "agent/a", "b");
        ok(server.cypher(admin, name, "b", "MATCH (n {on: 'main'}) SET n.text = 'x'"));
        ok(server.ask(robin, "DELETE", path("agent/a"), null));
        ok(server.cypher(admin, name, "main", "CALL hedgerow.merge('b')"));

        String authors =
                "MATCH (n {on: 'main'}) CALL hedgerow.history(n) YIELD merged UNWIND merged AS m RETURN m.actor, m.changed";
        assertThat(ok(server.cypher(admin, name, "main", authors)).json().get("rows"))
                .hasToString("[[\"admin\",[\"text\"]],[\"robin\",[\"score\"]]]");
    }

    @Test
    void reviewOfALongLineCountsAllBranchesThatItBrings() {
        line(
                admin,
                IntStream.rangeClosed(0, 103)
                        .mapToObj(i -> i == 0 ? "main" : "b" + i)
                        .toArray(String[]::new));

        JsonNode effect = ok(post(admin, "/reviews", Map.of("from", "b103"))).json().get("effect");

        assertThat(effect.get("otherBranches")).hasSize(100);
        assertThat(effect.get("otherBranchCount").asInt()).isEqualTo(102);
    }

    @Test
    void deletingAForkThatUndoesPendingWorkLiftsNoGuard() {
        line(robin, "main", "agent/work");
        line(wren, "agent/work", "agent/x");
        ok(server.cypher(wren, name, "agent/x", "MATCH (n {on: 'agent/work'}) DELETE n"));
        line(robin, "agent/x", "agent/z");
        ok(server.ask(wren, "DELETE", path("agent/x"), null));

        Answer merge = server.cypher(admin, name, "main", "CALL hedgerow.merge('agent/z')");

        assertThat(merge.body()).contains("Merge agent/work into main first");
        ok(server.cypher(admin, name, "main", "CALL hedgerow.merge('agent/work')"));
        ok(server.cypher(admin, name, "main", "CALL hedgerow.merge('agent/z')"));
    }

    @Test
    void cypherDropsABranchWithForks() {
        line(admin, "main", "a", "b");

        ok(server.cypher(admin, name, "main", "DROP DATABASE `%s@a`".formatted(name)));

        assertThat(parents()).isEqualTo(Map.of("b", "main"));
        assertThat(
                        ok(server.cypher(
                                        admin,
                                        name,
                                        "b",
                                        "CALL hedgerow.changes() YIELD changed RETURN count(*)"))
                                .json()
                                .at("/rows/0/0")
                                .asInt())
                .isEqualTo(2);
    }

    @Test
    void stackedBranchesEndWithTheirMergesOneAfterTheOther() {
        ok(
                post(
                        admin,
                        "/rules",
                        Map.of("lifetimes", Map.of("agent/", Map.of("deleteOnMerge", true)))));
        line(robin, "main", "agent/a", "agent/b");

        ok(post(admin, "/merge", Map.of("from", "agent/a")));
        assertThat(parents()).isEqualTo(Map.of("agent/b", "main"));
        ok(post(admin, "/merge", Map.of("from", "agent/b")));

        assertThat(parents()).isEmpty();
        assertThat(nodes("main")).containsExactly("agent/a", "agent/b");
    }

    @Test
    void ownerOfANewParentCannotEndABranchByMergingIt() {
        ok(
                post(
                        admin,
                        "/rules",
                        Map.of("lifetimes", Map.of("agent/", Map.of("deleteOnMerge", true)))));
        line(robin, "main", "agent/robin");
        line(wren, "agent/robin", "agent/first", "agent/second");
        ok(server.ask(wren, "DELETE", path("agent/first"), null));

        ok(post(robin, "/merge", Map.of("from", "agent/second", "into", "agent/robin")));

        assertThat(parents()).containsEntry("agent/second", "agent/robin");
    }

    @Test
    void tokenForAnothersBranchCannotMergeItsNewParent() {
        line(admin, "main", "pending", "between", "shared");
        String guest = token("guest", "shared$");
        write(admin, "pending");
        var merge = Map.of("from", "pending", "into", "shared");
        assertThat(post(guest, "/merge", merge).code()).isEqualTo("wrong_state");

        ok(server.delete(path("between")));

        assertThat(post(guest, "/merge", merge).code()).isEqualTo("wrong_state");
        ok(server.delete(path("pending")));
        write(admin, "main");
        ok(post(guest, "/merge", Map.of("from", "main", "into", "shared")));
    }

    @Test
    void treeIsDeletedOnceAndAudited() {
        line(robin, "main", "agent/a", "agent/b", "agent/c");
        line(robin, "agent/a", "agent/d");
        line(robin, "main", "agent/other");

        for (int i = 0; i < 2; i++) {
            Answer answer =
                    server.ask(
                            robin,
                            "DELETE",
                            path("agent/a") + "/tree",
                            null,
                            Map.of("Idempotency-Key", "once"));
            assertThat(ok(answer).json().get("branches").asInt()).isEqualTo(4);
            assertThat(parents()).hasSize(1 + i);
            if (i == 0) {
                line(robin, "main", "agent/a");
            }
        }

        assertThat(server.audit("&graph=" + name))
                .filteredOn(entry -> entry.contains("|delete a branch|"))
                .hasSize(4);
        assertThat(deleteTree(admin, "main").code()).isEqualTo("wrong_state");
        assertThat(deleteTree(admin, "agent/b").code()).isEqualTo("branch_not_found");
    }

    @Test
    void obstaclesAreNamedAndKeepTheWholeTree() {
        line(
                robin,
                "main",
                "agent/root",
                "agent/guarded",
                "agent/reviewed",
                "agent/memory",
                "agent/leaf");
        line(wren, "agent/root", "agent/wren");
        ok(server.ask(admin, "PUT", path("agent/guarded"), Map.of("protected", true)));
        ok(post(robin, "/reviews", Map.of("from", "agent/reviewed")));
        var _ =
                server.runtime()
                        .core()
                        .store()
                        .transact(tx -> {
                            GraphSettings.putStanding(tx, open().id(), "agent/memory", "robin");
                            return true;
                        });
        Map<String, String> before = parents();

        Answer ofAgent = deleteTree(robin, "agent/root");
        Answer ofAdmin = deleteTree(admin, "agent/root");

        assertThat(List.of(ofAgent.code(), ofAdmin.code()))
                .containsExactly("forbidden", "wrong_state");
        assertThat(ofAgent.text("detail")).contains("robin may not delete agent/wren (by wren)");
        assertThat(ofAdmin.text("detail"))
                .contains(
                        "agent/guarded is protected; agent/reviewed is under review; agent/memory is the standing branch of a memory. Nothing was deleted");
        assertThat(parents()).isEqualTo(before);
    }

    @Test
    void forkThatRacesWithTheDeletionOfItsTreeKeepsAllOrFails() throws InterruptedException {
        for (int i = 0; i < Scale.of(100, 10); i++) {
            String root = "agent/root" + i;
            line(robin, "main", root, root + "-leaf");
            var late = Map.of("name", root + "-late", "from", root + "-leaf");
            var forked = new AtomicReference<Answer>();
            Thread racer =
                    server.environment()
                            .threads()
                            .start("fork", () -> forked.set(post(wren, "/branches", late)));
            boolean isDeleted = deleteTree(robin, root).status() == 200;
            racer.join();

            assertThat(forked.get()).extracting(Answer::status).isEqualTo(isDeleted ? 404 : 201);
            assertThat(parents().keySet())
                    .filteredOn(each -> (each + "-").startsWith(root + "-"))
                    .hasSize(isDeleted ? 0 : 3);
        }
    }

    /** As many branches as a graph can have do not fit into one transaction. */
    @Test
    @LongTier
    void fullGraphIsListedDeletedUndeletedAndPruned() {
        int count = Quotas.DEFAULT.tenant().branches();
        grow(count, i -> i < 1_000 ? i - 1 : i % 1_000);
        assertThat(post(admin, "/branches", Map.of("name", "more")).code())
                .isEqualTo("limit_exceeded");
        assertThat(
                        ok(server.cypher(
                                        admin,
                                        name,
                                        "main",
                                        "CALL hedgerow.branches() YIELD name RETURN count(*)"))
                                .json()
                                .at("/rows/0/0")
                                .asInt())
                .isEqualTo(count + 1);
        done(server, server.delete(graph));
        ok(server.post(graph + "/undelete", Map.of()));
        assertThat(tree()).hasSize(count + 1);
        ok(server.ask(admin, "PUT", path("b1000"), Map.of("protected", true)));
        assertThat(deleteTree(admin, "b0").text("detail")).contains("b1000 is protected");
        assertThat(tree()).hasSize(count + 1);
        ok(server.ask(admin, "PUT", path("b1000"), Map.of("protected", false)));

        assertThat(ok(deleteTree(admin, "b0")).json().get("branches").asInt()).isEqualTo(count);

        assertThat(parents()).isEmpty();
    }
}
