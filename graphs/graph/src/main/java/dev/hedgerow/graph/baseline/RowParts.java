package dev.hedgerow.graph.baseline;

import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The values of a row that merge independently: properties, and the labels of an open graph. */
public final class RowParts {
    private static final byte[] IDENTITY = Tuple.of(OpenRow.IDENTITY).encode();

    private RowParts() {}

    private record Label(String name) {}

    /** By property number, or in an open graph by property name and label. Empty without a row. */
    public static Map<?, Object> of(TypeRowCodec type, @Nullable Map<Integer, Object> row) {
        if (row == null || !type.isOpen()) {
            return row == null ? Map.of() : row;
        }
        OpenRow open = OpenRow.of(row);
        var parts = new LinkedHashMap<Object, Object>(open.properties());
        open.labels().forEach(label -> parts.put(new Label(label), true));
        return parts;
    }

    /** The inverse of {@link #of}, with the id of another row. */
    public static Map<Integer, Object> row(
            TypeRowCodec type, Map<?, Object> parts, Map<Integer, Object> like) {
        var numbered = new HashMap<Integer, Object>();
        var named = new HashMap<String, Object>();
        var labels = new ArrayList<String>();
        parts.forEach((part, value) -> {
            switch (part) {
                case Integer number -> numbered.put(number, value);
                case Label(String name) -> labels.add(name);
                default -> named.put(part.toString(), value);
            }
        });
        return type.isOpen()
                ? new OpenRow(
                                OpenRow.of(like).id(),
                                labels,
                                OpenRow.of(like).identity(),
                                OpenValues.ByName.of(named))
                        .values(type.type() instanceof NodeType)
                : numbered;
    }

    /** The parts that differ between two rows. */
    public static Set<Object> differing(Map<?, Object> one, Map<?, Object> other) {
        var parts = new LinkedHashSet<Object>(one.keySet());
        parts.addAll(other.keySet());
        parts.removeIf(part -> Objects.equals(one.get(part), other.get(part)));
        return parts;
    }

    /**
     * Whether two stored rows surely have the same parts, without decoding them. An open graph's
     * row is the pairs of number and value for its id, labels, optional identity and properties.
     */
    public static boolean areEqual(TypeRowCodec type, byte[] one, byte[] other) {
        if (Arrays.equals(one, other) || !type.isOpen()) {
            return Arrays.equals(one, other);
        }
        int end = afterPair(one, afterPair(one, 1));
        return end < other.length
                && Arrays.equals(one, 0, end, other, 0, end)
                && Arrays.equals(
                        one,
                        properties(one, end),
                        one.length,
                        other,
                        properties(other, end),
                        other.length);
    }

    private static int afterPair(byte[] row, int at) {
        return Tuple.end(row, Tuple.end(row, at));
    }

    private static int properties(byte[] row, int at) {
        return Arrays.equals(row, at, at + IDENTITY.length, IDENTITY, 0, IDENTITY.length)
                ? afterPair(row, at)
                : at;
    }

    /** The encoded labels or type in a stored row of an open graph. */
    static ByteBuffer names(byte[] row) {
        int at = Tuple.end(row, afterPair(row, 1));
        return ByteBuffer.wrap(Arrays.copyOfRange(row, at, Tuple.end(row, at)));
    }
}
