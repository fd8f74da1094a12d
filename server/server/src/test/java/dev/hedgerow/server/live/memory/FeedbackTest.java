package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import dev.hedgerow.server.live.memory.LiveMemory.Reading;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What an agent hears from reviewers, and what waits for them. */
final class FeedbackTest extends MemoryFixture {
    private static String notices(Agent agent) {
        return agent.call("recall", Map.of()).path("notices").toString();
    }

    private String state() {
        return memory.get("/reviews/1").get("state").asString();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void returnedReviewWaitsForAnAnswerFromItsScope(boolean corrects) {
        Agent shop = robin.overHttp().in("shop");
        Agent billing = shop.in("billing");
        String fact = shop.remember("Deployed on Tuesdays.", "Shop");
        ok(memory.read("1").act("request-changes", Map.of("message", "It is Thursday")));
        billing.replace("Invoices are XML.", billing.remember("Invoices are PDF."));
        billing.propose();
        shop.remember("It sells tea.", "Shop");
        shop.rest("propose");

        assertThat(state()).isEqualTo("changes_requested");
        assertThat(notices(billing) + notices(robin) + notices(wren.in("shop"))).isEmpty();
        assertThat(List.of(notices(shop), notices(shop)))
                .allMatch(each -> each.contains("Thursday"));

        var _ = corrects ? shop.replace("Deployed on Thursdays.", fact) : shop.propose();
        assertThat(state()).isEqualTo("open");
        assertThat(notices(shop)).isEmpty();
        assertThat(memory.get("/reviews/1/groups?since=2").get("groups")).hasSize(corrects ? 3 : 2);
    }

    @Test
    void newFactAboutADeletedEntityDoesNotAnswerARequestForChanges() {
        Agent shop = robin.overHttp().in("shop");
        shop.remember("Cem sells tea.", "Cem");
        ok(memory.read("1").merge());
        shop.call("forget", Map.of("entities", List.of("Cem")));
        ok(memory.read("2").act("request-changes", Map.of("message", "He still does")));

        shop.remember("Cem has a dog.", "Cem");
        shop.rest("propose");

        assertThat(memory.get("/reviews/2").get("state").asString()).isEqualTo("changes_requested");
        assertThat(notices(shop)).contains("He still does");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void linkAnswersARequestForChangesOnlyIfTheReviewDeletesIt(boolean isDeleted) {
        Agent shop = robin.overHttp().in("shop");
        link(shop, "Cem", "Dora");
        link(shop, "Bob", "Dora");
        shop.rest("propose");
        ok(memory.read("1").merge());
        shop.call("forget", Map.of("entities", List.of("Cem")));
        ok(memory.read("2").act("request-changes", Map.of("message", "He still knows her")));

        link(shop, isDeleted ? "Cem" : "Bob", "Dora");
        link(shop, "Cem", "Eve");
        shop.rest("propose");

        assertThat(memory.get("/reviews/2").get("state").asString())
                .isEqualTo(isDeleted ? "open" : "changes_requested");
    }

    private static void link(Agent agent, String from, String to) {
        agent.call(
                "remember",
                Map.of("links", List.of(Map.of("from", from, "type", "KNOWS", "to", to))));
    }

    @Test
    void rejectionShowsEachScopeOnlyItsOwnFacts() {
        robin.in("ann").remember("Ann is ill.");
        robin.in("bob").remember("Bob is rich.");
        ok(memory.read(robin.propose()).reject("Private"));

        assertThat(notices(robin.in("ann")))
                .contains("Private", "Ann is ill")
                .doesNotContain("Bob");
        robin.in("ann").remember("Ann likes tea.");
        assertThat(notices(robin.in("ann")) + notices(robin.in("cem"))).isEmpty();
        assertThat(notices(robin.in("bob"))).contains("Private", "Bob is rich");
    }

    @Test
    void newerFactsAreOfferedAndGetTheNextReview() {
        Agent service = robin.overHttp();
        List.of("A.", "B.", "C.").forEach(service::remember);
        assertThat(memory.get("/reviews/1").get("newerFacts").asInt()).isEqualTo(2);
        ok(memory.read("1").reject("No"));
        Reading second = memory.read("2");
        assertThat(second.facts("insert")).containsExactlyInAnyOrder("B.", "C.");

        service.remember("D.");
        ok(second.act("update", Map.of()));
        assertThat(second.merge().code()).isEqualTo("precondition_failed");
        service.remember("E.");
        ok(memory.read("2").merge());
        robin.remember("Not proposed.");
        ok(memory.read("3").act("merge", Map.of()));
        assertThat(memory.main()).containsExactlyInAnyOrder("B.", "C.", "D.", "E.");
        assertThat(memory.get("/reviews").get("reviews")).hasSize(3);
    }

    @Test
    void factsThatRaceWithMergesAllReachAReview() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> writes =
                    threads.submit(() ->
                            IntStream.range(0, 30)
                                    .forEach(i ->
                                            robin.overHttp().remember("Fact %d.".formatted(i))));
            for (boolean isDone = false; !isDone; ) {
                boolean hasWrittenAll = writes.isDone();
                JsonNode open = memory.get("/reviews?state=open").get("reviews");
                open.forEach(review ->
                        assertThat(memory.read(review.get("id").asString()).merge().status())
                                .isIn(200, 412));
                isDone = hasWrittenAll && open.isEmpty();
            }
            writes.get();
        }
        assertThat(memory.main()).hasSize(30);
    }

