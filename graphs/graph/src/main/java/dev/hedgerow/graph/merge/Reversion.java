package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.merge.MergePlan.TooLarge;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ChangeSet;
import dev.hedgerow.graph.write.ChangeSetCommit;
import dev.hedgerow.graph.write.ChangeSetReader;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reverts a branch to an earlier state as one commit. Only rows that the log lists as changed since
 * then are read. A small revert is one transaction. If it is too large, or if other writers of the
 * branch keep overtaking it, {@link BulkMerge} continues and refuses them meanwhile.
 */
public final class Reversion {
    private final GraphContext graphContext;
    private final BulkMerge large;

    public Reversion(GraphContext graphContext) {
        this.graphContext = graphContext;
        this.large = new BulkMerge(graphContext);
    }

    /** The changes that the revert would make now. */
    public LoadRequest.Preview preview(MergeRequest.RevertTo request) {
        try (var earlier = new EarlierState(graphContext, request)) {
            MergeRequest merge = merge(request, earlier);
            return smallOrLarge(
                    () ->
                            graphContext
                                    .store()
                                    .transact(tx -> new Attempt(tx, request, earlier).preview()),
                    () -> {
                        MergePreview preview =
                                large.preview(
                                        merge,
                                        MergePreview.Page.FIRST,
                                        () -> inputs(request, earlier));
                        if (!preview.violations().isEmpty()) {
                            var violations = preview.violations();
                            var _ =
                                    new WriteOutcome.Rejected(violations, violations.size())
                                            .orThrow();
                        }
                        return new LoadRequest.Preview(
                                preview.into(),
                                preview.counts(),
                                preview.changes(),
                                preview.schemaSteps());
                    });
        }
    }

    public WriteOutcome revertTo(MergeRequest.RevertTo request, MergeRequest.Progress progress) {
        // "restore" is the name in stored digests
        byte[] digest =
                IdempotencyRecord.digestOf(
                        "restore", request.branch(), request.at(), request.message());
        try (var earlier = new EarlierState(graphContext, request)) {
            MergeRequest merge = merge(request, earlier);
            MergeOutcome outcome =
                    smallOrLarge(
                            () ->
                                    MergeCommit.run(
                                            graphContext,
                                            merge,
                                            digest,
                                            tx ->
                                                    new MergeCommit.Result(
                                                            new Attempt(tx, request, earlier)
                                                                    .write(merge),
                                                            Optional.empty())),
                            () ->
                                    large.merge(
                                            merge,
                                            digest,
                                            progress,
                                            () -> inputs(request, earlier)));
            return outcome(outcome);
        }
    }

    private MergeInputs inputs(MergeRequest.RevertTo request, EarlierState earlier) {
        return new ReversionInputs(graphContext, request.branch(), earlier);
    }

    private static <T> T smallOrLarge(Supplier<T> small, Supplier<T> large) {
        try {
            return small.get();
        } catch (TooLarge _) {
            return large.get();
        } catch (HedgerowException e) {
            if (e.failure() == Failure.LIMIT_EXCEEDED
                    || e.failure() == Failure.TRANSACTION_CONFLICT) {
                return large.get();
            }
            throw e;
        }
    }

    private static MergeRequest merge(MergeRequest.RevertTo request, EarlierState earlier) {
        // In the log, main~2 would soon mean another commit.
        Object to = request.at() instanceof ViewAddress.Ancestor ? earlier.commit() : request.at();
        return new MergeRequest(
                        MergeRequest.Source.BRANCH,
                        request.at().toString(),
                        request.branch(),
                        Map.of(),
                        Optional.of(new MergeRequest.Resolution.Theirs()),
                        MergeRequest.Heads.into(request.ifHead()),
                        request.message().isEmpty() ? "revert to " + to : request.message(),
                        request.actor(),
                        request.idempotencyKey())
                .inCommit(request.inCommit())
                .provenance(
                        new Commit.Provenance(
                                Optional.empty(),
                                request.part().map(_ -> earlier.commit()),
                                Map.of(),
                                Optional.empty()));
    }

