package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The inputs of a large merge of a branch or of one commit. */
final class BranchMergeInputs extends MergeInputs {
    private final MergeSource source;

    BranchMergeInputs(GraphContext graphContext, MergeRequest request) {
        this(graphContext, request, Optional.empty());
    }

    BranchMergeInputs(
            GraphContext graphContext, MergeRequest request, Optional<CommitTimestamp> at) {
        super(graphContext, request.into(), at);
        try {
            source =
                    MergeSource.of(
                            graphContext,
                            request,
                            new MergeSource.Target(into(), ours(), now(), now(), this::past));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    MergeSource source() {
        return source;
    }

    @Override
    BranchOverlay theirs() {
        return source.theirs();
    }

    @Override
    CommitTimestamp merged() {
        return source.commit();
    }

    @Override
    MergeBase.State base() {
        return source.base();
    }

    @Override
    Optional<Predicate<Ref>> inherited() {
        return source.inherited();
    }

    @Override
    void eachChanged(Consumer<Ref> row) {
        var _ =
                source.eachChanged(ref -> {
                    row.accept(ref);
                    return true;
                });
    }

    @Override
    List<MergeConflict> complete(List<ConflictRow> conflicts) {
        return source.conflictSources(new ValueOrigins.State(into(), now().stamp())).of(conflicts);
    }

    @Override
    RowMapper rows() {
        return source.schema().rows();
    }

    @Override
    boolean needsCommit(long changed) {
        return source.needsCommit(changed);
    }

    @Override
    boolean isCurrent(Transaction tx, BranchRecord branch) {
        return source.isCurrent(tx, branch);
    }

    @Override
    CommitCodec.Head record(Transaction tx, BranchRecord branch, MergeRequest request) {
        return source.record(tx, branch, true);
    }
}