    @Test
    void feedbackOnAnEmptiedReviewStaysInItsScope() {
        robin.overHttp().in("ann").remember("Ann is ill.");
        ok(memory.read("1").leaveOut("Ann is ill.", false));
        Reading review = memory.read("1");
        ok(review.reject("Private"));
        ok(review.act("comments", Map.of("message", "Health")));

        assertThat(notices(robin.in("ann"))).contains("Private", "Health");
        assertThat(notices(robin.in("bob"))).isEmpty();
    }

    @Test
    void knownFactIsProposedAndItsAgentCannotCloseTheReview() {
        robin.overHttp().remember("A.");
        robin.remember("B.");
        robin.overHttp().remember("B.");
        ok(memory.read("1").merge());

        assertThat(memory.read("2").facts("insert")).containsExactly("B.");
        assertThat(
                        server.ask(
                                        robin.token(),
                                        "POST",
                                        "/v1/graphs/%s/reviews/2/close".formatted(memory.name()),
                                        Map.of())
                                .code())
                .isEqualTo("forbidden");
    }

    @Test
    void rejectionOfAReviewThatNeverHadFactsReachesItsAgent() {
        robin.call("forget", Map.of("facts", List.of(robin.remember("Bo pays.", "Bo"))));
        String id = robin.propose();
        ok(memory.read(id).leaveOut("Bo", false));
        ok(memory.read(id).reject("Empty"));

        assertThat(notices(robin)).contains("Empty");
    }

    @Test
    void cypherWriteToAStandingBranchReachesAReview() {
        robin.overHttp().remember("A.");
        ok(memory.read("1").merge());
        String branch = memory.get("/reviews/1").get("from").asString();

        for (String text : List.of("B.", "C.")) {
            ok(
                    server.post(
                            "/v1/graphs/%s/query".formatted(memory.name()),
                            Map.of(
                                    "at",
                                    branch,
                                    "cypher",
                                    "CREATE (:Fact {text: '%s'})".formatted(text))));
        }

        ok(memory.read("2").merge());
        ok(memory.read("3").merge());

        assertThat(memory.main()).containsExactlyInAnyOrder("A.", "B.", "C.");
        String graph = "/v1/graphs/" + memory.name();
        ok(server.post(graph + "/query", Map.of("cypher", "CREATE (:Fact {text: 'D.'})")));
        ok(server.post(graph + "/merge", Map.of("from", "main", "into", branch)));
        assertThat(memory.get("/reviews?state=open").get("reviews")).isEmpty();
    }
}
