package dev.hedgerow.dynamodb.job;

import dev.hedgerow.dynamodb.item.IndexWriter;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.Restore;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies the items of a past timestamp into a new table, with their index entries. One transaction
 * makes all of them visible. If the server fails before, the restore begins again.
 */
public final class TableRestoreTask implements TableLifecycleJob.Task {
    /** The number of items between two progress reports, which also check for a cancellation. */
    private static final int ITEMS_AT_ONCE = 256;

    /** The index of the item's own part in a key. */
    private static final int ITEM = 2;

    private final Store store;
    private final TableCatalog rows;

    public TableRestoreTask(Store store, TableCatalog rows) {
        this.store = store;
        this.rows = rows;
    }

    @Override
    public Optional<String> name(TableSchema table) {
        return find(table).isPresent() ? Optional.of("restore") : Optional.empty();
    }

    private Optional<Restore> find(TableSchema table) {
        if (table.state() != TableSchema.State.CREATING) {
            return Optional.empty();
        }
        try (Store.Snapshot now = store.snapshot()) {
            return Restore.find(now, table.id()).filter(restore -> !restore.done());
        }
    }

    @Override
    public void run(TableSchema table, Steps steps) {
        Restore restore = find(table).orElseThrow();
        try (BulkLoad load = store.bulkLoad(ranges(table))) {
            copy(load, table, restore, steps);
            load.finish();
            boolean _ = store.transact(tx -> publish(tx, load, table));
        }
    }

    /**
     * The lanes of the bulk load: one for the items, which arrive in order, and one for each index.
     */
    private static List<KeyRange> ranges(TableSchema table) {
        var ranges = new ArrayList<KeyRange>();
        ranges.add(ItemKeys.whole(table.id(), ItemKeys.TABLE_ITSELF));
        for (IndexSchema index : table.indexes()) {
            ranges.add(ItemKeys.whole(table.id(), index.number()));
        }
        return ranges;
    }

    private void copy(BulkLoad load, TableSchema table, Restore restore, Steps steps) {
        KeyRange all = ItemKeys.whole(restore.source(), ItemKeys.TABLE_ITSELF);
        long done = 0;
        try (Store.Snapshot then = store.snapshot(all, restore.at())) {
            for (Entry item : then.stream(all)) {
                if (done++ % ITEMS_AT_ONCE == 0) {
                    steps.progress().at(done - 1, "items");
                }
                copy(load, table, item);
            }
        }
        steps.progress().at(done, "items");
    }

    private static void copy(BulkLoad load, TableSchema table, Entry item) {
        Tuple own = item.key().tuple().from(ITEM);
        load.put(ItemKeys.key(Tuple.of(table.id(), ItemKeys.TABLE_ITSELF).with(own)), item.value());
        if (!table.indexes().isEmpty()) {
            Map<String, Value> attributes = new StoredItem(item.value()).attributes();
            for (IndexSchema index : table.indexes()) {
                boolean _ = IndexWriter.add(load::put, table, index, attributes);
            }
        }
    }

    /** Publishes the restored table, unless it was deleted meanwhile. */
    private boolean publish(Transaction tx, BulkLoad load, TableSchema table) {
        boolean requested = rows.find(tx, table).isPresent();
        Optional<Restore> restore =
                Restore.find(tx, table.id()).filter(found -> requested && !found.done());
        if (restore.isEmpty()) {
            return false;
        }
        tx.publish(load);
        restore.get().finished().put(tx, table.id());
        return true;
    }
}
