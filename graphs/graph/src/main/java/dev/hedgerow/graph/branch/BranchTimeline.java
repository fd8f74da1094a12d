package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.CommitTimestamp;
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

    /** The branch until now. */
    static BranchTimeline of(GraphContext graphContext, String branch) {
        return new BranchTimeline(
                CommitTimestamp.MAX,
                at -> BranchSnapshot.open(graphContext, new ViewAddress.AtTimestamp(branch, at)));
    }

    /** The branch until a timestamp, also if it has been deleted since. */
    static BranchTimeline until(
            GraphContext graphContext, BranchRecord branch, CommitTimestamp end) {
        return new BranchTimeline(end, at -> BranchSnapshot.open(graphContext, branch, at));
    }

    /**
     * The state at a timestamp.
     *
     * @throws dev.hedgerow.kernel.HedgerowException HISTORY_GONE if the store no longer keeps it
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
