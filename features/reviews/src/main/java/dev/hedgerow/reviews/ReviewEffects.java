package dev.hedgerow.reviews;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.api.Review;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.CheckRunner;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Store;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Computes what the merges of reviews would do. A result is kept while both branches and the
 * decisions stay the same.
 */
final class ReviewEffects {
    static final MergePreview.Page NONE =
            new MergePreview.Page(Difference.Selection.first(0), 0, Optional.empty()).visible();

    /** Only the changes of saved queries are listed. */
    private static final MergePreview.Page QUERIES =
            new MergePreview.Page(
                            new Difference.Selection(
                                    Optional.of(Schema.QUERIES),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Integer.MAX_VALUE),
                            0,
                            Optional.empty())
                    .visible();

    private final Store store;
    private final Core core;
    private final Queries queries;
    private final Checks checks;

    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<Key, Kept> kept =
            Caffeine.newBuilder()
                    .maximumWeight(CacheBudget.EFFECTS.bytes())
                    .weigher((Key _, Kept each) -> CacheBudget.weight(each.heapBytes()))
                    .executor(Runnable::run)
                    .build();

    private record Key(GraphId graph, String review) {}

    /**
     * @param epoch changes with an erasure, which edits commits
     * @param captions by label, the property that names its nodes
     */
    private record Kept(
            MergeRequest merge, long epoch, Map<String, String> captions, Effect effect) {
        long heapBytes() {
            return effect.heapBytes()
                    + HeapSize.of(
                            Arrays.asList(
                                    merge.message(),
                                    merge.resolutions(),
                                    merge.resolutions().keySet(),
                                    merge.part().orElse(null),
                                    captions,
                                    captions.keySet()));
        }

        boolean hasResolutionsOf(MergeRequest other) {
            return merge.resolutions().equals(other.resolutions())
                    && merge.otherwise().equals(other.otherwise())
                    && merge.part().equals(other.part());
        }
    }

    ReviewEffects(Core core, Checks checks) {
        this.checks = checks;
        this.core = core;
        this.queries = core.queries();
        this.store = core.store();
    }

    /** What a merge would do now; empty if one of its branches was deleted. */
    Optional<Effect> of(Principal principal, Graph graph, String review, MergeRequest merge) {
        return of(principal, graph, review, merge, false);
    }

