package dev.hedgerow.reviews;

import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.reviews.ReviewIndex.Row;
import dev.hedgerow.store.Store;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the merge of a review without some rows, and compares it with what the reviewer has read
 * (docs/internals/merges.md). The new effect must be a subset of the old one, without these rows
 * and without a new conflict or violation. Other rows that it lacks are the dependents.
 */
final class TrimmedMerge {
    private final Store store;
    private final Graph graph;
    private final MergeRequest merge;
    private final ReviewChanges.Opened opened;

    /** The old effect. */
    private final Map<EntityKey, Row> rows = new LinkedHashMap<>();

    /**
     * @param opened the index of that merge, with its rows
     */
    TrimmedMerge(Store store, Graph graph, MergeRequest merge, ReviewChanges.Opened opened) {
        this.store = store;
        this.graph = graph;
        this.merge = merge;
        this.opened = opened;
        opened.index().rows().orElseThrow().forEach(row -> rows.put(row.key(), row));
    }

    /** A row of the old effect. */
    Optional<ChangedRow> read(EntityKey key) {
        return Optional.ofNullable(rows.get(key))
                .map(row -> row.read(opened.target(), opened.source()));
    }

    /**
     * Returns the rows that the effect loses if these return to the merge base.
     *
     * @param keys also gets the nodes that must return because a relationship follows them
     * @param complete adds to the keys what the commit on the branch needs
     * @throws HedgerowException WRONG_STATE with the reason; ROWS_INVALID for a new violation
     */
    List<EntityKey> verify(Set<EntityKey> keys, Runnable complete) {
        while (true) {
            keys.addAll(newRelationshipsOf(keys));
            complete.run();
            var remaining = new HashSet<EntityKey>();
            var unread = new AtomicReference<Optional<Change>>(Optional.empty());
            MergePreview.Visitor visitor =
                    (_, change, _) -> {
                        if (isAsRead(change)) {
                            remaining.add(change.key());
                        } else if (RowViews.isShown(change)) {
                            unread.set(Optional.of(change));
                        }
                    };
            MergePreview preview = preview(without(keys), Optional.of(visitor));
            List<EntityKey> stuck = keys.stream().filter(remaining::contains).toList();
            if (keys.addAll(stuck.stream().flatMap(this::endsWithTheSameFate).toList())) {
                continue;
            }
            stuck.stream()
                    .findFirst()
                    .ifPresent(key -> refuse(preview, "still change", read(key).orElseThrow()));
            unread.get()
                    .ifPresent(change ->
                            refuse(
                                    preview,
                                    "make a change that the review does not show to",
                                    ChangedRow.of(change)));
            requireNoNewProblem(preview);
            return rows.keySet().stream().filter(key -> !remaining.contains(key)).toList();
        }
    }

    private MergeRequest without(Set<EntityKey> keys) {
        var without = new LinkedHashSet<>(keys);
        merge.part().ifPresent(part -> without.addAll(part.without()));
        return merge.part(Optional.of(new MergeRequest.Part(opened.source().commit(), without)));
    }

    private MergePreview preview(MergeRequest request, Optional<MergePreview.Visitor> visitor) {
        var page =
                new MergePreview.Page(
                        Difference.Selection.first(0),
                        MergeConflict.LISTED_MAX,
                        Optional.empty(),
                        visitor,
                        visitor.isPresent(),
                        Optional.empty(),
                        false,
                        false);
        return graph.previewMerge(request, page, opened.target().commit());
    }

    private boolean isAsRead(Change change) {
        ChangedRow now = ChangedRow.of(change);
        return read(change.key())
                .filter(old -> old.before().equals(now.before()) && old.after().equals(now.after()))
                .isPresent();
    }

    /** A node that a resolution restores is new to the target, although the merge base has it. */
    private List<EntityKey> newRelationshipsOf(Set<EntityKey> keys) {
        return rows.values().stream()
                .filter(row ->
                        row.kind() == Change.Kind.INSERTED
                                && endsWithTheSameFate(row.key()).anyMatch(keys::contains))
                .map(Row::key)
                .toList();
    }

    /** The resolution of a node's conflict also restores or deletes its relationships. */
    private Stream<EntityKey.NodeKey> endsWithTheSameFate(EntityKey key) {
        Row row = Objects.requireNonNull(rows.get(key));
        return row.nodes().stream()
                .filter(end ->
                        row.kind() != Change.Kind.UPDATED
                                && rows.containsKey(end)
                                && rows.get(end).kind() == row.kind());
    }

    private static void refuse(MergePreview preview, String effect, ChangedRow row) {
        throw HedgerowException.of(
                Failure.WRONG_STATE,
                "Cannot leave these rows out: the merge would %s the %s with the id %s, because of %s"
                        .formatted(
                                effect,
                                row.label(),
                                ChangedRow.id(row.change().key()),
                                preview.describedSteps().isEmpty()
                                        ? "the resolution of a conflict. To keep the row as it is, resolve that conflict with 'ours'"
                                        : "a schema change that affects existing rows, or the resolution of a conflict. Request changes from the author"));
    }

    private void requireNoNewProblem(MergePreview now) {
        MergePreview old = opened.index().preview();
        if (now.inConflict() > 0) {
            List<MergeConflict> listed = preview(merge, Optional.empty()).conflicts();
            Set<String> known = listed.stream().map(MergeConflict::id).collect(Collectors.toSet());
            // Beyond the first page of old conflicts, only their number can be compared.
            boolean isComparable =
                    listed.size() == old.inConflict() || now.inConflict() > old.inConflict();
            for (MergeConflict conflict : now.conflicts()) {
                if (isComparable && !known.contains(conflict.id())) {
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "Cannot leave these rows out: the merge would get a new conflict (%s). To keep the rows as they are, resolve their conflict with 'ours', or request changes from the author"
                                    .formatted(
                                            new ConflictCaptions(
                                                            store,
                                                            graph,
                                                            new ViewAddress.AtCommit(now.into()),
                                                            List.of(conflict))
                                                    .problem(conflict)));
                }
            }
        }
        // While there are conflicts, the violations of the result are unknown.
        List<Violation> added =
                now.violations().stream().filter(each -> !old.violations().contains(each)).toList();
        if (old.inConflict() == 0
                && !added.isEmpty()
                && now.violations().size() > old.violations().size()) {
            var _ = new WriteOutcome.Rejected(added, added.size()).orThrow();
        }
    }
}
