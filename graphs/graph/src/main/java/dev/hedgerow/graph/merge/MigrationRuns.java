package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.merge.UpdateLog.Update;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.kernel.AppliedMigration;
import java.util.ArrayList;
import java.util.Comparator;

/** Finds the commit that ran a migration, and whether it has missed rows. */
public final class MigrationRuns {
    private MigrationRuns() {}

    /**
     * Whether the target has writes to rows that a migration did not see.
     *
     * @param recorded the state after the commit that wrote its record
     */
    public static boolean missesRows(
            GraphContext context,
            BranchSnapshot recorded,
            Migration migration,
            BranchSnapshot target) {
        var log = new UpdateLog(context, target.now(), at -> target.past(context, at));
        BranchOverlay seen = result(log, recorded.layers(), migration, target.layers());
        return MissingCommits.anyWithRows(log, seen, target.layers());
    }

    /**
     * The state that the run has produced. A merge or a revert can have copied its record to a
     * later state, so that is the oldest one with this record.
     */
    private static BranchOverlay result(
            UpdateLog log, BranchOverlay recorded, Migration migration, BranchOverlay target) {
        AppliedMigration record =
                MigrationRecords.applied(recorded).stream()
                        .filter(each -> each.number() == migration.number())
                        .findFirst()
                        .orElseThrow();
        long identity = migration.identity();
        var runs = new ArrayList<Update>();
        log.each(
                VersionVector.of(recorded),
                VersionVector.of(target),
                update -> {
                    if (update.derivation().identity() == identity) {
                        runs.add(update);
                    }
                });
        return runs.stream()
                .sorted(Comparator.comparing(each -> each.commit().id()))
                .map(run -> log.state(run, run.commit().id()))
                .filter(state -> MigrationRecords.applied(state).contains(record))
                .findFirst()
                .orElse(recorded);
    }
}
