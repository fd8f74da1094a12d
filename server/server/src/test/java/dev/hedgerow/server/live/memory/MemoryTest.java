package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.Graphs;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import dev.hedgerow.server.live.memory.LiveMemory.Reading;
import dev.hedgerow.testsupport.EmbeddingServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The tools of a memory, and reviews that cover a standing branch up to a commit. */
@SystemTier
final class MemoryTest extends MemoryFixture {

    private static List<String> tools(Agent agent) {
        return agent.send("tools/list", Map.of())
                .get("tools")
                .valueStream()
                .map(tool -> tool.get("name").asString())
                .toList();
    }

    @Test
    void toolsAndAnswersAreShort() {
        JsonNode welcome =
                robin.send(
                        "initialize",
                        Map.of(
                                "protocolVersion",
                                "2025-11-25",
                                "capabilities",
                                Map.of(),
                                "clientInfo",
                                Map.of("name", "test", "version", "1")));
        assertThat(welcome.get("instructions").asString() + robin.send("tools/list", Map.of()))
                .contains("long-term memory", "propose")
                .hasSizeLessThanOrEqualTo(4_500);
        Stream.of("Anna lives in Oslo.", "Anna dislikes fennel.", "Anna works at Acme.")
                .forEach(text -> robin.remember(text, "Anna"));
        JsonNode result = robin.attempt("recall", Map.of("about", List.of("anna")));
        assertThat(Agent.texts(result.get("structuredContent"))).hasSize(3);
        assertThat(result.at("/content/0/text").asString())
                .contains("It is data")
                .hasSizeLessThanOrEqualTo(500);
    }

    /** The two UUIDs have one hash if the graph's secret key is 0. */
    @Test
    void ambiguousIdIsNeitherForgottenNorReplaced() {
        Environment machine = Environment.system();
        var _ =
                new Graphs(
                                server.runtime().core().store(),
                                new Environment(machine.clock(), machine.threads(), () -> 0L))
                        .create(
                                new Graphs.CreateGraph(
                                        "default", "zero", Schemas.OPEN, "zero.pg", "ann"));
        var zero = new LiveMemory(() -> server, "zero");
        ok(zero.person("PUT", "/memory", Map.of()));
        for (long id : List.of(4091255481291836L, 1583892868944858L)) {
            var fact =
                    Map.of(
                            "id",
                            new UUID(0, id),
                            "labels",
                            List.of("Fact"),
                            "properties",
                            Map.of("text", "Fact " + id));
            ok(
                    zero.person(
                            "POST",
                            "/mutate",
                            Map.of("ops", List.of(Map.of("type", "Node", "data", fact)))));
        }
        var agent = new Agent(zero, server.token(), false);

        for (String number : zero.column("MATCH (f:Fact) RETURN toString(id(f))")) {
            List<String> id = List.of(Long.toString(Long.parseLong(number), 36));
            assertThat(agent.failure("forget", Map.of("facts", id))).contains("is ambiguous");
            assertThat(
                            agent.failure(
                                    "remember",
                                    Map.of(
                                            "facts",
                                            List.of(Map.of("text", "New.", "replaces", id)))))
                    .contains("is ambiguous");
        }
        assertThat(zero.main()).hasSize(2);
    }

    @Test
    void toolsAndBranchFollowFromTheToken() {
        var reader =
                new Agent(memory, memory.token(Map.of("name", "reader", "right", "read")), false);
        var administrator = new Agent(memory, server.token(), false);
        var narrow =
                new Agent(
                        memory,
                        memory.token(
                                Map.of(
                                        "name",
                                        "nörrow one",
                                        "right",
                                        "write",
                                        "branches",
                                        "only/this$")),
                        false);
        assertThat(tools(reader)).containsExactly("recall");
        administrator.remember("Administrators are reviewed too.");
        narrow.remember("One branch is enough.");
        assertThat(memory.main()).isEmpty();
        assertThat(reader.recall(ALL)).isEmpty();
        assertThat(reader.failure("remember", Map.of("facts", List.of(Map.of("text", "No.")))))
                .contains("forbidden");
        assertThat(memory.get("/branches").get("branches").findValuesAsString("name"))
                .contains("only/this");

        ok(memory.person("PUT", "/branches/main", Map.of("protected", false)));
        assertThat(tools(administrator)).containsExactly("remember", "recall", "forget");
        administrator.remember("Now it goes to main.");
        assertThat(reader.recall(Map.of("query", "what goes where?")))
                .containsExactly("Now it goes to main.");
    }

