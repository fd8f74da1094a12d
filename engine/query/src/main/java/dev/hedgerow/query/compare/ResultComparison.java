package dev.hedgerow.query.compare;

import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.query.Comparison.ChangedRow;
import dev.hedgerow.query.Comparison.Counts;
import dev.hedgerow.query.Comparison.Difference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares two results as multisets of rows.
 *
 * <p>A removed and an added row are one changed row if they have the same key. The key consists of
 * the first columns, as few as identify every row of both results. For results of one row these are
 * none, so a changed count is a changed row.
 */
public final class ResultComparison {
    private static final Difference NONE =
            new Difference(new Counts(0, 0, 0), List.of(), List.of(), List.of());

    private final CountedRows from;
    private final CountedRows to;
    private final int limit;

    private ResultComparison(CountedRows from, CountedRows to, int limit) {
        this.from = from;
        this.to = to;
        this.limit = limit;
    }

    /** Whether both results have few enough rows. */
    public static boolean isPossible(CountedRows from, CountedRows to) {
        return from.isComplete() && to.isComplete();
    }

    /**
     * The rows that differ; none if the comparison is not possible.
     *
     * @param limit the maximum number of rows in each list
     */
    public static Difference of(CountedRows from, CountedRows to, int limit) {
        return isPossible(from, to) ? new ResultComparison(from, to, limit).difference() : NONE;
    }

    private Difference difference() {
        List<RowContent> before = contents(from);
        List<RowContent> after = contents(to);
        List<Integer> removed = without(before, after);
        List<Integer> added = without(after, before);
        var changed = new ArrayList<ChangedRow>();
        long pairs = 0;
        if (!removed.isEmpty() && !added.isEmpty()) {
            int columns = keyColumns(before, after);
            if (columns >= 0) {
                Map<List<@Nullable Object>, Integer> byKey = new ValueMap<>();
                removed.forEach(row -> byKey.put(key(before.get(row), columns), row));
                var rest = new ArrayList<Integer>();
                for (int row : added) {
                    Integer partner = byKey.remove(key(after.get(row), columns));
                    if (partner == null) {
                        rest.add(row);
                    } else if (pairs++ < limit) {
                        changed.add(new ChangedRow(from.rows().get(partner), to.rows().get(row)));
                    }
                }
                added = rest;
                var unpaired = new HashSet<>(byKey.values());
                removed = removed.stream().filter(unpaired::contains).toList();
            }
        }
        return new Difference(
                new Counts(added.size(), removed.size(), pairs),
                first(to, added),
                first(from, removed),
                changed);
    }

    private static List<RowContent> contents(CountedRows rows) {
        return rows.rows().stream().map(RowContent::of).toList();
    }

    /** The rows that the other result does not have, or not as often. */
    private static List<Integer> without(List<RowContent> rows, List<RowContent> other) {
        Map<List<@Nullable Object>, Integer> counts = new ValueMap<>();
        other.forEach(row -> counts.merge(row.values(), 1, Integer::sum));
        var rest = new ArrayList<Integer>();
        for (int i = 0; i < rows.size(); i++) {
            List<@Nullable Object> values = rows.get(i).values();
            int left = counts.getOrDefault(values, 0);
            if (left == 0) {
                rest.add(i);
            } else {
                counts.put(values, left - 1);
            }
        }
        return rest;
    }

    /** The number of columns of the key; -1 if there are equal rows. */
    private static int keyColumns(List<RowContent> before, List<RowContent> after) {
        int all = before.getFirst().identity().size();
        for (int columns = 0; columns <= all; columns++) {
            if (identifies(before, columns) && identifies(after, columns)) {
                return columns;
            }
        }
        return -1;
    }

    private static boolean identifies(List<RowContent> rows, int columns) {
        Set<List<@Nullable Object>> keys = ValueMap.newSet();
        return rows.stream().allMatch(row -> keys.add(key(row, columns)));
    }

    private static List<@Nullable Object> key(RowContent row, int columns) {
        return row.identity().subList(0, columns);
    }

    private List<List<@Nullable Object>> first(CountedRows result, List<Integer> rows) {
        return rows.stream().limit(limit).map(row -> result.rows().get(row)).toList();
    }
}
