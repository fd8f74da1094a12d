package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.commit.TransactionSink.TooLarge;
import dev.hedgerow.graph.merge.MergeAttempt.Task;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Previews and executes merges, cherry-picks and reverts. Each begins as a {@link StagedMerge} in
 * one transaction. If it is too large, it stops before it writes anything, and {@link BulkMerge}
 * continues.
 */
public final class Merger {
    private final GraphContext graphContext;
    private final BulkMerge large;

    public Merger(GraphContext graphContext) {
        this.graphContext = graphContext;
        this.large = new BulkMerge(graphContext);
    }

    /** See {@code Graph.mergeBase}. */
    public Optional<ViewAddress.AtTimestamp> base(String from, String into) {
        GraphId graph = graphContext.id();
        return graphContext
                .store()
                .transact(tx -> {
                    BranchRecord theirs = BranchRecord.readable(tx, graph, from);
                    BranchRecord ours = BranchRecord.read(tx, graph, into);
                    BranchOverlay source = BranchOverlay.snapshot(graphContext, theirs, tx);
                    List<ValueOrigins.State> states =
                            MergeBase.find(
                                            tx.snapshot(),
                                            BranchOverlay.past(graph, tx),
                                            graphContext,
                                            BranchOverlay.snapshot(graphContext, ours, tx),
                                            source)
                                    .states();
                    BranchRecord branch = states.getFirst().branch();
                    CommitTimestamp at = states.getFirst().at();
                    boolean isInherited = !at.isAfter(source.lineage().upTo(branch.number()));
                    return BranchRecord.find(tx, graph, branch.name())
                            .filter(named -> named.number() == branch.number())
                            .or(() -> Optional.of(theirs).filter(_ -> isInherited))
                            .filter(_ -> states.size() == 1)
                            .map(named -> new ViewAddress.AtTimestamp(named.name(), at));
                });
    }

    /**
     * @param into an earlier commit of the target branch
     */
    public MergePreview preview(
            MergeRequest request, MergePreview.Page listing, Optional<CommitTimestamp> into) {
        if (request.source() != MergeRequest.Source.EARLIER_STATE) {
            return preview(task(request), listing, into);
        }
        var revert =
                MergeRequest.RevertTo.of(
                        request.into(), ViewAddress.parse(request.from()), request.actor());
        try (var earlier = BranchSnapshot.open(graphContext, revert.at())) {
            return preview(task(revert, earlier.layers()), listing, into);
        }
    }

    /** See {@code Graph.changedBySource}. */
    public Set<EntityKey> changedBySource(MergeRequest request) {
        try (var snapshots = new MergeTarget.Snapshots(graphContext);
                var memory = new MemoryReservation()) {
            var attempt =
                    new MergeAttempt(
                            graphContext,
                            task(request),
                            snapshots.target(request.into()),
                            MergePreview.Page.FIRST);
            return StagedMerge.changedKeys(attempt.source, memory).stream()
                    .filter(attempt.sides::differsInTheirs)
                    .map(attempt.sides.rows()::key)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (TooLarge e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.LIMIT_EXCEEDED,
                    "The branch '%s' has changed too many rows to list them: use 'hedgerow revert --to', or delete it"
                            .formatted(request.from()));
        }
    }

    public MergeOutcome merge(MergeRequest request, MergeRequest.Progress progress) {
        byte[] digest =
                IdempotencyRecord.digestOf(
                        request.source().verb(),
                        request.from(),
                        request.into(),
                        request.resolutions(),
                        request.otherwise(),
                        request.message());
        return merge(task(request), digest, progress, Set.of(Failure.LIMIT_EXCEEDED));
    }

    /** The changes that the revert would make now. */
    public LoadRequest.Preview preview(MergeRequest.RevertTo request) {
        try (var earlier = BranchSnapshot.open(graphContext, request.at())) {
            MergePreview preview =
                    preview(
                            task(request, earlier.layers()),
                            MergePreview.Page.FIRST,
                            Optional.empty());
            List<Violation> violations = preview.violations();
            if (!violations.isEmpty()) {
                var _ = new WriteOutcome.Rejected(violations, violations.size()).orThrow();
            }
            return new LoadRequest.Preview(
                    preview.into(), preview.counts(), preview.changes(), preview.schemaSteps());
        }
    }

