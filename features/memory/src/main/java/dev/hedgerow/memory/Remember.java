package dev.hedgerow.memory;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.Memory;
import dev.hedgerow.api.Memory.Link;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.search.CaseFolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds and replaces facts, and adds links. A known text only gains what the request says about it.
 */
final class Remember extends MemoryWrite {
    private static final int PINNED_MAX = 30;
    private static final int SIMILAR_MAX = 3;

    /** The Dice coefficient of their terms from which two texts are similar. */
    private static final double SIMILAR = 0.5;

    private static final String STATEMENT =
            """
            CALL () { UNWIND $deleted AS key MATCH (f:Fact) WHERE elementId(f) = key DETACH DELETE f }
            CALL () {
              UNWIND $updated AS each
              MATCH (f:Fact) WHERE elementId(f) = each.key
              SET f += each.values
              FOREACH (name IN each.scoped | MERGE (e:ScopedEntity {name: name, scope: $scope}) MERGE (f)-[:ABOUT]->(e))
              FOREACH (name IN each.global | MERGE (e:Entity {name: name}) MERGE (f)-[:ABOUT]->(e))
            }
            CALL () {
              UNWIND $created AS each
              CREATE (f:Fact) SET f += each.values
              FOREACH (name IN each.scoped | MERGE (e:ScopedEntity {name: name, scope: $scope}) CREATE (f)-[:ABOUT]->(e))
              FOREACH (name IN each.global | MERGE (e:Entity {name: name}) CREATE (f)-[:ABOUT]->(e))
              RETURN collect(id(f)) AS ids
            }
            CALL () {
              UNWIND $links AS link WITH link WHERE $scope IS NOT NULL
              MERGE (a:ScopedEntity {name: link[0], scope: $scope}) MERGE (b:ScopedEntity {name: link[2], scope: $scope})
              MERGE (a)-[:$(link[1]) {scope: $scope}]->(b) }
            CALL () {
              UNWIND $links AS link WITH link WHERE $scope IS NULL
              MERGE (a:Entity {name: link[0]})
              MERGE (b:Entity {name: link[2]})
              MERGE (a)-[:$(link[1])]->(b)
            }
            RETURN ids\
            """;

    /**
     * A fact of the request.
     *
     * @param isEverywhere whether it asks for no scope
     */
    private record Given(
            String text,
            List<String> about,
            List<Long> replaces,
            Optional<Period> when,
            Optional<Boolean> pinned,
            boolean isEverywhere) {
        Optional<String> scope(MemoryView view) {
            return view.scope().filter(_ -> !isEverywhere);
        }
    }

    private final List<Given> given = new ArrayList<>();
    private final List<Link> links;

    Remember(Memory.Remember request) {
        var replaced = new HashSet<Long>();
        for (Memory.NewFact fact : Arguments.list("facts", request.facts(), Arguments.ITEMS_MAX)) {
            List<Long> replaces =
                    Arguments.list("replaces", fact.replaces(), Arguments.NAMES_MAX).stream()
                            .map(Arguments::number)
                            .distinct()
                            .toList();
            given.add(
                    new Given(
                            Arguments.text("fact", fact.text()),
                            Arguments.names("about", fact.about(), Arguments.NAMES_MAX),
                            // A fact can be split in two, of which the first takes its place.
                            replaces.stream().filter(replaced::add).toList(),
                            Arguments.period(fact.when()),
                            fact.pinned(),
                            fact.everywhere().orElse(false)));
        }
        links = new ArrayList<>(Arguments.links(request.links()));
        List<String> same = Arguments.names("same", request.same(), Arguments.NAMES_MAX);
        if (same.size() == 2) {
            links.add(new Link(same.getFirst(), MemorySchema.SAME_AS, same.getLast()));
        } else if (!same.isEmpty()) {
            throw Call.invalid(
                    "'same' must be exactly two different names of one entity: use several calls to join more");
        }
        if (given.isEmpty() && links.isEmpty()) {
            throw Call.invalid("There is nothing to remember: give 'facts', 'links' or 'same'");
        }
    }

    @Override
    Optional<Result> attempt(Attempt attempt) {
        if (given.stream().anyMatch(Given::isEverywhere)) {
            attempt.checkGlobalChange("remember a fact for all scopes: leave out 'everywhere'");
        }
        var plan = new Plan(attempt);
        // Replacements come first, so that no other text is taken for known in a fact that changes.
        var drafts = new LinkedHashMap<Given, FactDraft>();
        given.stream()
                .filter(fact -> !fact.replaces().isEmpty())
                .forEach(fact -> drafts.put(fact, plan.replace(fact)));
        given.forEach(fact -> drafts.computeIfAbsent(fact, plan::add));
        plan.requireFewPins();
        List<FactDraft> created =
                plan.drafts.stream().filter(draft -> draft.stored().isEmpty()).toList();
        List<Memory.Fact> similar = attempt.view().shown(plan.similar());
        return attempt.write(STATEMENT, plan.read.values(), plan.parameters(created))
                .map(row -> {
                    Function<FactDraft, String> id =
                            draft ->
                                    Arguments.id(
                                            draft.stored()
                                                    .map(StoredFact::id)
                                                    .orElseGet(() ->
                                                            (Long)
                                                                    MemoryBranch.list(row, 0)
                                                                            .get(
                                                                                    created.indexOf(
                                                                                            draft))));
                    return new Result(
                            given.stream().map(drafts::get).map(id).toList(),
                            plan.known.stream().map(id).toList(),
                            similar,
                            List.of(),
                            List.of(),
                            plan.deleted.stream().sorted().limit(Arguments.ITEMS_MAX).toList(),
                            plan.deleted.size(),
                            replaces());
                });
    }

