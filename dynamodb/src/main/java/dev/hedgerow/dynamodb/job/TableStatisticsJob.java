package dev.hedgerow.dynamodb.job;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableStatistics;
import dev.hedgerow.dynamodb.schema.TableStatistics.Count;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.operations.Priority;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Background operation that counts items and their bytes. It reads each table in pages, each page
 * at its own timestamp. Counting in the write path would cost each write a read of the replaced
 * item.
 */
public final class TableStatisticsJob extends RecurringJob {
    private static final Duration EVERY = Duration.ofHours(1);
    public static final String KIND = "table-statistics";

    /** The number of items above which a table is counted less often. */
    private static final long LARGE = 1_000_000;

    private static final Duration LARGE_EVERY = Duration.ofHours(6);
    private static final int TABLES_AT_ONCE = 100;

    /** The number of rows in one page. Each can have 400 KB. */
    private static final int ROWS_AT_ONCE = 64;

    private final Store store;
    private final TableCatalog rows;
    private final Clock clock;

    public TableStatisticsJob(Store store, TableCatalog rows, Clock clock) {
        super(KIND, EVERY);
        this.store = store;
        this.rows = rows;
        this.clock = clock;
    }

    @Override
    public Priority lane() {
        return Priority.BACKGROUND;
    }

    @Override
    public void run(Request request, Steps steps) {
        Optional<String> after = Optional.empty();
        long seen = 0;
        List<TableSchema> tables;
        do {
            try (Store.Snapshot now = store.snapshot()) {
                tables = rows.list(now, after, TABLES_AT_ONCE);
            }
            for (TableSchema table : tables) {
                seen = count(table, seen, steps);
            }
            after = tables.stream().reduce((_, last) -> last).map(TableSchema::name);
        } while (tables.size() == TABLES_AT_ONCE);
    }

    private long count(TableSchema table, long before, Steps steps) {
        if (!table.state().isActive() || isFresh(table)) {
            return before;
        }
        long seen = before;
        var places = new TreeMap<Integer, Count>();
        KeyRange rest = ItemKeys.all(table.id());
        List<Entry> page;
        do {
            steps.progress().at(seen, "rows");
            try (Store.Snapshot now = store.snapshot()) {
                page = now.scan(rest, ROWS_AT_ONCE, Direction.ASCENDING);
            }
            for (Entry row : page) {
                add(places, table, row);
                rest = rest.after(row.key());
            }
            seen += page.size();
        } while (page.size() == ROWS_AT_ONCE);
        put(table, new TableStatistics(clock.millis(), places));
        return seen;
    }

    private boolean isFresh(TableSchema table) {
        try (Store.Snapshot now = store.snapshot()) {
            TableStatistics tableStatistics = TableStatistics.read(now, table.id());
            return tableStatistics.of(ItemKeys.TABLE_ITSELF).items() > LARGE
                    && clock.millis() - tableStatistics.millis() < LARGE_EVERY.toMillis();
        }
    }

    private static void add(Map<Integer, Count> places, TableSchema table, Entry row) {
        int number = (int) row.key().tuple().number(1);
        boolean item =
                table.settings().expiry().filter(e -> e.number() == number).isEmpty()
                        && row.value().length > 0;
        if (item) {
            int size = new StoredItem(row.value()).size();
            places.merge(number, new Count(1, size), (a, _) -> a.plus(size));
        }
    }

    private void put(TableSchema table, TableStatistics tableStatistics) {
        var _ =
                store.transact(tx -> {
                    boolean there = rows.find(tx, table).isPresent();
                    if (there) {
                        tableStatistics.put(tx, table.id());
                    }
                    return there;
                });
    }
}
