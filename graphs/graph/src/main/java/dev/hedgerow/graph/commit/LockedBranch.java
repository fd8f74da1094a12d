package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.BulkLoad;

/**
 * A branch whose rows a bulk load has locked, with a snapshot that is not older than the lock. So
 * what is read from it stays true until the commit, however long the checks take. The lock does not
 * cover the row of the branch, which the publishing transaction {@linkplain #requireSame compares}.
 */
public final class LockedBranch implements AutoCloseable {
    private final BranchRecord branch;
    private final int schemaVersion;
    private final boolean isSource;
    private final BulkLoad load;
    private final BranchSnapshot snapshot;

    /**
     * @param schemaVersion the version to which the changes conform
     */
    public LockedBranch(GraphContext context, String name, int schemaVersion) {
        this.schemaVersion = schemaVersion;
        isSource = context.policy().isSource();
        try (var now = context.store().snapshot()) {
            branch = BranchRecord.read(now, context.id(), name);
        }
        load = context.store().bulkLoad(new BranchKeys(context.id(), branch.number()).loaded());
        try {
            snapshot = BranchSnapshot.open(context, new ViewAddress.Head(name));
        } catch (RuntimeException | Error e) {
            load.close();
            throw e;
        }
        assert !load.begun().isAfter(snapshot.now().stamp())
                : "the branch was read before it was locked";
    }

    /** The state on which the changes are checked. It fails like {@link #requireSame}. */
    public BranchSnapshot snapshot() {
        requireSame(snapshot.branch());
        return snapshot;
    }

    public ChangeSink newSink() {
        return new BulkSink(load, snapshot.layers());
    }

    /** Makes the rows durable, after they were found valid. */
    public void finish() {
        load.finish();
    }

    /**
     * @throws HedgerowException BRANCH_NOT_FOUND if the name now belongs to another branch;
     *     TRANSACTION_CONFLICT if the branch has got a source
     * @throws Committer.SchemaChanged if the branch has another schema
     */
    public void requireSame(BranchRecord now) {
        if (now.number() != branch.number()) {
            throw HedgerowException.of(
                    Failure.BRANCH_NOT_FOUND,
                    "The branch '%s' was deleted during the write; nothing was written"
                            .formatted(branch.name()));
        }
        if (now.hasSource() && !snapshot.branch().hasSource() && !isSource) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "The branch '%s' got a source during the write; nothing was written: try again"
                            .formatted(branch.name()));
        }
        Committer.requireSchema(now, schemaVersion);
    }

    @Override
    public void close() {
        try (load) {
            snapshot.close();
        }
    }
}
