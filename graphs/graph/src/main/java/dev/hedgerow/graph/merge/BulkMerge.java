package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.load.BulkLoadSink;
import dev.hedgerow.graph.load.ListedChanges;
import dev.hedgerow.graph.load.LoadedTypes;
import dev.hedgerow.graph.merge.MergeWriter.Decided;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Merges branches of any size as one commit. It sorts the changes on disk, decides each row ({@link
 * MergeDecisions}, {@link DeletedNodeConflicts}), checks the result, writes it in a bulk load
 * ({@link MergeWriter}) and publishes it with one small transaction. So a crash leaves either all
 * changes or none. Meanwhile, writers of the target branch are refused and readers continue.
 */
final class BulkMerge {
    /** The maximum number of attempts. A merge starts again if its branches change. */
    private static final int ATTEMPTS = 3;

    private static final int BUFFER_SHARE = 8;

    private final GraphContext graphContext;

    BulkMerge(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /**
     * The schema changed, or another merge between the two branches was committed. The decisions of
     * this merge can be wrong.
     */
    private static final class ConcurrentChange extends RuntimeException {
        private static final long serialVersionUID = 1;

        ConcurrentChange() {
            super("overtaken", null, false, false);
        }
    }

    MergePreview preview(
            MergeRequest request, MergePreview.Page listing, Supplier<MergeInputs> inputs) {
        try (var sides = inputs.get();
                var changes = new PreviewedChanges(graphContext, sides.states(), listing)) {
            var listed = new ListedChanges(sides.rows(), sides.ours(), changes);
            Result result = run(sides, new Wanted(request, listing), listed, _ -> {});
            return changes.preview(
                    sides.merged(), result.conflicts(), result.rejected().violations());
        }
    }

    /**
     * @param inputs opens the inputs of an attempt, after other writers of the branch are refused
     */
    MergeOutcome merge(
            MergeRequest request,
            byte[] digest,
            MergeRequest.Progress progress,
            Supplier<MergeInputs> inputs) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                return attempt(request, digest, progress, inputs);
            } catch (ConcurrentChange _) {
                progress.at(0);
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' or '%s' was changed meanwhile; nothing was written, repeat the request"
                        .formatted(request.from(), request.into()));
    }

    private MergeOutcome attempt(
            MergeRequest request,
            byte[] digest,
            MergeRequest.Progress progress,
            Supplier<MergeInputs> inputs) {
        BranchRecord into;
        try (var now = graphContext.store().snapshot()) {
            into = BranchRecord.read(now, graphContext.id(), request.into());
        }
        var space = new BranchKeys(graphContext.id(), into.number());
        try (BulkLoad load = graphContext.store().bulkLoad(space.loaded());
                var sides = inputs.get()) {
            if (sides.into().number() != into.number()) {
                throw new ConcurrentChange();
            }
            MergeCommit.checkHeads(sides.ours(), sides.theirs(), request);
            var wanted = new Wanted(request, MergePreview.Page.FIRST);
            Result result = run(sides, wanted, BulkLoadSink.of(load, sides.ours()), progress);
            if (result.isEmpty() && !sides.needsCommit(result.changed())) {
                return new MergeOutcome.UpToDate(sides.ours().head());
            }
            if (result.conflicts().total() > 0) {
                return result.conflicts();
            }
            if (result.rejected().total() > 0) {
                return result.rejected();
            }
            load.finish();
            return MergeCommit.run(
                    graphContext,
                    request,
                    digest,
                    tx ->
                            new MergeCommit.Result(
                                    publish(tx, sides, request, load, result), Optional.empty()));
        } catch (MergeCommit.MergeAborted mergeAborted) {
            return mergeAborted.outcome();
        }
    }

    /** A request, and what to list of its conflicts. */
    private record Wanted(MergeRequest request, MergePreview.Page listing) {}

    /** The result of a merge. */
    private record Result(
            long changed,
            MergeOutcome.Conflicts conflicts,
            MergeOutcome.Rejected rejected,
            Counts counts,
            Map<Key, Long> deltas) {
        /** Whether no row changes, and nothing prevents the merge. */
        boolean isEmpty() {
            return counts.total() == 0 && conflicts.total() == 0 && rejected.total() == 0;
        }
    }

    private Result run(
            MergeInputs sides, Wanted wanted, BulkLoadSink target, MergeRequest.Progress progress) {
        // the sorters spill, so this limits the number of a token's large merges
        long buffers = Math.min(graphContext.loads().partBytes(), HeapBudget.buffer(BUFFER_SHARE));
        ResourceAccount.current().reserve(buffers);
        try {
            return decide(sides, wanted, target, progress);
        } finally {
            ResourceAccount.current().release(buffers);
        }
    }

    private Result decide(
            MergeInputs sides, Wanted wanted, BulkLoadSink target, MergeRequest.Progress progress) {
        var limits = graphContext.loads();
        var settled = new Violations(WriteOutcome.VIOLATIONS_MAX);
        var checked = new Violations(WriteOutcome.VIOLATIONS_MAX);
        var threeWayMerge =
                new ThreeWayMerge(sides.states(), wanted.request(), settled, wanted.listing());
        var types = LoadedTypes.of(sides.ours(), sides.rows());
        try (var decisions = new MergeDecisions(sides, threeWayMerge, limits, progress::at);
                var deletedNodeConflicts =
                        new DeletedNodeConflicts(sides, threeWayMerge, decisions, limits)) {
            var keptEdges = new KeptEdges(sides.states(), threeWayMerge);
            sides.states().findDroppedWrites(threeWayMerge.conflicts(), limits);
            long changed = decisions.decide(types, keptEdges, settled);
            deletedNodeConflicts.settle(types);
            decisions.keepEdges(types, keptEdges, deletedNodeConflicts::restored);
            var decided = new Decided(sides, threeWayMerge, decisions, deletedNodeConflicts);
            try (var writer =
                    new MergeWriter(
                            decided,
                            target,
                            limits,
                            checked.diverting(
                                    threeWayMerge.conflicts().duplicates(sides.states()::versions)),
                            progress::at)) {
                writer.write(types);
            }
            var conflicts =
                    new MergeOutcome.Conflicts(
                            sides.complete(keptEdges.explained(threeWayMerge.conflicts().listed())),
                            threeWayMerge.conflicts().total());
            return new Result(
                    changed,
                    conflicts,
                    rejected(settled, conflicts.total() > 0 ? new Violations(0) : checked),
                    types.counts(),
                    types.deltas(sides.ours().space()));
        }
    }

    /** The problems of resolutions, then those of rows. */
    private static MergeOutcome.Rejected rejected(Violations settled, Violations checked) {
        var first = new ArrayList<Violation>(settled.first());
        checked.first().stream()
                .limit(WriteOutcome.VIOLATIONS_MAX - first.size())
                .forEach(first::add);
        return new MergeOutcome.Rejected(first, settled.total() + checked.total());
    }

    /** Publishes the merge as a commit. */
    private Counts publish(
            Transaction tx, MergeInputs sides, MergeRequest request, BulkLoad load, Result result) {
        BranchRecord into = MergeInputs.same(tx, graphContext, sides.into());
        if (into.schemaVersion() != sides.into().schemaVersion() || !sides.isCurrent(tx, into)) {
            throw new ConcurrentChange();
        }
        MergeCommit.checkHeads(BranchOverlay.of(graphContext, into, tx), sides.theirs(), request);
        BranchKeys space = sides.ours().space();
        var head = sides.record(tx, into, request);
        // a new unique rule has entries although no row changes
        if (load.rows() == 0) {
            CommitCodec.write(tx, space, head, Counts.NONE, List.of());
        } else {
            tx.publish(load);
            result.deltas().forEach(tx::add);
            CommitCodec.writeLoaded(tx, space, head, result.counts(), load.begun());
        }
        return result.counts();
    }
}
