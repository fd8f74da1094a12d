package dev.hedgerow.cluster;

import dev.hedgerow.raft.GroupMember;
import dev.hedgerow.raft.LogStatus;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.raft.RatisLog;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a member knows about its cluster.
 *
 * @param term of the replicated log; grows with every election
 * @param committed the newest entry that a majority has
 * @param applied the newest entry that this server has applied
 * @param leadership what this server does as a leader
 * @param voters the number of voting members
 * @param learners the number of members with a copy only
 * @param silent the members that do not answer; only the leader knows them
 * @param groups the number of Raft groups; the values before are those of the system group
 * @param groupsLed how many of them this server leads
 * @param lag the committed entries of all groups that this server has not applied
 */
public record ClusterStatus(
        long term,
        long committed,
        long applied,
        Store.Leadership leadership,
        int voters,
        int learners,
        int silent,
        int groups,
        int groupsLed,
        long lag) {
    private static final Duration SILENCE_MAX = Duration.ofSeconds(3);

    static ClusterStatus of(RatisGroups groups, Store store) {
        List<RatisLog> logs = IntStream.range(0, groups.count()).mapToObj(groups::log).toList();
        RatisLog log = groups.system();
        List<GroupMember> members = log.members().all();
        int voters = (int) members.stream().filter(GroupMember::isVoter).count();
        long silent =
                members.stream()
                        .flatMap(member -> member.silence().stream())
                        .filter(time -> time.compareTo(SILENCE_MAX) > 0)
                        .count();
        LogStatus status = log.status();
        return new ClusterStatus(
                status.term(),
                status.committed(),
                status.applied(),
                store.leadership(),
                voters,
                members.size() - voters,
                (int) silent,
                logs.size(),
                (int) logs.stream().filter(each -> each.members().isLeading()).count(),
                logs.stream()
                        .map(RatisLog::status)
                        .mapToLong(each -> Math.max(0, each.committed() - each.applied()))
                        .sum());
    }
}
