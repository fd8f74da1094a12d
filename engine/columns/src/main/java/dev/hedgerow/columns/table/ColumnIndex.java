package dev.hedgerow.columns.table;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.ResourceAccount;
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

    /** The sorted rows, if a query has needed them. */
    public @Nullable SortedRows built() {
        return rows;
    }

    /** The index of another version of the column. */
    ColumnIndex derived() {
        return new ColumnIndex(lineage);
    }

    /**
     * The sorted rows of the column that has this index.
     *
     * @return null if another thread is sorting a version of the column, or if the account lacks
     *     the memory to sort it
     */
    public @Nullable SortedRows rows(Column column, ResourceAccount account) {
        SortedRows known = rows;
        if (known != null) {
            return known;
        }
        SortedRows last = lineage.last;
        SortedRows found = last == null ? null : last.rebased(column, account);
        if (found == null) {
            found = sorted(column, account);
        }
        if (found == null) {
            return null;
        }
        rows = found;
        lineage.last = found;
        return found;
    }

    private @Nullable SortedRows sorted(Column column, ResourceAccount account) {
        InlineThread.offload();
        long bytes = RowSorter.bytes(column);
        try {
            account.reserve(bytes);
        } catch (HedgerowException _) {
            return null;
        }
        boolean alone = lineage.busy.compareAndSet(false, true);
        try {
            return alone ? SortedRows.of(column, account) : null;
        } finally {
            account.release(bytes);
            if (alone) {
                lineage.busy.set(false);
            }
        }
    }
}
