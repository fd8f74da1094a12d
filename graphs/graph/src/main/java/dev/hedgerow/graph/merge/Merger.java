package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.merge.MergeCommit.MergeAborted;
import dev.hedgerow.graph.merge.MergePlan.TooLarge;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ChangeSet;
import dev.hedgerow.graph.write.ChangeSetCommit;
import dev.hedgerow.graph.write.ChangeSetReader;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Previews and executes merges. A small merge is one ordinary transaction. If it becomes too large,
 * it stops before it writes anything, and {@link BulkMerge} continues.
 */
public final class Merger {
    /** The maximum number of changed keys in a merge that is one transaction. */
    private static final int KEYS_MAX = 100_000;

    /** The same in bytes, because keys can be long and the heap small. */
    private static final long KEY_BYTES_MAX = HeapBudget.buffer(8);

    /** The objects around the values of a key. */
    private static final int KEY_BYTES = 250;

    private final GraphContext graphContext;
    private final BulkMerge large;

    public Merger(GraphContext graphContext) {
        this.graphContext = graphContext;
        this.large = new BulkMerge(graphContext);
    }

    /**
     * The different keys of a walk over changed keys.
     *
     * @param memory receives their size
     * @throws TooLarge if they are too many for one transaction
     */
    static Set<Ref> changedKeys(Predicate<Predicate<Ref>> walk, LongConsumer memory) {
        var keys = new LinkedHashSet<Ref>();
        long[] bytes = {0};
        BooleanSupplier fits = () -> keys.size() <= KEYS_MAX && bytes[0] <= KEY_BYTES_MAX;
        var _ =
                walk.test(ref -> {
                    long more = keys.add(ref) ? KEY_BYTES + Sizes.of(ref.tuple()) : 0;
                    memory.accept(more);
                    bytes[0] += more;
                    return fits.getAsBoolean();
                });
        if (!fits.getAsBoolean()) {
            throw new TooLarge();
        }
        return keys;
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
        Supplier<MergeInputs> inputs = () -> new BranchMergeInputs(graphContext, request, into);
        try {
            return graphContext.store().transact(tx -> preview(tx, request, listing, into));
        } catch (TooLarge _) {
            return large.preview(request, listing, inputs);
        } catch (HedgerowException e) {
            throwUnlessTooLarge(e);
            return large.preview(request, listing, inputs);
        }
    }

    /** See {@code Graph.changedBySource}. */
    public Set<EntityKey> changedBySource(MergeRequest request) {
        try (var inputs = new BranchMergeInputs(graphContext, request);
                var memory = new MemoryReservation()) {
            return changedKeys(inputs.source()::eachChanged, memory).stream()
                    .filter(inputs.states()::differsInTheirs)
                    .map(inputs.rows()::key)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (TooLarge e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.LIMIT_EXCEEDED,
                    "The branch '%s' has changed too many rows to list them: use 'hedgerow revert --to', or delete it"
                            .formatted(request.from()));
        }
    }

    private static void throwUnlessTooLarge(HedgerowException e) {
        if (e.failure() != Failure.LIMIT_EXCEEDED) {
            throw e;
        }
    }

