package dev.hedgerow.columns;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Cache of the last merge results. A reviewer asks for the same one again and again. A result only
 * needs memory for its changes, because it is dropped with the version that it shares the rest
 * with.
 */
final class MergedVersions {
    private static final int MAX = 4;

    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<Key, MergedVersion> kept;
    private volatile long bytes;

    /**
     * @param bytes for all results together; a larger one is not kept
     */
    MergedVersions(long bytes) {
        kept =
                Caffeine.newBuilder()
                        .maximumWeight(bytes >> 10)
                        .weigher((Key _, MergedVersion each) ->
                                (int) (Math.max(bytes / MAX, each.bytes()) >> 10))
                        .executor(Runnable::run)
                        .build();
    }

    private record Key(
            GraphId graph,
            MergeRequest.Source source,
            String from,
            String into,
            Map<String, Resolution> resolutions,
            Optional<Resolution> otherwise,
            Optional<MergeRequest.Part> part) {
        static Key of(GraphId graph, MergeRequest request) {
            return new Key(
                    graph,
                    request.source(),
                    request.from(),
                    request.into(),
                    request.resolutions(),
                    request.otherwise(),
                    request.part());
        }
    }

    /**
     * The result for two states of the branches.
     *
     * @param from the head of the merged branch
     * @param base the version of the target branch
     */
    Optional<MergedVersion> find(
            GraphId graph, MergeRequest request, CommitTimestamp from, GraphVersion base) {
        return Optional.ofNullable(kept.getIfPresent(Key.of(graph, request)))
                .filter(each -> each.preview().from().equals(from))
                .filter(each -> each.base().equals(base));
    }

    void put(GraphId graph, MergeRequest request, MergedVersion result) {
        kept.put(Key.of(graph, request), result);
        count();
    }

    private void count() {
        bytes = kept.asMap().values().stream().mapToLong(MergedVersion::bytes).sum();
    }

    /** What the results need besides the versions of their targets. */
    long bytes() {
        return bytes;
    }

    /** Drops the results whose target version is no longer in memory. */
    void retain(Predicate<GraphVersion> inMemory) {
        if (kept.asMap().values().removeIf(each -> !inMemory.test(each.base()))) {
            count();
        }
    }
}
