package dev.hedgerow.memory;

import dev.hedgerow.api.Memory;
import dev.hedgerow.api.Memory.Link;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Schema;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers a request for facts from one state of a memory. */
record Recall(MemoryView view) {
    private static final int FACTS = 10;
    private static final int FEW = 3;
    private static final int BRIEF_FACTS = 20;
    private static final int ENTITIES_MAX = 20;
    private static final int LINKS_MAX = 30;

    private static final String MAIN_ENTITIES =
            """
            CALL () { MATCH (e:Entity) RETURN e UNION ALL MATCH (e:ScopedEntity {scope: $scope}) RETURN e }
            WITH e WHERE e.name IS :: STRING NOT NULL
            WITH e.name AS name, COUNT { %s } AS own
            WITH name, sum(own) AS uses WHERE uses > 0
            RETURN left(name, %d) ORDER BY uses DESC, name LIMIT %d\
            """
                    .formatted(Visibility.USES, Arguments.NAME_MAX, ENTITIES_MAX);

    /**
     * The facts of an answer.
     *
     * @param more the number of others
     */
    record Page(List<StoredFact> facts, long more) {
        /**
         * The first of some facts. Two agents can have remembered one text, which is returned once.
         */
        static Page of(Stream<StoredFact> ordered, int limit, long total) {
            var distinct = new LinkedHashMap<List<Object>, StoredFact>();
            List<StoredFact> all = ordered.distinct().toList();
            all.forEach(fact -> distinct.putIfAbsent(fact.statement(), fact));
            List<StoredFact> first = distinct.values().stream().limit(limit).toList();
            return new Page(
                    first, Math.max(total - all.size(), 0) + distinct.size() - first.size());
        }

        List<String> entities() {
            return facts.stream()
                    .flatMap(fact -> fact.about().stream())
                    .distinct()
                    .limit(ENTITIES_MAX)
                    .toList();
        }
    }

    /** The result has no notices. */
    Memory.Recalled run(Memory.Recall request) {
        int limit = request.limit().orElse(FACTS);
        if (limit < 1 || limit > Arguments.ITEMS_MAX) {
            throw Call.invalid(
                    "'limit' must be between 1 and %d, got %d"
                            .formatted(Arguments.ITEMS_MAX, limit));
        }
        Optional<String> query =
                Arguments.optional(request.query()).map(text -> Arguments.text("query", text));
        Optional<Period> when = Arguments.period(request.when());
        List<String> asked = Arguments.names("about", request.about(), Arguments.NAMES_MAX);
        var names = new EntityNames(view);
        Map<String, List<String>> matches = names.resembling(asked);
        List<String> matched = matches.values().stream().flatMap(List::stream).toList();
        List<String> about = names.withJoined(matched);
        var warnings = new ArrayList<String>();
        if (EntityNames.isCut(matched, about)) {
            warnings.add("SAME_AS joins more names to these entities than were included.");
        }
        if (about.isEmpty() && !asked.isEmpty()) {
            warnings.add("No entity has such a name, so all facts were searched for it.");
            query = Optional.of(String.join(" ", asked) + query.map(" "::concat).orElse(""));
        } else if (matches.containsValue(List.of())) {
            matches.values().removeIf(found -> !found.isEmpty());
            warnings.add(
                    "No entity has the name %s.".formatted(String.join(", or ", matches.keySet())));
        }
        Optional<Question> question = query.map(Question::of);
        Map<String, Double> named = question.map(names::namedBy).orElse(Map.of());
        Page page =
                question.isPresent()
                        ? Page.of(
                                ranked(question.get(), about, named, request, warnings).stream(),
                                limit,
                                0)
                        : newest(about, when, limit);
        List<String> entities =
                question.isEmpty() && about.isEmpty() && when.isEmpty()
                        ? StoredFact.strings(view.column(MAIN_ENTITIES, Map.of()))
                        : page.entities();
        List<String> linked =
                Stream.of(about, EntityNames.best(named), entities)
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        List<Link> links = new LinkSearch(view, question).find(linked);
        warnings.addAll(view.staleness());
        return new Memory.Recalled(
                view.shown(page.facts()),
                page.more(),
                about,
                entities,
                links.stream().limit(LINKS_MAX).toList(),
                Math.max(0, links.size() - LINKS_MAX),
                List.of(),
                warnings);
    }

