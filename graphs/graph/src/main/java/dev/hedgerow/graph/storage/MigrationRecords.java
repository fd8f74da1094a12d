package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The migrations that a branch has had, as rows of a hidden type (docs/internals/graphs.md). {@link
 * CommitWriter} adds the row to the commit of the migration, whichever path that takes.
 */
public final class MigrationRecords {

    private static final TypeRowCodec CODEC = new TypeRowCodec(Schema.MIGRATION);

    // The properties of Schema.MIGRATION beside its key.
    private static final int FILE = 2;
    private static final int CHECKSUM = 3;
    private static final int EXECUTION = 4;

    private MigrationRecords() {}

    /** The migrations of a state, ordered by number. */
    public static List<Migration> list(BranchOverlay state) {
        var all = new ArrayList<Migration>();
        for (Reader.Entry row : state.scan(space -> space.rows(Schema.MIGRATION))) {
            all.add(decode(GraphKeys.node(row.key()), CODEC.decode(row.value())));
        }
        return all;
    }

    /** The migrations of a state, each with the commit that wrote its record. */
    public static Map<Migration, CommitTimestamp> commits(BranchOverlay state) {
        var all = new LinkedHashMap<Migration, CommitTimestamp>();
        for (Reader.Entry row : state.scan(space -> space.rows(Schema.MIGRATION))) {
            all.put(
                    decode(GraphKeys.node(row.key()), CODEC.decode(row.value())),
                    TypeRowCodec.version(row));
        }
        return all;
    }

    /** The same with all that is stored of them. */
    public static List<AppliedMigration> applied(BranchOverlay state) {
        var all = new ArrayList<AppliedMigration>();
        for (Reader.Entry row : state.scan(space -> space.rows(Schema.MIGRATION))) {
            Map<Integer, Object> values = CODEC.decode(row.value());
            Migration each = decode(GraphKeys.node(row.key()), values);
            all.add(
                    new AppliedMigration(
                            each.number(),
                            each.file(),
                            each.checksum(),
                            Optional.ofNullable((String) values.get(EXECUTION))));
        }
        return all;
    }

    public static Migration decode(Ref.NodeRef ref, Map<Integer, Object> values) {
        return new Migration(
                ref.key().number(0),
                String.valueOf(values.get(FILE)),
                String.valueOf(values.get(CHECKSUM)));
    }

    /** Writes the row of a migration whose commit has these counts. */
    static Ref put(
            Transaction tx,
            GraphContext context,
            BranchKeys space,
            CommitPolicy.Step migration,
            Counts counts) {
        Migration next = migration.next();
        BranchRecord now = BranchRecord.read(tx, context.id(), migration.branch());
        assert space.branch() == now.number() : "a migration commits only to its branch";

        // This read also fences a worker that has lost its lease.
        if (!list(BranchOverlay.of(context, now, tx)).equals(migration.earlier())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Another commit has changed the applied migrations of '%s' concurrently: apply the directory again"
                            .formatted(now.name()));
        }
        // Two branches that have both executed it must conflict, or their merge has its rows twice.
        Optional<String> execution =
                Optional.of(counts)
                        .filter(each -> each.total() > 0)
                        .map(_ -> new Ids(context.environment()).body());
        tx.add(space.count(Schema.MIGRATION.number()), 1);
        return put(tx, space, next, execution);
    }

    private static Ref put(
            Transaction tx, BranchKeys space, Migration migration, Optional<String> execution) {
        var values =
                new HashMap<Integer, Object>(
                        Map.of(FILE, migration.file(), CHECKSUM, migration.checksum()));
        execution.ifPresent(id -> values.put(EXECUTION, id));
        tx.put(space.row(ref(migration.number())), CODEC.encode(values));
        return ref(migration.number());
    }

    private static Ref ref(long number) {
        return new Ref.NodeRef(Schema.MIGRATION.number(), Tuple.of(number));
    }

    /** Gives a state exactly these records, and returns the changes for its commit. */
    public static List<ChangedKey> replace(
            Transaction tx, BranchOverlay state, List<AppliedMigration> records) {
        if (records.size() > AppliedMigration.MAX
                || records.stream().map(AppliedMigration::number).distinct().count()
                        < records.size()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A branch must have at most %,d migration records, each with its own number, got %,d"
                            .formatted(AppliedMigration.MAX, records.size()));
        }
        var stale = new TreeMap<Long, AppliedMigration>();
        applied(state).forEach(each -> stale.put(each.number(), each));
        tx.add(state.space().count(Schema.MIGRATION.number()), records.size() - stale.size());
        var changed = new ArrayList<ChangedKey>();
        for (AppliedMigration each : records) {
            AppliedMigration old = stale.remove(each.number());
            if (!each.equals(old)) {
                Ref ref = put(tx, state.space(), Migration.of(each), each.execution());
                changed.add(
                        new ChangedKey(
                                old == null ? Change.Kind.INSERTED : Change.Kind.UPDATED, ref));
            }
        }
        for (long number : stale.keySet()) {
            state.remove(tx, state.space().row(ref(number)));
            changed.add(new ChangedKey(Change.Kind.DELETED, ref(number)));
        }
        return changed;
    }
}
