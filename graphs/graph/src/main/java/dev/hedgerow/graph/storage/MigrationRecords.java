package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Migration;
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

/**
 * The migrations that a branch has had, as rows of a hidden type (decision 0162). {@link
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
        return ref;
    }
}
