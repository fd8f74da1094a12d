package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Comparisons;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sorts buffered rows, by a stable merge sort of their numbers. Most comparisons read only an
 * abbreviation of the first key, as in PostgreSQL.
 */
final class RowOrder {
    private final List<Sort.Key> keys;
    private final Budget budget;

    RowOrder(List<Sort.Key> keys, Budget budget) {
        this.keys = keys;
        this.budget = budget;
    }

    int compare(Batch first, int left, Batch second, int right) {
        for (int i = 0; i < keys.size(); i++) {
            Sort.Key key = keys.get(i);
            int index = key.slot().index();
            int compared;
            if (key.slot().isEntity()) {
                // null comes last, as for other values
                compared =
                        Long.compareUnsigned(
                                first.entities(index)[left], second.entities(index)[right]);
            } else {
                Object value = first.values(index)[left];
                budget.visit(value);
                compared = Comparisons.order(value, second.values(index)[right]);
            }
            if (compared != 0) {
                return key.descending() ? -compared : compared;
            }
        }
        return 0;
    }

    /** The same order for rows from {@link SlotSet#toArray}. */
    Comparator<@Nullable Object[]> ofArrays(SlotSet slots) {
        int[] columns = keys.stream().mapToInt(key -> slots.indexOf(key.slot())).toArray();
        return (left, right) -> {
            for (int i = 0; i < columns.length; i++) {
                Object first = left[columns[i]];
                Object second = right[columns[i]];
                budget.visit(first);
                int compared =
                        keys.get(i).slot().isEntity()
                                        && first instanceof Long a
                                        && second instanceof Long b
                                ? Long.compareUnsigned(a, b)
                                : Comparisons.order(first, second);
                if (compared != 0) {
                    return keys.get(i).descending() ? -compared : compared;
                }
            }
            return 0;
        };
    }

    /** The numbers of all rows in their order. */
    int[] sorted(RowBuffer rows) {
        int size = rows.size();
        budget.admit(16L * size);
        long[] abbreviations = abbreviations(rows);
        int[] from = IntStream.range(0, size).toArray();
        var to = new int[size];
        for (long run = 1; run < size; run *= 2) {
            for (long begin = 0; begin < size; begin += 2 * run) {
                merge(
                        rows,
                        abbreviations,
                        from,
                        to,
                        (int) begin,
                        (int) Math.min(size, begin + run),
                        (int) Math.min(size, begin + 2 * run));
            }
            int[] merged = to;
            to = from;
            from = merged;
        }
        return from;
    }

    private void merge(
            RowBuffer rows,
            long[] abbreviations,
            int[] from,
            int[] to,
            int begin,
            int middle,
            int end) {
        int left = begin;
        int right = middle;
        int at = begin;
        boolean inOrder =
                middle == end || !isAfter(rows, abbreviations, from[middle - 1], from[middle]);
        while (!inOrder && left < middle && right < end) {
            to[at++] =
                    isAfter(rows, abbreviations, from[left], from[right])
                            ? from[right++]
                            : from[left++];
        }
        System.arraycopy(from, left, to, at, middle - left);
        System.arraycopy(from, right, to, at + middle - left, end - right);
    }

    private boolean isAfter(RowBuffer rows, long[] abbreviations, int left, int right) {
        budget.step();
        return abbreviations[left] == abbreviations[right]
                ? compare(
                                rows.batch(left),
                                RowBuffer.row(left),
                                rows.batch(right),
                                RowBuffer.row(right))
                        > 0
                : abbreviations[left] > abbreviations[right];
    }

    /** Numbers whose order agrees with the first key where they differ; all 0 for mixed types. */
    private long[] abbreviations(RowBuffer rows) {
        var abbreviations = new long[rows.size()];
        Sort.Key key = keys.getFirst();
        Class<?> type = null;
        for (int i = 0; i < rows.size() && !key.slot().isEntity(); i++) {
            Object value = rows.batch(i).values(key.slot().index())[RowBuffer.row(i)];
            if (value != null && type != null && value.getClass() != type) {
                return new long[rows.size()];
            }
            type = value == null ? type : value.getClass();
            budget.step();
            abbreviations[i] = key.descending() ? ~abbreviation(value) : abbreviation(value);
        }
        return abbreviations;
    }

    private static long abbreviation(@Nullable Object value) {
        if (value instanceof Long integer) {
            return integer;
        }
        if (value instanceof Double number) {
            // the addition turns -0.0 into 0.0
            long bits = Double.doubleToLongBits(number + 0.0);
            return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
        }
        return value instanceof String text
                ? abbreviation(text)
                : value == null ? Long.MAX_VALUE : 0;
    }

    /** Nine characters of seven bits. One beyond ASCII counts as the greatest, and ends it. */
    private static long abbreviation(String text) {
        long bits = 0;
        int length = text.length();
        for (int i = 0; i < 9; i++) {
            int unit = i < length ? Math.min(text.charAt(i), 0x7F) : 0;
            length = unit == 0x7F ? 0 : length;
            bits = bits << 7 | unit;
        }
        return bits;
    }
}
