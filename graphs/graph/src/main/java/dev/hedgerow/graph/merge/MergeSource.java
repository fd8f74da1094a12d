package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Source;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.KeyParser;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Base and theirs of a three-way merge of any size: those of another branch, the states around one
 * commit, or the target and an earlier state of it.
 */
sealed interface MergeSource {
    static MergeSource of(GraphContext context, MergeRequest request, MergeTarget target) {
        return request.source() == Source.BRANCH
                ? new OfBranch(context, request, target)
                : new OfCommit(context, request, target);
    }

    /** The newest commit of the merged branch, or the one commit. */
    CommitTimestamp commit();

    BranchOverlay theirs();

    MergeBase.State base();

    ConcurrentUpdates updates();

    /** See {@link MergeSides#inherited}. */
    default Optional<Predicate<Ref>> inherited() {
        return Optional.empty();
    }

    /**
     * The rows that can differ between base and theirs. Rows can repeat.
     *
     * @param more receives a row, and returns whether to continue
     * @return false if it stopped early
     */
    boolean eachChanged(Predicate<Ref> more);

    /** The rows that a part leaves out. */
    default Set<Ref> skipped() {
        return Set.of();
    }

    /** Passes all rows of {@link #eachChanged}. */
    default void forEachChanged(Consumer<Ref> row) {
        var _ =
                eachChanged(ref -> {
                    row.accept(ref);
                    return true;
                });
    }

    /** Passes the rows of types that theirs has and the base has dropped. No log lists them. */
    default void forEachReturning(Consumer<Ref> row) {}

    /** Whether the target gets all commits of a branch, so that it can be fast-forwarded. */
    default boolean isWholeBranch() {
        return false;
    }

    /** The schema after the merge. */
    SchemaMerge.Result schema();

    /**
     * Whether the merge needs a commit although neither rows nor the schema of the branch change.
     *
     * @param hasRows whether any row can differ
     */
    default boolean needsCommit(boolean hasRows) {
        return false;
    }

    ConflictSources conflictSources(ValueOrigins.State ours);

    /** Whether a base that was found outside the transaction is still right. */
    default boolean isCurrent(Transaction tx) {
        return true;
    }

    /**
     * Records in the commit's transaction what the branch contains now. Returns the log entry.
     *
     * @param keepsRows whether the branch keeps a row against the other version, so that the log of
     *     the merge does not list it; true if that is unknown
     */
    CommitCodec.Head record(Transaction tx, BranchRecord into, boolean keepsRows);

    /** A branch or tag since the merge base. */
    final class OfBranch implements MergeSource {
        private final GraphContext context;
        private final MergeRequest request;
        private final MergeTarget target;
        private final BranchRecord from;
        private final BranchOverlay theirs;
        private final CommitTimestamp theirsAt;
        private final MergeBase base;
        private final SchemaMerge.Result schema;

        OfBranch(GraphContext context, MergeRequest request, MergeTarget target) {
            this.context = context;
            this.request = request;
            this.target = target;
            BranchRecord named =
                    BranchRecord.readable(target.catalog(), context.id(), request.from());
            if (named.number() == target.into().number()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "The branch '%s' cannot be merged into itself: name another target with 'into' (--into)"
                                .formatted(named.name()));
            }
            Reader top =
                    request.part()
                            .map(part -> target.earlier(context, request.from(), part.upTo()))
                            .orElse(target.now());
            theirs = BranchOverlay.of(context, named, top, target.past());
            from = request.part().isEmpty() ? named : theirs.recordOf(context.id(), named);
            theirsAt = top.stamp();
            base = MergeBase.find(target.now(), target.past(), context, target.ours(), theirs);
            schema =
                    new SchemaMerge(context, target.catalog(), target.into())
                            .merged(from, base.state());
        }

        @Override
        public boolean isWholeBranch() {
            return request.part().isEmpty();
        }

        @Override
        public CommitTimestamp commit() {
            return theirs.head();
        }

        @Override
        public BranchOverlay theirs() {
            return theirs;
        }

        @Override
        public MergeBase.State base() {
            return base.state();
        }

        @Override
        public ConcurrentUpdates updates() {
            return base.updates();
        }

        @Override
        public Set<Ref> skipped() {
            return request.part().stream()
                    .flatMap(part -> part.without().stream())
                    .map(new KeyParser(schema.rows())::ref)
                    .collect(Collectors.toSet());
        }

        @Override
        public boolean eachChanged(Predicate<Ref> more) {
            Set<Ref> skipped = skipped();
            return base.eachChanged(ref -> skipped.contains(ref) || more.test(ref));
        }

        @Override
        public SchemaMerge.Result schema() {
            return schema;
        }

        /**
         * The commit records that the branch contains the other branch's commits. It also replaces
         * several merge bases by one.
         */
        @Override
        public boolean needsCommit(boolean hasRows) {
            return hasRows || base().isVirtual();
        }

        @Override
        public ConflictSources conflictSources(ValueOrigins.State ours) {
            return new ConflictSources(
                    context, base.states(), ours, new ValueOrigins.State(from, theirsAt));
        }

