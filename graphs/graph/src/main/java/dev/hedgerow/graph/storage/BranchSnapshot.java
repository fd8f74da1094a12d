package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A consistent view of a branch, with open snapshots of the branch and of the ancestors that it
 * reads.
 */
public final class BranchSnapshot implements AutoCloseable {
    private static final int ATTEMPTS = 2;

    private final BranchRecord branch;
    private final BranchOverlay branchOverlay;
    private final List<Snapshot> snapshots;

    private BranchSnapshot(
            BranchRecord branch, BranchOverlay branchOverlay, List<Snapshot> snapshots) {
        this.branch = branch;
        this.branchOverlay = branchOverlay;
        this.snapshots = snapshots;
    }

    public static BranchSnapshot open(GraphContext graphContext, ViewAddress address) {
        return open(graphContext, now -> ResolvedView.forReading(now, graphContext, address));
    }

    /** Opens the head of a branch or tag in a snapshot, which it then owns. */
    public static BranchSnapshot open(
            GraphContext graphContext, Snapshot now, ViewAddress.Head head) {
        var snapshots = new ArrayList<>(List.of(now));
        try {
            BranchRecord branch = ResolvedView.forReading(now, graphContext, head).branch();
            return open(graphContext, branch, now, snapshots);
        } catch (RuntimeException e) {
            snapshots.forEach(Snapshot::close);
            throw e;
        }
    }

    /**
     * Opens a resolved view. If its timestamp expires meanwhile, the view is resolved again,
     * because another protection can keep the same state.
     *
     * @param resolver receives a reader of the newest state
     */
    public static BranchSnapshot open(
            GraphContext graphContext, Function<Reader, ResolvedView> resolver) {
        for (int attempt = 1; ; attempt++) {
            var snapshots = new ArrayList<Snapshot>();
            try {
                Snapshot now = keep(snapshots, graphContext.store().snapshot());
                ResolvedView view = resolver.apply(now);
                Snapshot top =
                        view.at().equals(now.stamp())
                                ? now
                                : keep(snapshots, graphContext.snapshot(view.at()));
                return open(graphContext, view.branch(), top, snapshots);
            } catch (RuntimeException e) {
                snapshots.forEach(Snapshot::close);
                if (attempt == ATTEMPTS
                        || !(e instanceof HedgerowException failed
                                && failed.failure() == Failure.HISTORY_GONE)) {
                    throw e;
                }
            }
        }
    }

    /**
     * The branch at a timestamp, also if it has been deleted since.
     *
     * @param branch as it was at the timestamp or later
     */
    public static BranchSnapshot open(
            GraphContext graphContext, BranchRecord branch, CommitTimestamp at) {
        var snapshots = new ArrayList<Snapshot>();
        try {
            var _ = keep(snapshots, graphContext.store().snapshot());
            Snapshot top = keep(snapshots, graphContext.snapshot(at));
            return open(graphContext, branch, top, snapshots);
        } catch (RuntimeException e) {
            snapshots.forEach(Snapshot::close);
            throw e;
        }
    }

    private static BranchSnapshot open(
            GraphContext graphContext,
            BranchRecord branch,
            Snapshot top,
            List<Snapshot> snapshots) {
        var overlay =
                BranchOverlay.of(
                        graphContext,
                        branch,
                        top,
                        at -> keep(snapshots, graphContext.snapshot(at)));
        // These stay readable even if the branch is deleted and the retention passes its fork
        // point.
        overlay.lineage().downwards().limit(Segment.RUN).forEach(overlay::layer);
        return new BranchSnapshot(overlay.recordOf(graphContext.id(), branch), overlay, snapshots);
    }

    private static Snapshot keep(List<Snapshot> snapshots, Snapshot snapshot) {
        snapshots.add(snapshot);
        return snapshot;
    }

    /** The timestamp at which the branch is read. */
    public CommitTimestamp timestamp() {
        return branchOverlay.top().reader().stamp();
    }

    /** The store at the time when this snapshot was opened. */
    public Reader now() {
        return snapshots.getFirst();
    }

    /** The store at a timestamp. The reader ends with this snapshot. */
    public Reader past(GraphContext graphContext, CommitTimestamp at) {
        return keep(snapshots, graphContext.snapshot(at));
    }

    /** The branch's row at this timestamp. */
    public BranchRecord branch() {
        return branch;
    }

    public BranchOverlay layers() {
        return branchOverlay;
    }

    @Override
    public void close() {
        snapshots.forEach(Snapshot::close);
    }
}
