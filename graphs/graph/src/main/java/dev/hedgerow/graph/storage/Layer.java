package dev.hedgerow.graph.storage;

import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;

/** The rows of one branch, and the timestamp at which they are read. */
public record Layer(BranchKeys space, Reader reader) {
    /** Whether the entry is a row. A tombstone is empty, and hides the row of an older layer. */
    public static boolean isRow(Entry entry) {
        return entry.value().length > 0;
    }
}
