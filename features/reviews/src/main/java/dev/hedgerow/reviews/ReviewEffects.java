package dev.hedgerow.reviews;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.api.History;
import dev.hedgerow.core.Digests;
import dev.hedgerow.core.GraphQueries;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.RowViews;
import dev.hedgerow.core.SavedQuery;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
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
import dev.hedgerow.reviews.MergeUseCases.Effect;
import dev.hedgerow.schema.Schema;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Computes what the merges of reviews would do. A result is kept while both branches and the
 * decisions stay the same.
 */
final class ReviewEffects {
    /** For the result of a merge in memory, which takes longer than a query if it is large. */
    public static final Duration MERGE_TIMEOUT = Duration.ofMinutes(5);

    private static final int KEPT_MAX = 1_000;

    /** Without a check to run, only the changes of saved queries are listed. */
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

    ReviewEffects(Queries queries, Checks checks) {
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
                            .filter(each ->
                                    each.changes().isEmpty() != needsApprovals(graph, merge))
                            .filter(each -> each.from().equals(from) && each.into().equals(into));
            if (known.isPresent()) {
                return known;
            }
            Effect effect;
            try {
                effect = compute(principal, graph, merge, into);
            } catch (HedgerowException e) {
                if (e.failure() != Failure.WRONG_STATE && e.failure() != Failure.HISTORY_GONE) {
                    throw e;
                }
                // with the earlier heads: newer ones could be mergeable, and no check has run on
                // them
                effect = refused(from, into, e);
            }
            if (!effect.checks().awaitsVectors()) {
                kept.put(key, new Kept(merge, effect));
            }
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

    private Effect compute(
            Principal principal, Graph graph, MergeRequest merge, CommitTimestamp into) {
        String reason = "It was added while the merge was computed: try again";
        if (!Checks.checks(GraphQueries.all(graph, new ViewAddress.Head(merge.into()), into))
                .isEmpty()) {
            try {
                return charged(
                        principal,
                        () -> {
                            Comparison.Versions versions =
                                    queries.versions(graph, Optional.empty(), merge, MERGE_TIMEOUT);
                            return effect(
                                    principal,
                                    graph,
                                    merge,
                                    versions.merge().orElseThrow(),
                                    all -> checks.run(principal, graph, versions, all));
                        });
            } catch (HedgerowException e) {
                if (e.failure() != Failure.LIMIT_EXCEEDED) {
                    throw e;
                }
                reason = "The result of the merge does not fit into memory. " + e.getMessage();
            }
        }
        String why = reason;
        return charged(
                principal,
                () ->
                        effect(
                                principal,
                                graph,
                                merge,
                                graph.previewMerge(merge, QUERIES),
                                all -> Checks.Result.notRun(all, why)));
    }

    private Effect charged(Principal principal, Supplier<Effect> work) {
        return queries.withMemory(principal.account(), account -> account.bind(work));
    }

    private Effect effect(
            Principal principal,
            Graph graph,
            MergeRequest merge,
            MergePreview preview,
            Function<List<SavedQuery>, Checks.Result> check) {
        Schema before;
        List<SavedQuery> all;
        try (GraphView view = graph.view(new ViewAddress.Head(merge.into()), preview.into())) {
            before = view.schema();
            all = GraphQueries.all(view);
        }
        return new Effect(
                preview.from(),
                preview.into(),
                preview.counts(),
                preview.inConflict(),
                preview.violations(),
                check.apply(all),
                Checks.changed(preview, before, all),
                preview.schemaSteps(),
                preview.schemaSteps().isEmpty()
                        ? List.of()
                        : broken(principal, before, preview.schema(), all),
                needsApprovals(graph, merge) ? changes(graph, merge, preview) : "");
    }

    private static boolean needsApprovals(Graph graph, MergeRequest merge) {
        return graph.branch(merge.into()).rules().approvals() > 0;
    }

    /**
     * What a merge changes also depends on its target: it can hide a change that the target has
     * too, or one that undoes a commit of another review, until the target changes.
     */
    private static String changes(Graph graph, MergeRequest merge, MergePreview shown) {
        var sum = new AtomicReference<>(BigInteger.ZERO);
        MergePreview.Visitor visitor =
                (position, change, _) -> {
                    byte[] one =
                            Digests.sha256(
                                    JsonMapper.shared()
                                            .writeValueAsString(
                                                    List.of(
                                                            position.bytes(),
                                                            change.kind(),
                                                            updated(change))));
                    // changes come in any order
                    sum.accumulateAndGet(new BigInteger(1, one), BigInteger::add);
                };
        var _ =
                graph.previewMerge(
                        merge,
                        new MergePreview.Page(
                                Difference.Selection.first(0),
                                0,
                                Optional.empty(),
                                Optional.of(visitor)),
                        shown.into());
        return "%s %d %s".formatted(sum, shown.counts().total(), shown.schemaSteps());
    }

    /** The new values of an update. Those of an insertion follow from the commit. */
    private static List<?> updated(Change change) {
        if (change.kind() != Change.Kind.UPDATED) {
            return List.of();
        }
        History.Change row = RowViews.changes(List.of(change)).getFirst();
        var before = row.before().orElseThrow();
        var after = row.data().orElseThrow();
        var differing = new TreeMap<String, @Nullable Object>();
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .forEach(name -> differing.put(name, after.get(name)));
        return List.of(differing, row.entity());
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
                Checks.Result.PASSED,
                List.of(),
                List.of(),
                List.of(),
                "");
    }

    /** The queries that work before the merge, and not after it. */
    private List<String> broken(
            Principal principal, Schema before, Schema after, List<SavedQuery> all) {
        return queries
                .admit(
                        principal.account(),
                        QueryRequest.Limits.INTERACTIVE.timeout(),
                        account -> GraphQueries.broken(queries, all, before, after, account))
                .stream()
                .map(Violation::place)
                .toList();
    }

    /** The request that runs a query of a graph at the expense of the caller. */
    public static QueryRequest request(Principal principal, SavedQuery query) {
        return query.request(Map.of(), true, Optional.empty(), QueryRequest.Limits.INTERACTIVE)
                .chargedTo(principal.account());
    }
}
