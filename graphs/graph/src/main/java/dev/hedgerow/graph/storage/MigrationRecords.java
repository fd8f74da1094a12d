package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The migrations that a branch has had, as rows of a hidden type (decision 0162).
 *
 * <p>Statements and schema changes commit on several paths, small and bulk, which all end in {@link
 * CommitCodec}. So the running migration is a scoped value, and the codec adds its row to the
 * commit.
 */
public record MigrationRecords(GraphContext context, String branch) {

    private static final TypeRowCodec CODEC = new TypeRowCodec(Schema.MIGRATION);

    // The properties of Schema.MIGRATION beside its key.
    private static final int FILE = 2;
    private static final int CHECKSUM = 3;
    private static final int EXECUTION = 4;

    /** The migrations at the head of the branch, ordered by number. */
    public List<Migration> list() {
        try (var head = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            return list(head.layers());
        }
    }

    private static List<Migration> list(BranchOverlay state) {
        var all = new ArrayList<Migration>();
        for (Reader.Entry row : state.scan(space -> space.rows(Schema.MIGRATION))) {
            all.add(decode(GraphKeys.node(row.key()), CODEC.decode(row.value())));
        }
        return all;
    }

    public static Migration decode(Ref.NodeRef ref, Map<Integer, Object> values) {
        return new Migration(
                ref.key().number(0),
                String.valueOf(values.get(FILE)),
                String.valueOf(values.get(CHECKSUM)));
    }

    /** See {@code Graph.migrate}. */
    public void run(List<Migration> earlier, Migration next, String actor, Runnable work) {

        var _ =
                ScopedValue.where(
                                CommitCodec.MIGRATION,
                                (tx, space, counts) -> put(tx, space, counts, earlier, next))
                        .call(() -> {
                            work.run();
                            return context.store().transact(tx -> commitIfMissing(tx, next, actor));
                        });
    }

    private boolean commitIfMissing(Transaction tx, Migration next, String actor) {
        BranchRecord now = BranchRecord.read(tx, context.id(), branch);
        BranchOverlay state = BranchOverlay.of(context, now, tx);
        boolean isMissing = !list(state).contains(next);
        if (isMissing) {
            var head =
                    new CommitCodec.Head(
                            actor, "apply " + next.file(), Optional.empty(), now.schemaVersion());
            CommitCodec.write(tx, state.space(), head, Counts.NONE, List.of());
        }
        return isMissing;
    }

    private ChangedKey put(
            Transaction tx,
            BranchKeys space,
            Counts counts,
            List<Migration> earlier,
            Migration next) {
        BranchRecord now = BranchRecord.read(tx, context.id(), branch);
        assert space.isOf(context.id()) && space.branch() == now.number()
                : "a migration commits only to its branch";

        // This read also fences a worker that has lost its lease.
        if (!list(BranchOverlay.of(context, now, tx)).equals(earlier)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Another commit has changed the applied migrations of '%s' concurrently: apply the directory again"
                            .formatted(branch));
        }
        var values =
                new HashMap<Integer, Object>(Map.of(FILE, next.file(), CHECKSUM, next.checksum()));
        if (counts.total() > 0) {
            // Two branches that have both executed it must conflict, or their merge has its rows
            // twice.
            values.put(EXECUTION, new Ids(context.environment()).body());
        }
        var ref = new Ref.NodeRef(Schema.MIGRATION.number(), Tuple.of(next.number()));
        tx.put(space.row(ref), CODEC.encode(values));
        tx.add(space.count(ref.type()), 1);
        return new ChangedKey(Change.Kind.INSERTED, ref);
    }
}