    /** The facts of exactly this scope, ordered by element id, which is also the cursor. */
    Memory.Facts list(PageRequest page) {
        QueryAnswer answer =
                view.answer(
                        "MATCH (f:Fact) WHERE %s AND %s AND elementId(f) > $after WITH f ORDER BY elementId(f) LIMIT $limit RETURN %s"
                                .formatted(
                                        view.scope().isPresent()
                                                ? "f.scope = $scope"
                                                : "f.scope IS NULL",
                                        StoredFact.IS_VISIBLE,
                                        StoredFact.COLUMNS),
                        Map.of("after", page.after().orElse(""), "limit", (long) page.limit()));
        List<StoredFact> facts =
                answer.rows().stream().map(row -> StoredFact.of(row.getFirst())).toList();
        return new Memory.Facts(
                view.shown(facts),
                answer.truncated()
                        ? Optional.of(facts.getLast().key())
                        : page.next(facts, StoredFact::key),
                view.staleness());
    }

    Page brief() {
        return newest(List.of(), Optional.empty(), BRIEF_FACTS);
    }

    private Page newest(List<String> about, Optional<Period> when, int limit) {
        var timeline = new Timeline(view, about);
        long count = timeline.count();
        List<StoredFact> leading =
                when.map(List::of)
                        .map(periods ->
                                timeline.within(periods, timeline.during(periods, Ranker.DEPTH)))
                        .orElseGet(() -> about.isEmpty() ? view.pinned() : List.of());
        int pinned =
                when.isEmpty()
                        ? (int) leading.stream().map(StoredFact::statement).distinct().count()
                        : 0;
        return Page.of(
                Stream.concat(
                        timeline.newestFirst(leading).stream(),
                        timeline.newest(pinned + limit, count).stream()),
                pinned + limit,
                count);
    }

    private List<StoredFact> ranked(
            Question question,
            List<String> about,
            Map<String, Double> named,
            Memory.Recall request,
            List<String> warnings) {
        Core core = view.memory().core();
        Optional<LabelRule> meaning;
        try (GraphView state = core.queries().releases().view(view.memory().graph(), view.at())) {
            meaning =
                    MemorySchema.meaning(state.schema())
                            .filter(_ -> !request.wordsOnly().orElse(false));
        }
        var ranking = new Ranker(view, question, about);
        ranking.addWords();
        meaning.ifPresent(index -> ranking.addMeaning(index, embed(question.text(), index)));
        LocalDate today = LocalDate.ofInstant(core.environment().clock().instant(), ZoneOffset.UTC);
        ranking.addEntitiesAndTimes(
                named,
                Arguments.period(request.when())
                        .map(List::of)
                        .orElseGet(() -> question.periods(today)));
        List<StoredFact> best = ranking.best();
        if (best.size() < FEW && meaning.isEmpty() && about.isEmpty()) {
            warnings.add(
                    "Only words were compared, not meaning. If the fact is missing, try other words, 'about', or no arguments.");
        }
        return best;
    }

    private VectorValue embed(String query, LabelRule index) {
        Optional<String> model = Schema.EmbeddedProperty.of(index).orElseThrow().model();
        String advice = " Recall again with words_only, and tell the user.";
        if (!view.memory().core().queries().hasModel(model)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("This memory uses semantic search, but the server lacks the embedding model%s: it needs"
                                            + " --embedding-model, or the setting embedding-models.")
                                    .formatted(model.map(" "::concat).orElse(""))
                            + advice);
        }
        try {
            return new VectorValue(
                    view.memory()
                            .core()
                            .queries()
                            .embed(
                                    query,
                                    model,
                                    view.memory().principal().account(),
                                    MemoryBranch.TIMEOUT));
        } catch (HedgerowException e) {
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "The embedding model has failed: %s.%s".formatted(e.getMessage(), advice));
        }
    }
}