    /** Another conversation can have forgotten a fact since, which then has no id. */
    @Override
    Result repeated(Attempt attempt, CommittedWrite earlier) {
        var ids = new ArrayList<String>();
        var known = new LinkedHashSet<String>();
        for (Given fact : given) {
            Optional<StoredFact> stored =
                    attempt.neighbours(fact.text()).stream()
                            .filter(each ->
                                    fact.replaces().contains(each.id())
                                            || isKnownAs(fact, attempt.view(), new FactDraft(each)))
                            .min(
                                    Comparator.comparing((StoredFact each) ->
                                                    !fact.replaces().contains(each.id()))
                                            .thenComparingLong(StoredFact::id));
            ids.add(stored.map(each -> Arguments.id(each.id())).orElse(""));
            stored.filter(each ->
                            !earlier.created().contains(each.key())
                                    && given.stream()
                                            .noneMatch(
                                                    other -> other.replaces().contains(each.id())))
                    .ifPresent(_ -> known.add(ids.getLast()));
        }
        return new Result(
                ids,
                List.copyOf(known),
                List.of(),
                List.of(),
                List.of(),
                earlier.deleted(),
                earlier.deletedFacts(),
                replaces());
    }

    private boolean replaces() {
        return given.stream().anyMatch(fact -> !fact.replaces().isEmpty());
    }

    private static boolean isKnownAs(Given fact, MemoryView view, FactDraft other) {
        return other.says(fact.text(), fact.scope(view), fact.when());
    }

    /** The changes of one attempt. */
    private final class Plan {
        private final Attempt attempt;
        private final MemoryView view;
        private final List<FactDraft> drafts = new ArrayList<>();
        private final Set<FactDraft> known = new LinkedHashSet<>();
        private final Set<String> deleted = new LinkedHashSet<>();

        /** The stored facts that change, by element id. */
        private final Map<String, StoredFact> read = new LinkedHashMap<>();

        private final Map<StoredFact, Double> similarities = new LinkedHashMap<>();

        Plan(Attempt attempt) {
            this.attempt = attempt;
            this.view = attempt.view();
        }

        FactDraft replace(Given fact) {
            List<StoredFact> named = attempt.withIds(fact.replaces());
            if (named.stream().map(StoredFact::scope).distinct().count() > 1) {
                throw Call.invalid(
                        "One fact cannot replace both global and scoped facts; nothing was changed. Replace one kind, and forget the other");
            }
            // A copy that another fact of the request replaces is left to that one.
            List<StoredFact> found =
                    named.stream()
                            .flatMap(each -> attempt.withCopies(each).stream())
                            .distinct()
                            .filter(each ->
                                    named.contains(each)
                                            || (!read.containsKey(each.key())
                                                    && given.stream()
                                                            .noneMatch(other ->
                                                                    other.replaces()
                                                                            .contains(each.id()))))
                            .toList();
            List<StoredFact> all = survivorFirst(fact, found);
            all.forEach(each -> read.put(each.key(), each));
            if (fact.isEverywhere() && all.getFirst().scope().isPresent()) {
                // A new fact, so that the scope's earlier texts, names and pending edits stay
                // private.
                all.forEach(each -> deleted.add(each.key()));
                return add(fact);
            }
            all.stream().skip(1).forEach(each -> deleted.add(each.key()));
            var draft = new FactDraft(all.getFirst());
            draft.replace(
                    fact.text(),
                    fact.when(),
                    all,
                    view.onMain().withKeys(all.stream().map(StoredFact::key).toList()));

            for (StoredFact copy : all.stream().skip(1).toList()) {
                if (copy.statement().equals(all.getFirst().statement())) {
                    var _ = draft.gain(copy.about(), Optional.empty(), Optional.empty());
                }
            }
            drafts.add(draft);
            noteSimilar(fact, attempt.neighbours(fact.text()));
            return draft.gain(fact.about(), fact.when(), fact.pinned());
        }

        /**
         * A fact that keeps its text conflicts with nothing. So all agents keep the same one of its
         * copies, or their merges would delete each of them.
         */
        private static List<StoredFact> survivorFirst(Given fact, List<StoredFact> all) {
            StoredFact first = all.getFirst();
            Stream<StoredFact> survivor =
                    all.stream()
                            .filter(each ->
                                    each.scope().equals(first.scope())
                                            && each.statement().equals(first.statement()))
                            .filter(each ->
                                    StoredFact.normalized(each.text())
                                            .equals(StoredFact.normalized(fact.text())))
                            .min(Comparator.comparing(StoredFact::key))
                            .stream();
            return Stream.concat(survivor, all.stream()).distinct().toList();
        }

