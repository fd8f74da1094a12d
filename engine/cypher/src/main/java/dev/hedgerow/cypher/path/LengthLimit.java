package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Slot;
import org.jspecify.annotations.Nullable;

/** The bound of one round of iterative deepening, and whether a path was cut off by it. */
final class LengthLimit {
    private final int relationships;
    private boolean reached;

    LengthLimit(int relationships) {
        this.relationships = relationships;
    }

    /** Whether a path may grow to a length; without a slot there is no limit. */
    static boolean allows(@Nullable Slot slot, Batch batch, int row, long length) {
        if (slot != null
                && batch.values(slot.index())[row] instanceof LengthLimit limit
                && length > limit.relationships) {
            limit.reached = true;
            return false;
        }
        return true;
    }

    boolean wasReached() {
        return reached;
    }
}
