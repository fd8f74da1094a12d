package dev.hedgerow.graph.load.tables;

import dev.hedgerow.graph.merge.value.OpenMerge;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
        Map<Integer, Object> merged =
                joined(Objects.requireNonNullElse(base, Map.of()), one, other);
        if (one.get(OpenRow.PROPERTIES) instanceof OpenValues.ByName own) {
            merged.put(
                    OpenRow.PROPERTIES,
                    OpenValues.ByName.of(
                            joined(OpenMerge.properties(base), own, OpenMerge.properties(other))));
            Object before = base == null ? List.of() : base.get(OpenRow.LABELS);
            if (before instanceof List
                    && one.get(OpenRow.LABELS) instanceof List<?> a
                    && other.get(OpenRow.LABELS) instanceof List<?> b) {
                merged.put(
                        OpenRow.LABELS,
                        OpenMerge.labels(
                                OpenRow.names(before), OpenRow.names(a), OpenRow.names(b)));
            }
        }
        return merged;
    }

    /** Merges two maps entry by entry. */
    public static <K> Map<K, Object> joined(
            Map<K, Object> base, Map<K, Object> one, Map<K, Object> other) {
        var keys = new LinkedHashSet<>(one.keySet());
        keys.addAll(other.keySet());
        var merged = new LinkedHashMap<K, Object>();
        for (K key : keys) {
            Object before = base.get(key);
            Object a = one.get(key);
            Object b = other.get(key);
            Object value =
                    Objects.equals(a, b) || Objects.equals(b, before)
                            ? a
                            : Objects.equals(a, before) ? b : UNSETTLED;
            if (value != null) {
                merged.put(key, value);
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
        Map<Integer, Object> joined = agreed(left, right);
        if (!OpenMerge.properties(left).isEmpty() || !OpenMerge.properties(right).isEmpty()) {
            joined.put(
                    OpenRow.PROPERTIES,
                    OpenValues.ByName.of(
                            agreed(OpenMerge.properties(left), OpenMerge.properties(right))));
        }
        return joined;
    }

    /** Joins two maps whose base is unknown: whatever differs is unsettled. */
    public static <K> Map<K, Object> agreed(Map<K, Object> left, Map<K, Object> right) {
        var joined = new LinkedHashMap<>(left);
        joined.putAll(right);
        joined.replaceAll(
                (key, value) -> Objects.equals(left.get(key), right.get(key)) ? value : UNSETTLED);
        return joined;
    }

    /** The values on which all states agree. */
    static @Nullable public Map<Integer, Object> settled(@Nullable Map<Integer, Object> row) {
        if (row == null
                || !(row.containsValue(UNSETTLED)
                        || OpenMerge.properties(row).containsValue(UNSETTLED))) {
            return row;
        }
        var settled = new LinkedHashMap<>(row);
        settled.values().removeIf(value -> value.equals(UNSETTLED));
        settled.replaceAll((_, value) -> {
            if (!(value instanceof OpenValues.ByName properties)) {
                return value;
            }
            var rest = new TreeMap<>(properties);
            rest.values().removeIf(UNSETTLED::equals);
            return OpenValues.ByName.of(rest);
        });
        return settled;
    }
}
