package dev.hedgerow.graph.write;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ChangeColumns;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.commit.ChangeChecker;
import dev.hedgerow.graph.commit.ChangeSink;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.Committer;
import dev.hedgerow.graph.commit.LockedBranch;
import dev.hedgerow.graph.commit.ReadCheck;
import dev.hedgerow.graph.commit.RowChange;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.commit.TargetType;
import dev.hedgerow.graph.commit.TransactionSink;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Commits the changes of a Cypher statement: in a transaction, or under the lock of a bulk load if
 * they do not fit into one. A written row that another commit has changed since the statement's
 * snapshot is a conflict, so the old values of the statement are the stored ones.
 */
public final class StatementWriter {
    private static final int VIOLATIONS_MAX = 1_000;

    /** In place of the index of a change: a row that was written without effect. */
    private static final int UNCHANGED = -1;

    /** The heap of the copies of a row's key that a transaction holds. */
    private static final int BUFFERED_BYTES = 256;

    private final GraphContext context;
    private final Statement.Write write;
    private final ChangeColumns changes;
    private final RowMapper rows;
    private final ReadCheck reads;
    private final Committer committer;
    private final CommitRequest request;

    public StatementWriter(GraphContext context, Statement.Write write, Executor submitter) {
        this.context = context;
        this.write = write;
        changes = ChangeColumns.of(write.changes());
        rows = context.rows(write.schemaVersion());
        reads = new ReadCheck(write.statement().reads(), rows);
        committer = new Committer(context, submitter);
        request =
                new CommitRequest(
                        write.branch(),
                        write.message(),
                        write.actor(),
                        write.idempotencyKey(),
                        write.idempotencyKey().isEmpty()
                                ? new byte[0]
                                : IdempotencyRecord.digestOfStatement(
                                        write.branch(), write.statement().text()),
                        TransactionOptions.TIMEOUT_MAX);
    }

    /** See {@code Graph.commit}. */
    public WriteOutcome commit() {
        try {
            try {
                return inTransaction();
            } catch (TransactionSink.TooLarge _) {
                return inBulk();
            }
        } catch (Committer.SchemaChanged _) {
            return new WriteOutcome.Conflict(
                    new Writer(context).head(write.branch()), List.of(), true);
        } catch (WriteRejected rejected) {
            return rejected.outcome();
        }
    }

    private WriteOutcome inTransaction() {
        if (TransactionSink.bytes(write.changes().size(), 0, 0)
                > context.loads().transactionBytes()) {
            throw new TransactionSink.TooLarge();
        }
        return committer.commit(request, this::attempt);
    }

    private CheckedChanges attempt(Transaction tx, BranchRecord branch) {
        Committer.requireSchema(branch, write.schemaVersion());
        BranchOverlay now = BranchOverlay.snapshot(context, branch, tx);
        reads.depend(tx, now.space());
        Optional<Set<Key>> changed = changedSince(branch, now, tx);
        int size = write.changes().size() + write.unchanged().size();
        // A large update reads little but its own rows, so writers of other types need not conflict
        // with it.
        boolean isByType =
                size > TargetBranch.POINT_READS_MAX
                        && changed.isPresent()
                        && branch.pendingVersion() == 0
                        && changes.onlyUpdates();
        var target =
                TargetBranch.in(
                        tx,
                        context,
                        branch,
                        isByType ? TargetBranch.POINT_READS_MAX : size,
                        new SourceLocations());
        try (ExternalSorter sorter = newSorter();
                var memory = new MemoryReservation()) {
            var encoded = new EncodedRows(target, memory);
            Set<Integer> types = sort(sorter, encoded::add);
            WriteRejected.throwIfAny(encoded.invalid);
            if (isByType) {
                types.forEach(type ->
                        tx.addReadConflict(
                                now.space().rows(rows.schema().find(type).orElseThrow())));
            }
            var premises =
                    new Premises(
                            target, now, reads, changed, isByType ? _ -> {} : target::dependOn);
            var sink = new TransactionSink(target.state(), context.loads().transactionBytes());
            return check(sorter, premises, sink, (_, index, _) -> encoded.list.get(index));
        }
    }

    /**
     * The rows for a transaction. They are encoded in the order of their columns, which is much
     * faster to read than that of random ids.
     */
    private final class EncodedRows {
        private final TargetBranch target;
        private final LongConsumer memory;
        private final List<@Nullable RowChange> list = new ArrayList<>();
        private final Violations invalid = new LoadViolations(VIOLATIONS_MAX);
        private long bytes;

        EncodedRows(TargetBranch target, LongConsumer memory) {
            this.target = target;
            this.memory = memory;
        }

        void add(byte[] key, int index) {
            RowChange row = row(target, key, index, invalid);
            list.add(row);
            if (row == null || !row.exists()) {
                return;
            }
            bytes += row.row().length;
            if (bytes > context.loads().transactionBytes()) {
                throw new TransactionSink.TooLarge();
            }
            // The statement has not counted the values that an update keeps, nor the keys of a
            // batch.
            memory.accept(
                    row.kind() == Change.Kind.UPDATED ? BUFFERED_BYTES + row.row().length : 0);
        }
    }