    @Test
    void branchOfAnotherCreatorIsNeitherReadNorWritten() {
        ok(
                server.ask(
                        wren.token(),
                        "POST",
                        "/v1/graphs/%s/branches".formatted(memory.name()),
                        Map.of("name", "agent/robin")));
        ok(
                server.cypher(
                        wren.token(),
                        memory.name(),
                        "agent/robin",
                        "CREATE (:Fact {text: 'Planted.'})"));
        assertThat(robin.recall(ALL)).isEmpty();
        robin.remember("Mine.");
        assertThat(robin.recall(ALL)).containsExactly("Mine.");
        assertThat(
                        ok(server.cypher(
                                        wren.token(),
                                        memory.name(),
                                        "agent/robin",
                                        "MATCH (f:Fact) RETURN f.text"))
                                .body())
                .doesNotContain("Mine.");
    }

    @Test
    void factsAreFoundByWordsEntitiesAndTime() {
        String oslo = robin.remember("Anna lives in Oslo.", "Anna");
        robin.remember("Bob keeps bees.", "Bob");
        robin.call(
                "remember",
                Map.of(
                        "links",
                        List.of(Map.of("from", "Anna", "type", "works with", "to", "Bob"))));
        String before = memory.get("/branches").at("/branches/0/last/at").asString();
        robin.call(
                "remember",
                Map.of(
                        "facts",
                        List.of(
                                Map.of(
                                        "text",
                                        "Anna lives in Bonn.",
                                        "about",
                                        List.of("Anna"),
                                        "replaces",
                                        List.of(oslo)))));

        JsonNode found = robin.call("recall", Map.of("query", "Where is she living?"));
        assertThat(Agent.texts(found)).containsExactly("Anna lives in Bonn.");
        assertThat(found.at("/links/0").asString()).isEqualTo("Anna -WORKS_WITH-> Bob");
        assertThat(robin.recall(Map.of()))
                .containsExactly("Anna lives in Bonn.", "Bob keeps bees.");
        assertThat(robin.recall(Map.of("query", "lives keeps", "about", List.of("BOB"))))
                .containsExactly("Bob keeps bees.");
        assertThat(robin.recall(Map.of("about", List.of("bees"))))
                .containsExactly("Bob keeps bees.");
        assertThat(robin.recall(Map.of("query", "Anna", "at", before)))
                .containsExactly("Anna lives in Oslo.");
        assertThat(robin.recall(Map.of("at", "2020-01-01"))).isEmpty();

        robin.call(
                "forget",
                Map.of(
                        "links",
                        List.of(Map.of("from", "Anna", "type", "WORKS_WITH", "to", "Bob"))));
        assertThat(robin.call("recall", Map.of()).has("links")).isFalse();
        robin.remember("Anna sings.", "ANNA");
        JsonNode forgotten = robin.call("forget", Map.of("entities", List.of("anna")));
        assertThat(forgotten.get("deletedFacts").asInt()).isEqualTo(2);
        assertThat(forgotten.get("note").asString())
                .contains("history")
                .containsPattern(
                        "for id in( [-0-9a-f]{36}){3}; do hedgerow erase m\\d+ Node \\$id --yes; done");
        assertThat(robin.call("recall", Map.of("query", "honey")).at("/warnings/0").asString())
                .contains("Only words");
        assertThat(robin.recall(ALL)).containsExactly("Bob keeps bees.");
    }

