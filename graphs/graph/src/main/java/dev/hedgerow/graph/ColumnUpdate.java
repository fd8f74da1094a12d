package dev.hedgerow.graph;

import dev.hedgerow.schema.EntityType;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What a statement has written, if it has only set properties of existing rows of one type. The
 * values stay in the columns of its private version.
 *
 * @param properties the names of all properties that can differ in any row
 * @param size the number of written rows, including those that are unchanged in the end
 * @param keys by index, from 0
 * @param values by index, a view of all values afterwards; null for an unchanged row
 */
public record ColumnUpdate(
        EntityType type,
        Set<String> properties,
        int size,
        IntFunction<EntityKey> keys,
        IntFunction<@Nullable Map<Integer, Object>> values) {
    /** An update that {@link Graph#encode} has validated and encoded for its commit. */
    public interface Encoded {
        String typeName();

        /** The number of changed rows that it keeps in memory; 0 only if no row changes. */
        int bufferedRows();
    }
}
