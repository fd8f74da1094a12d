package dev.hedgerow.cypher.value;

import dev.hedgerow.kernel.Blob;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keys for {@code DISTINCT} and grouping: objects that are equal when values belong together. A
 * query chooses them, so their table is a {@link dev.hedgerow.kernel.ValueMap}.
 */
public final class GroupKey {
    private enum Marker {
        NULL,
        MAP
    }

    private GroupKey() {}

    /**
     * The key of a value; null belongs together with null.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LIMIT_EXCEEDED for a list that is too long
     */
    public static Object of(@Nullable Object value, Budget budget) {
        if (value instanceof Long || value instanceof String) {
            budget.visit(value);
            return value;
        }
        return switch (value) {
            case null -> Marker.NULL;
            case Number number -> {
                budget.visit(number);
                yield NumberOperations.key(number);
            }
            case List<?> list -> {
                budget.admit(32L * list.size());
                budget.step(list.size());
                var keys = new ArrayList<Object>(list.size());
                for (Object element : list) {
                    keys.add(of(element, budget));
                }
                yield keys;
            }
            case Blob array -> {
                budget.visit(array);
                yield Lists.elements(array);
            }
            case Map<?, ?> map -> {
                var keys = new TreeMap<Object, Object>();
                map.forEach((key, element) -> keys.put(String.valueOf(key), of(element, budget)));
                yield List.of(Marker.MAP, keys);
            }
            default -> {
                budget.visit(value);
                yield value;
            }
        };
    }
}
