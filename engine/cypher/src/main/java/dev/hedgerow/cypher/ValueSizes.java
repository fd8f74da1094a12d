package dev.hedgerow.cypher;

import dev.hedgerow.cypher.value.Container;
import dev.hedgerow.cypher.value.RangeList;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HeapSize;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Approximate bytes of values in memory. */
public final class ValueSizes {
    private static final int REFERENCE = 8;
    private static final int OBJECT = 24;

    /** The bytes of an entry of a map, without its value. */
    public static final int ENTRY = 64;

    private ValueSizes() {}

    /** The bytes of a value with the reference to it; large lists are estimated by their begin. */
    public static long of(@Nullable Object value) {
        // a switch over types is slow for the most frequent ones
        if (value instanceof String text) {
            return REFERENCE + HeapSize.of(text);
        }
        if (value instanceof Long) {
            return REFERENCE + OBJECT;
        }
        return switch (value) {
            case null -> REFERENCE;
            case Boolean _ -> REFERENCE;

            case RangeList _ -> REFERENCE + 2 * OBJECT;
            case Container container -> REFERENCE + 2 * OBJECT + container.bytes();
            case PathValue path -> REFERENCE + OBJECT + 64L * path.nodes().size();
            case HeapSize known -> REFERENCE + known.heapBytes();
            case FloatList list -> REFERENCE + 2 * OBJECT + list.bytes();
            case Collection<?> list -> REFERENCE + 2 * OBJECT + elements(list);
            case Map<?, ?> map ->
                    REFERENCE + 2 * OBJECT + elements(map.values()) + (long) ENTRY * map.size();
            default -> REFERENCE + OBJECT;
        };
    }

    /** Whether a list has only numbers, and no object for each. */
    public static boolean isPacked(List<?> list) {
        return list instanceof RangeList || list instanceof FloatList;
    }

    private static long elements(Collection<?> list) {
        int seen = 0;
        long bytes = 0;
        for (Object element : list) {
            if (seen == 16) {
                return bytes / 16 * list.size();
            }
            bytes += of(element);
            seen++;
        }
        return bytes;
    }
}