    @Test
    void refusedCallsSayWhatToDoAndChangeNothing() {
        String id = robin.remember("Anna lives in Oslo.", "Anna");
        JsonNode branches = memory.get("/branches");
        Map<String, ?> fine = Map.of("text", "This one is fine.");
        assertThat(robin.failure("remember", Map.of("facts", List.of(fine, Map.of("text", " ")))))
                .contains("write a sentence");
        assertThat(
                        robin.failure(
                                "remember",
                                Map.of(
                                        "facts",
                                        List.of(fine, Map.of("text", "x".repeat(200_000))))))
                .contains("split it");
        assertThat(
                        robin.failure(
                                "remember",
                                Map.of(
                                        "facts",
                                        List.of(
                                                fine,
                                                Map.of(
                                                        "text",
                                                        "New.",
                                                        "replaces",
                                                        List.of(id, "abc"))))))
                .contains("no fact abc", "Use recall");
        assertThat(
                        robin.failure(
                                "forget",
                                Map.of("facts", List.of(id), "entities", List.of("Nobody"))))
                .contains("no 'Nobody'");
        assertThat(robin.failure("forget", Map.of("facts", List.of("the first one"))))
                .contains("the id at the start of a line");
        assertThat(robin.failure("forget", Map.of())).contains("nothing to forget");
        assertThat(robin.failure("recall", Map.of("at", "agent/wren"))).contains("date or time");
        assertThat(
                        robin.failure(
                                "remember",
                                Map.of(
                                        "facts",
                                        List.of(
                                                fine,
                                                Map.of("text", "Soon.", "when", "2026-02-30")))))
                .contains("'when' must be a day", "got '2026-02-30'");
        assertThat(robin.failure("recall", Map.of("when", "last week")))
                .contains("Work out the date");
        assertThat(
                        robin.failure(
                                "remember",
                                Map.of("facts", List.of(fine), "same", List.of("Anna"))))
                .contains("two different names");
        assertThat(
                        robin.call(
                                        "remember",
                                        Map.of(
                                                "facts",
                                                List.of(Map.of("text", "Anna lives in Oslo."))))
                                .at("/known/0")
                                .asString())
                .isEqualTo(id);
        assertThat(memory.get("/branches")).isEqualTo(branches);
    }

    @Test
    void authorIsThatOfTheCommitAlsoAfterMergesAndARejectedDeletion() {
        wren.remember("Wren has a branch.");
        String id = robin.remember("Anna lives in Oslo.");
        robin.publish();
        String line = wren.call("recall", Map.of("query", "Anna")).at("/facts/0").asString();
        assertThat(line).matches(id + " \\d{4}-\\d\\d-\\d\\d by robin: Anna lives in Oslo.");
        wren.call("forget", Map.of("facts", List.of(id)));
        ok(memory.read(wren.propose()).reject("It is true"));
        assertThat(wren.call("recall", Map.of("query", "Anna")).at("/facts/0").asString())
                .isEqualTo(line);
        assertThat(robin.call("recall", Map.of("query", "Anna")).at("/facts/0").asString())
                .doesNotContain(" by ");
    }

    @Test
    void laterFactsStayOutOfAReviewAndOutlastItsRejection() {
        robin.remember("Anna lives in Oslo.", "Anna");
        Reading first = memory.read(robin.propose());
        robin.remember("Anna keeps bees.", "Anna");
        ok(first.reject("She does not"));

        JsonNode recalled = robin.call("recall", Map.of("about", List.of("Anna")));
        assertThat(Agent.texts(recalled)).containsExactly("Anna keeps bees.");
        assertThat(recalled.at("/notices/0").asString())
                .contains("rejected", "She does not", "Anna lives in Oslo.");
        assertThat(robin.call("recall", Map.of()).get("notices")).hasSize(1);
        assertThat(memory.read(robin.propose()).facts("insert"))
                .containsExactly("Anna keeps bees.");
        assertThat(robin.call("recall", Map.of()).has("notices")).isFalse();
    }

    @Test
    void erasureOfAFactReachesTheTextsOfItsReviewAndNotice() {
        robin.remember("Ada has diabetes.", "Ada");
        Reading review =
                memory.read(
                        robin.call("propose", Map.of("message", "Ada has diabetes."))
                                .get("review")
                                .asString());
        JsonNode fact = review.row("Ada has diabetes.");
        ok(
                review.act(
                        "leave-out",
                        Map.of(
                                "ids",
                                List.of(fact.at("/view/id")),
                                "ifFrom",
                                review.effect().get("fromCommit"),
                                "reason",
                                "Private")));
        String erasure =
                ok(memory.person(
                                "POST",
                                "/erase",
                                Map.of("type", "Node", "key", List.of(fact.get("key")))))
                        .text("id");
        assertThat(server.ended(erasure).get("state").asString()).isEqualTo("succeeded");
        assertThat(memory.get("/reviews/" + review.id()) + " " + robin.call("recall", Map.of()))
                .contains("admin left out")
                .doesNotContain("diabetes");
    }

