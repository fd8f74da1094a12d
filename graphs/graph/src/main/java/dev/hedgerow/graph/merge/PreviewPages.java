package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference.Selection;
import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.store.Key;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Answers a request for a later page of a preview's conflicts or changes from a {@link
 * ReadAheadWindow} that an earlier request has kept. Most callers read only the first page, so that
 * page keeps nothing: the second one computes the merge again and reads ahead.
 */
final class PreviewPages {
    private final GraphContext context;
    private final MergeRequest request;
    private final MergePreview.Page listing;

    /** Empty for a first page, and for a listing with callbacks, which need the merge to run. */
    private final Optional<DerivedValues.Slot<Kept>> slot;

    /**
     * What the pages of one list have in common.
     *
     * @param pagesConflicts whether the list is that of the conflicts, or else that of the changes
     * @param listing without the position and the limit of that list
     */
    private record Subject(
            MergeRequest.Source source,
            String from,
            String into,
            Map<String, MergeRequest.Resolution> resolutions,
            Optional<MergeRequest.Resolution> otherwise,
            Optional<MergeRequest.Part> part,
            boolean pagesConflicts,
            MergePreview.Page listing) {}

    /**
     * The states that were merged.
     *
     * @param kind tells a revert to the state of a branch from a merge of that branch
     * @param epoch changes with an erasure, which edits commits
     */
    private record Inputs(
            Class<? extends MergeSource> kind,
            CommitTimestamp theirs,
            CommitTimestamp ours,
            long epoch) {}

    /**
     * @param preview without the list that is paged
     * @param changes empty if the conflicts are paged, and the reverse
     */
    private record Kept(
            Inputs inputs,
            MergePreview preview,
            ReadAheadWindow<Key, Change> changes,
            ReadAheadWindow<String, ConflictRow> conflicts) {}

    /** Call it before the merge opens its states, so that no erased value is kept. */
    PreviewPages(GraphContext context, MergeRequest request, MergePreview.Page listing) {
        this.context = context;
        this.request = request;
        this.listing = listing;
        boolean continuesList =
                pagesConflicts()
                        ? listing.after().isPresent()
                        : listing.changes().after().isPresent() && listing.changes().limit() > 0;
        slot =
                continuesList && listing.visitor().isEmpty() && listing.naming().isEmpty()
                        ? Optional.of(context.derived().slot(context.id(), Kept.class, subject()))
                        : Optional.empty();
    }

    private Subject subject() {
        Selection changes = listing.changes();
        var unpaged =
                new MergePreview.Page(
                        pagesConflicts()
                                ? changes
                                : new Selection(
                                        changes.type(), changes.kind(), Optional.empty(), 0),
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        listing.isVisible(),
                        Optional.empty(),
                        listing.listsRecreated(),
                        listing.listsResolved());
        return new Subject(
                request.source(),
                request.from(),
                request.into(),
                request.resolutions(),
                request.otherwise(),
                request.part(),
                pagesConflicts(),
                unpaged);
    }

    MergePreview.Page listing() {
        return listing;
    }

    /**
     * The requested page.
     *
     * @param merge computes it with the attempt, and is only called if no kept window has it
     */
    MergePreview page(MergeAttempt attempt, Supplier<MergePreview> merge) {
        if (slot.isEmpty()) {
            return merge.get();
        }
        var inputs =
                new Inputs(
                        attempt.source.getClass(),
                        attempt.source.commit(),
                        attempt.target.ours().head(),
                        ErasedRows.epoch(attempt.target.now(), context.id()));
        return slot.get()
                .get()
                .filter(kept -> kept.inputs().equals(inputs))
                .flatMap(kept -> pagesConflicts() ? conflicts(kept, attempt) : changes(kept))
                .orElseGet(() -> readAhead(inputs, attempt, merge));
    }

    private boolean pagesConflicts() {
        return listing.conflicts() > 0;
    }

    private Optional<MergePreview> conflicts(Kept kept, MergeAttempt attempt) {
        MergePreview preview = kept.preview();
        return kept.conflicts()
                .following(listing.after())
                .map(rest -> rest.values().stream().limit(listing.conflicts()).toList())
                .filter(page -> page.size() == listing.conflicts() || kept.conflicts().reachesEnd())
                .map(page ->
                        preview.withLists(
                                preview.changes(), preview.next(), attempt.describe(page)));
    }

    private Optional<MergePreview> changes(Kept kept) {
        var following = kept.changes().following(listing.changes().position());
        if (following.isEmpty()) {
            return Optional.empty();
        }
        var page = new ChangePage(listing.changes());
        for (var rest = following.get().entrySet().iterator();
                rest.hasNext() && !page.hasMore(); ) {
            Map.Entry<Key, Change> next = rest.next();
            page.addSelected(next.getKey(), next::getValue);
        }
        return page.hasMore() || kept.changes().reachesEnd()
                ? Optional.of(kept.preview().withLists(page.changes(), page.next(), List.of()))
                : Optional.empty();
    }

    private MergePreview readAhead(
            Inputs inputs, MergeAttempt attempt, Supplier<MergePreview> merge) {
        var changes =
                new ReadAheadWindow<Key, Change>(listing.changes().position(), Change::heapBytes);
        var conflicts =
                new ReadAheadWindow<String, ConflictRow>(listing.after(), ConflictRow::heapBytes);
        if (pagesConflicts()) {
            attempt.onConflict(conflicts::add);
        } else {
            attempt.onSelectedChange(changes::add);
        }
        MergePreview page = merge.get();
        MergePreview rest =
                page.withLists(
                        pagesConflicts() ? page.changes() : List.of(), page.next(), List.of());
        long requestBytes =
                HeapSize.of(
                        Arrays.asList(
                                request.resolutions(),
                                request.resolutions().keySet(),
                                request.part().orElse(null)));
        slot.orElseThrow()
                .keep(
                        new Kept(inputs, rest, changes, conflicts),
                        requestBytes
                                + rest.bytes()
                                + rest.metadataBytes()
                                + changes.bytes()
                                + conflicts.bytes());
        return page;
    }
}