    /**
     * The same to act on, after another run of the checks, which can depend on the time.
     *
     * @throws HedgerowException BRANCH_NOT_FOUND; WRONG_STATE if the schemas cannot be merged;
     *     HISTORY_GONE
     */
    Effect require(Principal principal, Graph graph, StoredReview review, MergeRequest merge) {
        Effect effect =
                of(principal, graph, review.id(), merge, true)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.BRANCH_NOT_FOUND,
                                        "The source or target branch of the review %s was deleted, so the review cannot be merged"
                                                .formatted(review.id())));
        if (effect.isRefused()) {
            Violation reason = effect.violations().getFirst();
            throw HedgerowException.of(
                    reason.place().equals("schema") ? Failure.WRONG_STATE : Failure.HISTORY_GONE,
                    reason.problem());
        }
        return effect;
    }

    private Optional<Effect> of(
            Principal principal, Graph graph, String review, MergeRequest merge, boolean isFresh) {
        try (GraphView target = graph.view(new ViewAddress.Head(merge.into()))) {
            var key = new Key(graph.id(), review);
            long epoch = target.lineage().epoch();
            Map<String, String> captions = GraphSettings.captions(store, graph.id());
            CommitTimestamp from = graph.sourceCommit(merge);
            Optional<Effect> known =
                    Optional.ofNullable(kept.getIfPresent(key))
                            .filter(each -> each.hasResolutionsOf(merge) && each.epoch() == epoch)
                            .filter(each -> each.captions().equals(captions))
                            .map(Kept::effect)
                            .filter(each -> isAbout(each, from, target.commit()));
            if (!isFresh && known.filter(each -> !each.checks().isTransient()).isPresent()) {
                return known;
            }

            Effect effect;
            try {
                effect = compute(principal, graph, merge, known);
            } catch (HedgerowException e) {
                if (!isRefusal(e)) {
                    throw e;
                }
                effect = refused(from, target.commit(), e);
            }
            // the search for stale changes can have missed a concurrent commit
            if (effect.from().equals(from)) {
                kept.put(key, new Kept(merge, epoch, captions, effect));
            }
            return Optional.of(effect);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.BRANCH_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The rows that a review changes, if its effect on these commits is cached; otherwise 0. */
    long knownRows(Graph graph, String review, CommitTimestamp from, CommitTimestamp into) {
        return Optional.ofNullable(kept.getIfPresent(new Key(graph.id(), review)))
                .map(Kept::effect)
                .filter(effect -> isAbout(effect, from, into))
                .stream()
                .flatMap(effect -> GraphViews.counts(effect.counts()).values().stream())
                .mapToLong(each -> each.inserted() + each.updated() + each.deleted())
                .sum();
    }

    private static boolean isRefusal(HedgerowException e) {
        return e.failure() == Failure.WRONG_STATE || e.failure() == Failure.HISTORY_GONE;
    }

    /**
     * Whether a merge has the effect that it had when its review was opened. What it changes also
     * depends on its target: a branch can hide a change that the target has too, or one that undoes
     * a commit of another review, until the target moves.
     */
    boolean isAsOpened(
            Principal principal,
            Graph graph,
            StoredReview review,
            MergeRequest merge,
            Effect effect) {
        if (effect.into().equals(review.intoCommit())) {
            return true;
        }
        try {
            Previewed then =
                    core.preview(
                            principal,
                            graph,
                            () -> preview(graph, merge, NONE, review.intoCommit()));
            return then.preview().from().equals(effect.from())
                    && then.digest().equals(effect.changes());
        } catch (HedgerowException e) {
            if (isRefusal(e)) {
                return false;
            }
            throw e;
        }
    }

    /**
     * The digest of the changes of a merge into an earlier commit; empty if it cannot be computed
     * now.
     */
    Optional<String> changesAt(
            Principal principal, Graph graph, MergeRequest merge, CommitTimestamp into) {
        try {
            return Optional.of(
                    core.preview(principal, graph, () -> preview(graph, merge, NONE, into))
                            .digest());
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }

    /** An effect to show; empty while the server is too busy to compute it. */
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

    /**
     * @param known an earlier result for these heads, of which only the checks can be outdated
     */
    private Effect compute(
            Principal principal, Graph graph, MergeRequest merge, Optional<Effect> known) {
        CheckRunner.Checked checked = checks.check(principal, graph, merge);
        Effect effect =
                known.filter(each ->
                                isAbout(each, checked.from(), checked.into()) && !each.isRefused())
                        .orElseGet(() ->
                                core.preview(
                                        principal,
                                        graph,
                                        () -> unchecked(principal, graph, merge, checked.into())));
        return effect.with(
                isAbout(effect, checked.from(), checked.into())
                        ? checked.result()
                        : CheckResult.notRun(
                                GraphQueries.all(graph, checked.into()),
                                "The branch received a new commit while the merge was being computed: try again"));
    }

    /**
     * @param digest also covers the stale changes, and what the text of a review calls its nodes
     */
    private record Previewed(
            MergePreview preview, Optional<Review.StaleChanges> stale, String digest) {}

    private Previewed preview(
            Graph graph, MergeRequest merge, MergePreview.Page page, CommitTimestamp into) {
        Map<String, String> naming = GraphSettings.captions(store, graph.id());
        try (var search = new StaleChangeSearch(graph, merge.into(), naming)) {
            MergePreview preview =
                    search.preview(merge, page.naming(new Captions(naming)::identity), into);
            return new Previewed(preview, search.result(), search.digest(preview));
        }
    }

    private Effect unchecked(
            Principal principal, Graph graph, MergeRequest merge, CommitTimestamp into) {
        Previewed previewed = preview(graph, merge, QUERIES, into);
        MergePreview preview = previewed.preview();
        Schema before;
        List<SavedQuery> all;
        try (GraphView view = graph.view(new ViewAddress.AtCommit(into))) {
            before = view.schema();
            all = GraphQueries.all(view);
        }
        return new Effect(
                preview.from(),
                preview.into(),
                preview.counts(),
                preview.recreated(),
                preview.inConflict(),
                preview.violations(),
                CheckResult.PASSED,
                CheckRunner.changed(preview, before, all),
                preview.describedSteps().stream().map(ReviewViews::schemaChange).toList(),
                preview.datasets(),
                preview.schemaSteps().isEmpty()
                        ? List.of()
                        : broken(principal, before, preview.schema(), all),
                previewed.stale(),
                previewed.digest());
    }

    /** The schemas cannot be merged or the merge base is gone, so nothing else can be computed. */
    private static Effect refused(
            CommitTimestamp from, CommitTimestamp into, HedgerowException reason) {
        String place = reason.failure() == Failure.WRONG_STATE ? "schema" : "history";
        return new Effect(
                from,
                into,
                Counts.NONE,
                Counts.NONE,
                0,
                List.of(new Violation(place, String.valueOf(reason.getMessage()))),
                CheckResult.PASSED,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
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

    private static boolean isAbout(Effect effect, CommitTimestamp from, CommitTimestamp into) {
        return effect.from().equals(from) && effect.into().equals(into);
    }
}
