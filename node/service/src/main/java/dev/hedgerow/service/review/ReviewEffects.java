package dev.hedgerow.service.review;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Difference;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryParameters;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.service.GraphQueryUseCases.Kind;
import dev.hedgerow.service.GraphQueryUseCases.SavedQuery;
import dev.hedgerow.service.MergeUseCases.Effect;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Computes what the merges of reviews would do. A result is kept while both branches and the
 * decisions stay the same.
 */
public final class ReviewEffects {
    private static final int KEPT_MAX = 1_000;

    private static final MergePreview.Page COUNTS =
            new MergePreview.Page(Difference.Selection.first(0), 0, Optional.empty());

    private final Queries queries;

    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<Key, Kept> kept =
            Caffeine.newBuilder().maximumSize(KEPT_MAX).executor(Runnable::run).build();

    private record Key(GraphId graph, String review) {}

    private record Kept(Map<String, MergeRequest.Resolution> resolutions, Effect effect) {}

    public ReviewEffects(Queries queries) {
        this.queries = queries;
    }

    /** What a merge would do now; empty if one of its branches was deleted. */
    public Optional<Effect> of(Graph graph, String review, MergeRequest merge) {
        try {
            var key = new Key(graph.id(), review);
            CommitTimestamp from = graph.head(merge.from());
            CommitTimestamp into = graph.head(merge.into());
            Optional<Effect> known =
                    Optional.ofNullable(kept.getIfPresent(key))
                            .filter(each -> each.resolutions().equals(merge.resolutions()))
                            .map(Kept::effect)
                            .filter(each -> each.from().equals(from) && each.into().equals(into));
            if (known.isPresent()) {
                return known;
            }
            Effect effect = compute(graph, merge);
            kept.put(key, new Kept(merge.resolutions(), effect));
            return Optional.of(effect);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.BRANCH_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** An effect to show; empty while the node is too busy to compute it. */
    public static Optional<Effect> available(Supplier<Optional<Effect>> effect) {
        try {
            return effect.get();
        } catch (HedgerowException e) {
            if (e.failure().kind() == Failure.Kind.UNAVAILABLE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Effect compute(Graph graph, MergeRequest merge) {
        List<SchemaStep> schema;
        try {
            schema = graph.previewSchemaMerge(merge.from(), merge.into());
        } catch (HedgerowException e) {
            if (e.failure() == Failure.WRONG_STATE) {
                return refused(graph, merge, e);
            }
            throw e;
        }
        Optional<Comparison.Versions> versions = versions(graph, merge);
        MergePreview preview =
                versions.flatMap(Comparison.Versions::merge)
                        .orElseGet(() -> graph.previewMerge(merge, COUNTS));
        List<SavedQuery> queriesOfGraph = GraphQueries.all(graph, preview.into());
        List<String> failed =
                queriesOfGraph.stream()
                        .filter(query -> query.kind() == Kind.CHECK)
                        .filter(query ->
                                versions.map(each -> fails(graph, each, query)).orElse(true))
                        .map(SavedQuery::name)
                        .toList();
        return new Effect(
                preview.from(),
                preview.into(),
                preview.counts(),
                preview.inConflict(),
                preview.violations(),
                failed,
                schema,
                versions.filter(_ -> !schema.isEmpty())
                        .map(each -> broken(graph, each, queriesOfGraph))
                        .orElse(List.of()));
    }

    /** Both branches changed the same part of the schema, so nothing else can be computed. */
    private static Effect refused(Graph graph, MergeRequest merge, HedgerowException reason) {
        return new Effect(
                graph.head(merge.from()),
                graph.head(merge.into()),
                Counts.NONE,
                0,
                List.of(new Violation("schema", String.valueOf(reason.getMessage()))),
                List.of(),
                List.of(),
                List.of());
    }

    /** The queries that are valid before the merge, and not after it. */
    private List<String> broken(Graph graph, Comparison.Versions versions, List<SavedQuery> all) {
        return all.stream()
                .filter(query ->
                        queries.isValid(graph, versions.from(), request(query))
                                && !queries.isValid(graph, versions.to(), request(query)))
                .map(SavedQuery::name)
                .toList();
    }

    /** Empty for a merge or a graph that does not fit into memory, so that no check can run. */
    private Optional<Comparison.Versions> versions(Graph graph, MergeRequest merge) {
        try {
            var timeout = QueryRequest.Limits.INTERACTIVE.timeout();
            return Optional.of(queries.versions(graph, Optional.empty(), merge, timeout));
        } catch (HedgerowException e) {
            if (e.failure() == Failure.LIMIT_EXCEEDED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether a check has rows on the result of the merge, or cannot run on it. */
    private boolean fails(Graph graph, Comparison.Versions versions, SavedQuery check) {
        try {
            return queries.hasRows(graph, versions, request(check));
        } catch (HedgerowException e) {
            if (e.failure() == Failure.OVERLOADED || e.failure() == Failure.CANCELLED) {
                throw e;
            }
            return true;
        }
    }

    /** The request that runs a query of a graph. */
    public static QueryRequest request(SavedQuery query) {
        return new QueryRequest(
                query.cypher(),
                QueryParameters.of(query.parameters(), true),
                Optional.empty(),
                QueryRequest.Limits.INTERACTIVE);
    }
}