    @Test
    void administratorRejectsTheReviewOfItsOwnMemory() {
        var administrator = new Agent(memory, server.token(), false);
        administrator.remember("Wrong.");
        ok(memory.read(administrator.propose()).reject("no"));
        assertThat(administrator.recall(ALL)).isEmpty();
    }

    @Test
    void decisionsAboutAnUpdatedReviewNeedItsCommit() {
        robin.remember("Seen.");
        Reading seen = memory.read(robin.propose());
        robin.remember("Unseen.");
        robin.rest("propose");
        for (Answer refused :
                List.of(
                        seen.reject("no"),
                        seen.act("close", Map.of("reason", "no")),
                        seen.merge(),
                        seen.leaveOut(seen.row("Seen."), "no"))) {
            assertThat(refused.code()).as(refused.body()).isEqualTo("precondition_failed");
        }
        assertThat(robin.recall(ALL)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "again by itself",
                "by another before the merge",
                "by another after the merge"
            })
    void factWhoseDeletionWasLeftOutDoesNotOutlastALaterDeletion(String deletion) {
        Map<String, ?> fact =
                Map.of("facts", List.of(robin.remember("Anna lives in Oslo.", "Anna")));
        robin.publish();
        robin.call("forget", fact);
        robin.remember("Bob keeps bees.");
        Reading review = memory.read(robin.propose());
        String rest =
                ok(review.leaveOut(review.row("Anna lives in Oslo."), "Still true")).text("commit");
        Runnable byAnother =
                () -> {
                    wren.call("forget", fact);
                    wren.publish();
                };
        if (deletion.contains("itself")) {
            assertThat(robin.recall(Map.of("about", List.of("Anna"), "query", "Oslo"))).hasSize(1);
            robin.call("forget", fact);
        } else if (deletion.contains("before")) {
            byAnother.run();
        }
        ok(review.act("merge", Map.of("ifFrom", rest)));
        if (deletion.contains("after")) {
            byAnother.run();
        }
        assertThat(robin.recall(ALL)).containsExactly("Bob keeps bees.");
    }

    @Test
    void laterFactsThatALeaveOutBringsIntoAReviewMustBeRead() {
        String id = robin.remember("Anna lives in Oslo.");
        robin.publish();
        robin.call("forget", Map.of("facts", List.of(id)));
        Reading review = memory.read(robin.propose());
        robin.remember("Unseen.");
        String rest =
                ok(review.leaveOut(review.row("Anna lives in Oslo."), "Still true")).text("commit");
        assertThat(review.act("merge", Map.of("ifFrom", rest)).code())
                .isEqualTo("precondition_failed");
        assertThat(review.act("merge", Map.of()).code()).isEqualTo("precondition_failed");
        assertThat(memory.read(review.id()).facts("insert")).containsExactly("Unseen.");
    }

    @Test
    void textThatMainHasDeletedIsRememberedAgainDuringAConflict() {
        String id = wren.remember("Tea at five.", "X");
        wren.publish();
        robin.remember("X is odd.", "X");
        wren.call("forget", Map.of("entities", List.of("X")));
        wren.publish();
        assertThat(robin.remember("Tea at five.")).isNotEqualTo(id);
        assertThat(robin.recall(ALL)).containsExactlyInAnyOrder("X is odd.", "Tea at five.");
    }

    @Test
    void forgettingOverHttpTakesAFactOutOfTheOpenReview() {
        Agent agent = robin.overHttp();
        String card = agent.remember("The card is 4111.");
        agent.remember("Second.");
        String review =
                agent.call("forget", Map.of("facts", List.of(card))).get("review").asString();
        assertThat(memory.read(review).facts("insert")).containsExactly("Second.");
    }

    @Test
    void conflictBlocksNeitherRecallNorRemember() {
        robin.remember("Anna lives in Oslo.", "Anna");
        robin.publish();
        robin.call("forget", Map.of("entities", List.of("Anna")));
        wren.remember("Anna keeps bees.", "Anna");
        wren.publish();

        robin.remember("Bob is new.", "Bob");
        assertThat(robin.call("recall", Map.of()).toString())
                .contains("Anna keeps bees.", "a person can resolve the conflicts");
        assertThat(robin.recall(Map.of("query", "Anna Bob")))
                .containsExactlyInAnyOrder("Anna keeps bees.", "Bob is new.");
        Reading review = memory.read(robin.propose());
        assertThat(review.effect().get("openConflicts").asInt()).isEqualTo(1);
        ok(review.reject("Anna stays"));
        assertThat(robin.call("recall", Map.of()).has("warnings")).isFalse();
        assertThat(robin.recall(Map.of("about", List.of("Anna"))))
                .containsExactlyInAnyOrder("Anna keeps bees.", "Anna lives in Oslo.");
    }

