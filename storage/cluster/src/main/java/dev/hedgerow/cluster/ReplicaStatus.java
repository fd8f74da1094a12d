package dev.hedgerow.cluster;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The state of the replica on one member.
 *
 * @param applied the index of the newest log entry that it has applied, for each group
 * @param bytes its approximate size on disk
 * @param clockOffsetMillis how far its wall clock is ahead of the cluster's time
 */
record ReplicaStatus(List<Long> applied, long bytes, long clockOffsetMillis) {
    private static final String SERVICE = "replica-status";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    static void serve(RatisGroups groups, Store store, Clock clock) {
        groups.transport().serve(SERVICE, (_, _) -> Json.write(here(groups, store, clock)));
    }

    private static ReplicaStatus here(RatisGroups groups, Store store, Clock clock) {
        Optional<HedgerowException> stall = groups.stall();
        if (stall.isPresent()) {
            throw stall.get();
        }
        return new ReplicaStatus(
                IntStream.range(0, groups.count())
                        .mapToObj(group -> groups.log(group).status().applied())
                        .toList(),
                store.bytes(),
                Duration.between(store.time(), clock.instant()).toMillis());
    }

    static Optional<ReplicaStatus> of(
            InstanceId member, RatisGroups groups, Store store, Clock clock) {
        try {
            if (member.equals(groups.system().membership().self())) {
                return Optional.of(here(groups, store, clock));
            }
            return Optional.of(
                    Json.read(
                            groups.transport().request(member, SERVICE, new byte[0], TIMEOUT),
                            ReplicaStatus.class));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }
}
