package dev.hedgerow.cluster;

import dev.hedgerow.raft.GroupMember;
import java.time.Duration;
import java.util.Optional;

/**
 * A member of a cluster, as the leader describes it.
 *
 * @param node the id of its instance
 * @param address for other nodes, {@code HOST:PORT}
 * @param votes whether it counts for majorities; otherwise it only has a copy of the data
 * @param leads whether it decides about transactions now
 * @param silentMillis the time since its last answer; empty for the leader
 */
public record ClusterMember(
        String node, String address, boolean votes, boolean leads, Optional<Long> silentMillis) {
    static ClusterMember of(GroupMember member) {
        return new ClusterMember(
                member.node().value(),
                member.address(),
                member.isVoter(),
                member.isLeader(),
                member.silence().map(Duration::toMillis));
    }
}
