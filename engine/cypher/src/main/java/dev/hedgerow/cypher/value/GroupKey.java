package dev.hedgerow.cypher.value;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keys for {@code DISTINCT} and grouping: objects that are equal when values belong together. */
public final class GroupKey {
    private enum Marker {
        NULL,
        MAP
    }

    /**
     * Counts its comparisons as work: a query can choose keys with one hash code, which a hash
     * table searches one by one.
     */
    private static final class Composite extends AbstractList<Object> {
        private final List<Object> parts;
        private final Budget budget;

        Composite(List<Object> parts, Budget budget) {
            this.parts = parts;
            this.budget = budget;
        }

        @Override
        public Object get(int index) {
            return parts.get(index);
        }

        @Override
        public int size() {
            return parts.size();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            budget.step(parts.size());
            return parts.equals(other instanceof Composite key ? key.parts : other);
        }

        @Override
        public int hashCode() {
            return parts.hashCode();
        }
    }

    private GroupKey() {}

    /** One key for a sequence of keys. */
    public static Object composite(List<Object> keys, Budget budget) {
        return new Composite(keys, budget);
    }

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
                yield composite(keys, budget);
            }
            case Map<?, ?> map -> {
                var keys = new TreeMap<Object, Object>();
                map.forEach((key, element) -> keys.put(String.valueOf(key), of(element, budget)));
                yield composite(List.of(Marker.MAP, keys), budget);
            }
            default -> {
                budget.visit(value);
                yield value;
            }
        };
    }
}
