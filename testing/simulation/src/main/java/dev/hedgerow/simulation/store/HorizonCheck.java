package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that the horizon never passes a timestamp that was visible within the retention, measured
 * with the time of the simulation and not with the clocks of the server.
 */
final class HorizonCheck {
    /** The maximum ratio between the speed of a server's clock and the real time. */
    private static final double FASTEST = 1.26;

    private final Clock outside;
    private final long keptNanos;
    private final TreeMap<Long, CommitTimestamp> visible = new TreeMap<>();

    HorizonCheck(Clock outside, Duration retention) {
        this.outside = outside;
        keptNanos = (long) (retention.toNanos() / FASTEST);
    }

    void look(Store store) {
        long before = outside.nanos();
        visible.put(before, store.lastCommitted());
        CommitTimestamp oldest = store.oldestReadable();
        long after = outside.nanos();
        Map.Entry<Long, CommitTimestamp> young = visible.ceilingEntry(after - keptNanos);
        InvariantViolation.unless(
                young == null || !oldest.isAfter(young.getValue()),
                "the horizon %s has passed %s, visible %d ns ago",
                oldest,
                young == null ? CommitTimestamp.ZERO : young.getValue(),
                young == null ? 0 : after - young.getKey());
        visible.headMap(after - 2 * keptNanos).clear();
    }
}
