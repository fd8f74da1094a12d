package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The three states of a merge.
 *
 * @param rows with the schema after the merge
 */
record MergeSides(MergeBase.State base, BranchOverlay ours, BranchOverlay theirs, RowMapper rows) {
    /** The three versions of one row. */
    RowVersions versions(Ref ref) {
        return new RowVersions(
                ref, base.read(state -> read(state, ref)), read(ours, ref), read(theirs, ref));
    }

    private @Nullable Map<Integer, Object> read(BranchOverlay state, Ref ref) {
        return state.get(space -> space.row(ref))
                .map(entry -> rows.values(ref, entry.value()))
                .orElse(null);
    }
}
