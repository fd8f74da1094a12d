package dev.hedgerow.dynamodb.job;

import dev.hedgerow.dynamodb.item.IndexWriter;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.TimeToLiveIndex;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TimeToLive;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds existing items to a new index or to the index of expiry times. Each step stores its
 * progress. The items of a step are read in its transaction, so it never overwrites a concurrent
 * change.
 */
public final class IndexBackfillTask implements TableLifecycleJob.Task {
    private static final String POSITION = "filled";
    private static final int ITEMS_AT_ONCE = 64;

    /** The size of items after which a step ends. */
    private static final long BYTES_AT_ONCE = 2 << 20;

    private final Store store;
    private final TableCatalog rows;

    public IndexBackfillTask(Store store, TableCatalog rows) {
        this.store = store;
        this.rows = rows;
    }

    /** The index that a backfill completes. */
    private sealed interface BackfillTarget {
        int number();

        /** An index that is being created. */
        record OfIndex(IndexSchema index) implements BackfillTarget {
            @Override
            public int number() {
                return index.number();
            }
        }

        /** The index of expiry times. */
        record OfExpiry(TimeToLive expiry) implements BackfillTarget {
            @Override
            public int number() {
                return expiry.number();
            }
        }
    }

    private static List<BackfillTarget> gaps(TableSchema table) {
        var gaps = new ArrayList<BackfillTarget>();
        if (table.state() == TableSchema.State.DELETING) {
            return gaps;
        }
        for (IndexSchema index : table.indexes()) {
            if (index.state() == IndexSchema.State.BACKFILLING) {
                gaps.add(new BackfillTarget.OfIndex(index));
            }
        }
        table.settings()
                .expiry()
                .filter(timeToLive -> timeToLive.state() == TimeToLive.State.ENABLING)
                .ifPresent(timeToLive -> gaps.add(new BackfillTarget.OfExpiry(timeToLive)));
        return gaps;
    }

    @Override
    public Optional<String> name(TableSchema table) {
        return gaps(table).isEmpty() ? Optional.empty() : Optional.of("fill");
    }

    @Override
    public void run(TableSchema table, Steps steps) {
        long done = 0;
        for (BackfillTarget backfillTarget : gaps(table)) {
            int atOnce = ITEMS_AT_ONCE;
            Optional<Integer> filled = Optional.of(0);
            while (filled.isPresent()) {
                steps.progress().at(done, "items");
                try {
                    int max = atOnce;
                    filled = store.transact(tx -> fill(tx, table, backfillTarget.number(), max));
                    done += filled.orElse(0);
                    atOnce = ITEMS_AT_ONCE;
                } catch (HedgerowException e) {
                    // items that change all the time: with one item in each transaction, the
                    // backfill succeeds at some point
                    if (e.failure() != Failure.TRANSACTION_CONFLICT || atOnce == 1) {
                        throw e;
                    }
                    atOnce = 1;
                }
            }
        }
    }

    /** The progress of each backfill. */
    public static KeyRange positions(long table) {
        return KeyRange.below(TableCatalog.TABLES, Tuple.of(POSITION, table));
    }

    static Key position(long table, int number) {
        return TableCatalog.TABLES.key(POSITION, table, number);
    }

    /**
     * Fills some entries; returns the number of read items, empty when the backfill is complete.
     */
    private Optional<Integer> fill(Transaction tx, TableSchema table, int number, int max) {
        Optional<TableSchema> now = rows.find(tx, table);
        Optional<BackfillTarget> gap =
                now.flatMap(found ->
                        gaps(found).stream().filter(each -> each.number() == number).findFirst());
        if (gap.isEmpty()) {
            return Optional.empty();
        }
        Key position = position(table.id(), number);
        KeyRange items = ItemKeys.whole(table.id(), ItemKeys.TABLE_ITSELF);
        KeyRange rest =
                tx.get(position).map(row -> items.after(ItemKeys.key(row.tuple()))).orElse(items);
        // only the items are read with conflicts: new items have their index rows already
        List<Entry> seen = tx.snapshot().scan(rest, max, Direction.ASCENDING);
        long bytes = 0;
        int count = 0;
        while (count < seen.size() && bytes < BYTES_AT_ONCE) {
            Key key = seen.get(count).key();
            tx.get(key)
                    .ifPresent(item -> add(tx, now.get(), gap.get(), new StoredItem(item.value())));
            bytes += seen.get(count).value().length;
            count++;
        }
        if (seen.size() < max && count == seen.size()) {
            TableCatalog.put(tx, filled(now.get(), gap.get()));
            tx.delete(position);
            return Optional.empty();
        }
        tx.put(position, seen.get(count - 1).key().tuple());
        return Optional.of(count);
    }

    private static void add(
            Transaction tx, TableSchema table, BackfillTarget backfillTarget, StoredItem item) {
        Map<String, Value> attributes = item.attributes();
        switch (backfillTarget) {
            case BackfillTarget.OfIndex(IndexSchema index) -> {
                boolean _ = IndexWriter.add(tx::put, table, index, attributes);
            }
            case BackfillTarget.OfExpiry(TimeToLive timeToLive) ->
                    TimeToLiveIndex.add(tx, table, timeToLive, attributes);
        }
    }

    private static TableSchema filled(TableSchema table, BackfillTarget backfillTarget) {
        return switch (backfillTarget) {
            case BackfillTarget.OfIndex(IndexSchema index) ->
                    table.with(index.with(IndexSchema.State.ACTIVE));
            case BackfillTarget.OfExpiry(TimeToLive timeToLive) ->
                    table.with(
                            table.settings()
                                    .withExpiry(
                                            Optional.of(
                                                    timeToLive.with(TimeToLive.State.ENABLED))));
        };
    }
}