    /**
     * Reverts a branch to an earlier state. Every commit on the branch conflicts with that, so if
     * other writers keep overtaking it, {@link BulkMerge} continues and refuses them meanwhile.
     */
    public WriteOutcome revertTo(MergeRequest.RevertTo request, MergeRequest.Progress progress) {
        // "restore" is the name in stored digests
        byte[] digest =
                IdempotencyRecord.digestOf(
                        request.revertsChecks() ? "restore with checks" : "restore",
                        request.branch(),
                        request.at(),
                        request.message());
        try (var earlier = BranchSnapshot.open(graphContext, request.at())) {
            Set<Failure> needLock = Set.of(Failure.LIMIT_EXCEEDED, Failure.TRANSACTION_CONFLICT);
            return switch (merge(task(request, earlier.layers()), digest, progress, needLock)) {
                case MergeOutcome.Merged(var commit, var counts, boolean replayed, _) ->
                        new WriteOutcome.Committed(commit, counts, replayed);
                case MergeOutcome.UpToDate(var head) ->
                        new WriteOutcome.Committed(head, Counts.NONE, false);
                case MergeOutcome.Rejected(var violations, long total) ->
                        new WriteOutcome.Rejected(violations, total);
                case MergeOutcome.HeadMoved(_, var head) ->
                        new WriteOutcome.Conflict(head, List.of());
                case MergeOutcome.Conflicts conflicts ->
                        throw new IllegalStateException("a revert has no conflicts: " + conflicts);
            };
        }
    }

    private Task task(MergeRequest request) {
        assert request.source() != MergeRequest.Source.EARLIER_STATE : "only for previews";
        return new Task(request, target -> MergeSource.of(graphContext, request, target));
    }

    private Task task(MergeRequest.RevertTo request, BranchOverlay earlier) {
        // In the log, main~2 would soon mean another commit.
        Object to = request.at() instanceof ViewAddress.Ancestor ? earlier.head() : request.at();
        MergeRequest merge =
                new MergeRequest(
                                MergeRequest.Source.BRANCH,
                                request.at().toString(),
                                request.branch(),
                                Map.of(),
                                Optional.of(new MergeRequest.Resolution.Theirs()),
                                MergeRequest.Heads.into(request.ifHead()),
                                request.message().isEmpty() ? "revert to " + to : request.message(),
                                request.actor(),
                                request.idempotencyKey())
                        .provenance(
                                Commit.Provenance.ofRestored(
                                        request.part().map(_ -> earlier.head())));
        return new Task(
                merge,
                target ->
                        new MergeSource.OfEarlierState(
                                graphContext, merge, target, earlier, request));
    }

    private MergePreview preview(
            Task task, MergePreview.Page listing, Optional<CommitTimestamp> into) {
        var pages = new PreviewPages(graphContext, task.request(), listing);
        Function<Transaction, MergePreview> small =
                tx -> {
                    MergeTarget target =
                            MergeTarget.of(graphContext, tx, task.request().into())
                                    .at(graphContext, into);
                    var attempt = new MergeAttempt(graphContext, task, target, listing);
                    try (var merge = new StagedMerge(graphContext, tx, attempt)) {
                        return pages.page(attempt, () -> merge.preview(listing));
                    }
                };
        return smallOrLarge(
                () -> graphContext.store().transact(small),
                Set.of(Failure.LIMIT_EXCEEDED),
                () -> large.preview(task, pages, into));
    }

    private MergeOutcome merge(
            Task task, byte[] digest, MergeRequest.Progress progress, Set<Failure> needLock) {
        Function<Transaction, MergeCommit.Result> small =
                tx -> {
                    MergeTarget target = MergeTarget.of(graphContext, tx, task.request().into());
                    var attempt =
                            new MergeAttempt(graphContext, task, target, MergePreview.Page.FIRST);
                    MergeCommit.checkHeads(target.ours(), attempt.source.theirs(), task.request());
                    try (var merge = new StagedMerge(graphContext, tx, attempt)) {
                        return merge.write();
                    }
                };
        return smallOrLarge(
                () -> MergeCommit.run(graphContext, task.request(), digest, small),
                needLock,
                () -> large.merge(task, digest, progress));
    }

    /**
     * @param failures those of the transaction that the large way avoids
     */
    private static <T> T smallOrLarge(Supplier<T> small, Set<Failure> failures, Supplier<T> large) {
        try {
            return small.get();
        } catch (TooLarge _) {
            return large.get();
        } catch (HedgerowException e) {
            if (!failures.contains(e.failure())) {
                throw e;
            }
            return large.get();
        }
    }
}
