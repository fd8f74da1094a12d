package dev.hedgerow.cluster;

import dev.hedgerow.raft.GroupMember;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;

/**
 * A member of a cluster, as the leader describes it.
 *
 * @param memberId the id of its instance
 * @param address for other servers, {@code HOST:PORT}
 * @param votes whether it counts for majorities; otherwise it only has a copy of the data
 * @param leads whether it decides about transactions now
 * @param silentMillis the time since its last answer; empty for the leader
 */
public record ClusterMember(
        String memberId,
        String address,
        boolean votes,
        boolean leads,
        Optional<Long> silentMillis) {
    static ClusterMember of(GroupMember member) {
        return new ClusterMember(
                member.member().value(),
                member.address(),
                member.isVoter(),
                member.isLeader(),
                member.silence().map(Duration::toMillis));
    }

    /** Whether the leader has heard it in the last two seconds. */
    public boolean answers() {
        return silentMillis.orElse(0L) <= 2_000;
    }

    /**
     * The one of some members that has what belongs to a key. This is rendezvous hashing (Thaler
     * and Ravishankar, ToN 1998): a member that comes or goes moves only its own keys.
     *
     * @param members their ids
     */
    public static Optional<String> responsible(Collection<String> members, String key) {
        return members.stream()
                .max(
                        Comparator.comparing(member ->
                                UUID.nameUUIDFromBytes(
                                        (member + key).getBytes(StandardCharsets.UTF_8))));
    }
}
