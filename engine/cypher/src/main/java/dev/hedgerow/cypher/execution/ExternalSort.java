package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stable external merge sort of rows (Knuth, TAOCP volume 3, section 5.4), on which all spilling
 * builds. Add all rows, then read them once.
 */
public final class ExternalSort {
    private static final int FAN_IN_MAX = 64;

    /** What a run needs while it is read, besides its row. */
    private static final int BUFFER_BYTES = 64 << 10;

    private final Budget budget;
    private final Comparator<@Nullable Object[]> order;
    private final RowFile file;
    private final Reservation memory;
    private final List<Iterable<@Nullable Object[]>> runs = new ArrayList<>();
    private List<@Nullable Object[]> buffer = new ArrayList<>();
    private long largestRow;

    public ExternalSort(Execution execution, Comparator<@Nullable Object[]> order) {
        this.budget = execution.budget();
        this.order =
                (left, right) -> {
                    budget.step();
                    return order.compare(left, right);
                };
        this.file = new RowFile(execution);
        this.memory = new Reservation(budget);
    }

    /** Orders by an integer in the rows; null is first. */
    public static Comparator<@Nullable Object[]> byInteger(int column) {
        return (left, right) ->
                left[column] instanceof Long a && right[column] instanceof Long b
                        ? Long.compare(a, b)
                        : Boolean.compare(left[column] != null, right[column] != null);
    }

    static long bytes(@Nullable Object[] row) {
        long bytes = 24;
        for (Object value : row) {
            bytes += ValueSizes.of(value);
        }
        return bytes;
    }

    public void add(@Nullable Object[] row) {
        long bytes = bytes(row);
        largestRow = Math.max(largestRow, bytes);
        memory.reserve(bytes);
        buffer.add(row);
        if (budget.shouldSpill(memory.bytes())) {
            flush();
        }
    }

    /** Adds rows that are in order already. */
    public void addRun(Stream<@Nullable Object[]> rows) {
        runs.add(
                file.write(
                        rows.peek(row -> largestRow = Math.max(largestRow, bytes(row)))
                                .iterator()));
    }

    private void flush() {
        buffer.sort(order);
        runs.add(file.write(buffer.iterator()));
        buffer = new ArrayList<>();
        memory.clear();
    }

    public Iterator<@Nullable Object[]> sorted() {
        if (runs.isEmpty()) {
            buffer.sort(order);
            return buffer.iterator();
        }
        flush();
        long runBytes = BUFFER_BYTES + largestRow;
        int fanIn = Math.clamp(budget.spillSpace().threshold() / 8 / runBytes, 2, FAN_IN_MAX);
        memory.reserve(Math.min(fanIn, runs.size()) * runBytes);
        // neighbours are merged, which keeps the sort stable, and only as many as necessary
        for (int from = 0; runs.size() > fanIn; from = from + 2 < runs.size() ? from + 1 : 0) {
            int count = Math.min(Math.min(fanIn, runs.size() - fanIn + 1), runs.size() - from);
            List<Iterable<@Nullable Object[]>> some = runs.subList(from, from + count);
            Iterable<@Nullable Object[]> merged = file.write(new Merge(some));
            some.clear();
            runs.add(from, merged);
        }
        return new Merge(runs);
    }

    /** Forgets all rows. */
    public void clear() {
        runs.clear();
        buffer = new ArrayList<>();
        memory.clear();
        file.clear();
    }

    private record Head(@Nullable Object[] row, int run, Iterator<@Nullable Object[]> rest) {}

    private final class Merge implements Iterator<@Nullable Object[]> {
        private final PriorityQueue<Head> heads =
                new PriorityQueue<>((a, b) -> {
                    int compared = order.compare(a.row(), b.row());
                    return compared != 0 ? compared : Integer.compare(a.run(), b.run());
                });

        Merge(List<Iterable<@Nullable Object[]>> runs) {
            for (int run = 0; run < runs.size(); run++) {
                advance(run, runs.get(run).iterator());
            }
        }

        private void advance(int run, Iterator<@Nullable Object[]> rows) {
            if (rows.hasNext()) {
                heads.add(new Head(rows.next(), run, rows));
            }
        }

        @Override
        public boolean hasNext() {
            return !heads.isEmpty();
        }

        @Override
        public @Nullable Object[] next() {
            Head head = heads.remove();
            advance(head.run(), head.rest());
            return head.row();
        }
    }
}
