package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * The rows that are left out of the merge of a {@linkplain MergeRequest.Part part}.
 *
 * <p>That merge reads them from the base instead of theirs. But afterwards the merged commit is the
 * next base, and a skipped row in it would look as if the target had deleted it. So in an open
 * graph, the merge inserts a <i>marker</i> for each one: a row of {@code RetiredId} whose id is the
 * commit and a hash of the key. As rows, markers reach exactly the states that contain the merge.
 *
 * <p>A base that ends with that commit is read without a marked row, unless a side still has that
 * entity. For a fork that has kept the row, the leave-out is a deletion. A writer can forge a
 * marker, which therefore must never hide a change of an entity.
 */
final class SkippedRows {
    private final Set<Ref> skipped;
    private final List<BranchOverlay> sides;
    private final RowMapper rows;

    /** For the states of the base, the last commit if it has markers. */
    private final IdentityHashMap<BranchOverlay, Optional<CommitTimestamp>> marked =
            new IdentityHashMap<>();

    SkippedRows(Set<Ref> skipped, BranchOverlay ours, BranchOverlay theirs, RowMapper rows) {
        this.skipped = skipped;
        this.sides = List.of(ours, theirs);
        this.rows = rows;
    }

    /** Whether this merge skips the row. */
    boolean contains(Ref ref) {
        return !skipped.isEmpty() && skipped.contains(ref);
    }

    /** The markers that this merge inserts. */
    List<NodeRef> markers() {
        BranchOverlay theirs = sides.getLast();
        return skipped.stream()
                .filter(ref -> rows.of(ref).isOpen() && theirs.has(ref))
                .map(ref -> marker(theirs.head(), hash(ref)))
                .toList();
    }

    /** Whether an earlier merge has skipped this row of a state of the base, and it is gone. */
    boolean hides(BranchOverlay state, Ref ref, Map<Integer, Object> row) {
        return isMarked(state, ref)
                && sides.stream()
                        .flatMap(side -> side.get(space -> space.row(ref)).stream())
                        .map(stored -> Incarnations.incarnation(rows.values(ref, stored.value())))
                        .noneMatch(each ->
                                each.isEmpty() || each.equals(Incarnations.incarnation(row)));
    }

    private boolean isMarked(BranchOverlay state, Ref ref) {
        return rows.schema().isOpen()
                && marked.computeIfAbsent(
                                state, _ -> Optional.of(state.head()).filter(this::hasMarkers))
                        .map(commit -> marker(commit, hash(ref)))
                        .filter(marker -> sides.stream().anyMatch(side -> side.has(marker)))
                        .isPresent();
    }

    private boolean hasMarkers(CommitTimestamp commit) {
        Function<BranchKeys, KeyRange> all =
                space ->
                        new KeyRange(space.node(marker(commit, 0)), space.node(marker(commit, -1)));
        return sides.stream().anyMatch(side -> side.scan(all, 1).iterator().hasNext());
    }

    private NodeRef marker(CommitTimestamp commit, long hash) {
        return rows.retired(new UUID(commit.value(), hash));
    }

    private static long hash(Ref ref) {
        return UUID.nameUUIDFromBytes(SortKeys.of(ref)).getLeastSignificantBits();
    }
}
