package dev.hedgerow.cluster;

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
 */
record ReplicaStatus(List<Long> applied, long bytes) {
    private static final String SERVICE = "replica-status";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    static void serve(RatisGroups groups, Store store) {
        groups.transport().serve(SERVICE, (_, _) -> Json.write(here(groups, store)));
    }

    private static ReplicaStatus here(RatisGroups groups, Store store) {
        return new ReplicaStatus(
                IntStream.range(0, groups.count())
                        .mapToObj(group -> groups.log(group).status().applied())
                        .toList(),
                store.bytes());
    }

    static Optional<ReplicaStatus> of(InstanceId member, RatisGroups groups, Store store) {
        if (member.equals(groups.system().membership().self())) {
            return Optional.of(here(groups, store));
        }
        try {
            return Optional.of(
                    Json.read(
                            groups.transport().request(member, SERVICE, new byte[0], TIMEOUT),
                            ReplicaStatus.class));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }
}
