package dev.hedgerow.acceptance;

import static dev.hedgerow.acceptance.MemoryReviewer.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Memory;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Review;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Agents in three scopes remember, replace, forget, join entities and propose, while a person
 * merges, decides rivals, leaves out, returns and rejects. The model knows no branches: it has the
 * facts of main, and each agent's own versions. It checks that
 *
 * <ul>
 *   <li>an agent recalls exactly main with its own versions, within its scope;
 *   <li>main changes only by what an agent has proposed and a review has shown or a rule allows, so
 *       a fact that nobody has agreed to replace or forget keeps its text;
 *   <li>nothing done in one scope changes which facts, links or names another scope reads, except
 *       through global facts;
 *   <li>a former text was in main, and is in the entry that replaces it;
 *   <li>an agent is told each decision until it responds;
 *   <li>whatever a write has proposed has an open or returned review, also after a decision or a
 *       crash.
 * </ul>
 */
final class MemoryModel {
    private static final List<String> ENTITIES =
            List.of("Anna", "ANNA", "Bob", "Cem", "cem", "Dora", "Eve", "Finn");
    private static final int FACTS_MAX = 40;

    private final Random random;
    private final MemoryReviewer person;
    private final List<Learner> learners = new ArrayList<>();

    /** By the id of a fact, like all maps here. */
    private final Map<String, Fact> main = new LinkedHashMap<>();

    private final Map<String, String> idsByKey = new HashMap<>();
    private final Set<String> reviewedTexts = new HashSet<>();
    private final Map<String, Integer> seen = new TreeMap<>();
    private final List<String> steps = new ArrayList<>();

    /** The ids of all links that main has ever had. A review can delete only these. */
    private final Set<String> reviewedLinks = new HashSet<>();

    private int serial;
    private final MemoryIsolation isolation;
    private boolean hasRule;

    /** Whether a kill can swallow an answer, whose repetition tells less. */
    private boolean isKilling;

    private record Fact(String text, Optional<String> scope) {}

    /**
     * An agent's version of a fact.
     *
     * @param fact empty if it is deleted
     * @param isReplaced whether it is deleted for another fact, while main had its text
     * @param base the version of main, if this one has replaced just that
     */
    private record Version(Optional<Fact> fact, boolean isReplaced, Optional<Fact> base) {
        static Version of(Optional<Fact> fact) {
            return new Version(fact, false, Optional.empty());
        }
    }

    private final class Learner {
        final HedgerowClient client;
        final String branch;
        final Optional<String> scope;
        final boolean proposesItself;
        final boolean isBound;
        final Map<String, Version> own = new LinkedHashMap<>();
        final List<String> unread = new ArrayList<>();
        final List<String> requests = new ArrayList<>();
        Map<String, Version> proposed = Map.of();

        /**
         * The facts of main when it was last merged into the branch, with what the agent has had
         * merged since.
         */
        Map<String, Fact> followed = new HashMap<>();

        Optional<Review> review = Optional.empty();
        boolean isHeld;

        boolean hasWritten;

        Learner(
                HedgerowClient client,
                String name,
                String scope,
                boolean proposesItself,
                boolean isBound) {
            String token = person.token(name, "write", Optional.of(scope).filter(_ -> isBound));
            this.isBound = isBound;
            this.client = client.withTokens(() -> token);
            this.branch =
                    this.client
                            .call(MemoryEndpoints.SHOW_MEMORY, new OfGraph(GRAPH))
                            .branch()
                            .orElseThrow();
            this.scope = Optional.of(scope);
            this.proposesItself = proposesItself;
        }

        Map<String, Fact> facts() {
            var all = new LinkedHashMap<>(main);
            own.forEach((id, version) -> all.compute(id, (_, _) -> version.fact().orElse(null)));
            all.values().removeIf(fact -> fact.scope().isPresent() && !fact.scope().equals(scope));
            return all;
        }

        Map<String, Fact> changeable() {
            Map<String, Fact> all = facts();
            all.values().removeIf(fact -> isBound && fact.scope().isEmpty());
            return all;
        }

