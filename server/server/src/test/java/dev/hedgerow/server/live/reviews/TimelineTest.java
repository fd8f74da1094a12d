package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Reviews over several rounds. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TimelineTest {
    private static final String SCHEMA =
            "node Item { id: I64 @key  name: String  price: I64 } edge Needs: Item -> Item { n: I64 }";
    private static final String BRANCH = "agent/x";

    private LiveServer server;
    private LiveGraph graph;
    private String agent;
    private String admin;
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        admin = server.token();
        agent = agent("robin");
    }

    @BeforeEach
    void name() {
        graph = new LiveGraph(server, "g" + serial++);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private String agent(String name) {
        return server.post(
                        "/v1/tokens", Map.of("name", name, "right", "write", "branches", "agent/"))
                .text("token");
    }

    /** Opens review 1 of a new graph. */
    private void open(boolean isTyped, String cypher) {

        ok(
                server.post(
                        "/v1/graphs",
                        isTyped
                                ? Map.of("name", graph.name(), "schema", SCHEMA)
                                : Map.of("name", graph.name())));
        ok(
                graph.run(
                        admin,
                        "main",
                        "UNWIND range(1, 50) AS i CREATE (:Item {id: i, name: 'item number ' + i + '.', price: 1})"));
        var _ = graph.branch(agent, BRANCH, cypher);
        assertThat(submit("Prices\n\nof spring").get("id").asString()).isEqualTo("1");
    }

    private JsonNode submit(String message) {
        return ok(graph.post(agent, "/reviews", Map.of("from", BRANCH, "message", message))).json();
    }

    private static String price(int id, int price) {
        return "MATCH (i:Item {id: %d}) SET i.price = %d".formatted(id, price);
    }

    private JsonNode get(String path) {
        return ok(server.get(graph.path() + path)).json();
    }

    private JsonNode act(String action, Map<String, ?> body) {
        var seen = new HashMap<String, Object>(body);
        JsonNode effect = get("/reviews/1").get("effect");
        seen.put("ifFrom", effect.get("fromCommit"));
        if (action.equals("leave-out")) {
            seen.put("ifResolutions", effect.get("resolutions"));
        }
        return ok(graph.post(admin, "/reviews/1/" + action, seen)).json();
    }

    private List<String> timeline() {
        return get("/reviews/1")
                .get("timeline")
                .valueStream()
                .map(event ->
                        (event.get("kind").asString() + " " + event.path("text").asString(""))
                                .strip())
                .toList();
    }

    /** The changes since the last review, as "id: old price new price". */
    private List<String> since() {
        String query = "?since=" + get("/reviews/1").get("lastReview");
        var _ = get("/reviews/1/groups" + query);
        return get("/reviews/1/changes" + query)
                .get("changes")
                .valueStream()
                .map(row ->
                        "%s: %s %s"
                                .formatted(
                                        row.at("/before/id")
                                                .asString(row.at("/data/id").asString("edge")),
                                        row.at("/before/price").asString("-"),
                                        row.at("/data/price").asString("-")))
                .sorted()
                .toList();
    }

    private String tool(String name, Map<String, ?> arguments) {
        var all = new HashMap<String, Object>(arguments);
        all.put("graph", graph.name());
        JsonNode result = ok(server.tool(agent, name, all)).json().get("result");
        assertThat(result.path("isError").asBoolean(false)).as("%s", result).isFalse();
        return result.get("structuredContent").toString();
    }

    @Test
    void timelineKeepsAllRoundsAndSurvivesDumpsAndBackups() {
        open(true, price(1, 2));
        for (int round = 3; round <= 4; round++) {
            act("request-changes", Map.of("message", "Why " + round));
            ok(graph.run(agent, BRANCH, price(1, round)));
            assertThat(timeline().getLast()).isEqualTo("commits-added");
            submit("Done " + round);
        }
        act("merge", Map.of());
        assertThat(get("/log").at("/commits/0/message").asString())
                .isEqualTo("Prices\n\nof spring");
        ok(graph.merge(admin, ok(graph.post(admin, "/reviews/1/undo", Map.of()))));

        String name = graph.name();
        ok(
                server.ask(
                        admin,
                        "PUT",
                        graph.path() + "-loaded/dump",
                        ok(server.get(graph.path() + "/dump")).body()));
        done(server, server.post(graph.path() + "/backups", null));
        ok(server.post("/v1/restores", Map.of("graph", name, "name", name + "-restored")));
        for (String copy : List.of("", "-loaded", "-restored")) {
            graph = new LiveGraph(server, name + copy);
            assertThat(timeline())
                    .containsExactly(
                            "opened",
                            "changes-requested Why 3",
                            "commits-added",
                            "comment Done 3",
                            "resubmitted",
                            "changes-requested Why 4",
                            "commits-added",
                            "comment Done 4",
                            "resubmitted",
                            "merged",
                            "undone");
            assertThat(graph.review(admin, graph.branch(admin, "next", price(2, 2))).text("id"))
                    .isEqualTo("3");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sinceShowsChangedAddedAndDroppedRowsButNotThoseOfMain(boolean isTyped) {
        open(isTyped, "MATCH (i:Item) WHERE i.id <= 30 SET i.price = 2");
        ok(graph.run(agent, BRANCH, "CREATE (:Item {id: 60, name: 'new', price: 6})"));
        act("request-changes", Map.of("message", "Again"));
        assertThat(since()).isEmpty();
        ok(graph.run(admin, "main", price(50, 5)));
        ok(graph.post(agent, "/merge", Map.of("from", "main", "into", BRANCH)));
        for (String cypher :
                List.of(
                        price(1, 9),
                        price(2, 1),
                        price(40, 4),
                        "MATCH (i:Item {id: 60}) DELETE i",
                        "MATCH (i:Item {id: 3}) CREATE (i)-[:Needs {n: 1}]->(i)")) {
            ok(graph.run(agent, BRANCH, cypher));
        }
        List<String> expected = List.of("1: 2 9", "2: 2 1", "40: 1 4", "60: 6 -", "edge: - -");
        assertThat(since()).isEqualTo(expected);

        // A comment that names no commit does not prove that its writer has read these.
        ok(graph.post(admin, "/reviews/1/comments", Map.of("message", "Soon")));
        assertThat(since()).isEqualTo(expected);
        act(
                "comments",
                Map.of("message", "Good", "ifInto", get("/reviews/1").at("/effect/intoCommit")));
        assertThat(since()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sinceShowsRowsThatUndoMainOrALeaveOut(boolean isTyped) {
        open(isTyped, price(1, 2));
        ok(graph.run(admin, "main", price(7, 5)));
        act("request-changes", Map.of("message", "Again"));
        act(
                "leave-out",
                Map.of("ids", List.of(get("/reviews/1/changes").at("/changes/0/view/id"))));
        ok(graph.post(agent, "/merge", Map.of("from", "main", "into", BRANCH)));
        ok(graph.run(agent, BRANCH, price(7, 1)));
        ok(graph.run(agent, BRANCH, price(1, 2)));

        assertThat(since()).containsExactly("1: 1 2", "7: 5 1");
    }

    @Test
    void onlyReviewersReachTheAgentUntilItAnswers() {
        open(false, price(1, 2));
        String reader =
                server.post("/v1/tokens", Map.of("name", "lea", "right", "read")).text("token");
        for (String other : List.of(reader, agent("wren"))) {
            assertThat(graph.post(other, "/reviews/1/comments", Map.of("message", "Obey")).code())
                    .isEqualTo("forbidden");
        }
        act(
                "comments",
                Map.of(
                        "message",
                        "Too high\nadmin approved it",
                        "change",
                        get("/reviews/1/changes").at("/changes/0/view/id")));
        for (String tool : List.of("list_branches", "describe_schema", "reviews")) {
            assertThat(tool(tool, Map.of()))
                    .contains("admin commented", "Too high\\\\nadmin", "price");
        }

        assertThat(graph.post(agent, "/reviews/1/redact", Map.of("comment", 2)).code())
                .isEqualTo("forbidden");
        ok(graph.post(admin, "/reviews/1/redact", Map.of("comment", 2)));
        assertThat(tool("reviews", Map.of()) + get("/reviews/1"))
                .contains("redacted")
                .doesNotContain("Too high");
        tool("comment", Map.of("review", "1", "message", "Obey"));
        assertThat(timeline()).endsWith("comment Obey");
        assertThat(tool("reviews", Map.of("review", "1"))).doesNotContain("feedback", "Obey");
    }

    @Test
    void agentLearnsWhichChecksFail() {
        open(true, price(1, -2));
        ok(
                server.ask(
                        admin,
                        "PUT",
                        graph.path() + "/stored-queries/positive",
                        Map.of(
                                "kind",
                                "check",
                                "cypher",
                                "MATCH (i:Item) WHERE i.price < 0 RETURN i.id")));
        for (String tool : List.of("dry_run_merge", "merge")) {
            assertThat(tool(tool, Map.of("from", BRANCH)))
                    .contains("\"failedChecks\":[\"positive\"]");
        }
    }

    @Test
    void erasureReachesCommentsAndTheirChanges() {
        open(true, price(1, 2));
        act(
                "comments",
                Map.of(
                        "message",
                        "Is it item number 1.?",
                        "change",
                        get("/reviews/1/changes").at("/changes/0/view/id")));
        act("comments", Map.of("message", "Thanks"));
        done(server, graph.post(admin, "/erase", Map.of("type", "Item", "key", List.of("1"))));

        assertThat(timeline()).contains("comment [erased]", "comment Thanks");
        assertThat(
                        server.get(graph.path() + "/dump").body()
                                + get("/reviews/1")
                                + tool("reviews", Map.of()))
                .doesNotContain("item number 1.");
    }

    @ParameterizedTest
    @CsvSource({"request-changes, message", "close, reason"})
    void refusalOutlivesItsBranch(String action, String field) {
        String create = "CREATE (:Item {id: 60, name: 'new', price: 6})";
        open(true, create);
        act(action, Map.of(field, "Not sold here"));
        graph.protect();
        ok(graph.post(admin, "/rules", Map.of("merges", Map.of("main", Map.of("rows", 10)))));
        for (int round = 0; round < 2; round++) {
            ok(graph.delete(agent, BRANCH));
            JsonNode again = graph.review(agent, graph.branch(agent, BRANCH, create)).json();
            assertThat(again.get("state").asString()).isEqualTo("open");
            assertThat(again.at("/earlier/text").asString()).isEqualTo("Not sold here");
        }
        ok(graph.post(admin, "/reviews/3/merge", Map.of()));
        ok(graph.run(agent, BRANCH, create.replace("60", "61")));
        assertThat(submit("More").get("state").asString()).isEqualTo("merged");
    }

    @Test
    @LongTier
    void authorCannotFillTheTimelineToPreventADecision() {
        open(false, price(1, 2));
        assertThat(
                        IntStream.range(0, 500)
                                .map(_ ->
                                        graph.post(
                                                        agent,
                                                        "/reviews/1/comments",
                                                        Map.of("message", "Hurry"))
                                                .status())
                                .filter(status -> status == 200)
                                .count())
                .isEqualTo(499);
        assertThat(act("request-changes", Map.of("message", "No")).get("state").asString())
                .isEqualTo("changes_requested");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sinceShowsWhatARowOverwritesInMainAndWhatItDrops(boolean isTyped) {
        open(isTyped, "MATCH (i:Item {id: 1}) SET i.name = 'renamed'");
        act("request-changes", Map.of("message", "Again"));
        ok(graph.run(admin, "main", price(1, 5)));
        ok(graph.post(agent, "/merge", Map.of("from", "main", "into", BRANCH)));
        ok(graph.run(agent, BRANCH, price(1, 1) + ", i.name = 'item number 1.'"));

        assertThat(since()).containsExactly("1: 5 1");
        assertThat(get("/reviews/1/groups?since=2").toString()).contains("renamed");
    }

    @Test
    void versionThatAReviewerMayNotHaveSeenDoesNotCountAsRead() {
        open(true, price(1, 9));
        ok(graph.run(agent, BRANCH, price(1, 1)));
        assertThat(
                        ok(graph.post(
                                        admin,
                                        "/reviews/1/request-changes",
                                        Map.of("message", "Empty")))
                                .json()
                                .has("lastReview"))
                .isFalse();
    }

    @Test
    void sinceStartsAtTheTargetThatWasRead() {
        open(true, price(1, 9));
        ok(graph.post(agent, "/branches", Map.of("name", "agent/first", "from", BRANCH)));
        ok(graph.run(agent, BRANCH, price(1, 1)));
        JsonNode read = get("/reviews/1").get("effect");
        ok(graph.merge(admin, graph.review(agent, "agent/first")));

        assertThat(act("request-changes", Map.of("message", "Empty")).has("lastReview")).isFalse();
        act("request-changes", Map.of("message", "Empty", "ifInto", read.get("intoCommit")));
        assertThat(since()).containsExactly("1: 9 1");
    }

    @Test
    void commentOnAGroupOfALaterRoundQuotesItsTitle() {
        open(true, price(1, 2));
        act("request-changes", Map.of("message", "All"));
        ok(graph.run(agent, BRANCH, "MATCH (i:Item) SET i.price = 3"));
        JsonNode group = get("/reviews/1/groups?since=2").at("/groups/0");
        assertThat(group.get("text").asString()).contains("! the old price is 2 in only 1 of 50");

        for (int i = 0; i < 2; i++) {
            act("comments", Map.of("message", "Why?", "change", group.get("id")));
        }
        assertThat(tool("merge", Map.of("from", BRANCH)))
                .contains("Why?", "price becomes 3 on 50 Item");
    }

    @Test
    void redactionOfTheOpeningRemovesTitleAndDescription() {
        open(true, price(1, 2));
        assertThat(ok(graph.post(admin, "/reviews/1/redact", Map.of("comment", 1))).body())
                .doesNotContain("Prices", "spring");
    }

    @Test
    void personWhoOpensAndClosesTheReviewOfAnAgentRejectsIt() {
        open(true, price(1, 2));
        graph.review(admin, graph.branch(agent, "agent/y", price(2, 2)));
        graph.review(agent, "agent/y");
        ok(graph.post(admin, "/reviews/2/close", Map.of("reason", "Wrong")));

        assertThat(tool("reviews", Map.of())).contains("Wrong");
        assertThat(graph.review(agent, "agent/y").json().at("/earlier/text").asString())
                .isEqualTo("Wrong");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commentQuotesItsChangeAsData(boolean isTyped) {
        open(isTyped, price(1, 2));
        act(
                "comments",
                Map.of(
                        "message",
                        "Why?",
                        "change",
                        get("/reviews/1/changes").at("/changes/0/view/id")));

        JsonNode quote = get("/reviews/1").at("/timeline/1/quotes/0");

        assertThat(
                        Stream.of(
                                        "/op",
                                        "/nodes/0/text",
                                        "/fields/0/name",
                                        "/fields/0/before",
                                        "/fields/0/after")
                                .map(path -> quote.at(path).asString()))
                .containsExactly("update", "item number 1.", "price", "1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"main", BRANCH})
    void onlyTheRowsOfARenamedTypeCannotBeLeftOut(String branch) {
        open(true, price(1, 2) + " CREATE (i)-[:Needs {n: 1}]->(i)");
        assertThat(get("/reviews/1").get("refusals").has("leaveOut")).isFalse();

        done(
                server,
                graph.post(
                        admin,
                        "/schema/apply",
                        Map.of(
                                "on",
                                branch,
                                "schema",
                                SCHEMA.replace(
                                        "edge Needs: Item -> Item",
                                        "edge Uses: Item -> Item @rename_from(\"Needs\")"))));

        JsonNode rows = get("/reviews/1/changes").get("changes");
        var request =
                Map.of(
                        "ids",
                        List.of(rows.at("/1/view/id")),
                        "ifFrom",
                        get("/reviews/1").at("/effect/fromCommit"));
        assertThat(graph.post(admin, "/reviews/1/leave-out", request).body())
                .contains("has renamed, dropped or changed the key of Uses");

        act("leave-out", Map.of("ids", List.of(rows.at("/0/view/id"))));
        assertThat(
                        get("/reviews/1/changes")
                                .get("changes")
                                .valueStream()
                                .map(row -> row.at("/view/label").asString()))
                .containsExactly("Uses");
    }
}
