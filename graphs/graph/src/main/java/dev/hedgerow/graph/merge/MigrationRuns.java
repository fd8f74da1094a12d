package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.merge.UpdateLog.Update;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import java.util.Comparator;

/** Finds the commit that ran a migration. */
public final class MigrationRuns {
    private MigrationRuns() {}

    /**
     * The state that a migration has produced. If a merge has brought its record, that is a state
     * of the merged branch, because the target of the merge can have rows that it never saw.
     *
     * @param recorded the state after the commit that wrote the record. The result ends with it.
     */
    public static BranchOverlay result(
            GraphContext context, BranchSnapshot recorded, Migration migration) {
        BranchOverlay state = recorded.layers();
        var record =
                new Update(
                        recorded.now(),
                        recorded.branch().number(),
                        state.logEntry(state.head()).orElseThrow(),
                        false);
        if (!record.isMerge()) {
            return state;
        }
        var log = new UpdateLog(context, recorded.now(), at -> recorded.past(context, at));
        return log.broughtBy(record).stream()
                .filter(each -> each.derivation().identity() == migration.identity())
                .max(Comparator.comparing(each -> each.commit().id()))
                .map(run -> log.state(run, run.commit().id()))
                .orElse(state);
    }
}
