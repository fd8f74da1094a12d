package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Sizes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The three versions of a row; null for a missing row. */
record RowVersions(
        Ref ref,
        @Nullable Map<Integer, Object> base,
        @Nullable Map<Integer, Object> ours,
        @Nullable Map<Integer, Object> theirs) {
    /** Stands for all properties of a row; no property has this number. */
    static final int WHOLE_ROW = 0;

    long bytes() {
        return Sizes.of(base) + Sizes.of(ours) + Sizes.of(theirs);
    }
}
