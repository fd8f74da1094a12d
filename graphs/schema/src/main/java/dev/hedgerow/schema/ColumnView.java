package dev.hedgerow.schema;

import java.util.Map;
import java.util.Objects;

/**
 * The values of one row, which stay in the columns of a graph version until they are read. A
 * statement hands its changes to the commit in this form, so the commit pays only for the values
 * that a rule or the encoder needs. A view keeps its whole version in memory.
 *
 * @param <K> names a property: its number in a typed graph, its name in an open one
 */
public interface ColumnView<K> extends Map<K, Object> {
    /**
     * The approximate bytes of the values, at least a quarter of their encoding. It reads no long
     * value.
     */
    long bytes();

    /** Whether another view of the same row has an equal value, as far as the chunks show it. */
    boolean sharesValue(Map<K, Object> other, K key);

    /** A copy that is independent of the columns. */
    Map<K, Object> decoded();

    /** Whether two states of a row have an equal value for a property, or both none. */
    static <K> boolean agree(Map<K, Object> one, Map<K, Object> other, K key) {
        return (one instanceof ColumnView<K> view && view.sharesValue(other, key))
                || Objects.equals(one.get(key), other.get(key));
    }
}
