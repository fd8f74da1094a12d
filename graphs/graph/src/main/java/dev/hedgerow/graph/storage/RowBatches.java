package dev.hedgerow.graph.storage;

import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.EntryBatch;
import dev.hedgerow.store.EntryBatches;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The stored rows of a type in key order, in batches. */
public final class RowBatches implements EntryBatches {
    /** The batch size for one thread: it fits into the cache of a processor. */
    private static final int BYTES = 64 * 1024;

    /** The batch size from which a separate thread is worthwhile. */
    private static final int MANY_BYTES = 256 * 1024;

    private static final int ENTRIES = 512;

    private final Iterator<Entry> entries;

    private RowBatches(Iterator<Entry> entries) {
        this.entries = entries;
    }

    /** Splits many rows into two ranges. The rows of a branch with ancestors are one range. */
    public static List<KeyRange> ranges(BranchOverlay branchOverlay, EntityType type) {
        KeyRange rows = branchOverlay.space().rows(type);
        return branchOverlay.hasAncestors()
                ? List.of(rows)
                : newest(branchOverlay).split(rows, MANY_BYTES);
    }

    /** The stored rows. On a branch with ancestors, the visible rows. */
    public static EntryBatches of(BranchOverlay branchOverlay, EntityType type, KeyRange keys) {
        return branchOverlay.hasAncestors()
                ? new RowBatches(branchOverlay.scan(space -> space.rows(type)).iterator())
                : newest(branchOverlay).blocks(keys, BYTES);
    }

    private static Reader newest(BranchOverlay branchOverlay) {
        return branchOverlay.top().reader();
    }

    @Override
    public EntryBatch next() {
        var some = new ArrayList<Entry>(ENTRIES);
        long bytes = 0;
        while (some.size() < ENTRIES && bytes < BYTES && entries.hasNext()) {
            Entry entry = entries.next();
            bytes += entry.value().length;
            some.add(entry);
        }
        return EntryBatch.of(some);
    }

    @Override
    public void close() {}
}
