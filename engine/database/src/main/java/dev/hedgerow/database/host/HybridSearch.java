package dev.hedgerow.database.host;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.database.host.RowSearch.Hit;
import dev.hedgerow.database.host.RowSearch.Passage;
import dev.hedgerow.database.host.RowSearch.RankRequest;
import dev.hedgerow.database.host.RowSearch.RankedHits;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Search by words and by meaning, as one Cypher query on the search procedures. So it reads one
 * version, and has the admission control and the limits of every query.
 *
 * <p>All text indexes give one ranking, by the sum of their BM25 scores. The vector indexes of each
 * model give one, by the best similarity. Reciprocal rank fusion (Cormack, Clarke and Büttcher,
 * SIGIR 2009) combines them. Without any index, {@link TextScan} chooses the strings to read.
 */
public final class HybridSearch {
    /**
     * The least length of each ranking: a hit can be good in the fusion without being among the
     * first of any.
     */
    private static final int DEPTH = 100;

    private static final int EXCERPT_CHARS = 200;

    private static final String EVERYTHING = "WITH [] AS selected\n";
    private static final String SELECTED =
            """
            WITH COLLECT { MATCH (n:$any($labels)) WHERE size($labels) > 0 RETURN n }
               + COLLECT { MATCH ()-[r:$any($types)]->() WHERE size($types) > 0 RETURN r } AS selected
            """;
    private static final String RANKED =
            """
            CALL (selected) {
              UNWIND $texts AS source
              CALL hedgerow.search.text(source.target, $text,
                {limit: $depth, among: CASE WHEN source.isFiltered THEN selected END}) YIELD entity, score
              WITH entity, sum(score) AS total ORDER BY total DESC, elementId(entity)
              RETURN collect(entity)[..$depth] AS words
            }
            CALL (selected) {
              UNWIND $spaces AS space
              UNWIND space.indexes AS source
              CALL hedgerow.search.vector(source.target, coalesce($vector, space.vector),
                {limit: $depth, among: CASE WHEN source.isFiltered THEN selected END}) YIELD entity, score
              WITH space.number AS number, entity, max(score) AS best ORDER BY best DESC, elementId(entity)
              WITH number, collect(entity)[..$depth] AS ranking ORDER BY number
              RETURN collect(ranking) AS meanings
            }
            CALL hedgerow.search.fuse([words] + meanings,
              {limit: $limit, weights: [$textWeight] + [each IN meanings | $vectorWeight]}) YIELD entity, score, rank
            RETURN entity, score,
              [i IN range(1, size(words)) WHERE words[i - 1] = entity] AS textRanks,
              reduce(ranks = [], each IN meanings | ranks + [i IN range(1, size(each)) WHERE each[i - 1] = entity]) AS vectorRanks,
              COLLECT {
                UNWIND $texts AS source
                CALL hedgerow.search.highlight(source.target, $text, entity) YIELD property, passage, matches
                RETURN [property, passage, matches] ORDER BY size(matches) DESC LIMIT 1
              } AS passages
            ORDER BY rank\
            """;

    private HybridSearch() {}

    /** Whether a schema has an index to search. */
    public static boolean isPossible(Schema schema) {
        return !SearchPlan.indexes(schema).isEmpty();
    }

    /**
     * @param owner the token that the query counts against
     * @param hidden what the caller may not read now
     * @throws HedgerowException INVALID_REQUEST if there is nothing to search; those of a query,
     *     and of an embedding model
     */
    public static RankedHits run(
            Queries queries,
            Graph graph,
            ViewAddress requested,
            RankRequest request,
            String owner,
            Supplier<HiddenProperties> hidden) {
        ViewAddress at =
                request.waitsForVectors()
                        ? queries.awaitVectors(graph, requested, request.timeout(), true)
                        : requested;
        SearchPlan plan;
        HiddenProperties known;
        try (GraphView view = queries.releases().view(graph, at)) {
            known = hidden.get();
            plan = new SearchPlan(known.mask(view.schema()), request, queries::hasModel);
        }
        if (plan.needsScan()) {
            plan.add(
                    queries.inspect(
                            graph,
                            at,
                            owner,
                            request.timeout(),
                            (version, account) ->
                                    plan.scan(version.masked(hidden.get()), account)));
        }
        plan.embed((model, timeout) -> queries.embed(request.text(), model, owner, timeout));
        var query =
                new QueryRequest(
                        (plan.isFiltered() ? SELECTED : EVERYTHING) + RANKED,
                        parameters(plan, request),
                        Optional.empty(),
                        QueryRequest.Limits.INTERACTIVE.withTimeout(request.timeout()));
        QueryAnswer answer =
                answer(
                        queries,
                        graph,
                        at,
                        query.chargedTo(owner).from(known.isEmpty() ? Dbms.NONE : Dbms.MASKED));
        var warnings = new ArrayList<>(plan.warnings());
        if (answer.truncated()) {
            warnings.add("Further hits were left out, because the result is too large.");
        }
        return new RankedHits(
                graph.entry().name(),
                answer.version(),
                answer.rows().stream().map(row -> hit(row, plan)).toList(),
                plan.vectorProperties(),
                answer.version().missingVectors().stream()
                        .filter(each -> plan.isSelected(each.property()))
                        .mapToLong(GraphVersion.MissingVectors::rows)
                        .sum(),
                warnings);
    }

