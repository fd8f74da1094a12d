package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.search.Hit;
import dev.hedgerow.search.IndexOptions;
import dev.hedgerow.search.Population;
import dev.hedgerow.search.Searcher;
import dev.hedgerow.search.TextQuery;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Full-text and vector search: the procedures of Neo4j and of Hedgerow, and those behind {@code
 * SEARCH}.
 */
public final class SearchProcedures {
    /** The hidden procedures of {@code SEARCH}. */
    public static final String TEXT_CLAUSE = "search fulltext";

    public static final String VECTOR_CLAUSE = "search vector";

    private static final String CLAUSE =
            "(index: ANY, query: ANY, isOfNodes: BOOLEAN, skip: ANY, limit: ANY, among: ANY, analyzer: ANY) YIELD entity: ANY, score: FLOAT";
    private static final String OF_VECTORS =
            VECTOR_CLAUSE + "|hedgerow.search.vector|db.index.vector.query.*";
    private static final String OF_TEXTS =
            TEXT_CLAUSE + "|hedgerow.search.(text|highlight)|db.index.fulltext.query.*";
    private static final long NEAREST_LIMIT = 10;
    private static final int EDITS_MAX = 2;
    private static final int HIT_BYTES = 32;

    private SearchProcedures() {}

    static List<Procedure> all() {
        return Stream.of(ofNeo4j(true), ofNeo4j(false), own()).flatMap(List::stream).toList();
    }

    private static List<Procedure> ofNeo4j(boolean isOfNodes) {
        String name = isOfNodes ? "queryNodes" : "queryRelationships";
        String columns =
                (isOfNodes ? "node: NODE" : "relationship: RELATIONSHIP") + ", score: FLOAT";
        return List.of(
                Procedure.reading(
                        "db.index.fulltext.%s(indexName: STRING, queryString: STRING, options?: MAP) YIELD %s"
                                .formatted(name, columns),
                        "The matches of a text in Lucene's syntax, best first by BM25. Options: `skip`, `limit`, `analyzer`.",
                        call -> {
                            SearchTarget target =
                                    SearchTarget.named(call, Kind.FULLTEXT_INDEX)
                                            .requireNodes(isOfNodes);
                            Call.Options options = call.options(2, "skip", "limit", "analyzer");
                            TextQuery query =
                                    target.query(
                                            call.get(String.class, 1),
                                            new TextQuery.Lucene(),
                                            options.get(String.class, "analyzer", ""));
                            text(target, query, Window.of(options, Integer.MAX_VALUE), null);
                        }),
                Procedure.reading(
                        "db.index.vector.%s(indexName: STRING, numberOfNearestNeighbours: INTEGER, query: ANY) YIELD %s"
                                .formatted(name, columns),
                        "The nearest neighbours of a vector, with scores from 0 to 1.",
                        call ->
                                nearest(
                                        SearchTarget.named(call, Kind.VECTOR_INDEX)
                                                .requireNodes(isOfNodes),
                                        call.value(2),
                                        new Window(
                                                0,
                                                count(
                                                        call,
                                                        "numberOfNearestNeighbours",
                                                        call.value(1))),
                                        null,
                                        Mode.PLAIN)));
    }