        List<String> copies(Fact fact) {
            return facts().entrySet().stream()
                    .filter(each -> each.getValue().equals(fact))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /** Each decision is in every answer, until the agent responds. */
        void told(List<Review.Event> notices) {
            List<String> reasons = notices.stream().map(each -> each.text().orElseThrow()).toList();
            assertThat(Stream.concat(unread.stream(), requests.stream())).containsAll(reasons);
            // A response that a kill has swallowed can have acknowledged them.
            assertThat(isKilling || reasons.containsAll(unread))
                    .as("%s in %s", unread, reasons)
                    .isTrue();
            if (!isKilling
                    && review.filter(each -> each.state().equals("changes_requested"))
                            .isPresent()) {
                assertThat(reasons).contains(requests.getLast());
            }
        }

        Memory.Recalled recall(Optional<String> query, List<String> about) {
            Memory.Recalled found =
                    client.call(
                            MemoryEndpoints.RECALL,
                            new MemoryEndpoints.RecallRequest(
                                    GRAPH,
                                    new Memory.Recall(
                                            query,
                                            Optional.of(about),
                                            Optional.empty(),
                                            scope,
                                            Optional.of(100),
                                            Optional.empty(),
                                            Optional.empty())));
            told(found.notices());
            return found;
        }
    }

    MemoryModel(Supplier<HedgerowClient> clients, Random random) {
        this.random = random;
        person = new MemoryReviewer(clients.get());
        person.create();
        learners.add(new Learner(clients.get(), "a", "shop", true, false));
        learners.add(new Learner(clients.get(), "b", "ledger", true, false));
        learners.add(new Learner(clients.get(), "c", "shop", false, false));
        learners.add(new Learner(clients.get(), "a", "ann", false, true));
        isolation = new MemoryIsolation(person, clients, List.of("shop", "ledger", "ann"));
    }

    void step(boolean kills) {
        isKilling = kills;

        try {
            Learner learner = pick(learners);
            step(learner);
            isolation.check(learner.scope.orElseThrow(), learner.isBound);
            assertThat(
                            person.rows("main", "MATCH (f:Fact) RETURN f.text").stream()
                                    .map(List::getFirst))
                    .containsExactlyInAnyOrderElementsOf(
                            main.values().stream().map(Fact::text).toList());
        } catch (AssertionError | RuntimeException e) {
            steps.forEach(System.out::println);
            throw e;
        }
    }

    void finish() {
        isKilling = false;
        learners.forEach(this::follows);
        System.out.println(seen);
    }

