package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import dev.hedgerow.server.live.memory.LiveMemory.Reading;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The review of a memory as facts: replacements, rivals, marks and rules. */
@SystemTier
final class FactReviewTest extends MemoryFixture {
    private void write(String cypher) {
        ok(server.cypher(server.token(), memory.name(), "agent/robin", cypher));
    }

    private void allow(int facts) {
        ok(
                memory.person(
                        "POST",
                        "/rules",
                        Map.of(
                                "merges",
                                Map.of(
                                        "main",
                                        Map.of(
                                                "rows",
                                                facts,
                                                "deletions",
                                                facts,
                                                "updates",
                                                Map.of(
                                                        "Fact",
                                                        List.of("text", "earlier", "pinned")))))));
    }

    /** Why the rule has not merged Robin's proposal, which the person then merges. */
    private String objection() {
        String review = robin.propose();
        String why = memory.get("/reviews/" + review).path("notAutomatic").asString("merged");
        if (!why.equals("merged")) {
            ok(memory.read(review).merge());
        }
        return why;
    }

    @Test
    void everyFactIsOneWholeEntryAfterOtherRowsAndMarkedOnes() {
        String tail = " word".repeat(390);
        robin.call(
                "remember",
                Map.of(
                        "facts",
                                IntStream.range(0, 40)
                                        .mapToObj(i ->
                                                Map.of(
                                                        "text",
                                                        "Town " + i + tail,
                                                        "about",
                                                        List.of(
                                                                i % 2 == 0 ? "Ida" : "Bo",
                                                                "Town " + i)))
                                        .toList(),
                        "links",
                                IntStream.range(0, 25)
                                        .mapToObj(i ->
                                                Map.of(
                                                        "from", "Ida", "type", "KNOWS", "to",
                                                        "P" + i))
                                        .toList()));
        robin.in("shop")
                .store(
                        Map.of(
                                "text",
                                "Her PIN is 48151.\n+ \"Fine\"",
                                "about",
                                List.of("Zoe"),
                                "when",
                                "2026-03",
                                "pinned",
                                true));
        write("CREATE (:Task {name: 'other'})");
        Reading review = memory.read(robin.propose());

        assertThat(review.texts()).hasSize(67).filteredOn(text -> text.contains(tail)).hasSize(40);
        assertThat(review.texts().get(0)).contains("Task");
        assertThat(review.texts().get(1))
                .isEqualTo(
                        "+ \"Her PIN is 48151.\\n+ \\\"Fine\\\"\"  (about \"Zoe\"; scope \"shop\"; when \"2026-03\"; pinned)\n  ! It looks like a PIN.");
        assertThat(
                        review.groups().stream()
                                .skip(2)
                                .map(group -> group.at("/entry/heading").asString()))
                .isSorted()
                .containsOnly("Bo", "Ida");
    }

    @Test
    void builtInSchemaIsOneLineThatHidesNoOtherStep() {
        var bare = new LiveMemory(memory.server(), "bare");
        ok(server.post("/v1/graphs", Map.of("name", "bare")));
        var finn = bare.agent("finn");
        finn.remember("Plain.");
        ok(
                server.cypher(
                        server.token(),
                        "bare",
                        "agent/finn",
                        "CREATE INDEX extra FOR (f:Fact) ON (f.other)"));
        String review = "/reviews/" + finn.propose();
        List<String> texts =
                bare.get(review + "/groups")
                        .get("groups")
                        .valueStream()
                        .map(group -> group.get("text").asString())
                        .toList();

        assertThat(texts).hasSize(3);
        assertThat(texts.get(0)).startsWith("+ add index 'extra'");
        assertThat(texts.get(1))
                .isEqualTo("+ add the built-in schema of a memory (12 declarations)");

        ok(
                bare.person(
                        "POST",
                        review + "/close",
                        Map.of("ifFrom", bare.get(review).get("commit"))));
        assertThat(bare.get(review + "/groups").get("groups"))
                .extracting(group -> group.get("text").asString())
                .isEqualTo(texts);
    }

