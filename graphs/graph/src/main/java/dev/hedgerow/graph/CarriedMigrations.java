package dev.hedgerow.graph;

import dev.hedgerow.graph.merge.MigrationRuns;
import dev.hedgerow.graph.merge.MissingCommits;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The Cypher migrations whose records a merge or cherry-pick brings into its target. There they
 * count as applied, also to the target's rows, on which they have never run.
 */
public final class CarriedMigrations {
    private final Graph graph;

    /** The commit that wrote the record of each migration. */
    private final Map<Migration, CommitTimestamp> commits = new LinkedHashMap<>();

    /** Finds none for an unknown branch, which the merge reports. */
    public CarriedMigrations(Graph graph, MergeRequest merge) {
        this.graph = graph;

        if (merge.source() == MergeRequest.Source.REVERT
                || merge.source() == MergeRequest.Source.EARLIER_STATE) {
            return;
        }
        boolean isPick = merge.source() == MergeRequest.Source.CHERRY_PICK;
        try (var theirs =
                open(isPick ? ViewAddress.parse(merge.from()) : MissingCommits.source(merge))) {
            Map<Migration, CommitTimestamp> records = MigrationRecords.commits(theirs.layers());
            if (!records.isEmpty()) {
                graph.migrations(merge.into()).forEach(records::remove);
            }
            records.forEach((migration, commit) -> {
                if (migration.file().endsWith(".cypher")
                        && (!isPick || commit.equals(theirs.layers().head()))) {
                    commits.put(migration, commit);
                }
            });
        } catch (HedgerowException e) {
            if (e.failure().kind() != Failure.Kind.NOT_FOUND) {
                throw e;
            }
        }
    }

    public boolean isEmpty() {
        return commits.isEmpty();
    }

    /** The files of the migrations that ran on a state which lacks writes of this target commit. */
    public List<String> stale(CommitTimestamp target) {
        return commits.entrySet().stream()
                .filter(each -> missesWrites(each.getKey(), each.getValue(), target))
                .map(each -> each.getKey().file())
                .toList();
    }

    private boolean missesWrites(
            Migration migration, CommitTimestamp record, CommitTimestamp target) {
        try (var recorded = open(new ViewAddress.AtCommit(record));
                var ours = open(new ViewAddress.AtCommit(target))) {
            return MigrationRuns.missesRows(graph.graphContext, recorded, migration, ours);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            // Without the history, assume that the migration has missed writes.
            return true;
        }
    }

    private BranchSnapshot open(ViewAddress address) {
        return BranchSnapshot.open(graph.graphContext, address);
    }
}
