package dev.hedgerow.cluster;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.LogStatus;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A Raft group with its replicas.
 *
 * @param committed the index of the newest committed entry, before the replicas were asked
 */
public record GroupStatus(int group, long term, long committed, List<Replica> replicas) {
    /**
     * A replica. Its numbers are empty if its member does not answer within a second.
     *
     * @param applied the index of the newest entry that it has applied
     * @param bytes the approximate size of the member's storage, which all groups share
     * @param clockOffsetMillis how far the member's wall clock is ahead of the cluster's time
     */
    public record Replica(
            ClusterMember member,
            Optional<Long> applied,
            Optional<Long> bytes,
            Optional<Long> clockOffsetMillis) {}

    static List<GroupStatus> of(MemberRequests requests, Store store, Clock clock) {
        RatisGroups groups = requests.groups();
        List<LogStatus> logs =
                IntStream.range(0, groups.count())
                        .mapToObj(group -> groups.log(group).status())
                        .toList();
        var answers = new HashMap<InstanceId, Optional<ReplicaStatus>>();
        var all = new ArrayList<GroupStatus>();
        for (LogStatus log : logs) {
            int group = all.size();
            var replicas = new ArrayList<Replica>();
            for (ClusterMember member : requests.ask(group, MemberRequests.Kind.LIST, "", "")) {
                Optional<ReplicaStatus> answer =
                        answers.computeIfAbsent(
                                        new InstanceId(member.memberId()),
                                        server -> ReplicaStatus.of(server, groups, store, clock))
                                .filter(status -> group < status.applied().size());
                replicas.add(
                        new Replica(
                                member,
                                answer.map(status -> status.applied().get(group)),
                                answer.map(ReplicaStatus::bytes),
                                answer.map(ReplicaStatus::clockOffsetMillis)));
            }
            all.add(new GroupStatus(group, log.term(), log.committed(), replicas));
        }
        return all;
    }
}