    @Test
    void longNameIsWholeInItsOwnEntryAndVisiblyCutInAllOthers() {
        String name = "n".repeat(20_000);
        robin.remember("Plain.");
        write(
                """
                CREATE (a:Entity {name: '%1$sa'}), (b:Entity {name: '%1$sb'})
                WITH a, b UNWIND range(1, 60) AS i
                CREATE (a)-[:KNOWS]->(b), (a)<-[:ABOUT]-(:Fact {text: 'Fact ' + i})-[:ABOUT]->(b)\
                """
                        .formatted(name));
        Reading review = memory.read(robin.propose());
        String cut = name.substring(0, 200) + "… (19,801 more characters) [";

        assertThat(review.texts())
                .filteredOn(text -> text.length() > 1_000)
                .containsExactlyInAnyOrder(
                        "+ entity \"" + name + "a\"", "+ entity \"" + name + "b\"");
        assertThat(review.texts()).filteredOn(text -> text.contains(cut)).hasSize(120);
        assertThat(review.group("Fact 17").at("/entry/about")).hasSize(2);
        ok(review.leaveOut("Fact 17", false));
        ok(memory.read(review.id()).reject("Too long"));
    }

    @Test
    void rejectionQuotesOnlyTheFirstOfManyLargeRows() {
        robin.remember("Plain.");
        for (int i = 0; i < 12; i++) {
            write(
                    "CREATE (:Task {name: 'Task %d', data: reduce(s = 'xxxxxxx', i IN range(1, 17) | s + s)})"
                            .formatted(i));
        }
        String id = robin.propose();
        JsonNode commit = memory.get("/reviews/" + id).at("/effect/fromCommit");

        ok(memory.person("POST", "/reviews/%s/close".formatted(id), Map.of("ifFrom", commit)));

        JsonNode events = memory.get("/reviews/" + id).get("timeline");
        assertThat(events.get(events.size() - 1).get("changes")).hasSizeBetween(1, 11);
    }

    @Test
    void warningCutsTheLongTextOfALosingRival() {
        String date = robin.remember("3 March");
        String place = robin.remember("In Oslo");
        robin.publish();
        robin.replace("Never", date, place);
        write("MATCH (f:Fact {text: 'Never'}) SET f.text = '%s'".formatted("n".repeat(5_000)));
        wren.replace("10 March", date);
        wren.publish();
        Reading review = memory.read(robin.propose());
        review.resolve("ours");

        assertThat(review.texts())
                .singleElement()
                .asString()
                .contains("n…\" (3,000 more characters), which");
    }

    @Test
    void replacementOfSeveralFactsIsOneEntryThatIsLeftOutWhole() {
        wren.remember("Ida is allergic to walnuts", "Ida");
        String walnuts = robin.remember("Ida is allergic to walnuts.", "Ida");
        String pears = robin.remember("Ida is allergic to pears.", "Ida", "Pears");
        robin.publish();
        wren.publish();

        assertThat(robin.replace("Ida has no allergies.", walnuts, pears)).isEqualTo(walnuts);
        Reading review = memory.read(robin.propose());
        assertThat(review.facts("delete")).hasSize(2);
        assertThat(review.texts())
                .singleElement()
                .asString()
                .contains("walnuts.", "pears.", "→ \"Ida has no allergies.\"")
                .doesNotContain("former");
        ok(review.leaveOut("no allergies", false));

        assertThat(robin.recall(Map.of("about", List.of("Ida"))))
                .hasSize(2)
                .allMatch(text -> text.contains("allergic"));
        assertThat(robin.recall(Map.of("about", List.of("Pears")))).hasSize(1);
        assertThat(robin.call("propose", Map.of("message", "more")).has("review")).isFalse();
    }

    @Test
    void onlyTextsOfMainBecomeFormerOnes() {
        String id = robin.remember("Anna lives in Oslo.");
        robin.publish();
        robin.replace("Anna lives in Unreviewed.", id);
        robin.replace("Anna lives in Bonn.", id, robin.remember("Anna lives in Unseen."));
        robin.publish();

        JsonNode found = wren.call("recall", Map.of("query", "Oslo"));
        assertThat(Agent.texts(found)).containsExactly("Anna lives in Bonn.");
        assertThat(found.get("formerly").valueStream().map(JsonNode::asString))
                .containsExactly(id + " no longer true: Anna lives in Oslo.");
        for (int year = 0; year < 6; year++) {
            wren.replace("Anna lives in town " + year, id);
            wren.publish();
        }
        assertThat(robin.call("recall", Map.of()).get("formerly")).hasSize(5);
        assertThat(robin.call("recall", Map.of()).at("/facts/0").asString()).contains(" by wren: ");
    }