        /** While no other merge into the branch was committed, the merge base stays the same. */
        @Override
        public boolean isCurrent(Transaction tx) {
            var _ = MergeCommit.same(tx, context, from);
            Map<Long, CommitTimestamp> merges =
                    VersionVector.merged(target.now(), target.ours().space());
            return VersionVector.merged(tx, target.ours().space()).equals(merges);
        }

        @Override
        public CommitCodec.Head record(Transaction tx, BranchRecord into, boolean keepsRows) {
            base.recordMerge(tx, into);
            schema.write(tx, context, into);
            return MergeCommit.head(request, base, theirs.head(), schema, keepsRows);
        }
    }

    /**
     * One commit, forwards or backwards, as in {@code git cherry-pick} and {@code git revert}. The
     * state before a merge is that of its own branch, as with {@code -m 1}.
     */
    final class OfCommit implements MergeSource {
        private static final int SUBJECT_MAX = 200;

        private final GraphContext context;
        private final MergeRequest request;
        private final Layer log;
        private final Commit commit;
        private final UpdateLog.Update update;
        private final ValueOrigins.State baseState;
        private final ValueOrigins.State theirState;
        private final BranchOverlay base;
        private final BranchOverlay theirs;
        private final MergeTarget target;
        private final SchemaMerge.Result schema;
        private MergeBase.@Nullable State ancestor;

        OfCommit(GraphContext context, MergeRequest request, MergeTarget target) {
            this.context = context;
            this.request = request;
            this.target = target;
            CommitTimestamp id =
                    ResolvedView.commit(target.now(), context, ViewAddress.parse(request.from()));
            BranchRecord branch = ResolvedView.branchOf(target.now(), context.id(), id);
            log = new Layer(new BranchKeys(context.id(), branch.number()), target.now());
            boolean reverts = request.source() == Source.REVERT;
            update =
                    new UpdateLog.Update(
                            target.now(),
                            branch.number(),
                            target.now().get(log.space().commit(id)).orElseThrow(),
                            reverts);
            commit = update.commit();
            if (branch.number() == BranchRecord.MAIN && id.equals(branch.created())) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "%s created the graph, so there is no state before it: choose a later commit"
                                .formatted(id));
            }
            if (reverts && id.isAfter(VersionVector.of(target.ours()).of(branch.number()))) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "The branch '%s' does not contain %s of '%s', so there is nothing to revert"
                                .formatted(request.into(), id, branch.name()));
            }
            var before = new ValueOrigins.State(branch, previous());
            var after = new ValueOrigins.State(branch, id);
            baseState = reverts ? after : before;
            theirState = reverts ? before : after;
            base = open(baseState);
            theirs = open(theirState);
            schema =
                    new SchemaMerge(context, target.catalog(), target.into())
                            .picked(request, base, theirs, this::ancestor);
        }

        private CommitTimestamp previous() {
            return new CommitTimestamp(commit.id().value() - 1);
        }

        private BranchOverlay open(ValueOrigins.State state) {
            return BranchOverlay.of(
                    context, state.branch(), target.past().apply(state.at()), target.past());
        }

        /** The merge base of the target and the base. Fails with HISTORY_GONE. */
        private MergeBase.State ancestor() {
            if (ancestor == null) {
                ancestor =
                        MergeBase.find(target.now(), target.past(), context, target.ours(), base)
                                .state();
            }
            return ancestor;
        }

        @Override
        public CommitTimestamp commit() {
            return commit.id();
        }

        @Override
        public BranchOverlay theirs() {
            return theirs;
        }

        @Override
        public MergeBase.State base() {
            return MergeBase.State.of(base);
        }

        @Override
        public ConcurrentUpdates updates() {
            return ConcurrentUpdates.against(
                    new UpdateLog(context, target.now(), target.past()),
                    VersionVector.of(target.snapshot(context)),
                    VersionVector.of(base),
                    update);
        }

        @Override
        public Optional<Predicate<Ref>> inherited() {
            // a reverted commit is in the history of the target, so no creation is concurrent
            return Optional.of(
                    request.source() == Source.CHERRY_PICK ? this::isInherited : _ -> true);
        }

        /** Without the merge base, the row is a conflict. */
        private boolean isInherited(Ref ref) {
            try {
                return ancestor().read(state -> state.has(ref) ? Map.of() : null) != null;
            } catch (HedgerowException e) {
                if (e.failure() != Failure.HISTORY_GONE) {
                    throw e;
                }
                return true;
            }
        }

        @Override
        public boolean eachChanged(Predicate<Ref> more) {
            return History.eachChangedBetween(log, previous(), commit.id(), more)
                    && eachReturning(more);
        }

        /**
         * The rows of the types in which theirs has a part that the base has dropped or converted.
         * A drop writes no rows, so the log lacks them. If the target lacks that part too, the
         * merge reads the whole type anyway.
         */
        private boolean eachReturning(Predicate<Ref> more) {
            SchemaHistory history = context.history();
            for (EntityType type : history.unreadable(schemaOf(base), schemaOf(theirs))) {
                if (schema.rows()
                        .schema()
                        .find(type.number())
                        .filter(merged -> history.isReadableAs(schema.before(), merged))
                        .isEmpty()) {
                    continue;
                }
                for (Reader.Entry row : theirs.scan(space -> space.rows(type))) {
                    if (!more.test(GraphKeys.ref(type, row.key()))) {
                        return false;
                    }
                }
            }
            return true;
        }

        @Override
        public void forEachReturning(Consumer<Ref> row) {
            for (EntityType type : context.history().unreadable(schemaOf(base), schemaOf(theirs))) {
                if (schemaOf(base).find(type.number()).isEmpty()) {
                    theirs.scan(space -> space.rows(type))
                            .forEach(each -> row.accept(GraphKeys.ref(type, each.key())));
                }
            }
        }

        private Schema schemaOf(BranchOverlay state) {
            return context.rows(state.schemaVersion()).schema();
        }

        @Override
        public SchemaMerge.Result schema() {
            return schema;
        }

        @Override
        public ConflictSources conflictSources(ValueOrigins.State ours) {
            return new ConflictSources(context, List.of(baseState), ours, theirState);
        }

        @Override
        public CommitCodec.Head record(Transaction tx, BranchRecord into, boolean keepsRows) {
            schema.write(tx, context, into);
            String subject =
                    commit.message()
                            .lines()
                            .findFirst()
                            .map(line -> line.codePoints().limit(SUBJECT_MAX).toArray())
                            .map(line -> ": " + new String(line, 0, line.length))
                            .orElse("");
            String message =
                    request.message().isEmpty()
                            ? "%s %s%s".formatted(request.source().verb(), commit.id(), subject)
                            : request.message();
            return new CommitCodec.Head(
                            request.actor(), message, Optional.empty(), schema.version())
                    .with(update.derivation());
        }
    }

    /**
     * An earlier state of the target. The target itself is the base, so every row gets its earlier
     * version, and there are no conflicts.
     */
    final class OfEarlierState implements MergeSource {
        private final GraphContext context;
        private final MergeRequest request;
        private final BranchOverlay earlier;
        private final Optional<Set<EntityKey>> part;
        private final boolean revertsChecks;
        private final BranchOverlay base;
        private final SchemaMerge.Result schema;

        /** If only a part of the rows returns, the schema stays. */
        OfEarlierState(
                GraphContext context,
                MergeRequest request,
                MergeTarget target,
                BranchOverlay earlier,
                MergeRequest.RevertTo revert) {
            this.context = context;
            this.request = request;
            this.earlier = earlier;
            part = revert.part();
            revertsChecks = revert.revertsChecks();
            base = target.snapshot(context);
            BranchRecord into = target.into();
            if (part.isEmpty() && base.logEntry(earlier.head()).isEmpty()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "The branch '%s' does not have the commit %s in its history: see 'log', or merge the branch that has it"
                                .formatted(into.name(), earlier.head()));
            }
            int version =
                    part.isPresent() || revert.keepsSchema()
                            ? into.schemaVersion()
                            : earlier.schemaVersion();
            schema = SchemaMerge.reverted(target.catalog(), context, into, version);
        }

        @Override
        public ConcurrentUpdates updates() {
            return ConcurrentUpdates.none(context, base.top().reader());
        }

        @Override
        public CommitTimestamp commit() {
            return earlier.head();
        }

        @Override
        public BranchOverlay theirs() {
            return earlier;
        }

        @Override
        public MergeBase.State base() {
            return MergeBase.State.of(base);
        }

        @Override
        public boolean eachChanged(Predicate<Ref> more) {
            if (part.isPresent()) {
                return part.get().stream().map(new KeyParser(schema.rows())::ref).allMatch(more);
            }
            return History.eachChangedSince(
                    base,
                    base.lineage().commonUntil(earlier.lineage()),
                    ref -> isKeptCheck(ref) || more.test(ref));
        }

        private boolean isKeptCheck(Ref ref) {
            return !revertsChecks
                    && ref.type() == Schema.QUERY.number()
                    && base.get(space -> space.row(ref))
                            .map(row -> context.rows(base.schemaVersion()).values(ref, row.value()))
                            .filter(values ->
                                    "check"
                                            .equals(
                                                    values.get(
                                                            Schema.QUERY
                                                                    .property("kind")
                                                                    .orElseThrow()
                                                                    .number())))
                            .isPresent();
        }

        @Override
        public SchemaMerge.Result schema() {
            return schema;
        }

        @Override
        public ConflictSources conflictSources(ValueOrigins.State ours) {
            return new ConflictSources(context, List.of(), ours, ours);
        }

        @Override
        public CommitCodec.Head record(Transaction tx, BranchRecord into, boolean keepsRows) {
            // reads the head, so that no commit between the snapshot and this one survives
            var _ = BranchOverlay.of(context, into, tx).head();
            schema.write(tx, context, into);
            return new CommitCodec.Head(
                            request.actor(), request.message(), Optional.empty(), schema.version())
                    .with(request.provenance());
        }
    }
}
