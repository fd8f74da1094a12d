package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import dev.hedgerow.server.live.memory.LiveMemory.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What an agent finds: words, names, links, scopes, times and pins. */
@SystemTier
final class RecallTest extends MemoryFixture {
    private static List<String> strings(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).toList();
    }

    private void rememberMany(Agent agent, int count, String form, Map<String, ?> more) {
        var facts = new ArrayList<Map<String, Object>>();
        for (int i = 0; i < count; i++) {
            facts.add(new HashMap<>(more));
            facts.getLast().put("text", form.formatted(i));
        }
        agent.call("remember", Map.of("facts", facts));
    }

    @Test
    void wordsAreFoundInIdentifiersAndOtherSpellings() {
        Map<String, String> found =
                Map.of(
                        "webhook secret", "Set STRIPE_WEBHOOK_SECRET before starting.",
                        "guest carts", "CartService.mergeGuestCart doubles quantities.",
                        "What is in pyproject?", "Lint rules live in pyproject.toml.",
                        "STRASSE nunez", "Núñez wohnt in der Straße.",
                        "hopital", "Elle travaille à l’hôpital.",
                        "Will", "Will is allergic to peanuts.",
                        "ｺｰﾋｰ", "田中さんはコーヒーメーカーを買った。",
                        "猫", "他的猫很老。",
                        "กาแฟ", "เขาชอบดื่มกาแฟมาก");
        found.values().forEach(robin::remember);

        found.forEach((question, text) ->
                assertThat(robin.ask(question)).as(question).containsExactly(text));
        assertThat(
                        robin.ask(
                                IntStream.range(0, 2_000)
                                        .mapToObj(i -> Character.toString(0x5000 + i))
                                        .reduce("", String::concat)))
                .isEmpty();
    }

    @Test
    void knownTextGainsEntitiesAndANewOneNamesItsRivals() {
        String id = robin.remember("Never push to main.", "shop");
        JsonNode again =
                robin.store(
                        Map.of("text", " never  PUSH to main", "about", List.of("ledger", "SHOP")));

        assertThat(strings(again.get("known"))).containsExactly(id);
        assertThat(
                        strings(
                                robin.call("recall", Map.of("about", List.of("ledger")))
                                        .get("entities")))
                .containsExactlyInAnyOrder("shop", "ledger");
        robin.remember("Bob keeps bees.");
        assertThat(robin.remember("It is 10⁶.")).isNotEqualTo(robin.remember("It is 106."));
        assertThat(strings(robin.store(Map.of("text", "Always push to main.")).get("similar")))
                .singleElement()
                .asString()
                .startsWith(id);
    }

    @Test
    void entityThatAQuestionNamesCountsWithoutBeingInTheText() {
        robin.remember("Run the tests with uv run pytest -x -q.", "ledger");
        robin.remember("Run the tests with pnpm test.", "shop");
        robin.remember("It is written in Python.", "ledger");

        assertThat(robin.ask("ledger tests"))
                .containsExactly(
                        "Run the tests with uv run pytest -x -q.",
                        "Run the tests with pnpm test.",
                        "It is written in Python.");
    }

    @Test
    void spellingsAndJoinedNamesAreOneEntityAndSimilarOnesAreNot() {
        robin.remember("One.", "Straße");
        wren.remember("Two.", "STRASSE");
        robin.publish();
        wren.publish();
        robin.remember("Three.", "Road");
        robin.remember("Four.", "Strasse Nord");
        robin.call("remember", Map.of("same", List.of("Road", "straße")));
        robin.remember("Five.", "Hùng");
        robin.remember("Six.", "Hưng");

        assertThat(robin.recall(Map.of("about", List.of("road"))))
                .containsExactly("Three.", "Two.", "One.");
        robin.call(
                "remember",
                Map.of(
                        "same",
                        List.of("Kate", "Katherine O'Brien"),
                        "links",
                        List.of(Map.of("from", "Kate", "type", "AT", "to", "Acme"))));
        robin.remember("On holiday in May.", "Kate");
        assertThat(robin.ask("When is Katherine on vacation?"))
                .containsExactly("On holiday in May.");
        assertThat(robin.recall(Map.of("query", "vacation", "about", List.of("Katherine"))))
                .containsExactly("On holiday in May.");
        robin.call(
                "forget",
                Map.of(
                        "links",
                        List.of(Map.of("from", "Katherine O'Brien", "type", "AT", "to", "Acme"))));
        assertThat(robin.recall(Map.of("about", List.of("Hùng")))).containsExactly("Five.");
        assertThat(strings(robin.call("recall", Map.of("about", List.of("Hung"))).get("included")))
                .containsExactlyInAnyOrder("Hùng", "Hưng");
        assertThat(robin.failure("forget", Map.of("entities", List.of("Hung"))))
                .contains("no 'Hung'");
        JsonNode forgotten = robin.call("forget", Map.of("entities", List.of("strasse")));
        assertThat(strings(forgotten.get("similar_entities_that_stay")))
                .containsExactly("Strasse Nord");
        assertThat(robin.recall(ALL))
                .containsExactly("On holiday in May.", "Six.", "Five.", "Four.");
    }

    @Test
    void cutAnswerSaysSoAndHasTheLinkThatWasAskedFor() {
        rememberMany(robin, 37, "Ida has read book %d.", Map.of("about", List.of("Ida")));
        robin.call(
                "remember",
                Map.of(
                        "links",
                        IntStream.range(0, 40)
                                .mapToObj(
                                        i -> Map.of("from", "Ida", "type", "KNOWS", "to", "P" + i))
                                .toList()));
        robin.call(
                "remember",
                Map.of(
                        "links",
                        List.of(Map.of("from", "Ida", "type", "allergic to", "to", "Penicillin"))));

        assertThat(robin.call("recall", Map.of("about", List.of("Ida"))).get("more").asString())
                .startsWith("27 more facts and at least 11 more links");
        for (String question :
                List.of("What is Ida allergic to?", "Penicillin", "Who is allergic?")) {
            assertThat(robin.call("recall", Map.of("query", question)).at("/links/0").asString())
                    .isEqualTo("Ida -ALLERGIC_TO-> Penicillin");
        }
    }

    @Test
    void scopesKeepProjectsApart() {
        Agent shop = robin.in("shop");
        Agent ledger = robin.in("ledger");
        String rule = shop.remember("Never push.", "Git");
        assertThat(ledger.remember("Never push.", "Git")).isNotEqualTo(rule);
        shop.store(Map.of("text", "Answer briefly.", "everywhere", true));
        ledger.remember("A long sentence that mentions the tests of this project once.");
        for (String kind : List.of("tests %d", "%d tests tests", "tests, tests %d")) {
            rememberMany(shop, 100, kind, Map.of("about", List.of("pnpm")));
        }

        assertThat(ledger.ask("tests")).hasSize(1);
        assertThat(ledger.call("recall", Map.of()).toString())
                .contains("briefly")
                .doesNotContain("pnpm", "more");
        assertThat(robin.recall(ALL)).containsExactly("Answer briefly.");
        assertThat(ledger.failure("forget", Map.of("facts", List.of(rule)))).contains("no fact");
        ledger.call("forget", Map.of("entities", List.of("Git")));
        assertThat(ledger.ask("push")).isEmpty();
        assertThat(shop.recall(Map.of("about", List.of("Git")))).containsExactly("Never push.");
    }

    @Test
    void timeOfAFactOrElseOfItsCommitIsPreferred() {
        robin.store(Map.of("text", "Ida ran.", "when", "2023-05-07"));
        robin.store(Map.of("text", "Ida swam.", "when", "2023-06-01/2023-06-09"));
        robin.remember("Ida rowed.");
        robin.store(Map.of("text", "Ida ran.", "when", "2024"));
        String today =
                robin.call("recall", Map.of("query", "rowed"))
                        .at("/facts/0")
                        .asString()
                        .split("[ :]", -1)[1];

        assertThat(robin.recall(Map.of("when", "2023-06-05")))
                .hasSize(4)
                .first()
                .isEqualTo("Ida swam.");
        assertThat(robin.recall(Map.of("when", today))).first().isEqualTo("Ida rowed.");
        assertThat(robin.ask("What happened in June 2023?")).containsExactly("Ida swam.");
        assertThat(
                        robin.call("recall", Map.of("query", "What did Ida do on 7 May, 2023?"))
                                .at("/facts/0")
                                .asString())
                .contains("(when 2023-05-07)");
    }

    @Test
    void pinsLeadAndAreFew() {
        rememberMany(robin, 30, "Pin %d.", Map.of("pinned", true));
        rememberMany(robin, 50, "Fact %d.", Map.of());
        JsonNode branches = memory.get("/branches");

        assertThat(
                        robin.failure(
                                "remember",
                                Map.of("facts", List.of(Map.of("text", "More.", "pinned", true)))))
                .contains("At most 30", "'Pin 7.'", "pinned: false");
        assertThat(memory.get("/branches")).isEqualTo(branches);
        robin.in("shop").store(Map.of("text", "Own.", "pinned", true));
        robin.call(
                "remember",
                Map.of(
                        "facts",
                        List.of(
                                Map.of("text", "More.", "pinned", true),
                                Map.of("text", "Pin 7.", "pinned", false))));
        List<String> facts = robin.recall(Map.of());
        assertThat(facts).hasSize(40).startsWith("More.");
        assertThat(facts.subList(30, 40)).allMatch(text -> text.startsWith("Fact"));
    }

    @Test
    void commitsDecideWhatIsNewest() {
        String first = robin.remember("Old.");
        for (int i = 0; i < 25; i++) {
            var fact =
                    Map.of(
                            "id",
                            "ffffffff-ffff-7fff-bfff-%012d".formatted(i),
                            "labels",
                            List.of("Fact"),
                            "properties",
                            Map.of("text", i + " long".repeat(5_000)));
            ok(
                    memory.person(
                            "POST",
                            "/mutate",
                            Map.of(
                                    "on",
                                    "agent/robin",
                                    "ops",
                                    List.of(Map.of("type", "Node", "data", fact)))));
        }
        robin.remember("Later.");
        robin.replace("Newest.", first);

        assertThat(robin.recall(Map.of()))
                .startsWith("Newest.", "Later.")
                .allMatch(text -> text.length() <= 2_000);
    }

    @Test
    void handmadeMemoryIsReadAndGetsItsRules() {
        var old = new LiveMemory(() -> server, "old");
        ok(server.post("/v1/graphs", Map.of("name", "old")));
        Stream.of(
                        "CREATE CONSTRAINT entity_name FOR (e:Entity) REQUIRE e.name IS UNIQUE",
                        "CREATE INDEX fact_text FOR (f:Fact) ON f.text",
                        "CREATE (:Fact {text: 'Will edits pyproject.toml.'})-[:ABOUT]->(:Entity {name: 'Will'})")
                .forEach(cypher -> ok(old.person("POST", "/query", Map.of("cypher", cypher))));
        ok(old.person("PUT", "/branches/main", Map.of("protected", true)));
        Agent first = old.agent("first");
        Agent second = old.agent("second");

        assertThat(first.ask("pyproject")).hasSize(1);
        first.remember("One.", "will");
        second.remember("Two.");
        Reading waiting = old.read(second.propose());
        first.publish();
        ok(old.read(waiting.id()).merge());
        assertThat(second.recall(Map.of("about", List.of("Will")))).hasSize(2);
        assertThat(old.column("SHOW INDEXES YIELD name")).contains("fact_terms");
    }

    @Test
    void briefCountsWhatWaitsAndLeavesTheNotices() {
        robin.remember("Refused.");
        Reading review = memory.read(robin.propose());
        rememberMany(robin.in("shop"), 25, "Fact %d.", Map.of("about", List.of("Shop")));
        ok(review.reject("no"));
        JsonNode brief =
                ok(server.ask(
                                robin.token(),
                                "GET",
                                "/v1/graphs/%s/memory/brief?scope=shop".formatted(memory.name()),
                                null))
                        .json();

        assertThat(brief.get("facts")).hasSize(20);
        assertThat(List.of(brief.get("moreFacts").asInt(), brief.get("waitingFacts").asInt()))
                .containsExactly(5, 25);
        assertThat(robin.call("recall", Map.of()).get("notices")).hasSize(1);
    }

    @Test
    void entityWithTooManyNamesIsNotForgottenInPart() {
        robin.call(
                "remember",
                Map.of(
                        "links",
                        IntStream.range(0, 100)
                                .mapToObj(i ->
                                        Map.of(
                                                "from",
                                                "N" + i / 50,
                                                "type",
                                                "SAME_AS",
                                                "to",
                                                "N" + (i + 1)))
                                .toList()));

        assertThat(robin.failure("forget", Map.of("entities", List.of("N0"))))
                .contains("too many other names");
        assertThat(robin.call("recall", Map.of("about", List.of("N0"))).get("warnings").toString())
                .contains("more names");
    }
}
