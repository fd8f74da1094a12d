package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Snapshot;
import dev.hedgerow.store.Transaction;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The branch that gets a merge, and where the other states are read.
 *
 * @param catalog reads branches and schemas; in a transaction with conflicts
 * @param now the same state, without conflicts
 * @param past opens earlier snapshots
 */
record MergeTarget(
        BranchRecord into,
        BranchOverlay ours,
        Reader catalog,
        Reader now,
        Function<CommitTimestamp, Reader> past) {
    /** The newest state. Concurrent changes of what is read cause a conflict. */
    static MergeTarget of(GraphContext context, Transaction tx, String branch) {
        BranchRecord into = BranchRecord.read(tx, context.id(), branch);
        return new MergeTarget(
                into,
                BranchOverlay.of(context, into, tx),
                tx,
                tx.asOf(context.keys(), tx.stamp()),
                BranchOverlay.past(context.id(), tx));
    }

    /** The newest state of the branch, read without conflicts. */
    BranchOverlay snapshot(GraphContext context) {
        return BranchOverlay.of(context, into, now, past);
    }

    /** A state that is only read: that of a commit, or else the newest one. */
    MergeTarget at(GraphContext context, Optional<CommitTimestamp> commit) {
        BranchOverlay newest = snapshot(context);
        if (commit.isEmpty() || commit.get().equals(newest.head())) {
            return new MergeTarget(into, newest, catalog, now, past);
        }
        var rows =
                BranchOverlay.of(context, into, earlier(context, into.name(), commit.get()), past);
        return new MergeTarget(rows.recordOf(context.id(), into), rows, catalog, now, past);
    }

    /** Opens the graph at a commit of a branch. */
    Reader earlier(GraphContext context, String branch, CommitTimestamp commit) {
        var address = new ViewAddress.AtTimestamp(branch, commit);
        return past.apply(ResolvedView.resolve(catalog, context, address).at());
    }

    /** The snapshots of a merge that outlasts a transaction. */
    static final class Snapshots implements AutoCloseable {
        private final GraphContext context;
        private final Snapshot now;
        private final Map<CommitTimestamp, Snapshot> past = new TreeMap<>();

        Snapshots(GraphContext context) {
            this.context = context;
            now = context.store().snapshot();
        }

        MergeTarget target(String branch) {
            BranchRecord into = BranchRecord.read(now, context.id(), branch);
            return new MergeTarget(
                    into, BranchOverlay.of(context, into, now, this::past), now, now, this::past);
        }

        private Reader past(CommitTimestamp at) {
            return past.computeIfAbsent(at, context::snapshot);
        }

        @Override
        public void close() {
            now.close();
            past.values().forEach(Snapshot::close);
        }
    }
}
