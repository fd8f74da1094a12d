package dev.hedgerow.dynamodb.access;

import dev.hedgerow.store.Store;
import java.util.function.Function;

/**
 * Runs each read on one snapshot, which supplies both the table schemas and the items. The store
 * makes the snapshot linearizable: it confirms a Raft group when a read first touches it (T6).
 */
public final class ReadExecutor {
    private final Store store;
    private final TableResolver.TableSources tableSources;

    public ReadExecutor(Store store, TableResolver.TableSources tableSources) {
        this.store = store;
        this.tableSources = tableSources;
    }

    public <T> T read(Function<TableResolver, T> read) {
        try (Store.Snapshot snapshot = store.snapshot()) {
            return read.apply(new TableResolver(tableSources, snapshot));
        }
    }

    /**
     * Like {@link #read}, but never blocks.
     *
     * @throws dev.hedgerow.store.WouldBlockException if the data is not in memory, or is too large
     */
    public <T> T readInMemory(Function<TableResolver, T> read) {
        try (Store.Snapshot snapshot = store.snapshotNonBlocking()) {
            return read.apply(new TableResolver(tableSources, snapshot));
        }
    }
}