    /** Gives the change with a sort key and an index; null once a value was invalid. */
    private interface Rows {
        @Nullable RowChange get(byte[] key, int index, Violations invalid);
    }

    private @Nullable RowChange row(
            TargetBranch target, byte[] key, int index, Violations invalid) {
        TargetType type = target.typeOf(key);
        States states = changes.states(index);
        checkValues(type, key, states, invalid);
        return invalid.isEmpty()
                ? RowChange.ofValues(type, key, null, states.before(), states.after())
                : null;
    }

    private WriteOutcome inBulk() {
        try (ExternalSorter sorter = newSorter()) {
            var _ = sort(sorter, (_, _) -> {});
            try (var locked = new LockedBranch(context, write.branch(), write.schemaVersion())) {
                BranchSnapshot head = locked.snapshot();
                var target =
                        TargetBranch.scanned(
                                head.layers(), context.rows(head.branch()), new SourceLocations());
                var premises =
                        new Premises(
                                target,
                                head.layers(),
                                reads,
                                changedSince(head.branch(), head.layers(), head.now()),
                                _ -> {});
                CheckedChanges checked =
                        check(
                                sorter,
                                premises,
                                locked.newSink(),
                                (key, index, invalid) -> row(target, key, index, invalid));
                locked.finish();
                return committer.commit(
                        request,
                        (_, branch) -> {
                            locked.requireSame(branch);
                            return checked;
                        });
            }
        }
    }

    /** See {@link ReadCheck#validate}. An erasure removes rows and their traces in the log. */
    private Optional<Set<Key>> changedSince(BranchRecord branch, BranchOverlay now, Reader store) {
        return reads.validate(branch, now)
                .filter(_ -> write.epoch() == ErasedRows.epoch(store, context.id()));
    }

    private ExternalSorter newSorter() {
        return new ExternalSorter(context.loads().folder(), context.loads().partBytes());
    }

    /**
     * Sorts the keys with the indexes of their changes, and returns the numbers of their types.
     *
     * @param changed gets the sort key and the index of each change, in the order of the statement
     */
    private Set<Integer> sort(ExternalSorter sorter, ObjIntConsumer<byte[]> changed) {
        var types = new HashSet<Integer>();
        ObjIntConsumer<EntityKey> add =
                (entity, index) -> {
                    Ref ref = rows.ref(entity);
                    byte[] key = SortKeys.of(ref);
                    types.add(ref.type());
                    sorter.add(key, ByteBuffer.allocate(Integer.BYTES).putInt(index).array());
                    if (index != UNCHANGED) {
                        changed.accept(key, index);
                    }
                };
        for (int index = 0; index < write.changes().size(); index++) {
            add.accept(changes.key(index), index);
        }
        write.unchanged().forEach(key -> add.accept(key, UNCHANGED));
        return types;
    }

    private void checkValues(TargetType type, byte[] key, States states, Violations violations) {
        Map<Integer, Object> before = states.before();
        Map<Integer, Object> after = states.after();
        RowCheck check = type.rows().check();
        if (after == null || check.accepts(before, after)) {
            return;
        }
        var changed = new LinkedHashMap<Integer, @Nullable Object>();
        for (Property property : check.type().properties()) {
            int number = property.number();
            // A new row without a property would get its default.
            if (before == null
                    ? after.containsKey(number) || property.defaultValue().isPresent()
                    : !ColumnView.agree(before, after, number)) {
                changed.put(number, after.get(number));
            }
        }
        RowCheck.Mode mode = before == null ? RowCheck.Mode.WHOLE : RowCheck.Mode.PARTIAL;
        if (check.checkTyped(changed, rows.key(type.ref(key)).toString(), mode)
                instanceof RowCheck.Refused(List<Violation> all)) {
            all.forEach(violations::add);
        }
    }

    /**
     * @throws WriteRejected after a conflict or a violation
     */
    private CheckedChanges check(
            ExternalSorter sorter, Premises premises, ChangeSink sink, Rows source) {
        TargetBranch target = premises.target();
        var violations = new LoadViolations(VIOLATIONS_MAX);
        var invalid = new LoadViolations(VIOLATIONS_MAX);
        CheckOptions options =
                CheckOptions.direct()
                        .withSeenNodes(premises::isUnchanged)
                        .withProgress(_ -> ResourceAccount.current().checkpoint());
        try (var checker = new ChangeChecker(context, target, sink, violations, options)) {
            for (Iterator<KeyedBytes> sorted = sorter.sorted(); sorted.hasNext(); ) {
                KeyedBytes next = sorted.next();
                byte[] key = next.key();
                int index = ByteBuffer.wrap(next.value()).getInt();
                RowChange row = index == UNCHANGED ? null : source.get(key, index, invalid);
                // After an invalid value, the other rows are only searched for more of them.
                if (!invalid.isEmpty()) {
                    continue;
                }
                premises.require(
                        target.typeOf(key), key, row == null ? Change.Kind.UPDATED : row.kind());
                if (row != null) {
                    checker.add(row);
                }
            }
            WriteRejected.throwIfAny(invalid);
            CheckedChanges checked = checker.finish();
            WriteRejected.throwIfAny(violations);
            return checked;
        }
    }
}