    private void step(Learner learner) {
        int action = random.nextInt(learner.facts().size() > FACTS_MAX ? 20 : 0, 100);
        steps.add("%s, action %d".formatted(learner.branch, action));
        if (action >= 98) {
            hasRule = !hasRule;
            person.setRule(hasRule);
            return;
        }
        if (action >= 68) {
            learner.review
                    .filter(MemoryModel::isOpen)
                    .ifPresent(review -> decide(learner, person.show(review.id())));
            return;
        }
        // During a conflict, it cannot change what it sees only in the preview.
        boolean changesKnown = follows(learner) && !learner.changeable().isEmpty();
        if (action < 20 || (action < 52 && !changesKnown)) {
            remember(
                    learner,
                    changesKnown && random.nextInt(3) == 0
                            ? "fact " + (serial - random.nextInt(8))
                            : "fact " + ++serial);
        } else if (action < 36) {
            replace(learner);
        } else if (action < 44) {
            String id = pick(List.copyOf(learner.changeable().keySet()));
            forget(learner, List.of(id), List.of(), List.of(id));
        } else if (action < 52) {
            useEntity(learner, action < 47);
        } else {
            propose(learner);
        }
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void note(String what, Object details) {
        seen.merge(what, 1, Integer::sum);
        steps.add("  %s %s".formatted(what, details));
    }

    private static boolean isOpen(Review review) {
        return List.of("open", "changes_requested").contains(review.state());
    }

    /** Checks what an agent recalls, and returns whether main was merged into its branch. */
    private boolean follows(Learner learner) {
        Memory.Recalled found =
                learner.recall(Optional.of("fact").filter(_ -> random.nextBoolean()), List.of());
        assertThat(found.facts().stream().map(Memory.Fact::text))
                .containsExactlyInAnyOrderElementsOf(
                        learner.facts().values().stream().map(Fact::text).distinct().toList());
        found.facts().forEach(fact -> assertThat(reviewedTexts).containsAll(fact.earlier()));
        boolean follows =
                found.warnings().stream().noneMatch(warning -> warning.contains("merged"));
        if (follows) {
            learner.followed = new HashMap<>(main);
            learner.own
                    .entrySet()
                    .removeIf(each -> each.getValue().fact().equals(inMain(each.getKey())));
        }
        return follows;
    }

    private Optional<Fact> inMain(String id) {
        return Optional.ofNullable(main.get(id));
    }

    private Memory.Written send(
            Learner learner,
            String text,
            List<String> about,
            List<String> replaces,
            boolean isEverywhere) {
        var fact =
                new Memory.NewFact(
                        text,
                        Optional.of(about),
                        Optional.of(replaces),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(isEverywhere));
        List<String> two = List.of(pick(ENTITIES.subList(0, 5)), pick(ENTITIES.subList(5, 8)));
        int extra = random.nextInt(8);
        var body =
                new Memory.Remember(
                        Optional.of(List.of(fact)),
                        Optional.of(
                                        List.of(
                                                new Memory.Link(
                                                        two.getFirst(), "KNOWS", two.getLast())))
                                .filter(_ -> extra == 0),
                        Optional.of(two).filter(_ -> extra == 1),
                        learner.scope,
                        Optional.of(!learner.proposesItself));
        Memory.Written written =
                learner.client.call(
                        MemoryEndpoints.REMEMBER, new MemoryEndpoints.RememberRequest(GRAPH, body));
        note(
                replaces.isEmpty() ? "remember" : "replace",
                List.of(written.ids(), text, about, replaces, extra < 2 ? two : "", extra));
        learner.told(written.notices());
        learner.hasWritten = true;
        learner.unread.clear();
        return written;
    }

    private void remember(Learner learner, String text) {
        var fact =
                new Fact(
                        text, learner.scope.filter(_ -> learner.isBound || random.nextInt(3) == 0));
        List<String> known = learner.copies(fact);
        List<String> about =
                Stream.generate(() -> pick(ENTITIES))
                        .limit(known.isEmpty() ? random.nextInt(3) : 0)
                        .toList();
        Optional<Review> returned =
                learner.review.filter(
                        each -> each.state().equals("changes_requested") && known.isEmpty());
        var deleted = new HashSet<>(reviewedLinks);
        returned.ifPresent(_ -> links(learner.branch).forEach(deleted::remove));
        Memory.Written written = send(learner, text, about, List.of(), fact.scope().isEmpty());
        String id = written.ids().getFirst();
        assertThat(known.contains(id)).isEqualTo(!known.isEmpty());
        assertThat(isKilling || written.known().isEmpty() == known.isEmpty()).isTrue();
        if (known.isEmpty()) {
            learner.own.put(id, Version.of(Optional.of(fact)));
            String cypher =
                    "MATCH (f:Fact) WHERE id(f) = %d RETURN elementId(f)"
                            .formatted(Long.parseLong(id, 36));
            idsByKey.put(person.rows(learner.branch, cypher).getFirst().getFirst(), id);
        }
        // Restoring a deleted link revises the review.
        Optional<Review> unanswered =
                returned.filter(_ -> links(learner.branch).noneMatch(deleted::contains));
        written(learner);
        unanswered.ifPresent(each ->
                assertThat(person.show(each.id()).state())
                        .as("after a new fact")
                        .isIn("changes_requested", "closed"));
    }

    private Stream<String> links(String branch) {
        return person
                .rows(branch, "MATCH ()-[r]->() WHERE type(r) <> 'ABOUT' RETURN elementId(r)")
                .stream()
                .map(List::getFirst);
    }

    private boolean isReplaced(
            Learner learner, String text, List<String> ids, Map<String, Fact> facts) {
        boolean isMixed = ids.stream().map(facts::get).map(Fact::scope).distinct().count() > 1;
        try {
            assertThat(send(learner, text, List.of(), ids, false).ids())
                    .containsExactly(ids.getFirst());
        } catch (ClientException e) {
            assertThat(e)
                    .hasMessageContaining(
                            isMixed ? "both global and scoped" : "cannot replace more than");
            return false;
        }
        assertThat(isMixed).isFalse();
        return true;
    }

    /** It prefers what others are replacing, sometimes with their text. */
    private void replace(Learner learner) {
        Map<String, Fact> facts = learner.changeable();
        List<Map.Entry<String, Version>> rivals =
                learners.stream()
                        .flatMap(other -> other.own.entrySet().stream())
                        .filter(each ->
                                facts.containsKey(each.getKey())
                                        && !learner.own.containsKey(each.getKey()))
                        .filter(each -> each.getValue().base().equals(inMain(each.getKey())))
                        .toList();
        Optional<Map.Entry<String, Version>> rival =
                Optional.of(rivals)
                        .filter(all -> !all.isEmpty() && random.nextBoolean())
                        .map(this::pick);
        List<String> ids =
                rival.map(each -> List.of(each.getKey()))
                        .orElseGet(() ->
                                Stream.generate(() -> pick(List.copyOf(facts.keySet())))
                                        .limit(random.nextInt(1, 3))
                                        .distinct()
                                        .toList());
        String id = ids.getFirst();
        String text =
                rival.filter(_ -> random.nextInt(3) == 0)
                        .flatMap(each -> each.getValue().fact())
                        .map(Fact::text)
                        .orElseGet(() -> "fact r" + ++serial);
        List<String> gone =
                ids.stream()
                        .flatMap(each ->
                                learner.copies(Objects.requireNonNull(facts.get(each))).stream())
                        .filter(each -> !each.equals(id))
                        .toList();
        if (!isReplaced(learner, text, ids, facts)) {
            return;
        }
        boolean isDirect = ids.size() == 1 && !learner.own.containsKey(id);
        gone.forEach(each ->
                learner.own.put(
                        each,
                        new Version(
                                Optional.empty(),
                                !learner.own.containsKey(each),
                                Optional.empty())));
        learner.own.put(
                id,
                new Version(
                        Optional.of(new Fact(text, Objects.requireNonNull(facts.get(id)).scope())),
                        false,
                        inMain(id).filter(_ -> isDirect)));
        written(learner);
    }

    private void forget(
            Learner learner, List<String> ids, List<String> entities, List<String> expected) {
        note(ids.isEmpty() ? "forget entity" : "forget", List.of(entities, expected));
        Map<String, Fact> facts = learner.facts();
        List<String> gone =
                expected.stream()
                        .flatMap(id ->
                                learner.copies(Objects.requireNonNull(facts.get(id))).stream())
                        .toList();
        var body =
                new Memory.Forget(
                        Optional.of(ids),
                        Optional.of(entities),
                        Optional.empty(),
                        learner.scope,
                        Optional.of(!learner.proposesItself));
        learner.told(
                learner.client
                        .call(
                                MemoryEndpoints.FORGET,
                                new MemoryEndpoints.ForgetRequest(GRAPH, body))
                        .notices());
        learner.hasWritten = true;
        learner.unread.clear();
        gone.forEach(id -> learner.own.put(id, Version.of(Optional.empty())));
        // The deletions for a fact that is forgotten stand alone.
        learner.own.replaceAll((_, version) -> new Version(version.fact(), false, version.base()));
        written(learner);
    }

    /**
     * Recalls or forgets an entity. The model reads the relationships, and joins the names itself.
     */
    private void useEntity(Learner learner, boolean forgets) {
        String name = pick(ENTITIES);
        List<List<String>> rows =
                person.rows(
                        learner.hasWritten ? learner.branch : "main",
                        """
                        MATCH (e:Entity|ScopedEntity) WHERE e.scope IS NULL OR e.scope = '%s'
                        OPTIONAL MATCH (e)-[r:ABOUT|SAME_AS]-(other)
                        RETURN toLower(e.name), type(r), coalesce(toLower(other.name), elementId(other)), e:ScopedEntity\
                        """
                                .formatted(learner.scope.orElseThrow()));
        var joined = new HashSet<>(List.of(name.toLowerCase(Locale.ROOT)));
        for (int i = 0; i < ENTITIES.size(); i++) {
            rows.stream()
                    .filter(row -> row.get(1).equals("SAME_AS") && joined.contains(row.get(0)))
                    .forEach(row -> joined.add(row.get(2)));
        }
        if (rows.stream().noneMatch(row -> joined.contains(row.get(0)))) {
            return;
        }
        Map<String, Fact> facts = learner.facts();
        List<String> ids =
                rows.stream()
                        .filter(row -> row.get(1).equals("ABOUT") && joined.contains(row.get(0)))
                        .map(row -> idsByKey.get(row.get(2)))
                        .filter(facts::containsKey)
                        .toList();
        note(joined.size() > 1 ? "joined entity" : "entity", joined);
        boolean isOwn =
                rows.stream()
                        .anyMatch(row -> joined.contains(row.get(0)) && row.get(3).equals("true"));
        if (forgets && (isOwn || !learner.isBound)) {
            forget(
                    learner,
                    List.of(),
                    List.of(name),
                    ids.stream().filter(learner.changeable()::containsKey).toList());
        } else {
            assertThat(
                            learner.recall(Optional.empty(), List.of(name)).facts().stream()
                                    .map(Memory.Fact::text))
                    .containsExactlyInAnyOrderElementsOf(
                            ids.stream().map(facts::get).map(Fact::text).distinct().toList());
        }
    }

    private void written(Learner learner) {
        if (!learner.proposesItself) {
            observe(learner);
            assertThat(
                            learner.review.filter(MemoryModel::isOpen).isPresent()
                                    || changes(learner.own).isEmpty())
                    .isTrue();
        }
    }

    private void propose(Learner learner) {
        Optional<String> message = Optional.of("new").filter(_ -> random.nextBoolean());
        Memory.Proposal proposal =
                learner.client.call(
                        MemoryEndpoints.PROPOSE,
                        new MemoryEndpoints.ProposeRequest(
                                GRAPH, new Memory.Propose(message, learner.scope)));
        if (message.isPresent()) {
            learner.told(proposal.notices());
            learner.unread.clear();
            learner.requests.clear();
        }
        observe(learner);
        if (proposal.state().equals(Optional.of("changes_requested"))) {
            assertThat(message).isEmpty();
            return;
        }
        assertThat(changes(learner.own))
                .isEqualTo(
                        learner.review.filter(MemoryModel::isOpen).isPresent()
                                ? changes(learner.proposed)
                                : Map.of());
    }

    /** The versions that differ from main. */
    private Map<String, Optional<Fact>> changes(Map<String, Version> versions) {
        return versions.entrySet().stream()
                .filter(each -> !each.getValue().fact().equals(inMain(each.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().fact()));
    }

    /**
     * Finds out whether the review was opened, has moved to the head, or was merged by the rule.
     */
    private void observe(Learner learner) {
        Optional<Review> newest = person.newest(learner.branch);
        // A rule can merge a waiting review, and then the one that this merge opens.
        learner.review
                .filter(old -> isOpen(old) && !newest.map(Review::id).equals(Optional.of(old.id())))
                .ifPresent(old -> observe(learner, person.show(old.id())));
        newest.ifPresent(review -> observe(learner, review));
    }

    private void observe(Learner learner, Review review) {
        Optional<Review> before = learner.review;
        learner.review = Optional.of(review);
        learner.review.ifPresent(now -> {
            boolean wasOpen =
                    before.filter(old -> old.id().equals(now.id()) && !isOpen(old)).isEmpty();
            if (before.filter(old -> old.id().equals(now.id()) && old.commit().equals(now.commit()))
                    .isEmpty()) {
                learner.proposed = new LinkedHashMap<>(learner.own);
                note("proposed", now.id() + changes(learner.proposed));
            }
            if (wasOpen && now.endedBy().filter("rule of main"::equals).isPresent()) {
                note("rule", now.id());
                Map<String, Optional<Fact>> added = changes(learner.proposed);
                assertThat(hasRule && !learner.isHeld).as("the rule may merge").isTrue();
                assertThat(added)
                        .hasSizeLessThanOrEqualTo(3)
                        .allSatisfy((id, _) -> assertThat(main).doesNotContainKey(id));
                merged(learner, added);
            }
        });
    }

    private void merged(Learner learner, Map<String, Optional<Fact>> accepted) {
        accepted.forEach((id, fact) -> {
            if (!main.containsKey(id)) {
                // What the agent has forgotten since is a deletion from main now.
                learner.own.putIfAbsent(id, Version.of(Optional.empty()));
            }
            main.compute(id, (_, _) -> fact.orElse(null));
            fact.map(Fact::text).ifPresent(reviewedTexts::add);
        });
        // A later version stays, and a rival that has lost is gone.
        learner.proposed.forEach((id, version) ->
                learner.own.computeIfPresent(
                        id, (_, own) -> own.fact().equals(version.fact()) ? null : own));
        learner.proposed.forEach((id, version) ->
                learner.followed.compute(id, (_, _) -> version.fact().orElse(null)));
        learner.isHeld = false;
        links("main").forEach(reviewedLinks::add);
    }

    private void decide(Learner learner, Review review) {
        List<ChangeView.Group> groups = person.groups(review);
        Map<String, Optional<Fact>> shown = shown(learner, review, groups);
        String reason = "reason %d.".formatted(steps.size());
        int action = random.nextInt(10);
        note("decision", List.of(action, groups.stream().map(ChangeView.Group::text).toList()));
        try {
            if (action < 5) {
                merge(learner, review, shown);
            } else if (action < 8 && !groups.isEmpty()) {
                String group = pick(groups).id();
                List<String> ids = factsOf(learner, review, group);
                note("leave out", ids);
                person.leaveOut(review, group, reason);
                undone(learner, ids, reason);
            } else if (action == 8) {
                person.requestChanges(review, reason);
                learner.requests.add(reason);
                learner.isHeld = true;
            } else {
                person.reject(review, reason);
                undone(learner, List.copyOf(learner.proposed.keySet()), reason);
            }
        } catch (ClientException e) {
            note("superseded", e);
            // A repeated request finds the review moved by the first one.
            assertThat(e.getMessage())
                    .containsAnyOf(
                            "has changed the selected data again",
                            isKilling ? "has new commits" : "again since");
        }
        observe(learner);
        written(learner);
    }

    /**
     * A conflict can keep the deletion of a fact out of its entry, but its relationships bring it
     * back.
     */
    private List<String> factsOf(Learner learner, Review review, String group) {
        return Stream.concat(
                        person.changes(review, Optional.of(group), "Fact").stream().map(this::id),
                        person.changes(review, Optional.of(group), "ABOUT").stream()
                                .map(row -> idsByKey.get(String.valueOf(row.from())))
                                .filter(id ->
                                        learner.own.containsKey(id)
                                                && learner.own.get(id).fact().isEmpty()))
                .distinct()
                .toList();
    }

    private String id(History.Change row) {
        return Objects.requireNonNull(idsByKey.get(String.valueOf(row.key())));
    }

    /**
     * The changes of a review, which must be those proposed, and whose texts must be in its
     * entries.
     */
    private Map<String, Optional<Fact>> shown(
            Learner learner, Review review, List<ChangeView.Group> groups) {
        List<ChangeView.Entry> entries =
                groups.stream().flatMap(group -> group.entry().stream()).toList();
        // A relationship is no entry if it lacks an end, and then the review cannot be merged.
        Review.Effect effect = review.effect().orElseThrow();
        assertThat(
                        entries.size() == groups.size()
                                || effect.openConflicts() > 0
                                || !effect.violations().isEmpty())
                .as("%s", groups)
                .isTrue();
        boolean hasConflicts = !person.conflicts(review).isEmpty();
        Map<String, Optional<Fact>> proposed = changes(learner.proposed);
        var shown = new HashMap<String, Optional<Fact>>();
        for (History.Change row : person.changes(review, Optional.empty(), "Fact")) {
            String id = id(row);
            Optional<Fact> after =
                    row.data()
                            .filter(_ -> !row.op().equals("delete"))
                            .map(data ->
                                    new Fact(
                                            String.valueOf(data.get("text")),
                                            Optional.ofNullable((String) data.get("scope"))));
            if (after.equals(inMain(id))) {
                continue;
            }
            shown.put(id, after);
            boolean needsHeir =
                    after.isPresent()
                            || (!hasConflicts
                                    && learner.proposed
                                            .getOrDefault(id, Version.of(after))
                                            .isReplaced());
            assertThat(entries)
                    .as("the entry of %s", row)
                    .anyMatch(entry ->
                            entry.before().containsAll(inMain(id).map(Fact::text).stream().toList())
                                    && (after.isEmpty()
                                            || entry.text().equals(after.map(Fact::text)))
                                    && (!needsHeir || entry.text().isPresent()));
        }
        var allowed = new HashMap<>(proposed);
        if (hasConflicts) {
            copiesOfForgotten(learner).forEach(id -> allowed.putIfAbsent(id, Optional.empty()));
        }
        assertThat(allowed).containsAllEntriesOf(shown);
        assertThat(hasConflicts || proposed.equals(shown))
                .as("%s are shown of %s", shown, proposed)
                .isTrue();
        return shown;
    }

    /**
     * The new facts of main that equal one which both sides have deleted. Each is a conflict, and
     * {@code theirs} deletes it (docs/internals/merges.md).
     */
    private Stream<String> copiesOfForgotten(Learner learner) {
        Set<Fact> forgotten =
                learner.proposed.entrySet().stream()
                        .filter(each ->
                                each.getValue().fact().isEmpty()
                                        && !main.containsKey(each.getKey()))
                        .flatMap(each -> Stream.ofNullable(learner.followed.get(each.getKey())))
                        .collect(Collectors.toSet());
        return main.keySet().stream()
                .filter(id ->
                        !learner.followed.containsKey(id) && forgotten.contains(main.get(id)));
    }

    private void merge(Learner learner, Review review, Map<String, Optional<Fact>> shown) {
        Review.Effect effect = review.effect().orElseThrow();
        if (!effect.violations().isEmpty()) {
            // Their relationship cannot bring back an entity that main has deleted.
            assertThat(effect.violations().toString()).contains("Relationship");
            person.resolve(review, "ours");
        } else if (effect.openConflicts() == 0) {
            note("merge", shown);
            person.merge(review);
            merged(learner, shown);
        } else {
            String side = pick(List.of("ours", "theirs"));
            note(
                    person.conflicts(review).stream()
                                    .anyMatch(each -> each.property().equals("text"))
                            ? "rival"
                            : "conflict",
                    side);
            person.resolve(review, side);
        }
    }

    /** What the agent has changed since the proposal was not read, so it must stay. */
    private void undone(Learner learner, List<String> ids, String reason) {
        for (String id : ids) {
            Version proposed = learner.proposed.remove(id);
            // It gets the version of main, which is a change of its own if it has not followed that
            // far.
            Version restored =
                    Objects.equals(learner.followed.get(id), main.get(id))
                            ? null
                            : Version.of(inMain(id));
            learner.own.computeIfPresent(
                    id,
                    (_, own) ->
                            proposed == null || own.fact().equals(proposed.fact())
                                    ? restored
                                    : own);
        }
        learner.unread.add(reason);
        learner.isHeld = true;
    }
}
