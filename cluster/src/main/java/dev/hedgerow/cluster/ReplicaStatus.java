package dev.hedgerow.cluster;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.RatisLog;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of the replica on one member.
 *
 * @param applied the index of the newest log entry that it has applied
 * @param bytes its approximate size on disk
 */
public record ReplicaStatus(long applied, long bytes) {
    private static final String SERVICE = "replica-status";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    static void serve(RatisLog log, Store store) {
        log.transport().serve(SERVICE, (_, _) -> Json.write(here(log, store)));
    }

    private static ReplicaStatus here(RatisLog log, Store store) {
        return new ReplicaStatus(log.status().applied(), store.bytes());
    }

    static Optional<ReplicaStatus> of(InstanceId member, RatisLog log, Store store) {
        if (member.equals(log.membership().self())) {
            return Optional.of(here(log, store));
        }
        try {
            return Optional.of(
                    Json.read(
                            log.transport().request(member, SERVICE, new byte[0], TIMEOUT),
                            ReplicaStatus.class));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }
}
