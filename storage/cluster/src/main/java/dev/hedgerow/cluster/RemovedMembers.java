package dev.hedgerow.cluster;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Threads;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.Set;

/**
 * The servers whose certificates are refused. Requests between servers must not wait for the store,
 * so this is a cache of its rows, which a watch keeps current.
 */
final class RemovedMembers implements AutoCloseable {

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final ClusterRecords records;
    private final Store.Watch watch;
    private volatile Set<InstanceId> members = Set.of();
    private volatile boolean isClosed;

    RemovedMembers(ClusterRecords records) {
        this.records = records;
        watch = records.store().watch(ClusterRecords.removals());
    }

    void start(Threads threads) {
        threads.start("cluster-removals", this::follow);
    }

    private void follow() {
        boolean isStale = true;
        while (!isClosed) {
            try {
                if (isStale) {
                    members = records.removedHere();
                }
                isStale = watch.await(RETRY);
            } catch (HedgerowException _) {
                // with several groups, the read can need a leader
                var _ = watch.await(RETRY);
            }
        }
    }

    boolean contains(InstanceId member) {
        return members.contains(member);
    }

    @Override
    public void close() {
        isClosed = true;
        watch.close();
    }
}
