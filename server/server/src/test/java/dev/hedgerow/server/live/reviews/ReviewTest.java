package dev.hedgerow.server.live.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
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
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Reviews over HTTP: an agent asks for a merge, and a person decides. */
@Timeout(300)
class ReviewTest {
    private static final String TOWNS = "/v1/graphs/towns";
    private static final String SMALL = "MATCH (t:Town) WHERE t.people < 0 RETURN t.code, t.people";
    private static final String ALL = "MATCH (t:Town) RETURN t.code, t.people";

    @TempDir Path folder;
    private LiveServer server;
    private String agent;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        server.towns("towns");
        write("main", "a", 1);
        write("main", "b", 1);
        save("main", "people", SMALL, "check");
        save("main", "towns", ALL, "watched");
        var token = Map.of("name", "robin", "right", "write", "branches", "agent/");
        agent = server.post("/v1/tokens", token).text("token");
        server.ask(agent, "POST", TOWNS + "/branches", Map.of("name", "agent/x"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LiveServer.Answer write(String branch, String code, int people) {
        var row = Map.of("type", "Town", "data", Map.of("code", code, "people", people));
        var body = Map.of("on", branch, "ops", List.of(row), "message", code + " has " + people);
        var answer = server.post(TOWNS + "/mutate", body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer;
    }

    private void save(String branch, String name, String cypher, String kind) {
        var body = Map.of("cypher", cypher, "kind", kind);
        String path = TOWNS + "/stored-queries/" + name + "?on=" + branch;
        var answer = server.ask(server.token(), "PUT", path, body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    private String open() {
        var body = Map.of("from", "agent/x", "message", "New numbers\n\nfrom the census");
        return TOWNS + "/reviews/" + server.ask(agent, "POST", TOWNS + "/reviews", body).text("id");
    }

    private int people(String code) {
        return server.get(TOWNS + "/nodes/Town/" + code)
                .json()
                .at("/node/properties/people")
                .asInt();
    }

    private List<JsonNode> compare(Object to) {
        var answer = server.post(TOWNS + "/compare", Map.of("to", to));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.body().lines().map(LiveServer.JSON::readTree).toList();
    }

    @Test
    void failedCheckBlocksTheMergeUntilAReasonIsGiven() {
        write("agent/x", "a", -5);
        String review = open();

        JsonNode shown = server.get(review).json();
        assertThat(shown.get("title").asString()).isEqualTo("New numbers");
        assertThat(shown.at("/effect/failedChecks/0").asString()).isEqualTo("people");
        assertThat(shown.at("/effect/counts/Town/updated").asInt()).isEqualTo(1);
        List<JsonNode> effect = compare(Map.of("review", shown.get("id").asString()));
        assertThat(effect)
                .extracting(line -> line.get("query").asString())
                .containsExactly("people", "towns");
        assertThat(effect.getFirst().get("added").toString()).isEqualTo("[[\"a\",-5]]");
        assertThat(effect.getLast().get("changed").toString())
                .isEqualTo("[{\"from\":[\"a\",1],\"to\":[\"a\",-5]}]");

        assertThat(server.post(review + "/merge", Map.of()).code()).isEqualTo("check_failed");
        var reason = Map.of("reason", "the census is right");
        String writer =
                server.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
        assertThat(server.ask(writer, "POST", review + "/merge", reason).code())
                .isEqualTo("forbidden");
        assertThat(people("a")).isEqualTo(1);
        assertThat(server.post(review + "/merge", reason).status()).isEqualTo(200);
        assertThat(people("a")).isEqualTo(-5);
        assertThat(server.get(TOWNS + "/log").json().at("/commits/0/message").asString())
                .contains("New numbers", "Reason: the census is right");
        assertThat(server.get(review).text("state")).isEqualTo("merged");
    }

    @Test
    void branchCannotWeakenTheChecksOfItsReview() {
        write("agent/x", "a", -5);
        save("agent/x", "people", "MATCH (t:Town) WHERE false RETURN t", "check");
        String review = open();

        JsonNode shown = server.get(review).json();
        assertThat(shown.at("/effect/failedChecks").toString()).isEqualTo("[\"people\"]");
        JsonNode changed = server.get(review + "/changes?type=_Query").json();
        assertThat(changed.at("/changes/0/key").asString()).isEqualTo("people");
        assertThat(changed.at("/changes/0/before/text").asString()).isEqualTo(SMALL);
    }

    @Test
    void decisionsTakeTheChosenSides() {
        for (String code : List.of("a", "b", "c", "d")) {
            write("main", code, 1);
        }
        server.post(TOWNS + "/branches", Map.of("name", "agent/y"));
        for (String code : List.of("a", "b", "c", "d")) {
            write("agent/y", code, 2);
            write("main", code, 3);
        }
        String id = server.post(TOWNS + "/reviews", Map.of("from", "agent/y")).text("id");
        String review = TOWNS + "/reviews/" + id;
        assertThat(server.get(review).json().at("/effect/openConflicts").asInt()).isEqualTo(4);
        assertThat(server.post(review + "/merge", Map.of()).code()).isEqualTo("merge_conflict");

        var choices =
                List.of(
                        Map.of("take", "ours"),
                        Map.of("take", "theirs"),
                        Map.of("take", "base"),
                        Map.of("value", 4));
        var decisions = new ArrayList<Map<String, Object>>();
        JsonNode conflicts = server.get(review + "/conflicts").json().get("conflicts");
        for (int i = 0; i < choices.size(); i++) {
            JsonNode conflict = conflicts.get(i).get("conflict");
            assertThat(conflict.at("/theirs/message").asString()).endsWith("has 2");
            var decision = new java.util.LinkedHashMap<String, Object>(choices.get(i));
            decision.put("conflict", conflict.get("id").asString());
            decision.put("digest", conflict.get("digest").asString());
            decisions.add(decision);
        }
        var body = Map.of("resolutions", decisions);
        assertThat(server.ask(agent, "PUT", review + "/resolutions", body).code())
                .isEqualTo("forbidden");
        assertThat(server.ask(server.token(), "PUT", review + "/resolutions", body).status())
                .isEqualTo(200);
        assertThat(server.get(review).json().at("/effect/openConflicts").asInt()).isZero();
        assertThat(
                        server.get(review + "/conflicts")
                                .json()
                                .at("/conflicts/1/resolution/take")
                                .asString())
                .isEqualTo("theirs");

        // another value needs another decision
        write("main", "b", 5);
        assertThat(server.get(review).json().at("/effect/openConflicts").asInt()).isEqualTo(1);
        write("main", "b", 3);
        assertThat(server.post(review + "/merge", Map.of()).status()).isEqualTo(200);
        assertThat(List.of(people("a"), people("b"), people("c"), people("d")))
                .containsExactly(3, 2, 1, 4);
    }

    @Test
    void mergeContainsOnlyWhatTheReviewerSaw() {
        write("agent/x", "c", 1);
        String review = open();
        JsonNode effect = server.get(review).json().get("effect");
        var seen =
                Map.of(
                        "ifFrom", effect.get("fromCommit").asString(),
                        "ifInto", effect.get("intoCommit").asString());
        write("agent/x", "d", 1);

        assertThat(server.post(review + "/merge", seen).code()).isEqualTo("precondition_failed");
        var merge = Map.of("from", "agent/x", "ifFrom", effect.get("fromCommit").asString());
        assertThat(server.post(TOWNS + "/merge", merge).code()).isEqualTo("precondition_failed");
        assertThat(server.get(TOWNS + "/nodes/Town/c").status()).isEqualTo(404);
    }

    /** Commits on main between the two executions would show as the effect of the merge. */
    @Test
    void comparisonReadsTheTargetBranchOnce() throws InterruptedException {
        write("agent/x", "new", 1);
        var running = new AtomicBoolean(true);
        Thread writer =
                Thread.startVirtualThread(() -> {
                    for (int i = 0; running.get(); i++) {
                        write("main", "w" + i, 1);
                    }
                });
        String count = "MATCH (t:Town) RETURN count(*)";
        var merge = Map.of("merge", Map.of("from", "agent/x"));
        try {
            for (int i = 0; i < 60; i++) {
                var body =
                        i % 2 == 0
                                ? Map.of("cypher", count, "to", merge)
                                : Map.of("cypher", count, "to", merge, "from", "main");
                JsonNode line = server.post(TOWNS + "/compare", body).json();
                long before = line.at("/changed/0/from/0").asLong();
                assertThat(line.at("/changed/0/to/0").asLong()).isEqualTo(before + 1);
            }
        } finally {
            running.set(false);
            writer.join();
        }
    }

    @Test
    void protectedBranchIsChangedByReviews() {
        write("agent/x", "c", 1);
        String writer =
                server.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
        String main = TOWNS + "/branches/main";
        var protect = Map.of("protected", true);
        assertThat(server.ask(writer, "PUT", main, protect).code()).isEqualTo("forbidden");
        assertThat(server.ask(server.token(), "PUT", main, protect).status()).isEqualTo(200);

        var row = Map.of("type", "Town", "data", Map.of("code", "x"));
        var direct = server.ask(writer, "POST", TOWNS + "/mutate", Map.of("ops", List.of(row)));
        assertThat(direct.text("detail")).contains("main of towns is protected");
        var merge = Map.of("from", "agent/x");
        assertThat(server.ask(writer, "POST", TOWNS + "/merge", merge).code())
                .isEqualTo("forbidden");
        JsonNode branches = server.ask(writer, "GET", TOWNS + "/branches", null).json();
        assertThat(branches.at("/branches/0/may").toString())
                .isEqualTo("[\"write\",\"merge\",\"fork\",\"schema\",\"release\"]");
        assertThat(branches.at("/branches/0/ahead").asInt()).isEqualTo(1);
        assertThat(branches.at("/branches/1/protected").asBoolean()).isTrue();
        assertThat(branches.at("/branches/1/may").toString()).isEqualTo("[\"merge\",\"fork\"]");
        assertThat(server.ask(writer, "POST", open() + "/merge", Map.of()).status()).isEqualTo(200);
        branches = server.get(TOWNS + "/branches").json();
        assertThat(branches.at("/branches/0/ahead").asInt()).isZero();
        assertThat(branches.at("/branches/0/behind").asInt()).isEqualTo(1);
    }

    @Test
    void eventsNameChangedBranchesAndReviews() throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(server.url("/v1/events?graph=towns"))
                        .header("Authorization", "Bearer " + server.token())
                        .build();
        try (var http = HttpClient.newHttpClient();
                var body = http.send(request, BodyHandlers.ofInputStream()).body()) {
            var lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            // the stream begins with a comment or operations, and then waits
            server.post(TOWNS + "/warm", "");
            while (!lines.readLine().startsWith("event: operation")) {}

            write("agent/x", "c", 1);
            String branch =
                    lines.lines().filter(line -> line.contains("\"branch\"")).findFirst().get();
            assertThat(branch).contains("\"graph\":\"towns\"", "\"branch\":\"agent/x\"");
            String review = open();
            String id = review.substring(review.lastIndexOf('/') + 1);
            assertThat(lines.lines().filter(line -> line.contains(id)).findFirst()).isPresent();
        }
    }

    /** A client that connects again reads only what has changed meanwhile. */
    @Test
    void eventsContinueAfterALostConnection() throws IOException, InterruptedException {
        server.post(TOWNS + "/branches", Map.of("name", "agent/old"));
        String position = events("").getLast().substring("id: ".length());
        write("agent/x", "c", 1);
        write("main", "d", 1);
        String review = open();
        server.delete(TOWNS + "/branches/agent%2Fold");

        List<String> events = events(position);
        assertThat(events)
                .filteredOn(line -> line.startsWith("event: "))
                .containsExactly(
                        "event: branch", "event: branch", "event: review", "event: branches");
        assertThat(String.join("\n", events))
                .contains("\"agent/x\"", "\"main\"", review.substring(review.lastIndexOf('/') + 1));
        String last = events.getLast().substring("id: ".length());
        assertThat(events(last)).containsExactly("id: " + last);
    }

    /** The events until the first position. */
    private List<String> events(String position) throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(server.url("/v1/events?graph=towns"))
                        .header("Authorization", "Bearer " + server.token());
        if (!position.isEmpty()) {
            request.header("Last-Event-ID", position);
        }
        try (var http = HttpClient.newHttpClient();
                var body = http.send(request.build(), BodyHandlers.ofInputStream()).body()) {
            var reader = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            var lines = new ArrayList<String>();
            while (lines.isEmpty() || !lines.getLast().startsWith("id: ")) {
                lines.add(reader.readLine());
            }
            return lines;
        }
    }

    @Test
    void authorReadsWhyAReviewWasClosed() {
        write("agent/x", "c", 1);
        String review = open();
        var reason = Map.of("reason", "c belongs to b");
        assertThat(server.post(review + "/close", reason).text("state")).isEqualTo("closed");

        JsonNode read = server.ask(agent, "GET", review, null).json();
        assertThat(read.at("/timeline/1/text").asString()).isEqualTo("c belongs to b");
        assertThat(server.post(review + "/merge", Map.of()).code()).isEqualTo("wrong_state");
    }

    @Test
    void reviewExplainsChangesOfTheSchema() {
        String schema = server.get(TOWNS + "/schema").text("text");
        apply(
                "agent/x",
                schema.replace("people: I64?", "inhabitants: I64? @rename_from(\"people\")"));
        String review = open();

        JsonNode effect = server.get(review).json().get("effect");
        assertThat(effect.at("/schema/0/kind").asString()).isEqualTo("change");
        assertThat(effect.at("/schema/0/change").asString())
                .isEqualTo(
                        "rename Town.people to inhabitants; before: people: I64?; after: inhabitants: I64? @rename_from(\"people\")");
        assertThat(effect.at("/schema/0/effect").asString()).contains("with the name people fail");
        assertThat(effect.get("brokenQueries").toString()).isEqualTo("[\"people\",\"towns\"]");

        // both branches give the property another name
        apply("main", schema.replace("people: I64?", "size: I64? @rename_from(\"people\")"));
        assertThat(server.get(TOWNS + "/reviews").json().get("reviews")).hasSize(1);
        assertThat(server.get(review).json().at("/effect/violations/0/problem").asString())
                .contains("rename inhabitants to size with @rename_from");
        assertThat(server.post(review + "/merge", Map.of()).code()).isEqualTo("wrong_state");
    }

    private void apply(String branch, String schema) {
        var body = Map.of("on", branch, "schema", schema);
        var answer = server.post(TOWNS + "/schema/apply", body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
        server.ended(answer.json().at("/operation/id").asString());
    }

    @Test
    void returnedReviewIsOpenAgainWhenItsAuthorAsks() {
        write("agent/x", "c", 1);
        String review = open();
        var message = Map.of("message", "c does not exist");
        assertThat(server.ask(agent, "POST", review + "/request-changes", message).code())
                .isEqualTo("forbidden");
        assertThat(server.post(review + "/request-changes", message).text("state"))
                .isEqualTo("changes_requested");
        JsonNode read = server.ask(agent, "GET", review, null).json();
        assertThat(read.at("/timeline/1/text").asString()).isEqualTo("c does not exist");

        assertThat(open()).isEqualTo(review);
        assertThat(server.get(TOWNS + "/reviews?state=open").json().get("reviews")).hasSize(1);
        assertThat(server.get(TOWNS + "/reviews?state=changes_requested").json().get("reviews"))
                .isEmpty();
    }

    @Test
    void undoRestoresWhatTheMergeChangedAndKeepsLaterCommits() {
        write("agent/x", "a", 7);
        write("agent/x", "c", 7);
        String review = open();
        assertThat(server.post(review + "/merge", Map.of()).status()).isEqualTo(200);
        write("main", "d", 8);

        var undo = server.post(review + "/undo", "");
        assertThat(undo.status()).as(undo.body()).isEqualTo(201);
        assertThat(undo.text("title")).isEqualTo("Undo: New numbers");
        String second = TOWNS + "/reviews/" + undo.text("id");
        assertThat(server.post(second + "/merge", Map.of()).status()).isEqualTo(200);

        assertThat(people("a")).isEqualTo(1);
        assertThat(server.get(TOWNS + "/nodes/Town/c").status()).isEqualTo(404);
        assertThat(people("d")).isEqualTo(8);
    }

    @Test
    void repeatedMergeOfAReviewReturnsTheFirstOne() {
        write("agent/x", "c", 1);
        String review = open();
        var first = server.post(review + "/merge", Map.of(), "Idempotency-Key", "m");
        write("agent/x", "d", 1);
        var second = server.post(review + "/merge", Map.of(), "Idempotency-Key", "m");

        assertThat(second.text("commit")).isEqualTo(first.text("commit"));
        assertThat(second.json().get("replayed").asBoolean()).isTrue();
        assertThat(server.post(review + "/merge", Map.of()).code()).isEqualTo("wrong_state");
        assertThat(server.get(TOWNS + "/nodes/Town/d").status()).isEqualTo(404);
    }

    @Test
    void queryOfTheGraphIsRestoredAndMergedLikeItsNodes() {
        String before = server.get(TOWNS + "/log").json().at("/commits/0/commit").asString();
        save("agent/x", "towns", "MATCH (t:Town) RETURN count(*)", "saved");
        var merge = Map.of("from", "agent/x");
        assertThat(server.post(TOWNS + "/merge", merge).status()).isEqualTo(200);
        assertThat(server.get(TOWNS + "/stored-queries").json().at("/queries/1/kind").asString())
                .isEqualTo("saved");
        assertThat(server.post(TOWNS + "/revert-to", Map.of("at", before)).status()).isEqualTo(200);
        assertThat(server.get(TOWNS + "/stored-queries").json().at("/queries/1/cypher").asString())
                .isEqualTo(ALL);

        var change = Map.of("cypher", "MATCH (t:Town) DELETE t");
        assertThat(server.ask(server.token(), "PUT", TOWNS + "/stored-queries/x", change).code())
                .isEqualTo("invalid_request");
        assertThat(server.delete(TOWNS + "/stored-queries/x").code()).isEqualTo("not_found");
        String all = "MATCH (n) RETURN count(*)";
        var count = server.post(TOWNS + "/query", Map.of("cypher", all)).json().get("rows");
        var towns = server.get(TOWNS).json().at("/counts/Town").asInt();
        assertThat(count.toString()).isEqualTo("[[" + towns + "]]");
    }
}