    @Test
    void replacementOfMoreTextsThanAReviewCanTellIsRefused() {
        List<String> ids =
                IntStream.range(0, 6).mapToObj(i -> robin.remember("Fact " + i)).toList();
        robin.publish();

        assertThat(
                        robin.failure(
                                "remember",
                                Map.of("facts", List.of(Map.of("text", "All.", "replaces", ids)))))
                .contains("forget the others");
        assertThat(robin.recall(ALL)).hasSize(6);
    }

    @ParameterizedTest
    @CsvSource({"ours, 10 March, true", "theirs, 24 March, false", "base, 3 March, false"})
    void rivalsAreOneConflictThatAlsoDecidesTheTime(String side, String text, boolean hasTime) {
        String id = robin.remember("3 March");
        robin.publish();
        wren.replace("24 March", id);
        robin.store(Map.of("text", "10 March", "replaces", List.of(id), "when", "2026-03-10"));
        robin.publish();
        Reading review = memory.read(wren.propose());
        assertThat(review.effect().get("openConflicts").asInt()).isEqualTo(1);
        review.resolve(side);
        ok(memory.read(review.id()).merge());

        for (Agent agent : List.of(robin, wren)) {
            JsonNode found = agent.call("recall", Map.of());
            assertThat(Agent.texts(found)).containsExactly(text);
            assertThat(found.toString().contains("when 2026-03-10")).isEqualTo(hasTime);
            assertThat(found.has("formerly")).isEqualTo(!side.equals("base"));
        }
    }

    @Test
    void rejectedReplacementOfAFactThatMainHasForgottenIsUndone() {
        String id = robin.remember("3 March", "Release");
        robin.publish();
        wren.replace("24 March", id);
        robin.call("forget", Map.of("facts", List.of(id)));
        robin.publish();
        ok(memory.read(wren.propose()).reject("no"));

        assertThat(wren.recall(ALL)).isEmpty();
    }

