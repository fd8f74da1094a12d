package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.commit.BulkSink;
import dev.hedgerow.graph.commit.ChangeSink;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.ListedChanges;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.load.rows.LoadedRows;
import dev.hedgerow.graph.merge.MergeAttempt.Task;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Transaction;
import java.util.Optional;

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

    MergePreview preview(Task task, PreviewPages pages, Optional<CommitTimestamp> into) {
        try (var snapshots = new MergeTarget.Snapshots(graphContext)) {
            MergeTarget target = snapshots.target(task.request().into()).at(graphContext, into);
            var attempt = new MergeAttempt(graphContext, task, target, pages.listing());
            return pages.page(attempt, () -> preview(attempt, pages.listing()));
        }
    }

    private MergePreview preview(MergeAttempt attempt, MergePreview.Page listing) {
        try (var changes = attempt.previewed(listing)) {
            var _ = compute(attempt, new ListedChanges(attempt.sides.rows(), changes), _ -> {});
            return attempt.preview(changes);
        }
    }

    MergeOutcome merge(Task task, byte[] digest, MergeRequest.Progress progress) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                return attempt(task, digest, progress);
            } catch (ConcurrentChange _) {
                progress.at(0);
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' or '%s' was changed concurrently; nothing was written, repeat the request"
                        .formatted(task.request().from(), task.request().into()));
    }

    private MergeOutcome attempt(Task task, byte[] digest, MergeRequest.Progress progress) {
        MergeRequest request = task.request();
        BranchRecord into;
        try (var now = graphContext.store().snapshot()) {
            into = BranchRecord.read(now, graphContext.id(), request.into());
        }
        var space = new BranchKeys(graphContext.id(), into.number());
        try (BulkLoad load = graphContext.store().bulkLoad(space.loaded());
                var snapshots = new MergeTarget.Snapshots(graphContext)) {
            MergeTarget target = snapshots.target(request.into());
            assert !load.begun().isAfter(target.now().stamp())
                    : "the target branch was read before it was locked";
            if (target.into().number() != into.number()) {
                throw new ConcurrentChange();
            }
            var attempt = new MergeAttempt(graphContext, task, target, MergePreview.Page.FIRST);
            MergeCommit.checkHeads(target.ours(), attempt.source.theirs(), request);
            CheckedChanges result = compute(attempt, new BulkSink(load, target.ours()), progress);
            attempt.requireCommit(result.counts().total() > 0);
            load.finish();
            return MergeCommit.run(
                    graphContext, request, digest, tx -> publish(tx, attempt, request, result));
        } catch (MergeCommit.MergeAborted mergeAborted) {
            return mergeAborted.outcome();
        }
    }

    private CheckedChanges compute(
            MergeAttempt attempt, ChangeSink sink, MergeRequest.Progress progress) {
        LoadRequest.Limits limits = graphContext.loads();
        MergeSchemas schemas = attempt.sides.schemas();
        CheckOptions options =
                CheckOptions.derived(
                                new CheckOptions.NewRules(
                                        schemas.limits(), schemas::rebuilt, schemas::isRewritten))
                        .withProgress(progress::at);
        // the sorters spill, so this limits the number of a token's large merges
        long buffers = Math.min(limits.partBytes(), HeapBudget.buffer(BUFFER_SHARE));
        ResourceAccount.current().reserve(buffers);
        try (var rows = new SortedResult(attempt.sides, limits, progress::at)) {
            attempt.resolve(
                    key -> attempt.source.forEachChanged(key.andThen(_ -> rows.step())), rows);
            return LoadedRows.check(
                    graphContext,
                    TargetBranch.scanned(
                            attempt.target.ours(), schemas.rows(), new SourceLocations()),
                    rows.sorted(),
                    sink,
                    attempt.ofResult(),
                    options);
        } finally {
            ResourceAccount.current().release(buffers);
        }
    }

    /** Publishes the merge as a commit. */
    private MergeCommit.Result publish(
            Transaction tx, MergeAttempt attempt, MergeRequest request, CheckedChanges result) {
        MergeSource source = attempt.source;
        BranchRecord into = MergeCommit.same(tx, graphContext, attempt.target.into());
        if (!source.isCurrent(tx) || !source.schema().isCurrent(tx, graphContext, into)) {
            throw new ConcurrentChange();
        }
        MergeCommit.checkHeads(BranchOverlay.of(graphContext, into, tx), source.theirs(), request);
        result.publish(tx, source.record(tx, into, true));
        return new MergeCommit.Result(result.counts(), Optional.empty());
    }
}
