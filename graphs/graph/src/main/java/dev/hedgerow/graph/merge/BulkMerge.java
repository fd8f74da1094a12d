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
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a merge or revert that exceeds a transaction, as one commit. The {@linkplain
 * dev.hedgerow.graph.merge package} describes the protocol.
 *
 * <p>An {@link #attempt} locks the rows of the target branch with a bulk load, and only then opens
 * its snapshot, so its decisions about rows stay valid however long they take. The lock does not
 * cover the branch's schema version or its record of merges. {@link #publish} validates these
 * optimistically, and the merge starts again if they have changed.
 *
 * <p>A preview computes the same result without a lock, into a sink that only lists the changes.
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
            MergeRequest request, MergePreview.Page listing, Supplier<MergeInputs> open) {
        try (var inputs = open.get();
                var changes = new PreviewedChanges(graphContext, inputs.states(), listing)) {
            var listed = new ListedChanges(inputs.rows(), inputs.ours(), changes);
            Result result =
                    computeWithReservedBuffers(
                            inputs,
                            new Task(request, listing, changes::addAbsorbed),
                            listed,
                            _ -> {});
            return changes.preview(
                    inputs.merged(), result.conflicts(), result.rejected().violations());
        }
    }

    /**
     * @param open opens the inputs of an attempt, after other writers of the branch are refused
     */
    MergeOutcome merge(
            MergeRequest request,
            byte[] digest,
            MergeRequest.Progress progress,
            Supplier<MergeInputs> open) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                return attempt(request, digest, progress, open);
            } catch (ConcurrentChange _) {
                progress.at(0);
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' or '%s' was changed concurrently; nothing was written, repeat the request"
                        .formatted(request.from(), request.into()));
    }

    private MergeOutcome attempt(
            MergeRequest request,
            byte[] digest,
            MergeRequest.Progress progress,
            Supplier<MergeInputs> open) {
        BranchRecord into;
        try (var now = graphContext.store().snapshot()) {
            into = BranchRecord.read(now, graphContext.id(), request.into());
        }
        var space = new BranchKeys(graphContext.id(), into.number());
        try (BulkLoad load = graphContext.store().bulkLoad(space.loaded());
                var inputs = open.get()) {
            assert !load.begun().isAfter(inputs.now().stamp())
                    : "the target branch was read before it was locked";
            if (inputs.into().number() != into.number()) {
                throw new ConcurrentChange();
            }
            MergeCommit.checkHeads(inputs.ours(), inputs.theirs(), request);
            var task = new Task(request, MergePreview.Page.FIRST, _ -> {});
            Result result =
                    computeWithReservedBuffers(
                            inputs, task, BulkLoadSink.of(load, inputs.ours()), progress);
            if (result.isEmpty() && !inputs.needsCommit(result.comparedRows())) {
                return new MergeOutcome.UpToDate(inputs.ours().head());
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
                                    publish(tx, inputs, request, load, result), Optional.empty()));
        } catch (MergeCommit.MergeAborted mergeAborted) {
            return mergeAborted.outcome();
        }
    }

    /** A request, and what to list of its conflicts and joins. */
    private record Task(
            MergeRequest request, MergePreview.Page listing, Consumer<RowVersions> absorbed) {}

    /**
     * The result of a merge before it is published.
     *
     * @param deltas the changes of the branch's row counters
     */
    private record Result(
            long comparedRows,
            MergeOutcome.Conflicts conflicts,
            MergeOutcome.Rejected rejected,
            Counts counts,
            Map<Key, Long> deltas) {
        /** Whether no row changes, and nothing prevents the merge. */
        boolean isEmpty() {
            return counts.total() == 0 && conflicts.total() == 0 && rejected.total() == 0;
        }
    }

    private Result computeWithReservedBuffers(
            MergeInputs inputs, Task task, BulkLoadSink target, MergeRequest.Progress progress) {
        // the sorters spill, so this limits the number of a token's large merges
        long buffers = Math.min(graphContext.loads().partBytes(), HeapBudget.buffer(BUFFER_SHARE));
        ResourceAccount.current().reserve(buffers);
        try {
            return compute(inputs, task, target, progress);
        } finally {
            ResourceAccount.current().release(buffers);
        }
    }

    private Result compute(
            MergeInputs inputs, Task task, BulkLoadSink target, MergeRequest.Progress progress) {
        var limits = graphContext.loads();
        var ofResolutions = new Violations(WriteOutcome.VIOLATIONS_MAX);
        var ofRows = new Violations(WriteOutcome.VIOLATIONS_MAX);
        var threeWayMerge =
                new ThreeWayMerge(inputs.states(), task.request(), ofResolutions, task.listing());
        threeWayMerge.onAbsorbed(task.absorbed());
        var types = LoadedTypes.of(inputs.ours(), inputs.rows());
        var keptEdges = new KeptEdges(inputs.states(), threeWayMerge);
        try (var decisions =
                        new MergeDecisions(inputs, threeWayMerge, keptEdges, limits, progress::at);
                var deletedNodeConflicts =
                        new DeletedNodeConflicts(inputs, threeWayMerge, decisions, limits)) {
            inputs.states().findDroppedWrites(threeWayMerge.conflicts(), limits);
            long comparedRows = decisions.decideRows(types, ofResolutions);
            deletedNodeConflicts.resolve(types);
            decisions.revise(types, deletedNodeConflicts::restoredNodes);
            var decided = new Decided(inputs, threeWayMerge, decisions, deletedNodeConflicts);
            try (var writer =
                    new MergeWriter(
                            decided,
                            target,
                            limits,
                            ofRows.diverting(
                                    threeWayMerge
                                            .conflicts()
                                            .duplicates(inputs.states()::versions)),
                            progress::at)) {
                writer.write(types);
            }
            var conflicts =
                    new MergeOutcome.Conflicts(
                            inputs.complete(
                                    keptEdges.explained(threeWayMerge.conflicts().listed())),
                            threeWayMerge.conflicts().total());
            // Rows with conflicts are not final, so their violations mean nothing.
            return new Result(
                    comparedRows,
                    conflicts,
                    rejected(ofResolutions, conflicts.total() > 0 ? new Violations(0) : ofRows),
                    types.counts(),
                    types.deltas(inputs.ours().space()));
        }
    }

    /** The problems of resolutions, then those of rows. */
    private static MergeOutcome.Rejected rejected(Violations ofResolutions, Violations ofRows) {
        var first = new ArrayList<Violation>(ofResolutions.first());
        ofRows.first().stream()
                .limit(WriteOutcome.VIOLATIONS_MAX - first.size())
                .forEach(first::add);
        return new MergeOutcome.Rejected(first, ofResolutions.total() + ofRows.total());
    }

    /** Publishes the merge as a commit. */
    private Counts publish(
            Transaction tx,
            MergeInputs inputs,
            MergeRequest request,
            BulkLoad load,
            Result result) {
        assert result.conflicts().total() == 0 && result.rejected().total() == 0
                : "a merge with conflicts or violations is published";
        assert load.rows() >= result.counts().total()
                : "the merge counts more changes than it has written";
        BranchRecord into = MergeInputs.same(tx, graphContext, inputs.into());
        if (into.schemaVersion() != inputs.into().schemaVersion() || !inputs.isCurrent(tx, into)) {
            throw new ConcurrentChange();
        }
        MergeCommit.checkHeads(BranchOverlay.of(graphContext, into, tx), inputs.theirs(), request);
        BranchKeys space = inputs.ours().space();
        var head = inputs.record(tx, into, request);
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
