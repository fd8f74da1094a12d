package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import dev.hedgerow.server.live.memory.LiveMemory.Reading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Agents remember, replace, forget, propose and are killed, while a person merges, leaves out,
 * returns and rejects. The model knows no branches: it has the facts of main, and what each agent
 * has added and removed.
 */
@Timeout(1_800)
@SystemTier
final class MemoryModelTest {
    private static final List<String> ENTITIES = List.of("Anna", "Bob", "Cem", "Dora");
    private static final int FACTS_MAX = 40;

    private final Random random = new Random(Seeds.next());
    private final Set<Fact> main = new LinkedHashSet<>();
    private final List<Learner> learners = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private @TempDir Path folder;
    private LiveServer server;
    private LiveMemory memory;
    private boolean hasRule;

    /** Two facts can have one text. */
    private record Fact(String id, String text) {}

    /** Facts that main lacks, and facts of main that are gone. */
    private record Delta(Set<Fact> added, Set<Fact> removed) {
        Delta() {
            this(new LinkedHashSet<>(), new LinkedHashSet<>());
        }
    }

    /** An agent with its unmerged changes, and those of its review. */
    private final class Learner {
        final Agent agent;
        final Delta own = new Delta();
        final List<String> unread = new ArrayList<>();
        Delta proposed = new Delta();
        Optional<String> review = Optional.empty();
        boolean isHeld;

        Learner(Agent agent) {
            this.agent = agent;
        }

        List<Fact> facts() {
            return Stream.concat(
                            main.stream().filter(fact -> !own.removed().contains(fact)),
                            own.added().stream())
                    .toList();
        }

        void propose() {
            proposed =
                    new Delta(new LinkedHashSet<>(own.added()), new LinkedHashSet<>(own.removed()));
        }

        void drop(String text) {
            for (Fact fact : facts()) {
                if (fact.text().equals(text) && !own.added().remove(fact)) {
                    own.removed().add(fact);
                }
            }
        }

        /** Each decision is in exactly one answer, the next one. */
        JsonNode call(String tool, Map<String, ?> arguments) {
            JsonNode answer = agent.call(tool, arguments);
            told(answer);
            return answer;
        }

        void told(JsonNode answer) {
            assertThat(answer.path("notices").size())
                    .as(answer::toString)
                    .isEqualTo(Math.min(5, unread.size()));
            answer.path("notices")
                    .forEach(
                            notice -> assertThat(notice.toString()).contains(unread.removeFirst()));
        }

