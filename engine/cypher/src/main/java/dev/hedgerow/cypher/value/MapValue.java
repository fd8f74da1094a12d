package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.ValueSizes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A map that a query has made. It keeps the order of its entries. */
public final class MapValue extends LinkedHashMap<String, @Nullable Object> implements Container {
    private static final long serialVersionUID = 1;

    private long bytes;
    private int depth = 1;

    public MapValue() {}

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public int depth() {
        return depth;
    }

    /**
     * Adds or replaces an entry.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LIMIT_EXCEEDED when the map is too large
     */
    public void put(String key, @Nullable Object value, Budget budget) {
        Object element = Container.element(value, budget);
        put(key, element);
        bytes +=
                ValueSizes.ENTRY
                        + ValueSizes.of(element)
                        + (key.length() > ValueSizes.ENTRY ? key.length() : 0);
        budget.admit(bytes);
        depth = Math.max(depth, Container.depthAround(element));
    }

    /** Adds or replaces some entries. */
    public void putAll(Map<String, ? extends @Nullable Object> entries, Budget budget) {
        entries.forEach((key, value) -> put(key, value, budget));
    }
}
