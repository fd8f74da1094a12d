package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Tuple;

/** The keys of a graph that erasures use. The page of the package {@code graph} lists them. */
final class ErasureKeys {
    private ErasureKeys() {}

    static Key subject(GraphId graph, String erasure) {
        return GraphKeys.GRAPH.key(graph.value(), "es", erasure);
    }

    static KeyRange subjects(GraphId graph) {
        return KeyRange.below(GraphKeys.GRAPH, Tuple.of(graph.value(), "es"));
    }

    static Key removed(GraphId graph, String erasure, String what) {
        return GraphKeys.GRAPH.key(graph.value(), "er", erasure, what);
    }

    static KeyRange removed(GraphId graph, String erasure) {
        return KeyRange.below(GraphKeys.GRAPH, Tuple.of(graph.value(), "er", erasure));
    }
}