    private static List<Procedure> own() {
        return List.of(
                Procedure.reading(
                        "db.index.fulltext.listAvailableAnalyzers() YIELD analyzer: STRING, description: STRING, stopwords: LIST",
                        "The analyzers of full-text indexes.",
                        call ->
                                IndexOptions.analyzers()
                                        .forEach(name ->
                                                call.emit(
                                                        name,
                                                        "The analyzer " + name,
                                                        IndexOptions.stopWords(name)))),
                Procedure.reading(
                        "db.index.fulltext.awaitEventuallyConsistentIndexRefresh()",
                        "Returns at once, because every search sees its whole version.",
                        _ -> {}),
                Procedure.reading(
                        "hedgerow.search.text(target: ANY, query: STRING, options?: MAP) YIELD entity: ANY, score: FLOAT, rank: INTEGER",
                        "The matches of some words, best first by BM25. Options: `skip`, `limit`, `among`, `syntax`, `mode`, `maxEdits`.",
                        call -> {
                            SearchTarget target = SearchTarget.of(call, Kind.FULLTEXT_INDEX);
                            Call.Options options =
                                    call.options(
                                            2,
                                            "skip",
                                            "limit",
                                            "among",
                                            "syntax",
                                            "mode",
                                            "maxEdits");
                            text(
                                    target,
                                    query(target, options),
                                    Window.of(options, Integer.MAX_VALUE),
                                    target.population(options.values().get("among")));
                        }),
                Procedure.reading(
                        "hedgerow.search.vector(target: ANY, vector: ANY, options?: MAP) YIELD entity: ANY, score: FLOAT, distance: FLOAT, rank: INTEGER",
                        "The nearest neighbours of a vector. Options: `skip`, `limit` (10), `among`, `exact`.",
                        call -> {
                            SearchTarget target = SearchTarget.of(call, Kind.VECTOR_INDEX);
                            Call.Options options =
                                    call.options(2, "skip", "limit", "among", "exact");
                            nearest(
                                    target,
                                    call.value(1),
                                    Window.of(options, NEAREST_LIMIT),
                                    target.population(options.values().get("among")),
                                    options.get(Boolean.class, "exact", false)
                                            ? Mode.RANKED_EXACT
                                            : Mode.RANKED);
                        }),
                Procedure.reading(
                        "hedgerow.search.highlight(target: ANY, query: STRING, entity: ANY, options?: MAP) YIELD property: STRING, passage: STRING, matches: LIST",
                        "The best passage of an entity, with the `[from, to)` of each match in UTF-16 units. Options: `syntax`, `mode`, `maxEdits`.",
                        SearchProcedures::highlight),
                RankFusion.PROCEDURE);
    }

    static List<Procedure> ofClauses() {
        return List.of(
                Procedure.reading(
                        TEXT_CLAUSE + CLAUSE, "", call -> clause(call, Kind.FULLTEXT_INDEX)),
                Procedure.reading(
                        VECTOR_CLAUSE + CLAUSE, "", call -> clause(call, Kind.VECTOR_INDEX)));
    }

    /**
     * Why a call with this first argument must fail; empty if it can succeed, or searches nothing.
     */
    public static Optional<String> missingIndex(
            String procedure, String index, List<SchemaRule> rules) {
        Kind kind = procedure.matches(OF_VECTORS) ? Kind.VECTOR_INDEX : Kind.FULLTEXT_INDEX;
        return (kind == Kind.VECTOR_INDEX || procedure.matches(OF_TEXTS))
                        && rules.stream()
                                .noneMatch(rule -> rule.kind() == kind && rule.name().equals(index))
                ? Optional.of(SearchTarget.missing(kind, index))
                : Optional.empty();
    }

    /** What a plan says after the name of a procedure. */
    public static String accuracy(Procedure procedure) {
        return procedure.name().matches(OF_VECTORS)
                ? String.format(
                        Locale.ROOT, ", approximate above %,d candidates", Searcher.EXACT_MAX)
                : "";
    }

    private static void clause(Call call, Kind kind) {
        SearchTarget target =
                SearchTarget.named(call, kind).requireNodes(call.get(Boolean.class, 2));
        var window =
                new Window(count(call, "SKIP", call.value(3)), count(call, "LIMIT", call.value(4)));
        if (call.value(1) == null) {
            return;
        }
        Population among = target.population(call.value(5));
        if (kind == Kind.VECTOR_INDEX) {
            nearest(target, call.value(1), window, among, Mode.PLAIN);
        } else {
            String analyzer = call.value(6) == null ? "" : call.get(String.class, 6);
            text(
                    target,
                    target.query(call.get(String.class, 1), new TextQuery.Lucene(), analyzer),
                    window,
                    among);
        }
    }

    /** The ranks that are returned. */
    private record Window(int skip, int limit) {
        static Window of(Call.Options options, long limit) {
            return new Window(
                    count(options.call(), "skip", options.get(Object.class, "skip", 0L)),
                    count(options.call(), "limit", options.get(Object.class, "limit", limit)));
        }

        int end() {
            return (int) Math.min(Integer.MAX_VALUE, (long) skip + limit);
        }
    }

    /** JavaScript's drivers send every number as a float. */
    static int count(Call call, String name, @Nullable Object value) {
        double count = call.typed(Number.class, name, value).doubleValue();
        if (count < 0 || count != Math.rint(count)) {
            throw call.failure(
                    "'%s' must be a non-negative integer, got %s.".formatted(name, value));
        }
        return (int) count;
    }

