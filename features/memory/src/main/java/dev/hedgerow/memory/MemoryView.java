package dev.hedgerow.memory;

import dev.hedgerow.api.Memory;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.Commit.ValueOrigin;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One state of a memory, as a scope sees it. Its statements have the parameter {@code $scope}. Each
 * reads the newest commit of the address.
 *
 * @param merged a merge to preview
 */
record MemoryView(
        MemoryBranch memory,
        ViewAddress at,
        Optional<QueryRequest.Merged> merged,
        Optional<String> scope) {
    /** A search is repeated with so many times more hits if too few are in the scope. */
    private static final int DEEPER = 25;

    private static final long DEPTH_MAX = 1_000_000;

    /** A fact that a search has found. */
    record Hit(StoredFact fact, double score) {}

    /** The state that the caller's writes change. */
    static MemoryView ofHead(MemoryBranch memory, Optional<String> scope) {
        return new MemoryView(memory, new ViewAddress.Head(memory.name()), Optional.empty(), scope);
    }

    MemoryView onMain() {
        return ofHead(memory.onMain(), scope);
    }

    MemoryView after(Optional<QueryRequest.Merged> merge) {
        return new MemoryView(memory, at, merge, scope);
    }

    Map<String, @Nullable Object> withScope(Map<String, ?> parameters) {
        var all = new HashMap<String, @Nullable Object>(parameters);
        all.put("scope", scope.orElse(null));
        return all;
    }

    QueryAnswer answer(String cypher, Map<String, ?> parameters) {
        return memory.read(at, merged, cypher, withScope(parameters));
    }

    /** Why the state lacks the newest data, such as a release that hides commits. */
    List<String> staleness() {
        return memory.core()
                .staleness()
                .of(memory.principal(), memory.graph(), at, answer("RETURN 1", Map.of()).commit())
                .warnings();
    }

    /** The first cell of each row. */
    List<Object> column(String cypher, Map<String, ?> parameters) {
        var cells = new ArrayList<Object>();
        for (List<@Nullable Object> row : answer(cypher, parameters).rows()) {
            Optional.ofNullable(row.getFirst()).ifPresent(cells::add);
        }
        return cells;
    }

    /**
     * @param match clauses that bind {@code f} to visible facts
     */
    List<StoredFact> facts(String match, Map<String, ?> parameters) {
        return column(match + "\nRETURN " + StoredFact.COLUMNS, parameters).stream()
                .map(StoredFact::of)
                .toList();
    }

    /** The visible ones of some facts, by their element ids, in that order. */
    List<StoredFact> withKeys(Collection<String> keys) {
        return facts(
                "UNWIND $keys AS key MATCH (f:Fact) WHERE elementId(f) = key AND "
                        + StoredFact.IS_VISIBLE,
                Map.of("keys", List.copyOf(keys)));
    }

    /** Merges can exceed the limit of a scope, but not this one. */
    List<StoredFact> pinned() {
        return facts(
                "MATCH (f:Fact {pinned: true}) WHERE %s WITH f LIMIT %d"
                        .formatted(StoredFact.IS_VISIBLE, Arguments.ITEMS_MAX),
                Map.of());
    }

    /**
     * The best visible facts by BM25, of a property and optionally among those about some entities.
     */
    List<Hit> byWords(String property, Question question, List<String> about, int limit) {
        return question.terms().isEmpty()
                ? List.of()
                : search(
                        "text",
                        MemorySchema.searched(MemorySchema.FACT, property),
                        question.words(),
                        about,
                        limit);
    }

    List<Hit> byMeaning(LabelRule index, VectorValue vector, List<String> about, int limit) {
        return search("vector", index.name(), vector, about, limit);
    }

    /** The scope filters the hits, because a population of all its facts would cost a scan. */
    private List<Hit> search(
            String procedure, Object target, Object query, List<String> about, int limit) {
        String cypher =
                """
                WITH CASE WHEN $about <> [] THEN COLLECT {
                  %s RETURN DISTINCT f
                } END AS among
                WITH COLLECT {
                  CALL hedgerow.search.%s($target, $query, {limit: $depth, among: among}) YIELD entity, score
                  RETURN [entity, score]
                } AS hits
                RETURN size(hits), COLLECT {
                  UNWIND hits AS hit
                  WITH hit[0] AS f, hit[1] AS score WHERE %s
                  WITH f, score LIMIT $limit
                  RETURN [%s, score]
                }\
                """
                        .formatted(
                                Visibility.factsAbout("$about"),
                                procedure,
                                StoredFact.IS_VISIBLE,
                                StoredFact.COLUMNS);
        for (long depth = limit; ; depth *= DEEPER) {
            Map<String, Object> parameters =
                    Map.of(
                            "target",
                            target,
                            "query",
                            query,
                            "about",
                            about,
                            "limit",
                            (long) limit,
                            "depth",
                            depth);
            List<@Nullable Object> row = answer(cypher, parameters).rows().getFirst();
            List<?> hits = MemoryBranch.list(row, 1);
            if (hits.size() >= limit
                    || !Long.valueOf(depth).equals(row.getFirst())
                    || depth >= DEPTH_MAX) {
                return hits.stream()
                        .map(hit -> (List<?>) hit)
                        .map(hit ->
                                new Hit(
                                        StoredFact.of(hit.getFirst()),
                                        ((Number) hit.getLast()).doubleValue()))
                        .toList();
            }
        }
    }

    /** Who wrote the texts of some facts, by element id. */
    Map<String, ValueOrigin> origins(Collection<StoredFact> facts) {
        Map<String, ValueOrigin> origins = origins(at, facts);
        // Main knows the authors of texts that only the preview has.
        List<StoredFact> others =
                facts.stream().filter(fact -> !origins.containsKey(fact.key())).toList();
        if (!others.isEmpty()) {
            origins.putAll(origins(ViewAddress.MAIN, others));
        }
        return origins;
    }

    private Map<String, ValueOrigin> origins(ViewAddress address, Collection<StoredFact> facts) {
        var texts = new HashMap<String, String>();
        facts.forEach(fact -> texts.put(fact.key(), fact.text()));
        var origins = new HashMap<String, ValueOrigin>();
        memory.graph()
                .origins(
                        address,
                        facts.stream().map(StoredFact::node).toList(),
                        MemorySchema.TEXT,
                        values -> text(OpenRow.of(values), texts))
                .forEach((node, origin) -> origins.put(node.key().getFirst().toString(), origin));
        return origins;
    }

    /** The text of a row, if it is the one that was read. */
    private static @Nullable String text(OpenRow row, Map<String, String> read) {
        String wanted = read.getOrDefault(row.id().toString(), "");
        return row.properties().get(MemorySchema.TEXT) instanceof String text
                        && Arguments.first(text, Arguments.TEXT_MAX).equals(wanted)
                ? text
                : null;
    }

    /** Adds the time and the author of each fact. */
    List<Memory.Fact> shown(List<StoredFact> facts) {
        Map<String, ValueOrigin> origins = origins(facts);
        return facts.stream()
                .map(fact -> shown(fact, Optional.ofNullable(origins.get(fact.key()))))
                .toList();
    }

    private Memory.Fact shown(StoredFact fact, Optional<ValueOrigin> origin) {
        return new Memory.Fact(
                Arguments.id(fact.id()),
                fact.text(),
                origin.map(each -> ResponseFormats.time(each.time())),
                // Without an author, the fact would pass as the caller's own.
                origin.flatMap(ValueOrigin::author)
                        .or(() -> Optional.of("(unknown)"))
                        .filter(actor -> !actor.equals(memory.principal().actor())),
                fact.scope(),
                fact.when().map(Period::text),
                fact.isPinned(),
                fact.earlier());
    }
}
