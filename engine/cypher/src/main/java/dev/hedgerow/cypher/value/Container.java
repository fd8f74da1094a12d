package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.kernel.FloatList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Common base of lists and maps that a query creates. It counts its elements as if each were a
 * copy: a small list can contain another one many times, and comparing or returning it visits all
 * of them.
 */
public sealed interface Container permits ListValue, MapValue {
    /** Most levels of lists and maps in each other. */
    int DEPTH_MAX = 1_000;

    /** Approximate bytes of all elements. */
    long bytes();

    /** Levels of lists and maps in each other, from 1. */
    int depth();

    /**
     * An element as it is kept. Other lists and maps, such as ranges and parameters, become
     * containers, because their sizes are only estimated from a sample.
     */
    static @Nullable Object element(@Nullable Object value, Budget budget) {
        if (value instanceof Container || value instanceof FloatList) {
            return value;
        }
        if (value instanceof Map<?, ?> map) {
            var copy = new MapValue();
            budget.step(map.size());
            copy.putAll(Properties.all(map), budget);
            return copy;
        }
        return value instanceof List<?> list ? ListValue.of(list, budget) : value;
    }

    /** The depth of a container with this element. */
    static int depthAround(@Nullable Object element) {
        int depth = element instanceof Container container ? container.depth() + 1 : 1;
        if (depth > DEPTH_MAX) {
            throw CypherError.UNSUPPORTED.of(
                    "A value has more than %,d levels of lists and maps.".formatted(DEPTH_MAX));
        }
        return depth;
    }
}
