package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A secondary index: all row numbers of a column, sorted by value and then by number, with nulls
 * last. It is a copy-on-write B+-tree of two levels that stores no keys, so a row takes 4 bytes.
 * Deleted rows stay in it, as they do in the column. The nulls of a sparse column are left out.
 * Immutable.
 */
public final class SortedRows {
    private static final int LEAF = 512;

    /** Moving a row costs about as much as sorting so many. */
    private static final int ROWS_PER_MOVE = 16;

    static final Footprint<SortedRows> FOOTPRINT =
            new Footprint<>() {
                @Override
                public long bytes(SortedRows index) {
                    return 56 + 8L * index.leaves.length;
                }

                @Override
                public void children(SortedRows index, Visitor visitor) {
                    for (int[] leaf : index.leaves) {
                        visitor.visit(leaf, INTEGERS);
                    }
                }
            };

    private final Column column;

    /** None is empty. */
    private final int[][] leaves;

    /** The position of the first row of each leaf, and the number of all rows. */
    private final int[] begins;

    private SortedRows(Column column, List<int[]> leaves) {
        this.column = column;
        this.leaves = leaves.toArray(int[][]::new);
        this.begins = new int[leaves.size() + 1];
        for (int i = 0; i < leaves.size(); i++) {
            begins[i + 1] = begins[i] + leaves.get(i).length;
        }
    }

    static SortedRows of(Column column, ResourceAccount account) {
        int[] rows = RowSorter.sorted(column, account);
        var leaves = new ArrayList<int[]>();
        for (int from = 0; from < rows.length; from += LEAF) {
            leaves.add(Arrays.copyOfRange(rows, from, Math.min(rows.length, from + LEAF)));
        }
        return new SortedRows(column, leaves);
    }

    /** The positions from {@code from} to before {@code to}. */
    public record Span(SortedRows index, int from, int to) {
        public int size() {
            return to - from;
        }
    }

    /** The positions of the rows whose values are in a range. */
    public Span span(ValueRange range) {
        IntUnaryOperator toLower = column.comparedWith(range.lower());
        IntUnaryOperator toUpper =
                range.point() == null ? column.comparedWith(range.upper()) : toLower;
        int from =
                range.lower() == null
                        ? 0
                        : position(
                                row -> toLower.applyAsInt(row) < (range.includesLower() ? 0 : 1));
        IntPredicate inside = row -> toUpper.applyAsInt(row) < (range.includesUpper() ? 1 : 0);
        // most seeks find one row or none, and save the second search
        for (int to = from; to < from + 2; to++) {
            if (to == begins[leaves.length] || !inside.test(row(to))) {
                return new Span(this, from, to);
            }
        }
        return new Span(this, from, position(inside));
    }

    /** The row at a position. */
    public int row(int position) {
        int found = Arrays.binarySearch(begins, position);
        int leaf = found >= 0 ? found : -found - 2;
        return leaves[leaf][position - begins[leaf]];
    }

    /** The first position whose row is not before the sought one. */
    private int position(IntPredicate isBefore) {
        if (leaves.length == 0) {
            return 0;
        }
        int leaf = leaf(Arrays.asList(leaves), isBefore);
        return begins[leaf] + place(leaves[leaf], isBefore);
    }

    /** The first leaf that does not end before the sought row, or else the last one. */
    private static int leaf(List<int[]> leaves, IntPredicate isBefore) {
        return search(
                leaves.size() - 1, at -> isBefore.test(leaves.get(at)[leaves.get(at).length - 1]));
    }

    private static int place(int[] leaf, IntPredicate isBefore) {
        return search(leaf.length, at -> isBefore.test(leaf[at]));
    }

    private static int search(int size, IntPredicate isBefore) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isBefore.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The index of another version of the column; null if sorting that one costs less. */
    @Nullable SortedRows rebased(Column other, ResourceAccount account) {
        List<Integer> changed = changedRows(other, account);
        if (changed == null) {
            return null;
        }
        var edited = new ArrayList<>(Arrays.asList(leaves));
        int before = column.rows();
        int after = other.rows();
        for (int row : changed) {
            account.checkpoint();
            if (row < before && isListed(column, row)) {
                remove(edited, isBefore(column, row));
            }
        }
        // the remaining rows have the same values in both versions
        for (int row : changed) {
            account.checkpoint();
            if (row < after && isListed(other, row)) {
                insert(edited, row, isBefore(other, row));
            }
        }
        return new SortedRows(other, edited);
    }

    /** Compares only the chunks that the versions do not share; null if too many rows differ. */
    private @Nullable List<Integer> changedRows(Column other, ResourceAccount account) {
        int common = Math.min(column.rows(), other.rows());
        int all = Math.max(column.rows(), other.rows());
        var changed = new ArrayList<Integer>();
        for (int first = 0; first < all; first += Chunk.ROWS) {
            if (column.shares(other, first)) {
                continue;
            }
            account.checkpoint();
            for (int row = first; row < Math.min(all, first + Chunk.ROWS); row++) {
                if ((row >= common && !column.isSparse())
                        || !column.chunk(row).hasValueOf(other.chunk(row), row & Chunk.MASK)) {
                    changed.add(row);
                }
            }
            if (changed.size() > ROWS_PER_MOVE + other.rows() / ROWS_PER_MOVE) {
                return null;
            }
        }
        return changed;
    }

    private static boolean isListed(Column column, int row) {
        return !column.isSparse() || column.chunk(row).has(row & Chunk.MASK);
    }

    private static IntPredicate isBefore(Column column, int row) {
        IntUnaryOperator toValue = column.comparedWith(column.get(row));
        return each -> {
            int order = toValue.applyAsInt(each);
            return order < 0 || (order == 0 && each < row);
        };
    }

    private static void remove(List<int[]> leaves, IntPredicate isBefore) {
        int number = leaf(leaves, isBefore);
        int[] leaf = leaves.get(number);
        if (leaf.length == 1) {
            leaves.remove(number);
            return;
        }
        int place = place(leaf, isBefore);
        int[] shorter = Arrays.copyOf(leaf, leaf.length - 1);
        System.arraycopy(leaf, place + 1, shorter, place, shorter.length - place);
        leaves.set(number, shorter);
    }

    private static void insert(List<int[]> leaves, int row, IntPredicate isBefore) {
        if (leaves.isEmpty()) {
            leaves.add(new int[] {row});
            return;
        }
        int number = leaf(leaves, isBefore);
        int[] leaf = leaves.get(number);
        int place = place(leaf, isBefore);
        int[] longer = Arrays.copyOf(leaf, leaf.length + 1);
        System.arraycopy(leaf, place, longer, place + 1, leaf.length - place);
        longer[place] = row;
        if (longer.length < 2 * LEAF) {
            leaves.set(number, longer);
        } else {
            leaves.set(number, Arrays.copyOf(longer, LEAF));
            leaves.add(number + 1, Arrays.copyOfRange(longer, LEAF, longer.length));
        }
    }
}