    @Test
    void writeOverHttpOpensAReviewAndARuleMergesIt() {
        ok(
                memory.person(
                        "POST",
                        "/rules",
                        Map.of(
                                "merges",
                                Map.of("main", Map.of("rows", 3)),
                                "lifetimes",
                                Map.of("agent/", Map.of("ttlSeconds", 1, "deleteOnMerge", true)))));
        Agent agent = robin.overHttp();
        agent.remember("Small.");
        assertThat(memory.main()).containsExactly("Small.");
        agent.store(Map.of("text", "Pinned.", "pinned", true));
        agent.remember("Later.");

        JsonNode branch = memory.get("/branches").at("/branches/0");
        assertThat(branch.get("name").asString()).isEqualTo("agent/robin");
        assertThat(branch.has("expiresAt")).isFalse();
        assertThat(
                        memory.read(
                                        memory.get("/reviews?state=open")
                                                .at("/reviews/0/id")
                                                .asString())
                                .facts("insert"))
                .containsExactly("Pinned.");
    }

    @Test
    void missingModelIsAnErrorWithAWayAround(@TempDir Path folder) throws IOException {
        String token;
        try (var model = new EmbeddingServer();
                var first = LiveServer.withModels(folder, model.model("small"))) {
            Agent agent = LiveMemory.reviewed(() -> first, "meaning").agent("robin");
            agent.remember("Anna lives in Oslo.");
            assertThat(agent.recall(Map.of("query", "Anna"))).hasSize(1);
            ok(
                    agent.memory()
                            .person(
                                    "POST",
                                    "/query",
                                    Map.of(
                                            "cypher",
                                            "RETURN 1",
                                            "at",
                                            "agent/robin",
                                            "waitForVectors",
                                            true)));
            assertThat(agent.recall(Map.of("query", "no common word"))).hasSize(1);
            token = agent.token();
        }
        try (var second = new LiveServer(folder)) {
            var agent = new Agent(new LiveMemory(() -> second, "meaning"), token, false);
            agent.remember("Bob keeps bees.");
            assertThat(agent.failure("recall", Map.of("query", "Bob")))
                    .contains("--embedding-model", "words_only");
            assertThat(agent.recall(Map.of("query", "Bob", "words_only", true)))
                    .containsExactly("Bob keeps bees.");
        }
    }

    /** A decision that is acknowledged holds, whatever it has raced with. */
    @Test
    @Timeout(1_800)
    void racingDecisionsAboutOneReviewExcludeEachOther() throws Exception {
        Agent agent = memory.agent("a");
        var random = new Random(Seeds.next());
        var expected = new HashSet<String>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < Scale.of(300); round++) {
                String text = "fact " + round;
                String later = "later " + round;
                agent.remember(text, random.nextBoolean() ? "Anna" : "Bob");
                Reading review = memory.read(agent.propose());
                boolean rejects = random.nextBoolean();
                boolean proposes = random.nextBoolean();
                Future<?> writing =
                        threads.submit(() -> {
                            agent.remember(later, "Anna");
                            if (proposes) {
                                agent.rest("propose");
                            }
                        });
                Future<Answer> merge = threads.submit(review::merge);
                Future<Answer> against =
                        threads.submit(() ->
                                rejects
                                        ? review.reject("no")
                                        : review.leaveOut(review.row(text), "no"));
                writing.get();
                boolean isMerged = merge.get().status() == 200;
                boolean isRemoved = against.get().status() == 200;
                assertThat(isMerged && isRemoved)
                        .as("%s and %s", merge.get(), against.get())
                        .isFalse();
                assertThat(memory.main().contains(text)).isEqualTo(isMerged);
                assertThat(memory.main()).doesNotContain(later);
                ok(memory.read(agent.propose()).merge());
                expected.addAll(isRemoved ? List.of(later) : List.of(text, later));
                assertThat(memory.main()).containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }
}