        /** During a conflict, it cannot change what it sees only in the preview. */
        boolean isInConflict() {
            return call("query", Map.of("cypher", "RETURN 1")).has("warnings");
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        memory = LiveMemory.reviewed(() -> server, "memory");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void factsAreLostAndSharedOnlyByDecisions() throws IOException {
        learners.addAll(
                List.of(
                        new Learner(memory.agent("a")),
                        new Learner(memory.agent("b")),
                        new Learner(memory.agent("c").overHttp())));
        for (int step = 0; step < Scale.of(4_000); step++) {
            try {
                step(pick(learners));
                assertThat(memory.main()).containsExactlyInAnyOrderElementsOf(texts(main));
            } catch (AssertionError e) {
                steps.forEach(System.out::println);
                throw e;
            }
        }
        learners.forEach(this::recall);
    }

    private void step(Learner learner) throws IOException {
        int action = random.nextInt(learner.facts().size() > FACTS_MAX ? 30 : 0, 100);
        steps.add("agent %d, action %d".formatted(learners.indexOf(learner), action));
        if (action < 30) {
            remember(learner);
        } else if (action < 45) {
            forget(learner);
        } else if (action < 55) {
            recall(learner);
        } else if (action < 70) {
            // A conversation that is killed proposes nothing, and the next one does at its start.
            proposed(
                    learner,
                    random.nextBoolean() || learner.own.added().isEmpty()
                            ? learner.agent.rest("propose")
                            : learner.call("propose", Map.of("message", "new")));
        } else if (action < 97) {
            learner.review.ifPresent(id -> decide(learner, memory.read(id)));
        } else if (action < 99) {
            hasRule = !hasRule;
            var rules = new HashMap<String, Object>();
            rules.put(
                    "main",
                    hasRule
                            ? Map.of(
                                    "rows",
                                    5,
                                    "deletions",
                                    2,
                                    "rowsPerHour",
                                    1_000_000,
                                    "deletionsPerHour",
                                    1_000_000)
                            : null);
            ok(memory.person("POST", "/rules", Map.of("merges", rules)));
        } else {
            server.close();
            server = new LiveServer(folder);
        }
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static List<String> texts(Set<Fact> facts) {
        return facts.stream().map(Fact::text).toList();
    }

    private void recall(Learner learner) {
        Set<String> expected = new HashSet<>(texts(new HashSet<>(learner.facts())));
        Map<String, ?> request =
                random.nextBoolean() ? Map.of("limit", 100) : Map.of("limit", 100, "query", "fact");
        assertThat(Agent.texts(learner.call("recall", request)))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private void remember(Learner learner) {
        boolean isAboutKnown =
                random.nextInt(3) == 0 && !learner.facts().isEmpty() && !learner.isInConflict();
        if (!isAboutKnown || random.nextBoolean()) {
            texts.add("fact " + texts.size());
        }
        String text =
                isAboutKnown
                        ? pick(texts.subList(Math.max(0, texts.size() - 8), texts.size()))
                        : texts.getLast();
        List<Fact> replaced =
                isAboutKnown && random.nextBoolean() ? List.of(pick(learner.facts())) : List.of();
        var fact =
                Map.of(
                        "text",
                        text,
                        "about",
                        random.ints(random.nextInt(3), 0, ENTITIES.size())
                                .mapToObj(ENTITIES::get)
                                .toList(),
                        "replaces",
                        replaced.stream().map(Fact::id).toList());
        var links =
                random.nextInt(5) > 0
                        ? List.of()
                        : List.of(
                                Map.of(
                                        "from",
                                        pick(ENTITIES),
                                        "type",
                                        "KNOWS",
                                        "to",
                                        pick(ENTITIES)));
        steps.add("  remember %s %s".formatted(fact, links));
        JsonNode answer = learner.call("remember", Map.of("facts", List.of(fact), "links", links));
        replaced.forEach(old -> learner.drop(old.text()));
        boolean isKnown = learner.facts().stream().anyMatch(each -> each.text().equals(text));
        assertThat(answer.has("unchanged")).isEqualTo(isKnown);
        if (!isKnown) {
            learner.own.added().add(new Fact(answer.at("/ids/0").asString(), text));
        }
        written(learner, answer);
    }

    private void forget(Learner learner) {
        if (learner.facts().isEmpty() || learner.isInConflict()) {
            return;
        }
        Fact fact = pick(learner.facts());
        Map<String, ?> request = Map.of("facts", List.of(fact.id()));
        List<String> gone = List.of(fact.text());
        if (random.nextInt(4) == 0) {
            String entity = pick(ENTITIES);
            JsonNode rows =
                    learner.call(
                                    "query",
                                    Map.of(
                                            "cypher",
                                            "MATCH (e:Entity {name: '%s'}) RETURN [(e)<-[:ABOUT]-(f) | f.text]"
                                                    .formatted(entity)))
                            .get("rows");
            if (!rows.isEmpty()) {
                request = Map.of("entities", List.of(entity));
                gone = rows.at("/0/0").valueStream().map(JsonNode::asString).toList();
            }
        }
        steps.add("  forget %s %s".formatted(request, gone));
        JsonNode answer = learner.call("forget", request);
        gone.forEach(learner::drop);
        written(learner, answer);
    }

    private void written(Learner learner, JsonNode answer) {
        if (answer.has("review")) {
            assertThat(learner.agent.isOverHttp()).isTrue();
            proposed(learner, answer);
        } else if (learner.agent.isOverHttp()) {
            // A returned review is withdrawn if nothing is left.
            learner.review = learner.review.filter(id -> !state(id).equals("closed"));
            assertThat(
                            learner.review.isPresent()
                                    || (learner.own.added().isEmpty()
                                            && learner.own.removed().isEmpty()))
                    .isTrue();
        }
    }

    private String state(String review) {
        return memory.get("/reviews/" + review).get("state").asString();
    }

    private void proposed(Learner learner, JsonNode answer) {
        steps.add("  proposed " + answer);
        learner.review = Optional.ofNullable(answer.path("review").asString(null));
        learner.propose();
        if (learner.review.isEmpty()) {
            assertThat(learner.own).isEqualTo(new Delta());
        } else if (state(learner.review.get()).equals("merged")) {
            assertThat(hasRule && !learner.isHeld).as("the rule may merge").isTrue();
            assertThat(learner.proposed.removed()).hasSizeLessThanOrEqualTo(2);
            merged(learner);
        }
    }

    private void merged(Learner learner) {
        main.addAll(learner.proposed.added());
        main.removeAll(learner.proposed.removed());
        // What the agent has forgotten since is a deletion from main now.
        learner.proposed.added().stream()
                .filter(fact -> !learner.own.added().remove(fact))
                .forEach(learner.own.removed()::add);
        for (Learner each : learners) {
            each.own.removed().retainAll(main);
            each.proposed.removed().retainAll(main);
        }
        learner.review = Optional.empty();
        learner.isHeld = false;
    }

    private void decide(Learner learner, Reading review) {
        assertThat(review.facts("insert"))
                .containsExactlyInAnyOrderElementsOf(texts(learner.proposed.added()));
        assertThat(review.facts("delete")).isSubsetOf(texts(learner.proposed.removed()));
        if (review.facts("delete").size() < learner.proposed.removed().size()) {
            assertThat(
                            memory.get("/reviews/%s/conflicts".formatted(review.id()))
                                    .get("total")
                                    .asInt())
                    .as("the other deletions are conflicts")
                    .isPositive();
        }
        String reason = "reason %d.".formatted(steps.size());
        int action = random.nextInt(10);
        steps.add(
                "  decision %d about %s"
                        .formatted(
                                action,
                                review.changes().stream()
                                        .map(row ->
                                                row.get("op").asString()
                                                        + " "
                                                        + row.at("/view/subject").asString())
                                        .toList()));
        if (action < 4) {
            merge(learner, review);
            return;
        }
        if (action < 8 && !review.changes().isEmpty()) {
            leaveOut(learner, review, reason);
        } else if (action == 8) {
            ok(review.act("return", Map.of("message", reason)));
            // A notice has the newest message of its review.
            reason = "reason ";
        } else {
            ok(review.reject(reason));
            learner.own.added().removeAll(learner.proposed.added());
            learner.own.removed().removeAll(learner.proposed.removed());
            learner.review = Optional.empty();
        }
        learner.unread.add(reason);
        learner.isHeld = true;
    }

    private void merge(Learner learner, Reading review) {
        if (!review.effect().get("violations").isEmpty()) {
            // Their relationship cannot bring back an entity that main has deleted.
            assertThat(review.effect().get("violations").toString()).contains("Relationship");
            review.resolve("ours");
        } else if (review.effect().get("openConflicts").asInt() == 0) {
            Set<String> shown = new HashSet<>();
            review.changes().stream()
                    .filter(row -> row.get("op").asString().equals("delete") && row.has("type"))
                    .forEach(row -> shown.addAll(ids(learner, review, row)));
            ok(review.merge());
            // The decision about a conflict can keep a fact.
            List<Fact> kept =
                    learner.proposed.removed().stream()
                            .filter(fact -> !shown.contains(fact.id()))
                            .toList();
            kept.forEach(learner.proposed.removed()::remove);
            kept.forEach(learner.own.removed()::remove);
            merged(learner);
        } else {
            String side = pick(List.of("ours", "theirs"));
            steps.add("  resolve " + side);
            review.resolve(side);
        }
    }

    private void leaveOut(Learner learner, Reading review, String reason) {
        JsonNode row = pick(review.changes());
        steps.add("  leave out " + row.at("/view/subject"));
        ok(review.leaveOut(row, reason));
        // A relationship that returns needs its fact.
        boolean isOfFact = row.has("type") || row.get("op").asString().equals("delete");
        List<String> ids = isOfFact ? ids(learner, review, row) : List.of();
        if (row.has("type")
                || learner.proposed.removed().stream().anyMatch(fact -> ids.contains(fact.id()))) {
            Stream.of(
                            learner.proposed.added(),
                            learner.proposed.removed(),
                            learner.own.added(),
                            learner.own.removed())
                    .forEach(facts -> facts.removeIf(fact -> ids.contains(fact.id())));
        }
        if (!row.get("op").asString().equals("insert")) {
            // A row that returns moves the review to the head.
            learner.propose();
        }
    }

    /** The short id of the node in a row of a review, or of the source of its relationship. */
    private List<String> ids(Learner learner, Reading review, JsonNode row) {
        String at =
                row.get("op").asString().equals("delete")
                        ? "main"
                        : review.effect().get("fromCommit").asString();
        return ok(server.cypher(
                        learner.agent.token(),
                        memory.name(),
                        at,
                        "MATCH (f) WHERE elementId(f) = '%s' RETURN id(f)"
                                .formatted(row.get(row.has("type") ? "key" : "from").asString())))
                .json()
                .get("rows")
                .valueStream()
                .map(found -> Long.toString(found.get(0).asLong(), 36))
                .toList();
    }

    /** A decision that is acknowledged holds, whatever it has raced with. */
    @Test
    void racingDecisionsAboutOneReviewExcludeEachOther() throws Exception {
        Agent agent = memory.agent("a");
        var expected = new HashSet<String>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < Scale.of(300); round++) {
                String text = "fact " + round;
                String later = "later " + round;
                agent.remember(text, pick(ENTITIES));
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
