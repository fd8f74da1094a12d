package dev.hedgerow.raft;

import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;
import java.util.Optional;

/**
 * A member of a group.
 *
 * @param address for other servers, {@code HOST:PORT}
 * @param isVoter whether it counts for majorities; otherwise it only has a copy
 * @param silence the time since its last answer to the leader; only the leader knows it
 */
public record GroupMember(
        InstanceId member,
        String address,
        boolean isVoter,
        boolean isLeader,
        Optional<Duration> silence) {}
