package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;

/**
 * The erased nodes that imports and pushes must not create again. Only a keyed hash of each is
 * stored.
 */
public final class ErasedNodes {
    private static final long PURPOSE = 0x6572617365L;

    private final Reader reader;
    private final GraphId graph;
    private final HashKey key;
    private final boolean isEmpty;

    public ErasedNodes(Reader reader, GraphId graph) {
        this.reader = reader;
        this.graph = graph;
        key = GraphKeys.hashKey(reader, graph).derived(PURPOSE);
        isEmpty =
                reader.scan(
                                KeyRange.below(GraphKeys.GRAPH, Tuple.of(graph.value(), "eb")),
                                1,
                                Reader.Direction.ASCENDING)
                        .isEmpty();
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    public boolean has(Ref row) {
        return !isEmpty && row instanceof NodeRef node && reader.get(key(node)).isPresent();
    }

    /** The row that remembers a node. */
    public Key key(NodeRef node) {
        byte[] bytes = Tuple.of(node.type(), node.key()).encode();
        return GraphKeys.GRAPH.key(graph.value(), "eb", key.hash(bytes, 0, bytes.length));
    }

    /** What to do about such a node. */
    public static String fix(EntityKey node) {
        return "leave it out, or let an administrator run 'hedgerow erase --allow-return' for "
                + node;
    }
}
