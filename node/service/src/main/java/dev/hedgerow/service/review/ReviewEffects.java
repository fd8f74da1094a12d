package dev.hedgerow.service.review;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.service.GraphQueryUseCases.SavedQuery;
import dev.hedgerow.service.MergeUseCases.Effect;
import dev.hedgerow.service.Principal;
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

    /** Of a merge that is too large for memory, only the changes of saved queries are listed. */
    private static final MergePreview.Page QUERIES =
            new MergePreview.Page(
                    new Difference.Selection(
                            Optional.of(Schema.QUERIES),
                            Optional.empty(),
                            Optional.empty(),
                            Integer.MAX_VALUE),
                    0,
                    Optional.empty());

    private final Queries queries;
    private final Checks checks;

    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<Key, Kept> kept =
            Caffeine.newBuilder().maximumSize(KEPT_MAX).executor(Runnable::run).build();

    private record Key(GraphId graph, String review) {}

    private record Kept(MergeRequest merge, Effect effect) {
        boolean hasResolutionsOf(MergeRequest other) {
            return merge.resolutions().equals(other.resolutions())
                    && merge.otherwise().equals(other.otherwise());
        }
    }

    public ReviewEffects(Queries queries, Checks checks) {
        this.checks = checks;
        this.queries = queries;
    }

    /** What a merge would do now; empty if one of its branches was deleted. */
    public Optional<Effect> of(
            Principal principal, Graph graph, String review, MergeRequest merge) {
        try {
            var key = new Key(graph.id(), review);
            CommitTimestamp from = graph.head(merge.from());
            CommitTimestamp into = graph.head(merge.into());
            Optional<Effect> known =
                    Optional.ofNullable(kept.getIfPresent(key))
                            .filter(each -> each.hasResolutionsOf(merge))
                            .map(Kept::effect)
                            .filter(each -> each.from().equals(from) && each.into().equals(into));
            if (known.isPresent()) {
                return known;
            }
            Effect effect;
            try {
                effect =
                        queries.withMemory(
                                principal.account(),
                                account -> account.bind(() -> compute(principal, graph, merge)));
            } catch (HedgerowException e) {
                if (e.failure() != Failure.WRONG_STATE && e.failure() != Failure.HISTORY_GONE) {
                    throw e;
                }
                // with the earlier heads: newer ones could be mergeable, and no check has run on
                // them
                effect = refused(from, into, e);
            }
            kept.put(key, new Kept(merge, effect));
            return Optional.of(effect);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.BRANCH_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Makes the next {@link #of} compute the effect. */
    public void forget(Graph graph, String review) {
        kept.invalidate(new Key(graph.id(), review));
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

    private Effect compute(Principal principal, Graph graph, MergeRequest merge) {
        Optional<Comparison.Versions> versions = versions(graph, merge);
        MergePreview preview =
                versions.flatMap(Comparison.Versions::merge)
                        .orElseGet(() -> graph.previewMerge(merge, QUERIES));
        List<SchemaStep> schema = preview.schemaSteps();
        List<SavedQuery> queriesOfGraph =
                GraphQueries.all(graph, new ViewAddress.Head(merge.into()), preview.into());
        return new Effect(
                preview.from(),
                preview.into(),
                preview.counts(),
                preview.inConflict(),
                preview.violations(),
                checks.failed(principal, graph, versions, queriesOfGraph),
                Checks.changed(preview, queriesOfGraph),
                schema,
                versions.filter(_ -> !schema.isEmpty())
                        .map(each -> broken(principal, each, queriesOfGraph))
                        .orElse(List.of()));
    }

    /** The schemas cannot be merged or the merge base is gone, so nothing else can be computed. */
    private static Effect refused(
            CommitTimestamp from, CommitTimestamp into, HedgerowException reason) {
        String place = reason.failure() == Failure.WRONG_STATE ? "schema" : "history";
        return new Effect(
                from,
                into,
                Counts.NONE,
                0,
                List.of(new Violation(place, String.valueOf(reason.getMessage()))),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** The queries that work before the merge, and not after it. */
    private List<String> broken(
            Principal principal, Comparison.Versions versions, List<SavedQuery> all) {
        return queries
                .admit(
                        principal.account(),
                        QueryRequest.Limits.INTERACTIVE.timeout(),
                        account ->
                                GraphQueries.broken(
                                        queries,
                                        all,
                                        versions.from().schema(),
                                        versions.to().schema(),
                                        account))
                .stream()
                .map(Violation::place)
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

    /** The request that runs a query of a graph at the expense of the caller. */
    public static QueryRequest request(Principal principal, SavedQuery query) {
        return query.request(Map.of(), true, Optional.empty(), QueryRequest.Limits.INTERACTIVE)
                .chargedTo(principal.account());
    }
}
