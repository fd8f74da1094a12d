package dev.hedgerow.dynamodb.job;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.schema.TimeToLive;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;

/**
 * Deletes rows in small steps: those of a deleted index, of a disabled time to live, or of a
 * deleted table. The row of the table is deleted last and reserves the name until then. No request
 * writes these rows any more.
 */
public final class TableCleanupTask implements TableLifecycleJob.Task {
    /** The number of rows deleted in one transaction. Reading each can cost 400 KB. */
    private static final int ROWS_AT_ONCE = 32;

    private final Store store;
    private final TableCatalog rows;

    public TableCleanupTask(Store store, TableCatalog rows) {
        this.store = store;
        this.rows = rows;
    }

    @Override
    public Optional<String> name(TableSchema table) {
        if (table.state() == State.DELETING) {
            return Optional.of("remove");
        }
        return numbers(table).isEmpty() ? Optional.empty() : Optional.of("empty");
    }

    /** The key ranges of the table that must become empty. */
    private static List<Integer> numbers(TableSchema table) {
        var indexes =
                table.indexes().stream()
                        .filter(index -> index.state() == IndexSchema.State.DELETING)
                        .map(IndexSchema::number);
        var expiry =
                table.settings().expiry().stream()
                        .filter(rows -> rows.state() == TimeToLive.State.DISABLING)
                        .map(TimeToLive::number);
        return java.util.stream.Stream.concat(indexes, expiry).toList();
    }

    @Override
    public void run(TableSchema table, Steps steps) {
        long deleted = 0;
        int taken = 1;
        while (taken > 0) {
            steps.progress().at(deleted, "rows");
            taken = store.transact(tx -> take(tx, table));
            deleted += taken;
        }
    }

    private int take(Transaction tx, TableSchema table) {
        Optional<TableSchema> now = rows.find(tx, table);
        if (now.isEmpty()) {
            return 0;
        }
        if (now.get().state() == State.DELETING) {
            int taken = take(tx, ItemKeys.all(table.id()));
            if (taken == 0) {
                TableCatalog.removeAll(tx, now.get());
            }
            return taken;
        }
        for (int number : numbers(now.get())) {
            int taken = take(tx, ItemKeys.whole(table.id(), number));
            if (taken > 0) {
                return taken;
            }
        }
        if (!numbers(now.get()).isEmpty()) {
            TableCatalog.put(tx, emptied(tx, now.get()));
        }
        return 0;
    }

    private static int take(Transaction tx, KeyRange range) {
        List<Entry> found = tx.snapshot().scan(range, ROWS_AT_ONCE, Direction.ASCENDING);
        found.forEach(row -> tx.delete(row.key()));
        return found.size();
    }

    private static TableSchema emptied(Transaction tx, TableSchema table) {
        TableSchema after = table;
        for (IndexSchema index : table.indexes()) {
            if (index.state() == IndexSchema.State.DELETING) {
                after = after.without(index.name());
                tx.delete(IndexBackfillTask.position(table.id(), index.number()));
            }
        }
        Optional<TimeToLive> expiry =
                after.settings().expiry().filter(e -> e.state() != TimeToLive.State.DISABLING);
        return after.with(after.settings().withExpiry(expiry)).activated();
    }
}
