package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The inputs of a large revert. The branch itself is the base, so every row gets its earlier
 * version, and there are no conflicts.
 */
final class ReversionInputs extends MergeInputs {
    private final EarlierState earlier;
    private final MergeBase.State base;
    private final SchemaMerge.Result schema;

    /**
     * @param earlier stays open until the inputs are closed
     */
    ReversionInputs(GraphContext graphContext, String branch, EarlierState earlier) {
        super(graphContext, branch);
        this.earlier = earlier;
        base = MergeBase.State.of(ours());
        try {
            earlier.checkIsIn(ours(), branch);
            schema =
                    SchemaMerge.reverted(
                            now(), graphContext, into(), earlier.schemaVersion(into()));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @Override
    BranchOverlay theirs() {
        return earlier.rows();
    }

    @Override
    MergeBase.State base() {
        return base;
    }

    @Override
    void eachChanged(Consumer<Ref> row) {
        var _ =
                earlier.eachChangedSince(
                        ours(),
                        ref -> {
                            row.accept(ref);
                            return true;
                        });
    }

    /** A revert has no conflicts. */
    @Override
    List<MergeConflict> complete(List<ConflictRow> conflicts) {
        return List.of();
    }

    @Override
    RowMapper rows() {
        return schema.rows();
    }

    @Override
    boolean needsCommit(long changed) {
        return schema.isNewTo(into());
    }

    @Override
    boolean isCurrent(Transaction tx, BranchRecord branch) {
        return !schema.fresh() || SchemaVersions.newest(tx, graphContext().id()) < schema.version();
    }

    @Override
    CommitCodec.Head record(Transaction tx, BranchRecord branch, MergeRequest request) {
        schema.write(tx, graphContext(), branch);
        return head(request, schema);
    }

    /** The log entry of the revert. */
    static CommitCodec.Head head(MergeRequest request, SchemaMerge.Result schema) {
        return new CommitCodec.Head(
                        request.actor(), request.message(), Optional.empty(), schema.version())
                .with(request.provenance());
    }
}
