package dev.hedgerow.simulation.query;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The acknowledged commits and releases. It is outside of the simulated server. */
final class History {
    private static final int RECENT = 8;

    private final List<CommitTimestamp> commits = new ArrayList<>();
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
    private CommitTimestamp newest = CommitTimestamp.ZERO;
    private Optional<CommitTimestamp> release = Optional.empty();
    private boolean changing;
    private long changes;

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    void committed(CommitTimestamp commit) {
        newest = commit.isAfter(newest) ? commit : newest;
        commits.add(commit);
        counts.acknowledge();
    }

    /** One of the last acknowledged commits. */
    CommitTimestamp recent(RandomGenerator random) {
        return commits.get(commits.size() - 1 - random.nextInt(Math.min(RECENT, commits.size())));
    }

    CommitTimestamp newest() {
        return newest;
    }

    /** Records that a change of the release has started. Queries can see the old or the new one. */
    void beginChange() {
        changing = true;
        changes++;
    }

    void released(Optional<CommitTimestamp> commit) {
        release = commit;
        changing = false;
        changes++;
    }

    boolean changing() {
        return changing;
    }

    /** The release; empty when readers follow the newest commit. */
    Optional<CommitTimestamp> release() {
        return release;
    }

    /** The number of changes, to detect one during a query. */
    long changes() {
        return changes;
    }
}
