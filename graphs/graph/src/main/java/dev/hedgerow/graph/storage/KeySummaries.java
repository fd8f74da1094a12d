package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The {@linkplain KeySummary summaries} in a node's memory. The first read that needs one builds
 * it. Thread-safe.
 *
 * <p>A read passes all runs of its lineage, so under LRU a lineage that is too large would build
 * every summary again for each key. When the memory is full, only summaries that were not used for
 * {@link #IDLE} make room, and the other runs are read layer by layer.
 */
public final class KeySummaries {
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Clock clock;
    private final long bytesMax;
    private final Map<Run, Kept> kept = new ConcurrentHashMap<>();
    private long bytes;
    private long swept;
    private long erasures;

    /** The first segment is named by its fields, so that the key does not hold its lineage. */
    private record Run(GraphId graph, long branch, long upTo, Key table) {}

    private static final class Kept {
        private final KeySummary summary;
        private volatile boolean isUsed = true;

        Kept(KeySummary summary) {
            this.summary = summary;
        }
    }

    public KeySummaries(Clock clock, long bytesMax) {
        this.clock = clock;
        this.bytesMax = bytesMax;
        swept = clock.nanos();
    }

    /** See {@link KeySummary#layers}. */
    int layers(GraphId graph, Segment first, KeySummary.Probe probe, Supplier<KeySummary> build) {
        var run = new Run(graph, first.branch(), first.upTo().value(), probe.table());
        Kept known = kept.get(run);
        if (known != null) {
            if (!known.isUsed) {
                known.isUsed = true;
            }
            return known.summary.layers(probe);
        }
        long begun;
        synchronized (this) {
            if (!hasRoom()) {
                return KeySummary.ALL;
            }
            begun = erasures;
        }
        KeySummary built = build.get();
        synchronized (this) {
            if (begun == erasures && kept.putIfAbsent(run, new Kept(built)) == null) {
                bytes += built.bytes();
            }
        }
        return built.layers(probe);
    }

    /** Sweeps as the CLOCK algorithm does (Corbató, 1968). */
    private boolean hasRoom() {
        if (bytes >= bytesMax && clock.nanos() - swept >= IDLE.toNanos()) {
            swept = clock.nanos();
            remove(each -> !each.getValue().isUsed);
            kept.values().forEach(each -> each.isUsed = false);
        }
        return bytes < bytesMax;
    }

    /** Forgets the hashes of a graph's keys after an erasure, also those that are being read. */
    public synchronized void purge(GraphId graph) {
        erasures++;
        remove(each -> each.getKey().graph().equals(graph));
    }

    private void remove(Predicate<Map.Entry<Run, Kept>> condition) {
        kept.entrySet().removeIf(condition);
        bytes = kept.values().stream().mapToLong(each -> each.summary.bytes()).sum();
    }
}
