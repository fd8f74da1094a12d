package dev.hedgerow.columns;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.graph.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to tables in batches of limited bytes. Between two batches the tables move to a
 * file if they lack memory, so the changes together can be larger than the heap.
 */
final class ChangeBatches {
    private final Supplier<Tables> base;
    private final ChunkTarget target;
    private final long batchBytesMax;
    private final int edgeBytes;
    private final List<Change> batch = new ArrayList<>();
    private @Nullable Tables tables;
    private long batchBytes;
    private long count;

    /** An upper bound of what the batches have added since the tables moved to the file. */
    private long grown;

    /**
     * @param base is called once, and only if the changes are applied
     * @param edgeBytes what a changed relationship brings into memory, apart from its values
     */
    ChangeBatches(Supplier<Tables> base, ChunkTarget target, long batchBytesMax, int edgeBytes) {
        this.base = base;
        this.target = target;
        this.batchBytesMax = batchBytesMax;
        this.edgeBytes = edgeBytes;
    }

    /** Adds a change, and asks for the next. */
    boolean add(Change change) {
        batch.add(change);
        count++;
        batchBytes += change.heapBytes() + (change instanceof Change.OfEdge ? edgeBytes : 0);
        if (batchBytes > batchBytesMax) {
            grown += batchBytes;
            Tables next = finish();
            if (target.overflows(grown)) {
                next = next.in(target.file());
                grown = 0;
            }
            tables = next;
        }
        return true;
    }

    /** The tables with all changes so far. */
    Tables finish() {
        tables = (tables == null ? base.get() : tables).with(batch, () -> {});
        batch.clear();
        batchBytes = 0;
        return tables;
    }

    long count() {
        return count;
    }
}
