package dev.hedgerow.graph.migration;

import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.commit.RowViolations;
import dev.hedgerow.graph.commit.UniqueCheck;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.PendingChange;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Validates and converts the stored rows for a pending schema, in pages that store their progress.
 * Writers obey that schema already, so one pass is enough. A page depends only on the rows that it
 * writes, and so cannot be overtaken for ever: a row that a writer has changed needs no write.
 *
 * <p>The progress is {@code (task, last key or null, rows)}. The tasks are the types, then the
 * limits.
 */
final class RowBackfill {
    /** Writers wait for the commit of a page, so it is small. */
    private static final int PAGE = 500;

    private static final int PAGE_BYTES = 1 << 20;

    /** A page of slow conversions ends early, or it would outlast its transaction. */
    private static final Duration PAGE_TIME = Duration.ofSeconds(1);

    /** A page is repeated after these, until the deadline of the operation. */
    private static final Set<Failure> REPEATED =
            Set.of(Failure.TRANSACTION_CONFLICT, Failure.LOCKED, Failure.DEADLINE_EXCEEDED);

    private static final Duration WAIT = Duration.ofMillis(50);
    private static final TransactionOptions OPTIONS =
            TransactionOptions.DEFAULT.withAttempts(2).withTimeout(TransactionOptions.TIMEOUT_MAX);

    private final GraphContext context;
    private final String branch;
    private final int version;

    /** The last task for which a {@link SortedBackfill} was tried. */
    private int sortedTask = -1;

    RowBackfill(GraphContext context, String branch, int version) {
        this.context = context;
        this.branch = branch;
        this.version = version;
    }

    static void begin(Transaction tx, BranchKeys space) {
        tx.put(space.migration(), Tuple.of(0, null, 0));
    }

    /** Whether every stored row obeys the pending schema. */
    static boolean isDone(Reader reader, BranchKeys space, PendingChange change) {
        return reader.get(space.migration()).orElseThrow().tuple().number(0)
                == change.types().size() + change.limits().size();
    }

    private sealed interface Page {
        record Written(long size, long rows, long total) implements Page {}

        /** The next task has not begun, and can be done in one sorted pass. */
        record Sortable(int task, long rows, long total) implements Page {}

        record Paused() implements Page {}

        record Done() implements Page {}
    }

    /**
     * @throws HedgerowException SCHEMA_INVALID with the first rows that prevent the change
     */
    void run(SchemaMigrationResult.Progress progress) {
        int sizeMax = Math.min(PAGE, context.loads().backfillRows());
        int size = sizeMax;
        var last = new Page.Written(0, 0, 0);
        while (true) {
            progress.at(last.rows(), last.total());
            Page page;
            try {
                int rows = size;
                page =
                        ((Outcome.Committed<Page>)
                                        context.store().transact(OPTIONS, tx -> next(tx, rows)))
                                .value();
                if (page instanceof Page.Sortable sortable) {
                    page = runSortedBackfill(sortable, progress);
                }
                size = Math.min(sizeMax, 2 * size);
                context.schemas()
                        .backfilled()
                        .add(page instanceof Page.Written written ? written.size() : 0);
            } catch (HedgerowException e) {
                if (!REPEATED.contains(e.failure())) {
                    throw e;
                }
                // If the caller's own deadline has passed, this or the next progress report fails.
                ResourceAccount.current().checkpoint();
                size = Math.max(1, size / 4);
                page = e.failure() == Failure.LOCKED ? new Page.Paused() : last;
            }
            switch (page) {
                case Page.Written written -> last = written;
                case Page.Sortable _, Page.Paused _ -> context.environment().clock().sleep(WAIT);
                case Page.Done _ -> {
                    return;
                }
            }
        }
    }

    /** Does the whole task in one pass. After a concurrent write, it records no progress. */
    private Page.Written runSortedBackfill(
            Page.Sortable next, SchemaMigrationResult.Progress progress) {
        sortedTask = next.task();
        long rows = 0;
        try (var open = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            if (open.branch().pendingVersion() == version) {
                Key position = open.layers().space().migration();
                rows =
                        new SortedBackfill(
                                        context,
                                        open,
                                        context.rows(open.branch())
                                                .pending()
                                                .types()
                                                .get(next.task()),
                                        tx -> isPaused(tx, open.layers().space()),
                                        (checked, _) ->
                                                progress.at(next.rows() + checked, next.total()))
                                .run((tx, all) -> {
                                    // A worker that has lost its lease must not move the progress
                                    // back.
                                    if (tx.get(position).orElseThrow().tuple().number(0)
                                            == next.task()) {
                                        tx.put(
                                                position,
                                                Tuple.of(next.task() + 1, null, next.rows() + all));
                                    }
                                });
            }
        } catch (SortedBackfill.Outdated _) {
            // The task starts again, page by page.
        }
        return new Page.Written(rows, next.rows() + rows, next.total());
    }