    private MergePreview preview(
            Transaction tx,
            MergeRequest request,
            MergePreview.Page listing,
            Optional<CommitTimestamp> at) {
        var attempt = new Attempt(tx, request, listing, Target.past(tx, graphContext, request, at));
        try (var changes = new PreviewedChanges(graphContext, attempt.sides, listing);
                var memory = new MemoryReservation()) {
            if (changes.readsWholeTypes()) {
                throw new TooLarge();
            }
            attempt.threeWayMerge.onAbsorbed(changes::addAbsorbed);
            attempt.plan(memory);
            attempt.check();
            for (ChangeSet.StagedEntity entry : attempt.changeSet.all()) {
                if (entry.isChanged()) {
                    changes.add(
                            entry.ref(),
                            entry.kind(),
                            attempt.rowMapper.schema(),
                            () -> attempt.rowMapper.change(entry));
                }
            }
            return changes.preview(
                    attempt.source.commit(),
                    new MergeOutcome.Conflicts(
                            attempt.conflicts(), attempt.threeWayMerge.conflicts().total()),
                    attempt.violations.first());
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
        try {
            return MergeCommit.run(graphContext, request, digest, tx -> merge(tx, request));
        } catch (TooLarge _) {
            return large.merge(
                    request, digest, progress, () -> new BranchMergeInputs(graphContext, request));
        } catch (HedgerowException e) {
            throwUnlessTooLarge(e);
            return large.merge(
                    request, digest, progress, () -> new BranchMergeInputs(graphContext, request));
        }
    }

    private MergeCommit.Result merge(Transaction tx, MergeRequest request) {
        try (var memory = new MemoryReservation()) {
            return merge(tx, request, memory);
        }
    }

    private MergeCommit.Result merge(Transaction tx, MergeRequest request, LongConsumer memory) {
        var attempt =
                new Attempt(
                        tx,
                        request,
                        MergePreview.Page.FIRST,
                        Target.present(tx, graphContext, request));
        MergeCommit.checkHeads(attempt.ours, attempt.source.theirs(), request);
        if (!attempt.source.needsCommit(attempt.plan(memory).size()) && attempt.isEmpty()) {
            BranchOverlay now = BranchOverlay.snapshot(graphContext, attempt.into, tx);
            throw new MergeAborted(new MergeOutcome.UpToDate(now.head()));
        }
        attempt.check();
        if (attempt.threeWayMerge.conflicts().total() > 0) {
            throw new MergeAborted(
                    new MergeOutcome.Conflicts(
                            attempt.conflicts(), attempt.threeWayMerge.conflicts().total()));
        }
        if (!attempt.violations.isEmpty()) {
            throw new MergeAborted(
                    new MergeOutcome.Rejected(
                            attempt.violations.first(), attempt.violations.total()));
        }
        return new MergeCommit.Result(attempt.write(), attempt.fastForward);
    }

    /** The target branch as a transaction reads it. */
    private record Target(BranchRecord branch, BranchOverlay rows, CommitTimestamp at) {
        /** The newest state. Concurrent changes of what is read cause a conflict. */
        static Target present(Transaction tx, GraphContext context, MergeRequest request) {
            BranchRecord branch = BranchRecord.read(tx, context.id(), request.into());
            return new Target(branch, BranchOverlay.of(context, branch, tx), tx.stamp());
        }

        /** A state that is only read: the newest one, or that of an earlier commit. */
        static Target past(
                Transaction tx,
                GraphContext context,
                MergeRequest request,
                Optional<CommitTimestamp> commit) {
            BranchRecord now = BranchRecord.read(tx, context.id(), request.into());
            BranchOverlay newest = BranchOverlay.snapshot(context, now, tx);
            if (commit.isEmpty() || commit.get().equals(newest.head())) {
                return new Target(now, newest, tx.stamp());
            }
            var address = new ViewAddress.AtTimestamp(request.into(), commit.get());
            CommitTimestamp at = ResolvedView.resolve(tx, context, address).at();
            Reader then = tx.asOf(context.keys(), at);
            var rows = BranchOverlay.of(context, now, then, BranchOverlay.past(context.id(), tx));
            return new Target(rows.recordOf(context.id(), now), rows, at);
        }
    }

    /** One run of the transaction's function. */
    private final class Attempt {
        private final Transaction tx;

        private final BranchRecord into;
        private final BranchOverlay ours;
        private final CommitTimestamp oursAt;
        private final MergeSource source;
        private final MergeSides sides;
        private final RowMapper rowMapper;
        private final ChangeSet changeSet;
        private final ChangeSetReader reader;
        private final ThreeWayMerge threeWayMerge;
        private final KeptEdges keptEdges;
        private final boolean isWholeBranch;
        private boolean keepsRows;
        private Optional<MergeOutcome.FastForward> fastForward = Optional.empty();
        private final Violations violations = new Violations(WriteOutcome.VIOLATIONS_MAX);

        Attempt(Transaction tx, MergeRequest request, MergePreview.Page listing, Target target) {
            this.tx = tx;
            isWholeBranch =
                    request.source() == MergeRequest.Source.BRANCH && request.part().isEmpty();
            into = target.branch();
            ours = target.rows();
            oursAt = target.at();
            source =
                    MergeSource.of(
                            graphContext,
                            request,
                            new MergeSource.Target(
                                    into,
                                    ours,
                                    tx,
                                    tx.asOf(graphContext.keys(), tx.stamp()),
                                    BranchOverlay.past(graphContext.id(), tx)));
            var schemas =
                    new MergeSchemas(
                            graphContext, into, ours, source.theirs(), source.schema().rows());
            sides =
                    new MergeSides(
                            source.base(), ours, source.theirs(), schemas, source.inherited());
            rowMapper = sides.rows();
            changeSet = new ChangeSet(rowMapper.schema());
            reader = new ChangeSetReader(ours, changeSet, rowMapper);
            threeWayMerge = new ThreeWayMerge(sides, request, violations, listing);
            keptEdges = new KeptEdges(sides, threeWayMerge);
        }

        /** Fills the change set. Returns the changes of the other branch, empty if it has none. */
        Set<Ref> plan(LongConsumer memory) {
            Set<Ref> changed = changedKeys(source::eachChanged, memory);
            var plan =
                    new MergePlan(
                            sides, changeSet, reader, threeWayMerge, graphContext.loads(), memory);
            // A read of the head through the transaction would conflict with every writer.
            CommitTimestamp head = BranchOverlay.snapshot(graphContext, into, tx).head();
            boolean isUnmoved =
                    isWholeBranch
                            && oursAt.equals(tx.stamp())
                            && rowMapper.schema().version() == into.schemaVersion()
                            && source.base().isAt(head);
            plan.apply(changed, isUnmoved);
            if (isUnmoved && plan.takesAll()) {
                fastForward = Optional.of(new MergeOutcome.FastForward(head, source.commit()));
            }
            keepsRows = plan.keepsRows();
            sides.findDroppedWrites(threeWayMerge.conflicts(), graphContext.loads());
            return changed;
        }

        /** The listed conflicts. */
        List<MergeConflict> conflicts() {
            return source.conflictSources(new ValueOrigins.State(into, oursAt))
                    .of(keptEdges.explained(threeWayMerge.conflicts().listed()));
        }

        /** Whether no row changes, and nothing prevents the merge. */
        boolean isEmpty() {
            return threeWayMerge.conflicts().total() == 0
                    && violations.isEmpty()
                    && changeSet.all().stream().noneMatch(ChangeSet.StagedEntity::isChanged);
        }

        private ChangeSetCommit commit() {
            return new ChangeSetCommit(tx, into, ours, rowMapper, changeSet);
        }

        /** Rows with conflicts are not final, so they are only searched for duplicates. */
        void check() {
            boolean isFinal = threeWayMerge.conflicts().total() == 0;
            if (isFinal || rowMapper.schema().isOpen()) {
                commit().check(
                                reader,
                                (isFinal ? violations : new Violations(0))
                                        .diverting(
                                                threeWayMerge
                                                        .conflicts()
                                                        .duplicates(sides::versions)));
            }
        }

        Counts write() {
            assert threeWayMerge.conflicts().total() == 0 && violations.isEmpty()
                    : "a merge with conflicts or violations is committed";
            return commit().write(source.record(tx, into, keepsRows), true);
        }
    }
}