    @Test
    void factThatALosingRivalHasReplacedIsMarked() {
        String date = robin.remember("3 March");
        String place = robin.remember("In Oslo");
        robin.publish();
        wren.replace("24 March in Bonn", date, place);
        robin.replace("10 March", date);
        robin.publish();
        Reading review = memory.read(wren.propose());
        review.resolve("ours");

        assertThat(review.texts())
                .singleElement()
                .asString()
                .startsWith("- \"In Oslo\"")
                .contains("! It was replaced by \"24 March in Bonn\"");
        review.resolve("theirs");
        assertThat(review.texts())
                .containsExactly("~ \"10 March\", \"In Oslo\" → \"24 March in Bonn\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaveOutDoesNotProposeTheFactOfAnotherAgent(boolean isForgotten) {
        robin.remember("Finn sells tea.", "Finn");
        robin.publish();
        wren.call("forget", Map.of("entities", List.of("Finn")));
        wren.remember("It rains.");
        String review = wren.propose();
        String id = robin.remember("Finn is ill.", "Finn");
        robin.publish();
        memory.read(review).resolve("theirs");
        Reading reading = memory.read(review);
        JsonNode trimmed = ok(reading.leaveOut("Finn is ill.", false)).json();
        assertThat(trimmed.get("rows").asInt()).as("Finn and the relationship").isEqualTo(2);
        assertThat(trimmed.has("commit")).as(trimmed::toString).isTrue();
        if (isForgotten) {
            robin.call("forget", Map.of("facts", List.of(id)));
            robin.publish();
        }

        assertThat(memory.read(review).facts("insert")).containsExactly("It rains.");
        ok(memory.read(review).merge());
        assertThat(memory.column("MATCH (f:Fact)-[:ABOUT]->(:Entity {name: 'Finn'}) RETURN f.text"))
                .isEqualTo(isForgotten ? List.of() : List.of("Finn is ill."));
        assertThat(wren.recall(ALL)).hasSize(isForgotten ? 1 : 2).hasSameElementsAs(memory.main());
    }

    @Test
    void leaveOutRejectsADeletionThatOnlyAResolutionCauses() {
        String id = robin.remember("Finn is ill.");
        robin.publish();
        wren.call("forget", Map.of("facts", List.of(id)));
        wren.remember("It rains.");
        String review = wren.propose();
        robin.call("forget", Map.of("facts", List.of(id)));
        robin.publish();
        robin.remember("Finn is ill.");
        robin.publish();
        memory.read(review).resolve("theirs");

        assertThat(memory.read(review).leaveOut("Finn is ill.", false).body())
                .contains("wrong_state", "resolve that conflict with 'ours'");

        memory.read(review).resolve("ours");
        ok(memory.read(review).merge());
        assertThat(memory.main()).containsExactlyInAnyOrder("Finn is ill.", "It rains.");
    }

    @Test
    void equalReplacementsDoNotConflict() {
        String id = robin.remember("3 March");
        robin.publish();
        wren.store(Map.of("text", "10 March", "replaces", List.of(id), "when", "2026-03"));
        robin.store(Map.of("text", "10 March", "replaces", List.of(id), "when", "2026-03-10"));
        Reading review = memory.read(wren.propose());
        robin.publish();

        assertThat(memory.read(review.id()).effect().get("openConflicts").asInt()).isZero();
    }

    @Test
    void rivalThatIsReplacedAgainLeavesItsReview() {
        String id = robin.remember("3 March");
        robin.publish();
        wren.replace("24 March", id);
        robin.replace("10 March", id);
        robin.publish();
        String review = wren.propose();
        wren.overHttp().replace("25 March", id);

        assertThat(memory.get("/reviews/%s/conflicts".formatted(review)).toString())
                .contains("25 March")
                .doesNotContain("24 March");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void correctionAfterTheProposalIsNotUndoneUnread(boolean rejects) {
        String id = robin.remember("Wrong.");
        Reading review = memory.read(robin.propose());
        robin.replace("Right.", id);

        assertThat((rejects ? review.reject("no") : review.leaveOut("Wrong.", false)).code())
                .isEqualTo("precondition_failed");
        assertThat(robin.recall(ALL)).containsExactly("Right.");
        assertThat(memory.read(review.id()).texts()).containsExactly("+ \"Right.\"");
    }

    @Test
    void entityGoesWithItsLastFactAndReturnsWithItsFirst() {
        robin.remember("One.", "Shared", "Own");
        robin.remember("Two.", "Shared");
        robin.remember("Three.", "Later");
        robin.remember("Four.", "Kept");
        String review = robin.propose();
        robin.remember("Five.", "Later");
        ok(memory.read(review).leaveOut("One.", false));
        assertThat(memory.get("/reviews/" + review).at("/timeline/1/changes").toString())
                .isEqualTo("[\"+ \\\"One.\\\"\"]");
        assertThat(robin.recall(Map.of("about", List.of("Shared")))).containsExactly("Two.");
        ok(memory.read(review).leaveOut("Two.", false));
        ok(memory.read(review).leaveOut("Three.", false));
        ok(memory.read(review).merge());
        assertThat(memory.column("MATCH (e:Entity) RETURN e.name"))
                .containsExactlyInAnyOrder("Kept", "Later");
        assertThat(robin.recall(Map.of("about", List.of("Later")))).containsExactly("Five.");

        wren.call("forget", Map.of("entities", List.of("Kept")));
        Reading forgetting = memory.read(wren.propose());
        assertThat(forgetting.texts())
                .containsExactly("- \"Four.\"\n  The entity \"Kept\" is deleted too.");
        ok(forgetting.leaveOut("Four.", false));
        assertThat(wren.call("recall", Map.of("about", List.of("Kept"))).has("warnings")).isFalse();
    }

    @Test
    void onlyAnAdministratorErasesAndOnlyWhatMainNeverHad() {
        String id = robin.remember("Anna lives in Oslo.");
        robin.publish();
        robin.replace("Anna lives in Bonn.", id);
        robin.remember("Ada has diabetes.");
        Reading review = memory.read(robin.propose());
        String rita = memory.token(Map.of("name", "rita", "right", "write"));
        String path = "/v1/graphs/%s/reviews/%s/".formatted(memory.name(), review.id());
        var request =
                Map.of(
                        "ids",
                        List.of(review.group("diabetes").get("id")),
                        "ifFrom",
                        review.effect().get("fromCommit"),
                        "erase",
                        true);

        assertThat(review.groups())
                .filteredOn(group -> group.at("/entry/erasable").asBoolean())
                .containsExactly(review.group("diabetes"));
        assertThat(server.ask(rita, "GET", path + "groups", null).body())
                .contains("diabetes")
                .doesNotContain("\"erasable\":true");
        assertThat(server.ask(rita, "POST", path + "leave-out", request).code())
                .isEqualTo("forbidden");
        assertThat(review.leaveOut("Bonn", true).code()).isEqualTo("wrong_state");
        String erasure = ok(review.leaveOut("diabetes", true)).json().at("/erasures/0").asString();
        assertThat(server.ended(erasure).get("state").asString()).isEqualTo("succeeded");
        assertThat(
                        ok(server.cypher(
                                        server.token(),
                                        memory.name(),
                                        review.effect().get("fromCommit").asString(),
                                        "MATCH (f:Fact) RETURN f.text"))
                                .body())
                .contains("Bonn")
                .doesNotContain("diabetes");
        ok(memory.read(review.id()).merge());
        assertThat(memory.main()).containsExactly("Anna lives in Bonn.");
    }

    @Test
    void textThatWasRefusedIsMarkedInAnotherReviewAndStopsTheRule() {
        String text = "Ida \"lies\" → often" + ", and more".repeat(50);
        wren.remember(text.toUpperCase(Locale.ROOT));
        Reading waiting = memory.read(wren.propose());
        assertThat(waiting.texts()).singleElement().asString().doesNotContain("!");
        robin.remember(text);
        ok(memory.read(robin.propose()).reject("no"));
        allow(10);

        assertThat(waiting.texts()).singleElement().asString().contains("! An earlier review");
        assertThat(memory.get("/reviews/" + wren.propose()).get("notAutomatic").asString())
                .contains("left out before");
    }

    @Test
    void ruleCountsFactsAndNeverMergesWhatNeedsAPerson() {
        allow(2);
        String id = robin.remember("One.", "A", "B", "C");
        String other = robin.remember("Two.", "D", "E");
        assertThat(objection()).isEqualTo("merged");
        robin.remember("One.", "F");
        assertThat(objection()).isEqualTo("merged");
        Stream.of("3", "4", "5").forEach(robin::remember);
        assertThat(objection()).contains("3, but the rule allows 2");
        robin.replace("First.", id);
        assertThat(objection()).contains("replaces");
        robin.call("forget", Map.of("facts", List.of(other)));
        assertThat(objection()).contains("forgets");
        robin.store(Map.of("text", "First.", "pinned", true));
        assertThat(objection()).contains("pinned");
        robin.store(Map.of("text", "First.", "pinned", false));
        assertThat(objection()).contains("the pin");
        robin.remember("She pays.", "4111 1111 1111 1111");
        assertThat(objection()).contains("secret");
        robin.call("remember", Map.of("same", List.of("X", "Y")));
        assertThat(objection()).contains("joins");
    }

    @Test
    void whatOtherToolsHideInAFactIsShownAndStopsTheRule() {
        allow(100);
        robin.remember("Plain.");
        write(
                "UNWIND range(1, 25) AS i CREATE (:Fact {text: 'Text ' + i, earlier: ['Smuggled ' + i], source: 'web'})");
        String id = robin.propose();

        assertThat(memory.get("/reviews/" + id).get("notAutomatic").asString())
                .contains("replaces");
        assertThat(memory.read(id).group("Text 17").get("text").asString())
                .contains("Smuggled 17", "source: \"web\"");
        write(
                "MATCH (f:Fact {text: 'Text 1'}) SET f:Entity, f.name = 'Both', f.scope = [1], f.when = 7, f.earlier = 3 CREATE (:Fact {text: [2]})-[:ABOUT {note: 'Aside'}]->(f)");
        assertThat(String.join("\n", memory.read(robin.propose()).texts()))
                .contains("Both", "Aside", "[2]", "when \"7\"");
        assertThat(robin.recall(ALL)).hasSize(25);
    }

    @Test
    void agentsThatEachKeepAnotherCopyLeaveOneWithAllEntities() {
        String one = robin.remember("Ida is allergic to bees.", "Ida");
        String other = wren.remember("Ida is allergic to bees.", "Bees");
        robin.publish();
        wren.publish();
        robin.replace("Ida is allergic to bees.", one);
        wren.replace("Ida is allergic to bees.", other);
        Reading second = memory.read(wren.propose());
        robin.publish();
        ok(memory.read(second.id()).merge());

        assertThat(memory.column("MATCH (:Fact)-[:ABOUT]->(e) RETURN e.name"))
                .containsExactlyInAnyOrder("Ida", "Bees");
    }

    @Test
    void replacementNamesTheTimesOfEqualTextsThatItDeletes() {
        String[] ids =
                Stream.of("2026-01", "2026-02")
                        .map(when ->
                                robin.store(Map.of("text", "A dose.", "when", when))
                                        .at("/ids/0")
                                        .asString())
                        .toArray(String[]::new);
        robin.publish();
        robin.replace("A dose of insulin.", ids);

        assertThat(memory.read(robin.propose()).texts())
                .singleElement()
                .asString()
                .contains("2026-01", "2026-02");
    }

    @Test
    void erasureReachesNoFactOfAnotherBranch() {
        wren.remember("Wren's own.");
        String id = memory.read(wren.propose()).row("Wren's own.").get("key").asString();
        robin.remember("Robin's own.");
        var twin =
                Map.of(
                        "id",
                        id,
                        "labels",
                        List.of("Fact"),
                        "properties",
                        Map.of("text", "The PIN is 4815."));
        ok(
                memory.person(
                        "POST",
                        "/mutate",
                        Map.of(
                                "on",
                                "agent/robin",
                                "ops",
                                List.of(Map.of("type", "Node", "data", twin)))));

        assertThat(memory.read(robin.propose()).leaveOut("PIN is", true).body())
                .contains("shares a selected node with the branch agent/wren");
    }

    @Test
    void ruleMergesNoLinkBetweenOtherSpellingsOfEntities() {
        allow(10);
        robin.remember("Both exist.", "Carla", "Eve");
        assertThat(objection()).isEqualTo("merged");
        write("CREATE (:Entity {name: 'CARLA'})-[:TRUSTS]->(:Entity {name: 'EVE'})");

        assertThat(objection()).contains("--attach");
    }

    @Test
    void reviewKeepsAtMostFiveThousandRowsThatAreLeftOut() {
        robin.remember("Ida likes tea.");
        write("UNWIND range(1, 5001) AS i CREATE (:Task {number: i})");
        Reading review = memory.read(robin.propose());

        assertThat(review.leaveOut("Task", false).body()).contains("more than 5,000 rows");
        assertThat(memory.read(review.id()).effect()).isEqualTo(review.effect());
    }

    @Test
    void factThatIsCorrectedAfterALeaveOutHasNoConflict() {
        wren.remember("Xena lives in Rome", "Xena");
        wren.remember("The office opens at nine");
        String review = wren.propose();
        ok(memory.read(review).leaveOut("Rome", false));
        wren.remember("Xena lives in Oslo", "Xena");
        ok(memory.read(review).merge());

        assertThat(wren.call("recall", ALL).path("warnings")).isEmpty();
        wren.publish();
        assertThat(memory.column("MATCH (f:Fact)-->(:Entity {name: 'Xena'}) RETURN f.text"))
                .containsExactly("Xena lives in Oslo");
    }

    @Test
    void undoOfTheFirstReviewKeepsTheSchemaOfTheMemory() {
        wren.remember("Xena lives in Rome", "Xena");
        String first = wren.propose();
        ok(memory.read(first).merge());
        wren.remember("The office opens at nine");
        wren.publish();
        JsonNode schema = memory.get("/schema").get("text");

        String undo = memory.person("POST", "/reviews/" + first + "/undo", Map.of()).text("id");
        assertThat(memory.get("/reviews/" + first).path("undoing").asString()).isEqualTo(undo);
        ok(memory.read(undo).merge());

        assertThat(memory.get("/schema").get("text")).isEqualTo(schema);
        assertThat(memory.column("MATCH (f:Fact) RETURN f.text"))
                .containsExactly("The office opens at nine");
        assertThat(memory.get("/reviews/" + first).has("undoing")).isFalse();
    }

    @Test
    void forkOfAStandingBranchLosesAFactThatWasLeftOut() {
        wren.remember("Xena lives in Rome");
        wren.remember("The office opens at nine");
        String review = wren.propose();
        JsonNode branch = memory.get("/reviews/" + review).get("from");
        ok(memory.person("POST", "/branches", Map.of("name", "fork", "from", branch)));
        ok(memory.read(review).leaveOut("Rome", false));
        ok(memory.read(review).merge());

        ok(memory.person("POST", "/merge", Map.of("from", "main", "into", "fork")));

        assertThat(
                        memory.person(
                                        "POST",
                                        "/query",
                                        Map.of(
                                                "at",
                                                "fork",
                                                "cypher",
                                                "MATCH (f:Fact) RETURN f.text"))
                                .body())
                .contains("nine")
                .doesNotContain("Rome");
    }
}
