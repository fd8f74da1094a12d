package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Reviews that merge themselves, and branches that end. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class GraphRulesTest {
    private LiveServer server;
    private String agent = "";
    private String name = "";
    private String graph = "";
    private final AtomicInteger serial = new AtomicInteger();

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        agent =
                ok(server.post(
                                "/v1/tokens",
                                Map.of("name", "robin", "right", "write", "branches", "agent/")))
                        .text("token");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void create() {
        name = "g" + serial.incrementAndGet();
        graph = "/v1/graphs/" + name;
        ok(server.post("/v1/graphs", Map.of("name", name)));
        ok(
                server.post(
                        graph + "/query",
                        Map.of("cypher", "CREATE (:Secret {v: 0}), (:Fact {v: 1})")));
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        graph + "/stored-queries/budget",
                        Map.of(
                                "kind",
                                "check",
                                "cypher",
                                "MATCH (f:Fact) WITH sum(f.v) AS sum WHERE sum > 10 RETURN sum")));
        ok(server.ask(server.token(), "PUT", graph + "/branches/main", Map.of("protected", true)));
    }

    private void rules(String kind, String key, Map<String, ?> rule) {
        ok(server.post(graph + "/rules", Map.of(kind, Map.of(key, rule))));
    }

    private Answer asAgent(String path, Map<String, ?> body) {
        return server.ask(agent, "POST", graph + path, body);
    }

    private Answer write(String branch, String cypher) {
        return asAgent("/query", Map.of("at", branch, "cypher", cypher));
    }

    private String branch(String cypher) {
        String branch = "agent/" + serial.incrementAndGet();
        ok(asAgent("/branches", Map.of("name", branch)));
        ok(write(branch, cypher));
        return branch;
    }

    /** Why the review is not merged, or its state. */
    private String ask(String branch) {
        JsonNode review = ok(asAgent("/reviews", Map.of("from", branch))).json();
        return review.path("notAutomatic").asString(review.get("state").asString());
    }

    private String newestReview() {
        return "/reviews/"
                + ok(server.get(graph + "/reviews?limit=1")).json().at("/reviews/0/id").asString();
    }

    private int count(String pattern) {
        return ok(server.post(
                        graph + "/query",
                        Map.of("cypher", "MATCH %s RETURN count(*)".formatted(pattern))))
                .json()
                .at("/rows/0/0")
                .asInt();
    }

    private Map<String, JsonNode> branches() {
        var all = new TreeMap<String, JsonNode>();
        ok(server.get(graph + "/branches"))
                .json()
                .get("branches")
                .forEach(each -> all.put(each.get("name").asString(), each));
        return all;
    }

    @Test
    void ruleMergesWithinItsLimitsAndSaysWhichOneAReviewPasses() {
        assertThat(ask(branch("CREATE (:Fact)"))).isEqualTo("open");
        rules("merges", "main", Map.of("rows", 2, "rowsPerHour", 3, "labels", List.of("Fact")));

        assertThat(ask(branch("CREATE (:Fact), (:Fact)"))).isEqualTo("merged");
        assertThat(ok(server.get(graph + "/log?limit=1")).body())
                .contains("\"actor\":\"rule of main\"", "the rule that admin has set");
        ok(server.post(graph + newestReview() + "/undo", Map.of()));
        ok(server.post(graph + newestReview() + "/merge", Map.of()));
        Map.of(
                        "CREATE (:Fact), (:Fact), (:Fact)",
                                "changed by it: 3, but the rule allows 2",
                        "MATCH (f:Fact) DELETE f", "deleted by it: 1, but the rule allows 0",
                        "MATCH (s:Secret) REMOVE s:Secret SET s:Fact", "It changes Secret",
                        "CREATE ()", "a node without a label",
                        "CREATE (:Fact {v: 10})", "It fails the checks: budget",
                        "CREATE INDEX FOR (f:Fact) ON f.v", "It changes the schema",
                        "CREATE (:Fact), (:Fact)", "the last hour: 4, but the rule allows 3")
                .forEach((cypher, reason) -> assertThat(ask(branch(cypher))).contains(reason));
        assertThat(count("(:Fact)")).isOne();
    }

    private JsonNode tool(String tool, Map<String, ?> arguments) {
        var all = new HashMap<String, Object>(arguments);
        all.put("graph", name);
        var call =
                Map.of(
                        "jsonrpc",
                        "2.0",
                        "id",
                        1,
                        "method",
                        "tools/call",
                        "params",
                        Map.of("name", tool, "arguments", all));
        JsonNode result =
                ok(server.ask(
                                agent,
                                "POST",
                                "/mcp",
                                call,
                                Map.of("Accept", "application/json, text/event-stream")))
                        .json()
                        .get("result");
        assertThat(result.path("isError").asBoolean(false)).as(result.toString()).isFalse();
        return result.get("structuredContent");
    }

    @Test
    void agentLearnsOverMcpWhatWasMergedAlsoWhenItAsksAgain() {
        rules("merges", "main", Map.of("rows", 5, "updates", Map.of("Fact", List.of("e"))));
        var _ = tool("start_branch", Map.of("name", "agent/a", "delete_on_merge", true));
        String vector = "MATCH (f:Fact) SET f.e = [i IN range(1, 1536) | rand()]";
        String late = branch(vector);
        ok(write("agent/a", vector));

        for (int i = 0; i < 2; i++) {
            assertThat(tool("merge", Map.of("from", "agent/a")).get("merged").asBoolean()).isTrue();
        }
        assertThat(tool("dry_run_merge", Map.of("from", late)).toString())
                .contains("vector(1536)")
                .hasSizeLessThan(2_000);
        String review =
                tool(
                                "merge",
                                Map.of(
                                        "from",
                                        branch("UNWIND range(1, 22) AS i CREATE (:Fact {id: i})")))
                        .get("review")
                        .asString();
        String changes = tool("reviews", Map.of("review", review)).get("changes").asString();
        assertThat(changes).contains("+ 22 Fact created");
        assertThat(
                        tool(
                                        "reviews",
                                        Map.of(
                                                "review",
                                                review,
                                                "group",
                                                changes.split("[ :]", -1)[1]))
                                .get("changes")
                                .asString())
                .hasLineCount(22);
    }

    @Test
    void ruleDoesNotMergeAReviewThatChangesNothingButAPersonCan() {
        rules("merges", "main", Map.of("rows", 5));
        String branch = branch("MATCH (f:Fact) SET f.v = 2");
        ok(write(branch, "MATCH (f:Fact) SET f.v = 1"));

        assertThat(ask(branch)).isEqualTo("It changes nothing");
        String merge = ok(server.post(graph + newestReview() + "/merge", Map.of())).text("commit");
        assertThat(ok(server.get(graph + "/log?limit=1")).body()).contains(merge, "mergedFrom");
    }

    @Test
    void branchCannotChangeWhatJudgesIt() {
        rules("merges", "main", Map.of("rows", 5, "deletions", 5));
        String branch = branch("CREATE (:Fact {v: 99})");
        ok(server.ask(agent, "DELETE", graph + "/stored-queries/budget?on=" + branch, null));

        assertThat(ask(branch)).isEqualTo("It changes checks or stored queries");
        assertThat(asAgent("/rules", Map.of("merges", Map.of("main", Map.of("rows", 99)))).code())
                .isEqualTo("forbidden");
    }

    @Test
    void branchThatAPersonHasReturnedNeedsAPersonAlsoInANewReview() {
        String branch = branch("CREATE (:Fact)");
        assertThat(ask(branch)).isEqualTo("open");
        ok(server.post(graph + newestReview() + "/request-changes", Map.of("message", "No")));
        rules("merges", "main", Map.of("rows", 5));
        ok(asAgent(newestReview() + "/close", Map.of()));

        ok(asAgent("/branches", Map.of("name", "agent/fork", "from", branch)));

        assertThat(ask(branch))
                .isEqualTo(
                        "admin has requested changes to this branch, left rows out of it or rejected it");
        assertThat(ask("agent/fork")).isEqualTo("It brings commits of another branch: " + branch);
    }

    @Test
    void branchCannotCancelAnotherOneByMergingAndUndoingIt() {
        rules("merges", "main", Map.of("rows", 5));
        String pending = branch("MATCH (s:Secret) SET s.isRevoked = true");
        String own = branch("CREATE (:Fact)");
        ok(asAgent("/merge", Map.of("from", pending, "into", own)));
        ok(write(own, "MATCH (s:Secret) REMOVE s.isRevoked"));

        assertThat(ask(own)).isEqualTo("It brings commits of another branch: " + pending);
    }

    private static <T> List<T> together(List<Callable<T>> work) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(work).stream().map(Future::resultNow).toList();
        }
    }

    @Test
    void ofMergesThatPassACheckAloneAndFailItTogetherOnlyOneIsMade() throws InterruptedException {
        rules("merges", "main", Map.of("rows", 5));
        List<String> all = Stream.generate(() -> branch("CREATE (:Fact {v: 6})")).limit(6).toList();

        assertThat(
                        together(
                                all.stream()
                                        .<Callable<String>>map(branch -> () -> ask(branch))
                                        .toList()))
                .containsOnlyOnce("merged")
                .containsOnly("merged", "It fails the checks: budget");
        assertThat(count("(:Fact {v: 6})")).isOne();
    }

    @Test
    void mergeDeletesItsBranchUnlessThatLosesACommit() throws InterruptedException {
        rules("merges", "main", Map.of("rows", 5));
        rules("lifetimes", "agent/", Map.of("deleteOnMerge", true));
        String first = branch("CREATE (:Fact)");
        ok(asAgent("/merge", Map.of("from", first, "into", branch("CREATE (:Fact)"))));
        assertThat(branches()).containsKey(first);
        for (int i = 0; i < 2; i++) {
            assertThat(
                            ok(server.post(
                                            graph + "/reviews",
                                            Map.of("from", first),
                                            "Idempotency-Key",
                                            "once"))
                                    .text("state"))
                    .isEqualTo("merged");
        }
        assertThat(
                        ok(server.get(graph + newestReview() + "/groups"))
                                .json()
                                .at("/summary/Fact/inserted")
                                .asInt())
                .isOne();
        assertThat(branches()).doesNotContainKey(first);

        for (int i = 0; i < Scale.of(50, 6); i++) {
            String branch = branch("CREATE (:Fact)");
            String late = "(:Fact {late: %d})".formatted(i);
            boolean isWritten =
                    together(
                                    List.<Callable<Boolean>>of(
                                            () -> write(branch, "CREATE " + late).status() == 200,
                                            () -> ask(branch).isEmpty()))
                            .getFirst();
            assertThat(!isWritten || count(late) == 1 || branches().containsKey(branch)).isTrue();
        }
    }

    private Instant expire() {
        JsonNode started =
                ok(server.post(
                                "/v1/operations",
                                Map.of(
                                        "tasks",
                                        List.of(
                                                Map.of(
                                                        "action",
                                                        "expire-branches",
                                                        "graph",
                                                        name)))))
                        .json()
                        .at("/operations/0");
        return Instant.parse(server.ended(started.get("id").asString()).get("endedAt").asString());
    }

    /** Returns when the time to live of all earlier branches is over. */
    private void expireAll() {
        ok(
                asAgent(
                        "/branches",
                        Map.of("name", "agent/canary", "lifetime", Map.of("ttlSeconds", 1))));
        GraphTour.await(
                server,
                () -> {
                    var _ = expire();
                    return !branches().containsKey("agent/canary");
                });
    }

    @Test
    void branchExpiresUnlessSomethingNeedsIt() {
        List<String> all = Stream.generate(() -> branch("CREATE (:Fact)")).limit(5).toList();
        assertThat(ask(all.get(1))).isEqualTo("open");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        graph + "/branches/" + all.get(2).replace("/", "%2F"),
                        Map.of("protected", true)));
        ok(server.post(graph + "/release", Map.of("action", "promote", "branch", all.get(3))));
        ok(server.post(graph + "/branches", Map.of("name", "fork", "from", all.get(4))));
        ok(
                asAgent(
                        "/branches",
                        Map.of("name", "agent/long", "lifetime", Map.of("ttlSeconds", 9_999))));
        rules("lifetimes", "agent/", Map.of("ttlSeconds", 1));

        expireAll();

        assertThat(branches())
                .containsOnlyKeys(
                        Stream.concat(
                                        all.subList(1, 4).stream(),
                                        Stream.of("main", "fork", "agent/long"))
                                .toList());
        assertThat(Objects.requireNonNull(branches().get("fork")).get("parent").asString())
                .isEqualTo("main");
        assertThat(
                        ok(server.cypher(
                                        server.token(),
                                        name,
                                        "fork",
                                        "MATCH (f:Fact) RETURN count(f)"))
                                .json()
                                .at("/rows/0/0")
                                .asInt())
                .isEqualTo(2);
        assertThat(Objects.requireNonNull(branches().get("agent/long")).has("expiresAt")).isTrue();
        assertThat(ok(server.get(graph + "/schedules")).body())
                .contains("\"action\":\"expire-branches\"");
    }

    @Test
    void commitOrReviewThatRacesWithTheExpiryKeepsItsBranch() throws InterruptedException {
        List<String> all = Stream.generate(() -> branch("CREATE (:Fact)")).limit(12).toList();
        expireAll();
        rules("lifetimes", "agent/", Map.of("ttlSeconds", 1));
        Instant begun = server.environment().clock().instant();
        var work = new ArrayList<Callable<String>>();
        work.add(() -> expire().toString());
        for (String branch : all) {
            work.add(() ->
                    (all.indexOf(branch) % 2 == 0
                                                    ? write(branch, "CREATE (:Fact)")
                                                    : asAgent("/reviews", Map.of("from", branch)))
                                            .status()
                                    < 300
                            ? branch
                            : "main");
        }

        List<String> results = together(work);

        // a slow pass can find the new commits expired too
        boolean isSlow = Instant.parse(results.getFirst()).isAfter(begun.plusSeconds(1));
        assertThat(branches().keySet())
                .containsAll(
                        results.stream()
                                .skip(1)
                                .filter(each -> !isSlow || all.indexOf(each) % 2 != 0)
                                .toList());
    }
}
