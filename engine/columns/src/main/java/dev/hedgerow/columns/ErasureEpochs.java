package dev.hedgerow.columns;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.search.SearchIndexes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The newest known epoch of each graph that has had an erasure. A reader that began before one
 * still has erased rows, so only versions of that epoch may be cached. Thread-safe.
 */
final class ErasureEpochs {
    /** Of a graph that was purged, or erased after it had moved to another cell. */
    private static final long GONE = Long.MAX_VALUE;

    private final Map<GraphId, Long> epochs = new ConcurrentHashMap<>();
    private final SearchIndexes search;

    ErasureEpochs(SearchIndexes search) {
        this.search = search;
    }

    /** Returns whether the epoch is newer than all before. */
    boolean advance(GraphId graph, long epoch) {
        return epoch > of(graph) && epochs.merge(graph, epoch, Math::max) == epoch;
    }

    long of(GraphId graph) {
        return epochs.getOrDefault(graph, 0L);
    }

    /** Opens a view. If that succeeds for a graph that was gone before, it has moved back. */
    GraphView view(Graph graph, ViewAddress at) {
        if (of(graph.id()) == GONE) {
            try (GraphView main = graph.view(ViewAddress.MAIN)) {
                readmit(graph.id(), main.lineage().epoch());
            }
        }
        return graph.view(at);
    }

    /** Replaces the mark of a graph that was gone by its current epoch. */
    void readmit(GraphId graph, long epoch) {
        if (epochs.replace(graph, GONE, epoch)) {
            search.readmit(graph.value(), epoch);
        }
    }
}
