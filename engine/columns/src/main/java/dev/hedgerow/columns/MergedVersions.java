package dev.hedgerow.columns;

import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Cache of the last merge results. A reviewer asks for the same one again and again. A result only
 * needs memory for its changes, because it is dropped with the version that it shares the rest
 * with.
 */
final class MergedVersions {
    private static final int MAX = 4;

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Key, MergedVersion> kept =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Key, MergedVersion> eldest) {
                    return size() > MAX;
                }
            };

    private record Key(
            GraphId graph,
            String from,
            String into,
            Map<String, Resolution> resolutions,
            Optional<Resolution> otherwise) {
        static Key of(GraphId graph, MergeRequest request) {
            return new Key(
                    graph,
                    request.from(),
                    request.into(),
                    request.resolutions(),
                    request.otherwise());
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
        lock.lock();
        try {
            return Optional.ofNullable(kept.get(Key.of(graph, request)))
                    .filter(each -> each.preview().from().equals(from))
                    .filter(each -> each.base().equals(base));
        } finally {
            lock.unlock();
        }
    }

    void put(GraphId graph, MergeRequest request, MergedVersion result) {
        lock.lock();
        try {
            kept.put(Key.of(graph, request), result);
        } finally {
            lock.unlock();
        }
    }

    /** Drops the results whose target version is no longer in memory. */
    void retain(Predicate<GraphVersion> inMemory) {
        lock.lock();
        try {
            kept.values().removeIf(each -> !inMemory.test(each.base()));
        } finally {
            lock.unlock();
        }
    }
}
