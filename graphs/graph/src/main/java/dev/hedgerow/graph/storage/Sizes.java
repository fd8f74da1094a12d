package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Tuple;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the size of rows. Long texts and lists count as they are in the heap, because that can
 * be many times their stored size.
 */
public final class Sizes {
    private static final int SMALL = 10;
    private static final int LONG = 256;
    private static final int FEW = 16;
    private static final int COPIES = 2;

    private Sizes() {}

    /** The bytes of a row's values; 0 for a missing row. */
    public static long of(@Nullable Map<Integer, Object> row) {
        return row == null
                ? 0
                : row instanceof ColumnView<Integer> view ? view.bytes() : of(row.values());
    }

    /** The bytes of both versions of a changed row. A relationship has a copy of its ends' keys. */
    public static long of(Change change) {
        return switch (change) {
            case Change.OfNode node ->
                    of(node.before().map(Node::values).orElse(null))
                            + of(node.after().map(Node::values).orElse(null));
            case Change.OfEdge edge ->
                    of(edge.before().map(Edge::values).orElse(null))
                            + of(edge.after().map(Edge::values).orElse(null))
                            + of(edge.key().from())
                            + of(edge.key().to());
        };
    }

    /**
     * Charges rows that a response will list to the request: the values, and their copy as text.
     */
    public static void charge(long bytes) {
        ResourceAccount.current().reserve(COPIES * bytes);
    }

    /** The inverse of {@link #charge}. */
    public static void refund(long bytes) {
        ResourceAccount.current().release(COPIES * bytes);
    }

    public static long of(Tuple tuple) {
        long bytes = 2;
        for (int i = 0; i < tuple.size(); i++) {
            bytes += of(tuple.get(i));
        }
        return bytes;
    }

    public static long of(Collection<? extends @Nullable Object> values) {
        long bytes = 2;
        for (Object value : values) {
            bytes += of(value);
        }
        return bytes;
    }

    private static long ofOpen(OpenValues.Decoded properties) {
        long bytes = 4;
        for (int i = 0; i < properties.size(); i++) {
            bytes += properties.name(i).length() + 2 + of(properties.value(i));
        }
        return bytes;
    }

    private static long of(@Nullable Object value) {
        return switch (value) {
            case String text -> text.length() > LONG ? HeapSize.of(text) : text.length() + 2L;
            case Long _, UUID _ -> SMALL;
            case OpenValues.Decoded properties -> ofOpen(properties);
            case ColumnView<?> view -> view.bytes();
            case byte[] raw -> raw.length + 2L;
            case Tuple nested -> of(nested);
            case Json json -> of(json.text());
            case Blob blob -> blob.bytes().length + 2L;
            case VectorValue vector -> 4L * vector.components().length;
            case FloatList floats -> floats.bytes();
            case Map<?, ?> map -> of(map.keySet()) + of(map.values());
            case Collection<?> list -> list.size() > FEW ? HeapSize.of(list) : of(list);
            case null, default -> SMALL;
        };
    }
}
