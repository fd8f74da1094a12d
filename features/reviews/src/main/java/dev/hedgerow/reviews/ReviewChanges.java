package dev.hedgerow.reviews;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.History;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.ListReviewChangesRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewGroupsRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowResource;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.database.host.KeyedLock;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.ReviewIndex.Row;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pages of what the merge of a review changes. They come from its {@link ReviewIndex}, which is
 * computed once for its commits and decisions. A review that is too large for one has a group for
 * each type and kind of change, and its pages are those of a preview of the merge.
 */
final class ReviewChanges {
    private static final long CACHE_BYTES = HeapBudget.REVIEWS.bytes();
    private static final long PAGE_BYTES = Math.min(8 << 20, HeapBudget.buffer(8));
    private static final Set<Failure> UNCOMPARABLE =
            Set.of(Failure.BRANCH_NOT_FOUND, Failure.HISTORY_GONE, Failure.WRONG_STATE);

    private final Core core;
    private final ReviewResource reviews;

    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<Version, ReviewIndex> indexes =
            Caffeine.newBuilder()
                    .maximumWeight(CACHE_BYTES)
                    .weigher((Version version, ReviewIndex index) ->
                            CacheBudget.weight(
                                    version.heapBytes()
                                            + index.bytes()
                                            + index.preview().metadataBytes()))
                    .executor(Runnable::run)
                    .build();
    private final KeyedLock<Version> locks = new KeyedLock<>();

    private record Version(
            GraphId graph,
            MergeRequest.Source source,
            long epoch,
            CommitTimestamp from,
            CommitTimestamp into,
            Map<String, Resolution> decisions,
            Optional<MergeRequest.Part> part,
            Map<String, String> captions,
            Optional<Key> lastRefusal,
            @Nullable Version since) {
        Version since(Version old) {
            return new Version(
                    graph, source, epoch, from, into, decisions, part, captions, lastRefusal, old);
        }

        long heapBytes() {
            return HeapSize.of(
                            Arrays.asList(
                                    decisions,
                                    decisions.keySet(),
                                    part.orElse(null),
                                    captions,
                                    captions.keySet()))
                    + (since == null ? 0 : since.heapBytes());
        }
    }

    /** An index with the views from which its rows are read. */
    record Opened(ReviewIndex index, GraphView target, GraphView source) {
        ChangedRow read(Row row) {
            ResourceAccount.current().reserve(2 * row.bytes());
            return row.read(target, source);
        }

        History.Change show(Row row) {
            return RowViews.charged(RowViews.change(read(row), index.captions()));
        }
    }

