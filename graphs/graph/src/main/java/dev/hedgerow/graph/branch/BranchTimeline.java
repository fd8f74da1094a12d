package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The states and commits of a branch up to a timestamp. */
final class BranchTimeline {
    private final CommitTimestamp end;
    private final Function<CommitTimestamp, BranchSnapshot> states;

    private BranchTimeline(CommitTimestamp end, Function<CommitTimestamp, BranchSnapshot> states) {
        this.end = end;
        this.states = states;
    }

    /** The history of an address, which is resolved only once. */
    static BranchTimeline of(GraphContext context, ViewAddress address) {
        ResolvedView last;
        try (var now = context.store().snapshot()) {
            last = ResolvedView.forReading(now, context, address);
        }
        return new BranchTimeline(
                last.at(), at -> BranchSnapshot.open(context, now -> asOf(now, context, last, at)));
    }

    private static ResolvedView asOf(
            Reader now, GraphContext context, ResolvedView last, CommitTimestamp at) {
        BranchRecord branch =
                RetainedBranches.find(now, context.id(), last.branch().number())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.BRANCH_NOT_FOUND,
                                        "The branch '%s' was deleted while its history was read"
                                                .formatted(last.branch().name())));
        return new ResolvedView(branch, at.min(last.at())).readable(now, context);
    }

    /** The branch until a timestamp, also if it has been deleted since. */
    static BranchTimeline until(
            GraphContext graphContext, BranchRecord branch, CommitTimestamp end) {
        return new BranchTimeline(end, at -> BranchSnapshot.open(graphContext, branch, at));
    }

    /**
     * The state at a timestamp.
     *
     * @throws HedgerowException HISTORY_GONE if the store no longer keeps it
     */
    BranchSnapshot at(CommitTimestamp at) {
        return states.apply(at);
    }

    /** The commits before the given one, newest first, including inherited commits. */
    List<Commit> log(Optional<CommitTimestamp> before, int limit) {
        try (var open = at(end)) {
            return History.log(open, before, limit);
        }
    }
}
