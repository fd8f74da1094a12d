package dev.hedgerow.cluster;

import dev.hedgerow.raft.AppendTotals;
import dev.hedgerow.raft.RatisGroups;

/**
 * The work of all logs of a server, and of their connections. Totals begin with the process.
 *
 * @param appends the entries that this server has appended as a leader
 * @param appendNanos their total time until they were applied, or had failed
 * @param appendBytes their total size
 * @param logBytes the size of the log files now
 * @param isHeld whether the logs keep more entries now, because a server copies the store
 * @param connections to and from other servers, now
 * @param unanswered the requests to other servers that ended without an answer
 */
public record ClusterActivity(
        long appends,
        long appendNanos,
        long appendBytes,
        long logBytes,
        boolean isHeld,
        int connections,
        long unanswered) {
    static ClusterActivity of(RatisGroups groups) {
        AppendTotals totals = groups.appends();
        return new ClusterActivity(
                totals.count(),
                totals.nanos(),
                totals.bytes(),
                groups.logBytes(),
                groups.isHeld(),
                groups.openConnections(),
                groups.unansweredRequests());
    }
}
