package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.util.Arrays;

/**
 * The keys by which the changes of a commit are sorted. They are tuples, so nodes sort before
 * relationships, types by number, and relationships by source. Each ends with the bytes of the
 * stored key.
 *
 * <pre>
 * node         (0, type, key...)
 * relationship (1, type, (source), (target), own key...)
 * by target    (type, (target), (source), own key...)
 * </pre>
 */
public final class SortKeys {
    private static final int NODE = 0;
    private static final int EDGE = 1;
    private static final byte[] EDGES = Tuple.of(EDGE).encode();

    private SortKeys() {}

    public static byte[] of(Ref ref) {
        var key = new TupleWriter();
        key.integer(ref instanceof NodeRef ? NODE : EDGE);
        key.integer(ref.type());
        key.elements(ref.tuple());
        return key.bytes();
    }

    /** The inverse of {@link #of}. */
    public static Ref ref(byte[] key) {
        Tuple all = Tuple.decode(key);
        int type = Math.toIntExact(all.number(1));
        return all.number(0) == NODE
                ? new NodeRef(type, all.from(2))
                : new EdgeRef(type, all.tuple(2), all.tuple(3), all.from(4));
    }

    /** The prefix of the keys of a type's rows. */
    public static byte[] prefix(EntityType type) {
        return Tuple.of(type instanceof NodeType ? NODE : EDGE, type.number()).encode();
    }

    /** The number of the type in a key. */
    public static int type(byte[] key) {
        return Math.toIntExact(
                Tuple.decode(Arrays.copyOf(key, Tuple.end(key, Tuple.end(key, 0)))).number(1));
    }

    public static boolean isOfRelationship(byte[] key) {
        return PeekingCursor.begins(key, EDGES);
    }

    /** The encoded key of the node that is nested at an offset of a relationship's key. */
    public static byte[] nodeKeyAt(byte[] edgeKey, int offset) {
        return Arrays.copyOfRange(edgeKey, offset + 1, Tuple.end(edgeKey, offset) - 1);
    }

    /** The sort key of one end of a relationship, from the sort key of that relationship. */
    public static byte[] ofEnd(byte[] edgeKey, EdgeType type, boolean isSource) {
        int source = Tuple.end(edgeKey, Tuple.end(edgeKey, 0));
        int offset = isSource ? source : Tuple.end(edgeKey, source);
        var key = new TupleWriter();
        key.integer(NODE);
        key.integer(type.end(isSource).number());
        key.encoded(edgeKey, offset + 1, Tuple.end(edgeKey, offset) - 1);
        return key.bytes();
    }

    /** Whether two keys agree up to the end of the node that is nested at an offset. */
    static boolean haveSameEnd(byte[] one, byte[] other, int offset) {
        int end = Tuple.end(one, offset);
        return end <= other.length && Arrays.equals(one, 0, end, other, 0, end);
    }

    /** The relationship of a key by target. */
    static EdgeRef edgeByTarget(byte[] key) {
        Tuple all = Tuple.decode(key);
        return new EdgeRef(Math.toIntExact(all.number(0)), all.tuple(2), all.tuple(1), all.from(3));
    }
}
