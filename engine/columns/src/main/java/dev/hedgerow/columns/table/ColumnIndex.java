package dev.hedgerow.columns.table;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SortedRows} of one version of a column. They are derived on first use from those of
 * the version that was indexed last, on whichever branch, so commits pay nothing for an index and
 * versions share its leaves. Thread-safe, and it never blocks: a query that waited for the builder
 * would hold the CPU slot that the builder needs.
 */
public final class ColumnIndex {
    private final Lineage lineage;
    private volatile @Nullable SortedRows rows;

    /** What all versions of a column share. */
    private static final class Lineage {
        private final AtomicBoolean busy = new AtomicBoolean();
        private volatile @Nullable SortedRows last;
    }

    ColumnIndex() {
        this(new Lineage());
    }

    private ColumnIndex(Lineage lineage) {
        this.lineage = lineage;
    }

    /** The index of another version of the column. */
    ColumnIndex derived() {
        return new ColumnIndex(lineage);
    }

    /**
     * The sorted rows of the column that has this index.
     *
     * @param required whether to sort although another thread is sorting a version of the column
     * @return null if they are not required and another thread is sorting
     */
    public @Nullable SortedRows rows(Column column, boolean required, Runnable checkpoint) {
        SortedRows known = rows;
        if (known != null) {
            return known;
        }
        SortedRows last = lineage.last;
        SortedRows found = last == null ? null : last.rebased(column, checkpoint);
        if (found == null) {
            boolean alone = lineage.busy.compareAndSet(false, true);
            if (!alone && !required) {
                return null;
            }
            try {
                found = SortedRows.of(column, checkpoint);
            } finally {
                if (alone) {
                    lineage.busy.set(false);
                }
            }
        }
        rows = found;
        lineage.last = found;
        return found;
    }
}
