package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.GraphId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The {@linkplain KeySummary summaries} in a server's memory, of single ancestors and of runs. The
 * first read that needs one builds it, so each new branch of a chain pays for one ancestor.
 * Thread-safe.
 *
 * <p>A read passes all runs of its lineage, so under LRU a lineage that is too large would build
 * every summary again for each key. When the memory is full, only summaries that were not used for
 * {@link #IDLE} make room, and the other runs are read layer by layer.
 */
public final class KeySummaries {
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Clock clock;
    private final long bytesMax;
    private final Map<Span, Kept> kept = new ConcurrentHashMap<>();
    private long bytes;
    private long swept;
    private long erasures;

    /** The first segment is named by its fields, so that the key does not hold its lineage. */
    private record Span(GraphId graph, long branch, long upTo, int layers) {
        Span(GraphId graph, Segment first, int layers) {
            this(graph, first.branch(), first.upTo().value(), layers);
        }
    }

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

    /**
     * The summary of some consecutive segments; empty if there is no room for it.
     *
     * @param layers 1, or {@link Segment#RUN}
     */
    Optional<KeySummary> of(
            GraphId graph, Segment first, int layers, Function<Segment, Layer> open) {
        var span = new Span(graph, first, layers);
        Kept known = kept.get(span);
        if (known != null) {
            if (!known.isUsed) {
                known.isUsed = true;
            }
            return Optional.of(known.summary);
        }
        long begun;
        synchronized (this) {
            if (!hasRoom()) {
                return Optional.empty();
            }
            begun = erasures;
        }
        KeySummary built =
                KeySummary.of(
                        first.downwards()
                                .limit(layers)
                                .map(each -> {
                                    Kept single = kept.get(new Span(graph, each, 1));
                                    return single == null
                                            ? KeySummary.of(open.apply(each))
                                            : single.summary;
                                })
                                .toList());
        synchronized (this) {
            if (begun == erasures && kept.putIfAbsent(span, new Kept(built)) == null) {
                bytes += built.bytes();
            }
        }
        return Optional.of(built);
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

    private void remove(Predicate<Map.Entry<Span, Kept>> condition) {
        kept.entrySet().removeIf(condition);
        bytes = kept.values().stream().mapToLong(each -> each.summary.bytes()).sum();
    }
}
