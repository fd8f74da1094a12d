package dev.hedgerow.dynamodb.job;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.ItemWriter;
import dev.hedgerow.dynamodb.item.StreamRecords;
import dev.hedgerow.dynamodb.request.ShardIterator;
import dev.hedgerow.dynamodb.schema.StreamCatalog;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TimeToLive;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Background operation for time-based work: it deletes expired items and stream records, and
 * restarts table operations that have no runner. A table that cannot be processed is skipped until
 * the next run.
 */
public final class TableMaintenanceJob extends RecurringJob {
    private static final Duration EVERY = Duration.ofMinutes(1);
    public static final String KIND = "table-maintenance";

    /** The retention of stream records for readers. */
    public static final Duration CHANGES_KEPT = Duration.ofHours(24);

    /**
     * How long stream records are stored: a reader that begins at the oldest one has time to stay
     * ahead of the deletion.
     */
    public static final Duration CHANGES_STAY = CHANGES_KEPT.plus(ShardIterator.VALID);

    /** Items that expired longer ago are kept: their attribute probably has another meaning. */
    private static final long OLD_SECONDS = Duration.ofDays(5 * 365).toSeconds();

    private static final int PAGE = 100;
    private static final int ITEMS_AT_ONCE = 25;
    private static final int RECORDS_AT_ONCE = 100;

    /** The number of transactions for one table or stream before the next one is processed. */
    private static final int TURN = 200;

    private static final System.Logger LOG = System.getLogger(TableMaintenanceJob.class.getName());

    private final Store store;
    private final TableCatalog rows;
    private final TableLifecycleJob tableLifecycleJob;

    public TableMaintenanceJob(
            Store store, TableCatalog rows, TableLifecycleJob tableLifecycleJob) {
        super(KIND, EVERY);
        this.store = store;
        this.rows = rows;
        this.tableLifecycleJob = tableLifecycleJob;
    }

    @Override
    public void run(Request request, Steps steps) {
        boolean more = true;
        while (more) {
            more = false;
            Optional<String> after = Optional.empty();
            List<TableSchema> tables;
            do {
                tables = page(after);
                for (TableSchema table : tables) {
                    more |= process(table, steps);
                }
                after = tables.stream().reduce((_, last) -> last).map(TableSchema::name);
            } while (tables.size() == PAGE);
            more |= trimAll(steps);
        }
    }

    private List<TableSchema> page(Optional<String> after) {
        try (Store.Snapshot now = store.snapshot()) {
            return rows.list(now, after, PAGE);
        }
    }

    /** Processes one table. Returns whether it needs another turn. */
    private boolean process(TableSchema table, Steps steps) {
        steps.progress().check();
        try {
            if (table.isTransitioning()) {
                tableLifecycleJob.enqueueIfIdle(table);
            }
            return table.settings().expiry().isPresent() && expire(table, steps);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.TRANSACTION_CONFLICT) {
                throw e;
            }
            LOG.log(Level.INFO, "Maintenance of table " + table.name() + " will be retried", e);
            return false;
        }
    }

    /** Deletes expired items. Returns whether there are more. */
    private boolean expire(TableSchema table, Steps steps) {
        for (int i = 0; i < TURN; i++) {
            steps.progress().check();
            long now = store.expiryTime().getEpochSecond();
            int found = store.transact(tx -> expire(tx, table, now));
            if (found < ITEMS_AT_ONCE) {
                return false;
            }
        }
        return true;
    }

    private int expire(Transaction tx, TableSchema table, long now) {
        Optional<TableSchema> found = rows.find(tx, table);
        Optional<TimeToLive> expiry =
                found.flatMap(schema -> schema.settings().expiry())
                        .filter(each -> each.state() == TimeToLive.State.ENABLED);
        if (expiry.isEmpty() || found.get().state() == TableSchema.State.DELETING) {
            return 0;
        }
        KeyRange due =
                ItemKeys.expiring(table.id(), expiry.get().number(), now - OLD_SECONDS, now + 1);
        List<Entry> over = tx.snapshot().scan(due, ITEMS_AT_ONCE, Direction.ASCENDING);
        for (int i = 0; i < over.size(); i++) {
            boolean _ = ItemWriter.expire(tx, found.get(), expiry.get(), over.get(i).key(), i, now);
        }
        return over.size();
    }

    private boolean trimAll(Steps steps) {
        boolean more = false;
        KeyRange rest = StreamCatalog.all();
        List<Entry> streams;
        do {
            try (Store.Snapshot now = store.snapshot()) {
                streams = now.scan(rest, PAGE, Direction.ASCENDING);
            }
            for (Entry stream : streams) {
                more |= trim(StreamCatalog.decode(stream), steps);
                rest = rest.after(stream.key());
            }
        } while (streams.size() == PAGE);
        return more;
    }

    /** Deletes old stream records. Returns whether there are more. */
    private boolean trim(StreamCatalog.Row stream, Steps steps) {
        CommitTimestamp oldest = CommitTimestamp.at(store.expiryTime().minus(CHANGES_STAY));
        long id = stream.stream().id();
        KeyRange old =
                StreamRecords.all(id)
                        .before(StreamRecords.key(id, new StreamRecords.Position(oldest, 0)));
        for (int i = 0; i < TURN; i++) {
            steps.progress().check();
            int found = store.transact(tx -> take(tx, old));
            if (found < RECORDS_AT_ONCE) {
                deleteEndedStream(stream, oldest);
                return false;
            }
        }
        return true;
    }

    private static int take(Transaction tx, KeyRange range) {
        List<Entry> found = tx.snapshot().scan(range, RECORDS_AT_ONCE, Direction.ASCENDING);
        found.forEach(row -> tx.delete(row.key()));
        return found.size();
    }

    /** Deletes a stream that ended before the retention. It has no records left. */
    private void deleteEndedStream(StreamCatalog.Row stream, CommitTimestamp oldest) {
        if (stream.closed().filter(closed -> oldest.isAfter(closed)).isPresent()) {
            Key key = StreamCatalog.key(stream.table(), stream.label());
            var _ =
                    store.transact(tx -> {
                        tx.delete(key);
                        return true;
                    });
        }
    }
}