    private static QueryAnswer answer(
            Queries queries, Graph graph, ViewAddress at, QueryRequest query) {
        try {
            return queries.run(graph, at, query);
        } catch (HedgerowException e) {
            // the caller has written no Cypher, so a position in it would mean nothing
            throw e.failure() != Failure.CYPHER_INVALID
                    ? e
                    : HedgerowException.causedBy(
                            e,
                            Failure.INVALID_REQUEST,
                            String.valueOf(e.getMessage())
                                    .replaceFirst("^\\d+:\\d+: (hedgerow\\S+: )?", ""));
        }
    }

    private static Map<String, @Nullable Object> parameters(SearchPlan plan, RankRequest request) {
        Map<String, @Nullable Object> parameters = plan.parameters();
        parameters.put("text", request.text());
        parameters.put(
                "vector", request.meaning().vector().isEmpty() ? null : request.meaning().vector());
        parameters.put("limit", (long) request.limit());
        parameters.put("depth", (long) Math.max(DEPTH, 2 * request.limit()));
        parameters.put("textWeight", request.weights().text());
        parameters.put("vectorWeight", request.weights().vector());
        return parameters;
    }

    private static Hit hit(List<@Nullable Object> row, SearchPlan plan) {
        Object entity = Objects.requireNonNull(row.get(0));
        Optional<Passage> matched =
                list(row.get(4)).stream()
                        .findFirst()
                        .map(HybridSearch::list)
                        .map(parts ->
                                new Passage(
                                        (String) parts.get(0),
                                        (String) parts.get(1),
                                        list(parts.get(2)).stream()
                                                .map(each -> numbers(each).toList())
                                                .toList()));
        return new Hit(
                entity,
                (Double) Objects.requireNonNull(row.get(1)),
                numbers(row.get(2)).findFirst(),
                numbers(row.get(3)).min(Long::compare),
                matched.or(() -> excerpt(entity, plan)));
    }

    /**
     * For a hit without any of the words: the beginning of the text from which its vector is
     * computed.
     */
    private static Optional<Passage> excerpt(Object entity, SearchPlan plan) {
        boolean isNode = entity instanceof NodeValue;
        Set<String> labels =
                isNode
                        ? ((NodeValue) entity).labels()
                        : Set.of(((RelationshipValue) entity).type());
        Map<String, Object> values =
                isNode
                        ? ((NodeValue) entity).properties()
                        : ((RelationshipValue) entity).properties();
        return plan.embeddedTexts(isNode, labels)
                .flatMap(source ->
                        values.get(source) instanceof String text
                                ? Stream.of(new Passage(source, beginning(text), List.of()))
                                : Stream.<Passage>empty())
                .findFirst();
    }

    private static String beginning(String text) {
        if (text.length() <= EXCERPT_CHARS) {
            return text;
        }
        int space = text.lastIndexOf(' ', EXCERPT_CHARS);
        return text.substring(0, space > 0 ? space : text.offsetByCodePoints(EXCERPT_CHARS + 1, -1))
                + "…";
    }

    private static List<?> list(@Nullable Object value) {
        return (List<?>) Objects.requireNonNull(value);
    }

    private static Stream<Long> numbers(@Nullable Object value) {
        return list(value).stream().map(Long.class::cast);
    }
}