    ReviewChanges(Core core, ReviewResource reviews) {
        this.core = core;
        this.reviews = reviews;
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                                ReviewEndpoints.LIST_REVIEW_CHANGES,
                                (call, request) -> rows(call.principal(), request))
                        .costs(Route.Cost.SCAN),
                Route.of(
                                ReviewEndpoints.LIST_REVIEW_GROUPS,
                                (call, request) -> groups(call.principal(), request))
                        .costs(Route.Cost.SCAN));
    }

    /** Runs work on the index of a merge, into the head of its target or an earlier commit. */
    <T> T with(
            Principal principal,
            Graph graph,
            String review,
            MergeRequest merge,
            Optional<CommitTimestamp> into,
            Function<Opened, T> work) {
        return open(
                principal,
                graph,
                review,
                merge,
                into,
                (opened, _) -> core.preview(principal, graph, () -> work.apply(opened)));
    }

    private <T> T open(
            Principal principal,
            Graph graph,
            String review,
            MergeRequest merge,
            Optional<CommitTimestamp> into,
            BiFunction<Opened, Version, T> work) {
        try (GraphView source = graph.view(sourceOf(merge));
                GraphView target =
                        graph.view(
                                new ViewAddress.AtTimestamp(
                                        merge.into(), into.orElse(CommitTimestamp.MAX)))) {
            Map<String, String> captions = GraphSettings.captions(core.store(), graph.id());
            var version =
                    new Version(
                            graph.id(),
                            merge.source(),
                            target.lineage().epoch(),
                            source.commit(),
                            target.commit(),
                            merge.resolutions(),
                            merge.part(),
                            captions,
                            // a rejected review would warn of its own rejection
                            isInterpreted(target, source)
                                            && reviews.find(graph, review).state()
                                                    != StoredReview.State.CLOSED
                                    ? Timeline.lastRefusal(core.store(), graph.id())
                                    : Optional.empty(),
                            null);
            long rows = reviews.effects().knownRows(graph, review, version.from(), version.into());
            Supplier<ReviewIndex> build =
                    () ->
                            rows * ReviewIndex.ROW_BYTES > CACHE_BYTES
                                    ? ReviewIndex.byType(graph, merge, target, source, captions)
                                    : ReviewIndex.of(
                                            graph,
                                            merge,
                                            target,
                                            source,
                                            captions,
                                            new Namesakes(core, principal, graph, target),
                                            reviews.interpreter(),
                                            version.lastRefusal()
                                                    .map(_ ->
                                                            Timeline.refused(
                                                                    core.store(), graph.id()))
                                                    .orElse(List.of()),
                                            CACHE_BYTES);
            ReviewIndex index =
                    locks.withLock(version, () -> cached(principal, graph, version, build));
            return work.apply(new Opened(index, target, source), version);
        }
    }

    private static ViewAddress sourceOf(MergeRequest merge) {
        return merge.source() == MergeRequest.Source.BRANCH
                ? new ViewAddress.AtTimestamp(
                        merge.from(),
                        merge.part().map(MergeRequest.Part::upTo).orElse(CommitTimestamp.MAX))
                : new ViewAddress.AtTimestamp(merge.into(), Parameters.commit(merge.from()));
    }

    private boolean isInterpreted(GraphView target, GraphView source) {
        return reviews.interpreter().appliesTo(target.schema())
                || reviews.interpreter().appliesTo(source.schema());
    }

    private ReviewIndex cached(
            Principal principal, Graph graph, Version version, Supplier<ReviewIndex> build) {
        ReviewIndex known = indexes.getIfPresent(version);
        if (known != null) {
            return known;
        }
        ReviewIndex built = core.preview(principal, graph, build);
        // the source can have got a commit meanwhile
        if (built.preview().from().equals(version.from())) {
            indexes.put(version, built);
        }
        return built;
    }

    /** Runs work on the {@link Interdiff} between the version of an event and the present one. */
    private <T> T since(
            Principal principal,
            Graph graph,
            StoredReview review,
            Optional<CommitTimestamp> into,
            int since,
            BiFunction<Opened, MergeRequest, T> work) {
        ReviewEvent event =
                reviews.read(now -> Timeline.of(graph, review).find(now, since))
                        .filter(each -> each.seen().isPresent())
                        .orElseThrow(() ->
                                Call.invalid(
                                        ("'since' must be the number of an event in which a reviewer read review %s, such as its"
                                                        + " 'lastReview', got %d")
                                                .formatted(review.id(), since)));
        MergeRequest seen = reviews.read(now -> Interdiff.seenAt(now, graph, review, event));
        MergeRequest merge = review.merge(reviews.decisions(graph, review));
        return open(
                principal,
                graph,
                review.id(),
                seen,
                event.seen().map(ReviewEvent.Version::into),
                (old, from) ->
                        open(
                                principal,
                                graph,
                                review.id(),
                                merge,
                                into,
                                (now, to) -> {
                                    Opened difference =
                                            between(principal, graph, old, now, to.since(from));
                                    return core.preview(
                                            principal, graph, () -> work.apply(difference, merge));
                                }));
    }

    private Opened between(
            Principal principal, Graph graph, Opened old, Opened now, Version version) {
        Supplier<ReviewIndex> build =
                () ->
                        now.index()
                                .withChanges(
                                        visitor -> Interdiff.visit(old, now, visitor),
                                        old.source(),
                                        now.source(),
                                        version.captions(),
                                        new Namesakes(core, principal, graph, now.target()),
                                        reviews.interpreter(),
                                        version.lastRefusal()
                                                .map(_ ->
                                                        Timeline.refused(core.store(), graph.id()))
                                                .orElse(List.of()),
                                        CACHE_BYTES);
        return new Opened(
                locks.withLock(version, () -> cached(principal, graph, version, build)),
                old.source(),
                now.source());
    }

    /** Runs work on the index of a review. An ended one is read from its commits. */
    <T> T with(
            Principal principal,
            Graph graph,
            String id,
            Optional<String> into,
            Optional<String> since,
            BiFunction<Opened, MergeRequest, T> work) {
        StoredReview review = reviews.find(graph, id);
        if (since.isPresent()) {
            return since(
                    principal,
                    graph,
                    review.requireOpen(),
                    into.map(Parameters::commit),
                    Parameters.integer("since", since, 1, Integer.MAX_VALUE, 1),
                    work);
        }
        Optional<CommitTimestamp> merged = review.end().flatMap(StoredReview.End::commit);
        if (merged.isPresent()) {
            review.requireSameTarget(graph, merged.get());
            // what it has changed is what its commit does to the state before, whichever commit of
            // the target a reader has seen while it was open
            MergeRequest pick =
                    MergeRequest.of(merged.get().toString(), review.into(), review.author())
                            .source(MergeRequest.Source.CHERRY_PICK);
            return with(
                    principal,
                    graph,
                    id,
                    pick,
                    Optional.of(new CommitTimestamp(merged.get().value() - 1)),
                    opened -> work.apply(opened, pick));
        }
        if (!review.state().isOpen()) {
            return asEnded(principal, graph, review, work);
        }
        MergeRequest merge = review.merge(reviews.decisions(graph, review));
        return with(
                principal,
                graph,
                id,
                merge,
                into.map(Parameters::commit),
                opened -> work.apply(opened, merge));
    }

    /** Runs work on the merge that a review proposed when it ended without a commit. */
    private <T> T asEnded(
            Principal principal,
            Graph graph,
            StoredReview review,
            BiFunction<Opened, MergeRequest, T> work) {
        ReviewEvent end =
                reviews.read(now ->
                                Timeline.of(graph, review).last(now, each -> each.kind().isEnd()))
                        .orElseThrow();
        for (String branch : List.of(review.from(), review.into())) {
            if (graph.findBranch(branch)
                    .filter(each -> !each.created().isAfter(end.stamp()))
                    .isEmpty()) {
                throw HedgerowException.of(
                        Failure.BRANCH_NOT_FOUND,
                        "The branch '%s' of review %s was deleted".formatted(branch, review.id()));
            }
        }
        CommitTimestamp from = review.isStanding() ? review.commit() : end.stamp();
        MergeRequest merge =
                review.merge(reviews.decisions(graph, review))
                        .part(
                                Optional.of(
                                        reviews.read(now ->
                                                Interdiff.part(now, graph, review, end, from))));
        return with(
                principal,
                graph,
                review.id(),
                merge,
                Optional.of(end.stamp()),
                opened -> work.apply(opened, merge));
    }

    /** Drops the keys and captions of a graph from memory. */
    void forget(GraphId graph) {
        indexes.asMap().keySet().removeIf(each -> each.graph().equals(graph));
    }

    /** The changes as the difference between the target branch and the result of the merge. */
    History.Diff rows(Principal principal, ListReviewChangesRequest request) {
        Graph graph =
                core.authorizer()
                        .graph(principal, Privilege.READ, ReviewResource.READ, request.graph());
        Difference.Selection selection = RowResource.selection(request.selection());
        if (request.group().isPresent() || request.since().isPresent()) {
            core.authorizer()
                    .checkUnmasks(principal, "select changes by 'group' or 'since'", graph.entry());
        }
        if (MaskedCallers.includes(principal, graph.entry())) {
            return new MaskedReviews(core, graph)
                    .changes(reviews.find(graph, request.review()), selection);
        }
        if (request.group().isPresent()
                && (selection.type().isPresent() || selection.kind().isPresent())) {
            throw Call.invalid(
                    "Cannot combine 'group' with 'type' or 'op' when listing a review's changes");
        }
        return with(
                principal,
                graph,
                request.review(),
                request.intoCommit(),
                request.since(),
                (opened, merge) -> {
                    ReviewIndex index = opened.index();
                    if (index.rows().isEmpty()) {
                        var page = listing(index, request.group(), selection);
                        MergePreview preview =
                                graph.previewMerge(merge, page, opened.target().commit());
                        return diff(
                                graph,
                                preview,
                                core.rows()
                                        .captioned(
                                                principal,
                                                request.graph(),
                                                preview.changes(),
                                                List.of(preview.into(), preview.from())),
                                preview.next());
                    }
                    Iterator<Row> rest =
                            selected(
                                    index,
                                    request.group()
                                            .map(id -> index.select(List.of(id)))
                                            .orElse(index.rows().get()),
                                    request.group().isPresent(),
                                    selection);
                    return page(graph, opened, rest, selection.limit());
                });
    }

    private static History.Diff page(Graph graph, Opened opened, Iterator<Row> rest, int limit) {
        var changes = new ArrayList<History.Change>();
        Optional<Key> last = Optional.empty();
        for (long bytes = 0; rest.hasNext() && changes.size() < limit && bytes < PAGE_BYTES; ) {
            Row row = rest.next();
            changes.add(opened.show(row));
            bytes += row.bytes() + RowViews.heapBytes(changes.getLast());
            last = Optional.of(row.position());
        }
        return diff(
                graph,
                opened.index().preview(),
                changes,
                last.filter(_ -> rest.hasNext()).map(Difference.Selection::textOf));
    }

    private static Iterator<Row> selected(
            ReviewIndex index, List<Row> rows, boolean isGroup, Difference.Selection selection) {
        int first = selection.position().map(after -> indexAfter(rows, after, isGroup)).orElse(0);
        Schema schema = index.preview().schema();
        Optional<List<String>> types =
                selection
                        .type()
                        .map(name ->
                                schema.node(name).isPresent() || schema.edges(name).isEmpty()
                                        ? List.of(name)
                                        : schema.edges(name).stream().map(EdgeType::name).toList());
        return rows.subList(first, rows.size()).stream()
                .filter(row -> isGroup || !row.isRecreated())
                .filter(row ->
                        selection.kind().orElse(row.kind()) == row.kind()
                                && types.filter(names -> !names.contains(row.key().type()))
                                        .isEmpty())
                .iterator();
    }

    /** The rows of a group are not sorted by position, so its cursor must be one of them. */
    private static int indexAfter(List<Row> rows, Key cursor, boolean isGroup) {
        List<Key> positions = rows.stream().map(Row::position).toList();
        if (!isGroup) {
            return Math.abs(1 + Collections.binarySearch(positions, cursor));
        }
        int index = positions.indexOf(cursor);
        if (index < 0) {
            throw changedBetweenPages();
        }
        return index + 1;
    }

    private static History.Diff diff(
            Graph graph,
            MergePreview preview,
            List<History.Change> changes,
            Optional<String> next) {
        return new History.Diff(
                graph.entry().name(),
                preview.into().toString(),
                preview.from().toString(),
                GraphViews.counts(preview.changed()),
                true,
                changes,
                next.isPresent(),
                next,
                Optional.empty());
    }

    ChangeView.Groups groups(Principal principal, ListReviewGroupsRequest request) {
        Graph graph =
                core.authorizer()
                        .graph(principal, Privilege.READ, ReviewResource.READ, request.graph());
        StoredReview review = reviews.find(graph, request.review());
        if (request.label().isPresent() || request.since().isPresent()) {
            core.authorizer()
                    .checkUnmasks(principal, "select changes by 'label' or 'since'", graph.entry());
        }
        try {
            if (MaskedCallers.includes(principal, graph.entry())) {
                var page =
                        new Difference.Selection(
                                Optional.empty(),
                                Optional.empty(),
                                request.page().after(),
                                request.page().limit());
                return new MaskedReviews(core, graph).groups(review, page);
            }
            return with(
                    principal,
                    graph,
                    review.id(),
                    request.intoCommit(),
                    request.since(),
                    (opened, merge) ->
                            groups(
                                    opened,
                                    steps(graph, review, opened, request),
                                    request,
                                    entry ->
                                            offersErasure(principal, graph, merge, entry)
                                                    && review.state().isOpen()));
        } catch (HedgerowException e) {
            if (review.state().isOpen()
                    || request.since().isPresent()
                    || !UNCOMPARABLE.contains(e.failure())) {
                throw e;
            }
            return new ChangeView.Groups(
                    review.commit().toString(),
                    review.intoCommit().toString(),
                    Map.of(),
                    StepGroups.unavailable(String.valueOf(e.getMessage())),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    private List<ChangeView.Group> steps(
            Graph graph, StoredReview review, Opened opened, ListReviewGroupsRequest request) {
        return request.label().isPresent()
                ? List.of()
                : StepGroups.of(
                        opened.index().preview(),
                        reviews.decisions(graph, review).values(),
                        new ResolutionTexts(
                                review,
                                List.of(opened.target(), opened.source()),
                                GraphSettings.captions(core.store(), graph.id())),
                        reviews.interpreter());
    }

    private static ChangeView.Groups groups(
            Opened opened,
            List<ChangeView.Group> steps,
            ListReviewGroupsRequest request,
            Predicate<ChangeInterpreter.Entry> offersErasure) {
        ReviewIndex index = opened.index();
        List<String> ids = index.groups().stream().map(ChangeGroups.Group::id).toList();
        int place = request.page().after().map(id -> 1 + place(ids, id)).orElse(0);
        // The steps do not count, or many harmless ones could push the others and all rows off the
        // page.
        var groups = new ArrayList<>(place == 0 ? steps : List.of());
        int limit = groups.size() + request.page().limit();
        Iterator<ChangeGroups.Group> rest =
                index.groups().stream()
                        .skip(place)
                        .filter(each ->
                                request.label().filter(label -> !hasLabel(each, label)).isEmpty())
                        .iterator();
        for (long bytes = 0; rest.hasNext() && groups.size() < limit && bytes < PAGE_BYTES; ) {
            ChangeGroups.Group next = rest.next();
            groups.add(
                    next.entry()
                            .map(entry -> view(next, entry, offersErasure.test(entry)))
                            .orElseGet(() -> view(opened, next)));
            bytes +=
                    2 * next.bytes()
                            + (next.entry().isPresent() ? 8L * groups.getLast().text().length() : 0)
                            + groups.getLast().samples().stream()
                                    .mapToLong(RowViews::heapBytes)
                                    .sum();
            bytes += next.rows().stream().limit(next.samples()).mapToLong(Row::bytes).sum();
        }

        return new ChangeView.Groups(
                index.preview().from().toString(),
                index.preview().into().toString(),
                index.summary(),
                groups,
                index.selectionRefusal(),
                rest.hasNext() ? Optional.of(groups.getLast().id()) : Optional.empty());
    }

    private static boolean hasLabel(ChangeGroups.Group group, String label) {
        return group.id().equals(ChangeGroups.id(group.kind(), label))
                || group.rows().stream().anyMatch(row -> row.label().equals(label));
    }

    private static int place(List<String> ids, String id) {
        return IntStream.range(0, ids.size())
                .filter(place -> ids.get(place).equals(id))
                .findFirst()
                .orElseThrow(ReviewChanges::changedBetweenPages);
    }

    private static HedgerowException changedBetweenPages() {
        return HedgerowException.of(
                Failure.PRECONDITION_FAILED,
                "The review has changed since the previous page: read it from the beginning");
    }

    /**
     * The target can have had a new row that a revert or a decision brings back. Only the erasure
     * itself searches the history for that.
     */
    private static boolean offersErasure(
            Principal principal, Graph graph, MergeRequest merge, ChangeInterpreter.Entry entry) {
        return Authorizer.administersAllBranches(principal, graph.entry())
                && merge.part().isPresent()
                && !merge.resolutions().containsKey(entry.rows().getFirst().toString());
    }

    private static ChangeView.Group view(
            ChangeGroups.Group group, ChangeInterpreter.Entry entry, boolean offersErasure) {
        ChangeView.Entry view = entry.texts().view(Excerpts.WHOLE);
        return new ChangeView.Group(
                group.id(),
                "rows",
                RowViews.op(group.kind()),
                group.size(),
                false,
                false,
                false,
                Optional.empty(),
                List.of(),
                List.of(),
                0,
                entry.texts().text(view),
                Optional.of(offersErasure ? view : view.unerasable()),
                List.of());
    }

    private static ChangeView.Group view(Opened opened, ChangeGroups.Group group) {
        List<History.Change> shown =
                group.rows().stream()
                        .limit(group.samples())
                        .map(opened::show)
                        .map(ReviewChanges::withoutVectors)
                        .toList();
        var lines =
                shown.stream()
                        .map(History.Change::line)
                        .collect(Collectors.toCollection(ArrayList::new));
        String op = RowViews.op(group.kind());
        boolean hasSamples = !shown.isEmpty() && shown.size() < group.size();
        if (group.isMany() || group.isMoved()) {
            lines.addFirst(
                    "%s %s%s"
                            .formatted(
                                    ChangeView.sign(op),
                                    group.title().orElseThrow(),
                                    hasSamples ? ", such as:" : ""));
        } else if (hasSamples) {
            lines.set(0, "%s (%s)".formatted(lines.getFirst(), group.title().orElseThrow()));
        }
        lines.addAll(group.values().lines());
        return new ChangeView.Group(
                group.id(),
                "rows",
                op,
                group.size(),
                group.isMany(),
                group.id().equals(ChangeGroups.RECREATED),
                group.isMoved(),
                group.title(),
                shown,
                group.values().columns(),
                group.values().unlisted(),
                String.join("\n    ", lines),
                Optional.empty(),
                List.of());
    }

    private static History.Change withoutVectors(History.Change change) {
        List<String> vectors =
                change.view().fields().stream()
                        .filter(field -> field.kind().equals("vector"))
                        .map(ChangeView.Field::name)
                        .toList();
        UnaryOperator<Map<String, @Nullable Object>> small =
                values -> {
                    var rest = new LinkedHashMap<>(values);
                    rest.entrySet()
                            .removeIf(each ->
                                    vectors.contains(each.getKey())
                                            || ValueTexts.vector(each.getValue()).isPresent());
                    return rest;
                };
        return new History.Change(
                change.op(),
                change.type(),
                change.edge(),
                change.key(),
                change.from(),
                change.to(),
                change.before().map(small),
                change.data().map(small),
                change.entity(),
                change.view());
    }

    /** What a preview must list for a page of a review that has no index of rows. */
    private static MergePreview.Page listing(
            ReviewIndex index, Optional<String> group, Difference.Selection page) {
        if (group.equals(Optional.of(ChangeGroups.RECREATED))) {
            return new MergePreview.Page(page, 0, Optional.empty()).recreated();
        }
        Difference.Selection rows = group.map(id -> ofGroup(index, id, page)).orElse(page);
        return new MergePreview.Page(rows, 0, Optional.empty()).visible();
    }

    private static Difference.Selection ofGroup(
            ReviewIndex index, String id, Difference.Selection page) {
        return index.summary().keySet().stream()
                .flatMap(type ->
                        Stream.of(Change.Kind.values())
                                .filter(kind -> ChangeGroups.id(kind, type).equals(id))
                                .map(kind ->
                                        new Difference.Selection(
                                                Optional.of(type),
                                                Optional.of(kind),
                                                page.after(),
                                                page.limit())))
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The review has no group '%.40s': read it again to get the current group ids"
                                        .formatted(id)));
    }
}
