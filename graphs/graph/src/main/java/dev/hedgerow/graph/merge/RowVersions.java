package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Sizes;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The three versions of a row; null for a missing row.
 *
 * @param areTwo whether ours and theirs are two entities with one id; see {@link Incarnations}
 * @param joins the ids of the rows that record that ours and theirs have become one entity
 * @param isRecreated whether one side has deleted the entity of the base, and the other has deleted
 *     it and created another one with its id. For a copy under a new id, see {@link RecreatedRows},
 *     there is no base.
 */
record RowVersions(
        Ref ref,
        @Nullable Map<Integer, Object> base,
        @Nullable Map<Integer, Object> ours,
        @Nullable Map<Integer, Object> theirs,
        boolean areTwo,
        List<UUID> joins,
        boolean isRecreated) {
    /** Stands for all properties of a row; no property has this number. */
    static final int WHOLE_ROW = 0;

    RowVersions(
            Ref ref,
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> ours,
            @Nullable Map<Integer, Object> theirs) {
        this(ref, base, ours, theirs, false, List.of(), false);
    }

    /** Whether both sides have the row, but not from a common entity in the base. */
    boolean isCreatedTwice() {
        return ours != null && theirs != null && (base == null || (areTwo && !joins.isEmpty()));
    }

    long bytes() {
        return Sizes.of(base) + Sizes.of(ours) + Sizes.of(theirs);
    }
}