        FactDraft add(Given fact) {
            FactDraft draft =
                    drafts.stream()
                            .filter(each -> isKnownAs(fact, view, each))
                            .findFirst()
                            .orElseGet(() -> knownOrNew(fact));
            return draft.gain(fact.about(), fact.when(), fact.pinned());
        }

        private FactDraft knownOrNew(Given fact) {
            List<StoredFact> neighbours = attempt.neighbours(fact.text());
            Optional<StoredFact> same =
                    neighbours.stream()
                            .filter(each ->
                                    !read.containsKey(each.key())
                                            && isKnownAs(fact, view, new FactDraft(each)))
                            .filter(this::isRecalled)
                            .min(
                                    Comparator.comparing((StoredFact each) ->
                                                    !each.when().equals(fact.when()))
                                            .thenComparingLong(StoredFact::id));
            FactDraft draft =
                    same.map(FactDraft::new)
                            .orElseGet(() -> new FactDraft(fact.text(), fact.scope(view)));
            drafts.add(draft);
            if (same.isPresent()) {
                read.put(same.get().key(), same.get());
                known.add(draft);
            } else {
                noteSimilar(fact, neighbours);
            }
            return draft;
        }

        /**
         * During a conflict, the branch can still have a text that {@code main} has deleted or
         * replaced.
         */
        private boolean isRecalled(StoredFact fact) {
            try {
                return attempt.unmerged().isEmpty()
                        || view.after(attempt.unmerged()).withKeys(List.of(fact.key())).stream()
                                .anyMatch(each -> each.text().equals(fact.text()));
            } catch (HedgerowException _) {
                // Without the preview, a second copy of a fact is better than none.
                return false;
            }
        }

        private void noteSimilar(Given fact, List<StoredFact> neighbours) {
            Question own = Question.of(fact.text());
            for (StoredFact other : neighbours) {
                Set<String> terms = Question.of(other.text()).terms();
                double dice =
                        2
                                * own.share(terms)
                                * terms.size()
                                / Math.max(1, terms.size() + own.terms().size());
                if (dice >= SIMILAR) {
                    similarities.merge(other, dice, Math::max);
                }
            }
        }

        List<StoredFact> similar() {
            return Recall.Page.of(
                            similarities.entrySet().stream()
                                    .filter(each -> !read.containsKey(each.getKey().key()))
                                    .sorted(
                                            Map.Entry.<StoredFact, Double>comparingByValue()
                                                    .reversed())
                                    .map(Map.Entry::getKey),
                            SIMILAR_MAX,
                            0)
                    .facts();
        }

        void requireFewPins() {
            for (Optional<String> scope :
                    drafts.stream()
                            .filter(FactDraft::gainsPin)
                            .map(FactDraft::scope)
                            .distinct()
                            .toList()) {
                List<StoredFact> pinned =
                        view.pinned().stream().filter(each -> each.scope().equals(scope)).toList();
                long after =
                        pinned.stream().filter(each -> !read.containsKey(each.key())).count()
                                + drafts.stream()
                                        .filter(each ->
                                                each.isPinned() && each.scope().equals(scope))
                                        .count();
                if (after > PINNED_MAX) {
                    throw Call.invalid(
                            ("At most %d facts can be pinned, and this would make %d; nothing was changed."
                                            + " Do not pin it, or remember another one again with pinned: false. Pinned facts: %s")
                                    .formatted(
                                            PINNED_MAX,
                                            after,
                                            pinned.stream()
                                                    .map(each ->
                                                            "%s '%s'"
                                                                    .formatted(
                                                                            Arguments.id(each.id()),
                                                                            Excerpts.cut(
                                                                                    each.text(),
                                                                                    120)))
                                                    .collect(Collectors.joining(", "))));
                }
            }
        }

        Map<String, Object> parameters(List<FactDraft> created) {
            List<String> names =
                    Stream.concat(
                                    given.stream().flatMap(fact -> fact.about().stream()),
                                    links.stream()
                                            .flatMap(link -> Stream.of(link.from(), link.to())))
                            .toList();
            // A new name keeps the spelling that it has first in the request.
            var spelt = new HashMap<String, String>();
            new EntityNames(view)
                    .spellings(names)
                    .forEach((name, stored) ->
                            spelt.putIfAbsent(
                                    CaseFolder.caseless(name),
                                    stored.isEmpty() ? name : stored.getFirst()));
            Function<String, String> spelling =
                    name -> spelt.getOrDefault(CaseFolder.caseless(name), name);
            return Map.of(
                    "deleted", List.copyOf(deleted),
                    "created", created.stream().map(draft -> draft.parameter(spelling)).toList(),
                    "updated",
                            drafts.stream()
                                    .filter(draft -> draft.stored().isPresent())
                                    .map(draft -> draft.parameter(spelling))
                                    .toList(),
                    "links",
                            links.stream()
                                    .map(link ->
                                            List.of(
                                                    spelling.apply(link.from()),
                                                    link.type(),
                                                    spelling.apply(link.to())))
                                    .toList());
        }
    }
}
