package dev.hedgerow.cluster;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a read on this server waits for the leaders and for their commits. The index of
 * the log cannot show this: a server that gets no entries has applied all that it knows.
 *
 * <p>One thread probes, and any thread reads the result.
 */
final class ReplicaLag {
    private final Store store;
    private final Clock clock;

    /** The start of the oldest probe that has not succeeded, in nanoseconds of the clock. */
    private volatile @Nullable Long waitsSince;

    /** How long the last probe has waited. A replica that is always late completes each one. */
    private volatile Duration last = Duration.ZERO;

    ReplicaLag(Store store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Waits for all acknowledged commits, for at most some seconds. */
    void probe() {
        long start = clock.nanos();
        if (waitsSince == null) {
            waitsSince = start;
        }
        try {
            store.catchUp();
            last = Duration.ofNanos(clock.nanos() - start);
            waitsSince = null;
        } catch (HedgerowException _) {
            // the lag grows until a probe succeeds
        }
    }

    Duration get() {
        Long since = waitsSince;
        return since == null
                ? last
                : Duration.ofNanos(Math.max(last.toNanos(), clock.nanos() - since));
    }
}