    private Page next(Transaction tx, int size) {
        BranchRecord record = BranchRecord.read(tx, context.id(), branch);
        if (record.pendingVersion() != version) {
            return new Page.Done();
        }
        RowMapper rows = context.rows(record);
        BranchOverlay stored = BranchOverlay.snapshot(context, record, tx);
        BranchKeys space = stored.space();
        if (isDone(tx, space, rows.pending())) {
            return new Page.Done();
        }
        if (isPaused(tx, space)) {
            return new Page.Paused();
        }

        List<EntityType> tasks = tasks(rows.pending());
        Tuple at = tx.get(space.migration()).orElseThrow().tuple();
        int task = (int) at.number(0);
        long total = tasks.stream().mapToLong(stored::count).sum();
        List<TypeChange> types = rows.pending().types();
        if (at.isNull(1)
                && task > sortedTask
                && task < types.size()
                && SortedBackfill.appliesTo(types.get(task))) {
            return new Page.Sortable(task, at.number(2), total);
        }
        EntityType type = tasks.get(task);
        Optional<Ref> last =
                at.isNull(1) ? Optional.empty() : Optional.of(Ref.of(type, at.tuple(1)));
        List<Entry> page = page(stored, type, last, size);
        int count = check(tx, record, task, page);
        long done = at.number(2) + count;
        tx.put(
                space.migration(),
                page.isEmpty()
                        ? Tuple.of(task + 1, null, done)
                        : Tuple.of(
                                task,
                                GraphKeys.ref(type, page.get(count - 1).key()).tuple(),
                                done));
        return new Page.Written(count, done, Math.max(done, total));
    }

    /** Validates and converts rows from the start of a page, and returns how many. */
    private int check(Transaction tx, BranchRecord record, int task, List<Entry> page) {
        RowMapper rows = context.rows(record);
        BranchOverlay stored = BranchOverlay.snapshot(context, record, tx);
        List<TypeChange> types = rows.pending().types();
        EntityType type = tasks(rows.pending()).get(task);
        var violations = new Violations(WriteOutcome.VIOLATIONS_MAX);

        Clock clock = context.environment().clock();
        Deadline end = clock.deadline(PAGE_TIME);
        int count = 0;
        try (var claims = new UniqueCheck(context.loads().folder(), context.loads().partBytes())) {
            for (Entry entry : page) {
                if (violations.total() >= SchemaMigrationResult.Assessment.LISTED_MAX
                        || (count > 0 && end.passed(clock))) {
                    break;
                }
                count++;
                if (task < types.size()) {
                    backfill(tx, stored.space(), rows, types.get(task), entry, claims, violations);
                } else {
                    rows.pending()
                            .limits()
                            .get(task - types.size())
                            .check(stored, rows.of(type), entry)
                            .ifPresent(violations::add);
                }
            }
            claims.decide(
                    new NewEntries(tx, BranchOverlay.of(context, record, tx), type),
                    duplicate ->
                            violations.add(
                                    RowViolations.storedDuplicate(
                                            rows, types.get(task), duplicate)));
        }
        if (!violations.isEmpty()) {
            throw ObstacleSearch.prevented(violations.first());
        }
        return count;
    }

    /** Whether a writer has asked for a pause, after conflicts with a backfill. */
    private boolean isPaused(Transaction tx, BranchKeys space) {
        return tx.get(space.migrationPause())
                .filter(until -> Transaction.counter(until) > context.store().time().toEpochMilli())
                .isPresent();
    }

    private static List<EntityType> tasks(PendingChange change) {
        return Stream.<EntityType>concat(
                        change.types().stream().map(TypeChange::type),
                        change.limits().stream().map(DegreeLimit::end))
                .toList();
    }

    private List<Entry> page(BranchOverlay stored, EntityType type, Optional<Ref> last, int size) {
        var page = new ArrayList<Entry>(size);
        long bytes = 0;
        long bytesMax = Math.min(PAGE_BYTES, context.loads().partBytes());
        Iterator<Entry> entries =
                stored.scan(
                                space ->
                                        last.map(ref -> space.rows(type).after(space.row(ref)))
                                                .orElse(space.rows(type)),
                                size + 1)
                        .iterator();
        while (page.size() < size && bytes < bytesMax && entries.hasNext()) {
            page.add(entries.next());
            bytes += page.getLast().value().length;
        }
        return page;
    }

    private static void backfill(
            Transaction tx,
            BranchKeys space,
            RowMapper rows,
            TypeChange change,
            Entry entry,
            UniqueCheck claims,
            Violations violations) {
        Ref ref = GraphKeys.ref(change.type(), entry.key());
        Supplier<String> place = () -> rows.key(ref).toString();
        TypeChange.Prepared row =
                change.prepare(
                                rows.values(ref, entry.value()),
                                place,
                                (_, violation) -> violations.add(violation))
                        .orElse(null);
        if (row == null) {
            return;
        }
        Key key = space.row(ref);
        if (!row.isIn(entry.value())) {
            tx.addReadConflict(key);
            tx.put(key, TypeRowCodec.rewritten(row.stored(), entry));
        }
        row.uniques(ref).forEach(values -> claims.add(ref, values, true));
    }

    /**
     * The entries of new unique rules. Each is written only if its row stays as the page has read
     * it.
     */
    private record NewEntries(Transaction tx, BranchOverlay live, EntityType type)
            implements UniqueCheck.Index {
        @Override
        public Optional<byte[]> holder(byte[] key) {
            return live.get(space -> space.uniquePrefix().with(key, 0, key.length))
                    .map(Entry::value);
        }

        @Override
        public void put(byte[] key, byte[] entity) {
            tx.addReadConflict(live.space().rowPrefix(type).with(entity, 0, entity.length));
            tx.put(live.space().uniquePrefix().with(key, 0, key.length), entity);
        }

        @Override
        public void remove(byte[] key) {
            throw new IllegalStateException(
                    "Internal error: a backfill releases a value; report this as a bug");
        }
    }
}
