package dev.hedgerow.simulation.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The newest commits that any client knew at a timestamp. A later request must see all of them.
 *
 * @param anything over all branches
 * @param heads by branch
 */
record ObservedCommits(CommitTimestamp anything, Map<String, CommitTimestamp> heads) {
    ObservedCommits {
        heads = Collections.unmodifiableMap(new TreeMap<>(heads));
    }

    CommitTimestamp head(String branch) {
        return heads.getOrDefault(branch, CommitTimestamp.ZERO);
    }

    /** Also contains this timestamp, which is not a commit of a branch. */
    ObservedCommits with(CommitTimestamp commitTimestamp) {
        return new ObservedCommits(max(anything, commitTimestamp), heads);
    }

    /** Also contains this commit of the branch. */
    ObservedCommits with(String branch, CommitTimestamp commitTimestamp) {
        var more = new TreeMap<>(heads);
        more.merge(branch, commitTimestamp, ObservedCommits::max);
        return new ObservedCommits(max(anything, commitTimestamp), more);
    }

    private static CommitTimestamp max(CommitTimestamp a, CommitTimestamp b) {
        return a.isAfter(b) ? a : b;
    }
}
