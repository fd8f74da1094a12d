package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;

/**
 * The erased nodes that imports and pushes must not create again, and the erased values that
 * imports must not set again. Only a keyed hash of each is stored.
 */
public final class ErasedNodes {
    private static final long PURPOSE = 0x6572617365L;
    private static final String VALUES = "v";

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
        return GraphKeys.GRAPH.key(graph.value(), "eb", hash(Tuple.of(node.type(), node.key())));
    }

    /**
     * The row that remembers a value.
     *
     * @param part the number of a property with its stored element, or its name in an open graph
     */
    public Key key(Ref row, Object part, Object value) {
        Object stored = part instanceof Integer ? value : OpenValues.canonical(value);
        return GraphKeys.GRAPH.key(
                graph.value(), "eb", VALUES, hash(row), hash(Tuple.of(hash(row), part, stored)));
    }

    public boolean has(Ref row, Object part, Object value) {
        return reader.get(key(row, part, value)).isPresent();
    }

    /** The rows that remember values of a node or relationship. */
    public List<Key> values(Ref row) {
        var keys = new ArrayList<Key>();
        reader.stream(
                        KeyRange.below(
                                GraphKeys.GRAPH, Tuple.of(graph.value(), "eb", VALUES, hash(row))))
                .forEach(entry -> keys.add(entry.key()));
        return keys;
    }

    private long hash(Ref row) {
        return hash(Tuple.of(row.type(), row.tuple().encode()));
    }

    private long hash(Tuple tuple) {
        byte[] bytes = tuple.encode();
        return key.hash(bytes, 0, bytes.length);
    }

    /** The advice for a write that would create an erased node again. */
    public static String advice(EntityKey node) {
        return "leave it out, or let an administrator run 'hedgerow erase --allow-return' for "
                + node;
    }
}
