package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.merge.ThreeWayMerge.ConflictRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The inputs of a large merge of two branches, with their merge base. */
final class BranchMergeInputs extends MergeInputs {
    private final BranchRecord from;
    private final MergeBase base;
    private final Map<Long, CommitTimestamp> merges;
    private final BranchOverlay theirs;
    private final SchemaMerge.Result schema;

    BranchMergeInputs(GraphContext graphContext, MergeRequest request) {
        this(graphContext, request, Optional.empty());
    }

    BranchMergeInputs(
            GraphContext graphContext, MergeRequest request, Optional<CommitTimestamp> at) {
        super(graphContext, request.into(), at);
        try {
            from = BranchRecord.read(now(), graphContext.id(), request.from());
            check(from, into());
            theirs = BranchOverlay.of(graphContext.id(), from, now(), this::past);
            base = MergeBase.find(now(), this::past, graphContext.id(), ours(), theirs);
            merges = VersionVector.merged(now(), ours().space());
            schema = SchemaMerge.of(now(), graphContext, from, into());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Fails if both branches are the same. */
    static void check(BranchRecord from, BranchRecord into) {
        if (from.number() == into.number()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The branch '%s' cannot be merged into itself".formatted(from.name()));
        }
    }

    @Override
    BranchOverlay theirs() {
        return theirs;
    }

    @Override
    MergeBase.State base() {
        return base.state();
    }

    @Override
    void eachChanged(Consumer<Ref> row) {
        var _ =
                base.eachChanged(ref -> {
                    row.accept(ref);
                    return true;
                });
    }

    @Override
    List<MergeConflict> complete(List<ConflictRow> conflicts) {
        var sources =
                new ConflictSources(
                        graphContext(),
                        base.states(),
                        new ValueOrigins.State(into(), now().stamp()),
                        new ValueOrigins.State(from, now().stamp()));
        return sources.of(conflicts);
    }

    @Override
    RowMapper rows() {
        return schema.rows();
    }

    /** The commit records that the branch contains the other branch's commits, and its schema. */
    @Override
    boolean needsCommit(long changed) {
        return changed > 0 || schema.isNewTo(into());
    }

    /** While no other merge into the branch was committed, the merge base stays the same. */
    @Override
    boolean isCurrent(Transaction tx, BranchRecord branch) {
        var _ = same(tx, from);
        return SchemaMerge.of(tx, graphContext(), from, branch).version() == schema.version()
                && VersionVector.merged(tx, ours().space()).equals(merges);
    }

    @Override
    CommitCodec.Head record(Transaction tx, BranchRecord branch, MergeRequest request) {
        base.recordMerge(tx, ours().space());
        schema.write(tx, graphContext(), branch);
        return MergeCommit.head(request, base, theirs.head(), schema);
    }
}
