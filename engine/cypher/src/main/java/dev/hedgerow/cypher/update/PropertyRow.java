package dev.hedgerow.cypher.update;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The values that a clause has computed for one row, as a view by name. All rows share the names.
 */
final class PropertyRow extends AbstractMap<String, @Nullable Object> {
    private final List<String> names;
    private final @Nullable Object[] values;

    /**
     * @param names distinct, one for each value
     */
    PropertyRow(List<String> names, @Nullable Object[] values) {
        this.names = names;
        this.values = values;
    }

    /** A copy of the entries of a map. */
    static PropertyRow of(Map<String, ? extends @Nullable Object> map) {
        return new PropertyRow(List.copyOf(map.keySet()), map.values().toArray());
    }

    /** The row without the null values of some names. */
    PropertyRow withoutNulls(Predicate<String> ofName) {
        if (!Arrays.asList(values).contains(null)) {
            return this;
        }
        int[] kept =
                IntStream.range(0, values.length)
                        .filter(i -> values[i] != null || !ofName.test(names.get(i)))
                        .toArray();
        return new PropertyRow(
                Arrays.stream(kept).mapToObj(names::get).toList(),
                Arrays.stream(kept).<@Nullable Object>mapToObj(i -> values[i]).toArray());
    }

    @Override
    public int size() {
        return values.length;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super @Nullable Object> action) {
        for (int i = 0; i < values.length; i++) {
            action.accept(names.get(i), values[i]);
        }
    }

    @Override
    public void replaceAll(
            BiFunction<? super String, ? super @Nullable Object, ? extends @Nullable Object>
                    change) {
        for (int i = 0; i < values.length; i++) {
            values[i] = change.apply(names.get(i), values[i]);
        }
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        var all = new LinkedHashMap<String, @Nullable Object>();
        forEach(all::put);
        return Collections.unmodifiableSet(all.entrySet());
    }
}