    private static WriteOutcome outcome(MergeOutcome outcome) {
        return switch (outcome) {
            case MergeOutcome.Merged(var commit, var counts, boolean replayed, _) ->
                    new WriteOutcome.Committed(commit, counts, replayed);
            case MergeOutcome.UpToDate(var head) ->
                    new WriteOutcome.Committed(head, Counts.NONE, false);
            case MergeOutcome.Rejected(var violations, long total) ->
                    new WriteOutcome.Rejected(violations, total);
            case MergeOutcome.HeadMoved(_, var head) -> new WriteOutcome.Conflict(head, List.of());
            case MergeOutcome.Conflicts conflicts ->
                    throw new IllegalStateException("a revert has no conflicts: " + conflicts);
        };
    }

    /** One run of the transaction's function. */
    private final class Attempt {
        private final Transaction tx;
        private final BranchRecord branch;
        private final BranchOverlay ours;
        private final SchemaMerge.Result schema;
        private final RowMapper rowMapper;
        private final ChangeSet changeSet;
        private final ChangeSetReader reader;
        private final Violations violations = new Violations(WriteOutcome.VIOLATIONS_MAX);

        Attempt(Transaction tx, MergeRequest.RevertTo request, EarlierState earlier) {
            this.tx = tx;
            branch = BranchRecord.read(tx, graphContext.id(), request.branch());
            ours = BranchOverlay.of(graphContext, branch, tx);
            schema = SchemaMerge.reverted(tx, graphContext, branch, earlier.schemaVersion(branch));
            var schemas =
                    new MergeSchemas(graphContext, branch, ours, earlier.rows(), schema.rows());
            rowMapper = schemas.rows();
            changeSet = new ChangeSet(rowMapper.schema());
            reader = new ChangeSetReader(ours, changeSet, rowMapper);
            BranchOverlay now = BranchOverlay.snapshot(graphContext, branch, tx);
            earlier.checkIsIn(now, request.branch());

            MergeRequest merge = merge(request, earlier);
            var sides =
                    new MergeSides(
                            MergeBase.State.of(now),
                            ours,
                            earlier.rows(),
                            schemas,
                            Optional.empty());
            try (var memory = new MemoryReservation()) {
                new MergePlan(
                                sides,
                                changeSet,
                                reader,
                                new ThreeWayMerge(
                                        sides, merge, violations, MergePreview.Page.FIRST),
                                graphContext.loads(),
                                memory)
                        .apply(
                                Merger.changedKeys(
                                        more -> earlier.eachChangedSince(now, more), memory),
                                false);
            }
        }

        private ChangeSetCommit checked() {
            var commit = new ChangeSetCommit(tx, branch, ours, rowMapper, changeSet);
            commit.check(reader, violations);
            return commit;
        }

        LoadRequest.Preview preview() {
            var _ = checked();
            if (!violations.isEmpty()) {
                var _ = violations.rejected().orThrow();
            }
            var tally = new Counts.Tally();
            var changes = new ArrayList<Change>();
            for (ChangeSet.StagedEntity entry : changeSet.all()) {
                if (entry.isChanged() && !entry.ref().isHidden()) {
                    tally.add(rowMapper.typeName(entry.ref()), entry.kind());
                    if (changes.size() < MergePreview.CHANGES_MAX) {
                        changes.add(rowMapper.change(entry));
                    }
                }
            }
            return new LoadRequest.Preview(ours.head(), tally.counts(), changes, schema.steps());
        }

        Counts write(MergeRequest request) {
            MergeCommit.checkHead(ours, request.into(), request.ifHeads().into());
            // reads the head, so that no commit between the snapshot and this one survives
            var head = ours.head();
            if (!schema.isNewTo(branch)
                    && changeSet.all().stream().noneMatch(ChangeSet.StagedEntity::isChanged)) {
                throw new MergeCommit.MergeAborted(new MergeOutcome.UpToDate(head));
            }
            ChangeSetCommit commit = checked();
            if (!violations.isEmpty()) {
                throw new MergeCommit.MergeAborted(
                        new MergeOutcome.Rejected(violations.first(), violations.total()));
            }
            schema.write(tx, graphContext, branch);
            return commit.write(ReversionInputs.head(request, schema), true);
        }
    }
}
