package dev.hedgerow.graph.load;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A row of a merge base that was combined from several states. If these changed a property
 * differently, its value is {@link #UNSETTLED}, which equals no other value.
 */
public final class JoinedRow {
    /** Stands for a property on which the states disagree. */
    public static final Object UNSETTLED =
            new Object() {
                @Override
                public String toString() {
                    return "unsettled";
                }
            };

    /** No property has this number. */
    private static final int WHOLE_ROW = 0;

    private JoinedRow() {}

    /** Merges two versions of a row; null for a missing row. */
    static @Nullable public Map<Integer, Object> of(
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> one,
            @Nullable Map<Integer, Object> other) {
        if (Objects.equals(one, other) || Objects.equals(other, base)) {
            return one;
        }
        if (Objects.equals(one, base)) {
            return other;
        }
        if (one == null || other == null) {
            var left = new LinkedHashMap<Integer, Object>(one == null ? other : one);
            left.put(WHOLE_ROW, UNSETTLED);
            return left;
        }
        var numbers = new LinkedHashSet<>(one.keySet());
        numbers.addAll(other.keySet());
        var merged = new LinkedHashMap<Integer, Object>();
        for (int number : numbers) {
            Object before = base == null ? null : base.get(number);
            Object a = one.get(number);
            Object b = other.get(number);
            Object value =
                    Objects.equals(a, b) || Objects.equals(b, before)
                            ? a
                            : Objects.equals(a, before) ? b : UNSETTLED;
            if (value != null) {
                merged.put(number, value);
            }
        }
        return merged;
    }

    /** Joins two versions of a row whose base is unknown: whatever differs is unsettled. */
    public static @Nullable Map<Integer, Object> withoutBase(
            @Nullable Map<Integer, Object> one, @Nullable Map<Integer, Object> other) {
        if (Objects.equals(one, other)) {
            return one;
        }
        Map<Integer, Object> left = one == null ? Map.of(WHOLE_ROW, UNSETTLED) : one;
        Map<Integer, Object> right = other == null ? Map.of(WHOLE_ROW, UNSETTLED) : other;
        var joined = new LinkedHashMap<>(left);
        joined.putAll(right);
        joined.replaceAll((number, value) ->
                Objects.equals(left.get(number), right.get(number)) ? value : UNSETTLED);
        return joined;
    }

    /** The values on which all states agree. */
    static @Nullable public Map<Integer, Object> settled(@Nullable Map<Integer, Object> row) {
        if (row == null || !row.containsValue(UNSETTLED)) {
            return row;
        }
        var settled = new LinkedHashMap<>(row);
        settled.values().removeIf(value -> value.equals(UNSETTLED));
        return settled;
    }
}
