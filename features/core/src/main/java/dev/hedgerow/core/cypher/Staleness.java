package dev.hedgerow.core.cypher;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Release;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Why the result of a query is behind its branch or its source. Most branches have neither a
 * release nor a source, and that is cached, so their queries read nothing. Thread-safe.
 */
public final class Staleness {
    private static final long GRAPHS_MAX = CacheBudget.FRESHNESS.entries(250);

    private record Head(GraphId graph, String branch) {}

    /** What feeds the branch main of some graphs. */
    public interface Upstream {
        /** The rows that change when a graph gets one. */
        KeyRange catalog();

        boolean feeds(Reader reader, GraphId graph);

        /** The warning for a graph that it feeds; empty if that is fresh. */
        Optional<String> lag(Reader reader, GraphId graph);
    }

    private final Store store;
    private final List<Upstream> upstreams = new CopyOnWriteArrayList<>();
    private final List<Store.LastModified> catalogs = new CopyOnWriteArrayList<>();

    /** When a branch was seen without a release and an upstream. */
    private final Cache<Head, CommitTimestamp> plain =
            Caffeine.newBuilder().maximumSize(GRAPHS_MAX).executor(Runnable::run).build();

    public Staleness(Store store) {
        this.store = store;
        catalogs.add(store.lastModified(Releases.keys()));
    }

    /** Adds an upstream, before the server serves. */
    public void add(Upstream upstream) {
        upstreams.add(upstream);
        catalogs.add(store.lastModified(upstream.catalog()));
    }

    /** The warnings for a result that contains this commit. */
    public List<String> of(Graph graph, ViewAddress at, CommitTimestamp commit) {
        if (!(at instanceof ViewAddress.Head(String branch))) {
            return List.of();
        }
        var head = new Head(graph.id(), branch);
        CommitTimestamp seen = plain.getIfPresent(head);
        if (seen != null && catalogs.stream().noneMatch(each -> each.stamp().isAfter(seen))) {
            return List.of();
        }
        try (var now = store.snapshot()) {
            Optional<Release> release = Releases.find(now, graph, branch);
            List<Upstream> feeding =
                    upstreams.stream()
                            .filter(each ->
                                    branch.equals(Branch.MAIN) && each.feeds(now, graph.id()))
                            .toList();
            if (release.isEmpty() && feeding.isEmpty()) {
                plain.put(head, now.stamp());
            }
            return Stream.concat(
                            release
                                    .filter(each ->
                                            each.commit().equals(commit)
                                                    && graph.head(branch).isAfter(commit))
                                    .map(_ ->
                                            "behind %s: a release is pinned, and there are newer commits"
                                                    .formatted(branch))
                                    .stream(),
                            feeding.stream().flatMap(each -> each.lag(now, graph.id()).stream()))
                    .toList();
        } catch (HedgerowException e) {
            // the query has its result, and can have committed
            return List.of(
                    "perhaps behind: the freshness is unknown (%s)".formatted(e.failure().code()));
        }
    }
}