    private static TextQuery query(SearchTarget target, Call.Options options) {
        Call call = target.call();
        String syntax = options.get(String.class, "syntax", "words");
        String mode = options.get(String.class, "mode", "any");
        int edits = count(call, "maxEdits", options.get(Object.class, "maxEdits", 0L));
        boolean isLucene = syntax.equals("lucene") && mode.equals("any") && edits == 0;
        if (!isLucene
                && !(syntax.equals("words")
                        && List.of("any", "all").contains(mode)
                        && edits <= EDITS_MAX)) {
            throw call.failure(
                    "'syntax' must be 'words' or 'lucene'. 'mode' ('any' or 'all') and 'maxEdits' (0 to 2) are allowed only with 'words'.");
        }
        return target.query(
                call.get(String.class, 1),
                isLucene ? new TextQuery.Lucene() : new TextQuery.Words(mode.equals("all"), edits),
                "");
    }

    private static void text(
            SearchTarget target, TextQuery query, Window window, @Nullable Population among) {
        Searcher searcher = target.searcher();
        IntFunction<List<Hit>> best =
                limit -> {
                    List<Hit> hits =
                            target.parsing(query, () -> searcher.text(query, limit, among));
                    target.call().reserve((long) HIT_BYTES * hits.size());
                    return hits;
                };
        if (window.limit() > 0) {
            target.call().stream(new Pages(target, best, window));
        }
    }

    /**
     * Ranks ever more hits as they are read, because a later {@code LIMIT} is unknown here. The
     * order is total and the searcher has one version, so each ranking continues the one before.
     */
    private static final class Pages implements Iterator<List<@Nullable Object>> {
        /** The rows of an operator's first batch. */
        private static final int FIRST = 64;

        private static final int GROWTH = 32;

        private final SearchTarget target;
        private final IntFunction<List<Hit>> best;
        private final int end;

        private List<Hit> hits;
        private int asked;
        private int rank;

        Pages(SearchTarget target, IntFunction<List<Hit>> best, Window window) {
            this.target = target;
            this.best = best;

            end = window.end();
            rank = window.skip();
            asked = end == Integer.MAX_VALUE ? (int) Math.min(end, (long) rank + FIRST) : end;
            hits = best.apply(asked);
        }

        @Override
        public boolean hasNext() {
            if (rank == asked && hits.size() == asked && asked < end) {
                asked = (int) Math.min(end, (long) GROWTH * asked);
                hits = best.apply(asked);
            }
            return rank < hits.size();
        }

        @Override
        public List<@Nullable Object> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            Hit hit = hits.get(rank++);
            // only some procedures have a column for the rank
            return Arrays.asList(target.entity(hit.entity()), (double) hit.score(), (long) rank);
        }
    }

    private enum Mode {
        PLAIN,
        RANKED,
        RANKED_EXACT
    }

    private static void nearest(
            SearchTarget declared,
            @Nullable Object value,
            Window window,
            @Nullable Population among,
            Mode mode) {
        float[] vector = declared.vector(value);
        if (window.limit() == 0) {
            return;
        }
        SearchTarget target = declared.withDimensions(vector.length);
        Call call = target.call();
        Searcher searcher = target.searcher();
        Searcher.Neighbours found =
                searcher.nearest(vector, window.end(), among, mode == Mode.RANKED_EXACT);
        if (found.hits().isEmpty() && !target.index().equals(declared.index())) {
            target.requireDimensions(searcher.anyDimension(), vector);
        }
        call.remark(found.isExact() ? "was exact" : "was approximate");
        for (int rank = window.skip(); rank < found.hits().size(); rank++) {
            Hit hit = found.hits().get(rank);
            if (mode == Mode.PLAIN) {
                call.emit(target.entity(hit.entity()), (double) hit.score());
            } else {
                call.emit(
                        target.entity(hit.entity()),
                        (double) hit.score(),
                        searcher.distance(vector, hit.entity()),
                        rank + 1L);
            }
        }
    }

    private static void highlight(Call call) {
        SearchTarget target = SearchTarget.of(call, Kind.FULLTEXT_INDEX);
        TextQuery query = query(target, call.options(3, "syntax", "mode", "maxEdits"));
        long entity = target.number(call.value(2));
        if (entity >= 0) {
            target.parsing(query, () -> target.searcher().highlight(query, entity))
                    .ifPresent(passage ->
                            call.emit(
                                    passage.property(),
                                    passage.text(),
                                    passage.matches().stream()
                                            .map(match ->
                                                    List.of((long) match.from(), (long) match.to()))
                                            .toList()));
        }
    }
}
