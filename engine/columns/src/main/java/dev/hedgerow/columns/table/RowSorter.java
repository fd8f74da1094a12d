package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkBuilder.Form;
import dev.hedgerow.columns.chunk.CodeChunk;
import dev.hedgerow.columns.chunk.DoubleChunk;
import dev.hedgerow.columns.chunk.ObjectChunk;
import dev.hedgerow.columns.chunk.TextChunk;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the rows of a column for {@link SortedRows}, by radix sort on normalized keys of 8 bytes
 * (Graefe, "Implementing Sorting in Database Systems", 2006). Strings whose keys tie are sorted
 * again by their next bytes.
 */
final class RowSorter {
    private static final int INSERTION_MAX = 48;

    /** Bytes of a string in a key. The last byte of the key says how many the string had left. */
    private static final int PREFIX = 7;

    /** Each further key would read a long string again. */
    private static final int RADIX_BYTES_MAX = 256;

    private final Column column;
    private final Form form;
    private final ResourceAccount account;
    private final int[] rows;
    private final long[] keys;
    private final int[] movedRows;
    private final long[] movedKeys;
    private int steps;

    /** Positions whose strings are equal before an offset. */
    private record Run(int from, int to, int offset) {}

    private RowSorter(Column column, ResourceAccount account) {
        this.column = column;
        this.account = account;
        this.form = column.sortedAs();
        this.rows = new int[size(column)];
        this.keys = new long[rows.length];
        this.movedRows = new int[rows.length];
        this.movedKeys = new long[rows.length];
    }

    static int[] sorted(Column column, ResourceAccount account) {
        return new RowSorter(column, account).sort();
    }

    /** About the memory that sorting needs while it runs. */
    static long bytes(Column column) {
        return column.sortedAs() == Form.OBJECT
                ? 64L * size(column) + column.loadedBytes()
                : 24L * size(column);
    }

    private static int size(Column column) {
        return column.isSparse() ? column.filled().mapToInt(Chunk::rows).sum() : column.rows();
    }

    private void step() {
        if ((++steps & 0xFFF) == 0) {
            account.checkpoint();
        }
    }

    private int[] sort() {
        int values = 0;
        int nulls = 0;
        for (int first = 0, end = column.rows(); first < end; first += Chunk.ROWS) {
            Chunk chunk = column.chunk(first);
            for (int place = 0; place < chunk.rows(); place++) {
                step();
                if (!chunk.isNull(place)) {
                    rows[values++] = first + place;
                } else if (!column.isSparse()) {
                    movedRows[nulls++] = first + place;
                }
            }
        }
        System.arraycopy(movedRows, 0, rows, values, nulls);
        if (form != Form.OBJECT) {
            Deque<Run> runs = new ArrayDeque<>();
            runs.push(new Run(0, values, 0));
            while (!runs.isEmpty()) {
                sort(runs.pop(), runs);
            }
        } else {
            sortObjects(values);
        }
        return column.isSparse() ? Arrays.copyOf(rows, values) : rows;
    }

    private void sortObjects(int count) {
        record Entry(@Nullable Object value, int row) {}
        var entries = new ArrayList<Entry>(count);
        for (int i = 0; i < count; i++) {
            step();
            entries.add(new Entry(column.get(rows[i]), rows[i]));
        }
        entries.sort((left, right) -> {
            step();
            return ValueRange.order(left.value(), right.value());
        });
        for (int i = 0; i < count; i++) {
            rows[i] = entries.get(i).row();
        }
    }

    /** Holds only the two values that it compares, since they are long. */
    private void sortByComparison(Run run) {
        Integer[] sorted =
                Arrays.stream(rows, run.from(), run.to()).boxed().toArray(Integer[]::new);
        Arrays.sort(
                sorted,
                (left, right) -> {
                    account.checkpoint();
                    return ValueRange.order(column.get(left), column.get(right));
                });
        for (int i = 0; i < sorted.length; i++) {
            rows[run.from() + i] = sorted[i];
        }
    }

    private void sort(Run run, Deque<Run> ties) {
        if (run.offset() > RADIX_BYTES_MAX) {
            sortByComparison(run);
            return;
        }
        long differing = 0;
        for (int i = run.from(); i < run.to(); i++) {
            step();
            keys[i] = key(rows[i], run.offset());
            differing |= keys[i] ^ keys[run.from()];
        }
        if (run.to() - run.from() <= INSERTION_MAX) {
            insertionSort(run);
        } else {
            for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
                if ((differing >>> shift & 0xFF) != 0) {
                    distribute(run, shift);
                }
            }
        }
        for (int from = run.from(), to = from; form == Form.TEXT && from < run.to(); from = to) {
            while (to < run.to() && keys[to] == keys[from]) {
                to++;
            }
            if (to - from > 1 && (keys[from] & 0xFF) > PREFIX) {
                ties.push(new Run(from, to, run.offset() + PREFIX));
            }
        }
    }

    /** A number whose unsigned order is that of the values. */
    private long key(int row, int offset) {
        int place = row & Chunk.MASK;
        return switch (column.chunk(row)) {
            case TextChunk texts -> key(texts.utf8(), texts.from(place) + offset, texts.to(place));
            case CodeChunk codes -> {
                byte[] utf8 = codes.dictionary().utf8(codes.code(place));
                yield key(utf8, offset, utf8.length);
            }
            case ObjectChunk texts -> {
                String text = (String) Objects.requireNonNull(texts.get(place));
                // a character has at least one byte, and the cut can split the last one
                byte[] utf8 =
                        text.substring(0, Math.min(text.length(), offset + PREFIX + 2))
                                .getBytes(StandardCharsets.UTF_8);
                yield key(utf8, offset, utf8.length);
            }
            case DoubleChunk floats -> {
                // the addition turns -0.0 into 0.0
                long bits = Double.doubleToLongBits(floats.number(place) + 0.0);
                yield bits < 0 ? ~bits : bits ^ Long.MIN_VALUE;
            }
            default -> column.number(row) ^ Long.MIN_VALUE;
        };
    }

    private static long key(byte[] utf8, int from, int to) {
        long key = 0;
        for (int i = from; i < from + PREFIX; i++) {
            key = key << Byte.SIZE | (i < to ? utf8[i] & 0xFF : 0);
        }
        return key << Byte.SIZE | Math.min(to - from, PREFIX + 1);
    }

    private void insertionSort(Run run) {
        for (int i = run.from() + 1; i < run.to(); i++) {
            long key = keys[i];
            int row = rows[i];
            int at = i;
            for (; at > run.from() && Long.compareUnsigned(keys[at - 1], key) > 0; at--) {
                keys[at] = keys[at - 1];
                rows[at] = rows[at - 1];
            }
            keys[at] = key;
            rows[at] = row;
        }
    }

    /** One stable pass of counting sort, by one byte of the keys. */
    private void distribute(Run run, int shift) {
        var next = new int[257];
        for (int i = run.from(); i < run.to(); i++) {
            next[(int) (keys[i] >>> shift & 0xFF) + 1]++;
        }
        for (int digit = 1; digit < next.length; digit++) {
            next[digit] += next[digit - 1];
        }
        for (int i = run.from(); i < run.to(); i++) {
            step();
            int at = next[(int) (keys[i] >>> shift & 0xFF)]++;
            movedKeys[at] = keys[i];
            movedRows[at] = rows[i];
        }
        System.arraycopy(movedKeys, 0, keys, run.from(), run.to() - run.from());
        System.arraycopy(movedRows, 0, rows, run.from(), run.to() - run.from());
    }
}
