package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Snapshot;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a large merge at one timestamp: the target branch, the state that is merged into
 * it, and the rows that can differ.
 */
abstract class MergeInputs implements AutoCloseable {
    private final GraphContext graphContext;
    private final Snapshot now;
    private final Map<CommitTimestamp, Snapshot> past = new TreeMap<>();
    private final BranchRecord into;
    private final BranchOverlay ours;

    private @Nullable MergeSides states;

    MergeInputs(GraphContext graphContext, String branch) {
        this(graphContext, branch, Optional.empty());
    }

    /**
     * @param at for a preview, the commit of the target branch instead of its head
     */
    MergeInputs(GraphContext graphContext, String branch, Optional<CommitTimestamp> at) {
        this.graphContext = graphContext;
        now = graphContext.store().snapshot();
        try {
            BranchRecord record = BranchRecord.read(now, graphContext.id(), branch);
            Reader then =
                    at.map(commit ->
                                    past(
                                            ResolvedView.resolve(
                                                            now,
                                                            graphContext,
                                                            new ViewAddress.AtTimestamp(
                                                                    branch, commit))
                                                    .at()))
                            .orElse(now);
            ours = BranchOverlay.of(graphContext, record, then, this::past);
            into = ours.recordOf(graphContext.id(), record);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    final GraphContext graphContext() {
        return graphContext;
    }

    /** A reader of the newest state. */
    final Reader now() {
        return now;
    }

    final Reader past(CommitTimestamp at) {
        return past.computeIfAbsent(at, graphContext::snapshot);
    }

    /** The target branch. */
    final BranchRecord into() {
        return into;
    }

    final BranchOverlay ours() {
        return ours;
    }

    /** The state that is merged into the branch. */
    abstract BranchOverlay theirs();

    /** The commit that is merged. */
    CommitTimestamp merged() {
        return theirs().head();
    }

    /** The state with which both are compared. */
    abstract MergeBase.State base();

    /** See {@link MergeSides#inherited}. */
    Optional<Predicate<Ref>> inherited() {
        return Optional.empty();
    }

    /** The rows that can differ between theirs and the base. Rows can repeat. */
    abstract void eachChanged(Consumer<Ref> row);

    /** The rows with the schema after the merge. */
    abstract RowMapper rows();

    /**
     * Whether the merge needs a commit although no row of the branch changes.
     *
     * @param changed the number of rows that can differ
     */
    abstract boolean needsCommit(long changed);

    /** Whether the decisions are still right for the branch as the transaction reads it. */
    abstract boolean isCurrent(Transaction tx, BranchRecord branch);

    /** Records in the commit's transaction what the branch contains now. Returns the log entry. */
    abstract CommitCodec.Head record(Transaction tx, BranchRecord branch, MergeRequest request);

    /** The conflicts with the commits of their sides. */
    abstract List<MergeConflict> complete(List<ConflictRow> conflicts);

    /** The three states, for reads of single rows. */
    final MergeSides states() {
        if (states == null) {
            states =
                    new MergeSides(
                            base(),
                            ours,
                            theirs(),
                            new MergeSchemas(graphContext, into, ours, theirs(), rows()),
                            inherited());
        }
        return states;
    }

    /** The branch as the transaction reads it. Fails if it was deleted. */
    static BranchRecord same(Transaction tx, GraphContext graphContext, BranchRecord branch) {
        BranchRecord current = BranchRecord.readable(tx, graphContext.id(), branch.name());
        if (current.number() != branch.number()) {
            throw HedgerowException.of(
                    Failure.BRANCH_NOT_FOUND,
                    "The branch '%s' was deleted concurrently; nothing was written"
                            .formatted(branch.name()));
        }
        return current;
    }

    @Override
    public final void close() {
        now.close();
        past.values().forEach(Snapshot::close);
    }
}
