package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.ExternalSort;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.Comparisons;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stable sort, which becomes a top-k under a {@code LIMIT}. Beyond its memory, it writes sorted
 * runs and merges them.
 *
 * @param skip rows that a following {@code SKIP} drops
 * @param limit rows that a following {@code LIMIT} keeps; then others are forgotten early
 * @param isPresorted whether the input is sorted by the first key, so that the rest of it need not
 *     be read once the limit is reached
 */
public record Sort(
        List<Key> keys,
        @Nullable CompiledExpression skip,
        @Nullable CompiledExpression limit,
        boolean isPresorted)
        implements Step {
    private static final int PRUNED_MIN = 512;

    public Sort {
        keys = List.copyOf(keys);
    }

    /** A slot to sort by. */
    public record Key(Slot slot, boolean descending) {}

    @Override
    public BitSet reads() {
        return SlotBits.of(keys.stream().map(Key::slot).toList());
    }

    @Override
    public BitSet writes() {
        return SlotBits.NONE;
    }

    @Override
    public String description() {
        return limit == null ? "Sort" : "Top " + limit.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Sorted(this, input, carried, execution);
    }

    private static final class Sorted extends Operator {
        private final Sort step;
        private final Operator input;
        private final SlotSet carried;
        private final SlotSet kept;
        private final RowOrder comparator;
        private final Execution execution;
        private Batch out;
        private RowBuffer rows;
        private int[] order = {};
        private int returned;
        private boolean sorted;
        private @Nullable ExternalSort runs;
        private @Nullable Iterator<@Nullable Object[]> merged;
        private boolean hasRuns;

        /** Later rows have to come before this one; negative while there are few rows. */
        private int last = -1;

        Sorted(Sort step, Operator input, SlotSet carried, Execution execution) {
            this.step = step;
            this.input = input;
            this.carried = carried;
            this.kept = carried.plus(step.keys().stream().map(Key::slot).toList());
            this.execution = execution;
            this.comparator = new RowOrder(step.keys(), execution.budget());
            this.out = execution.batch();
            this.rows = new RowBuffer(execution, kept);
        }

        @Override
        public void open() {
            input.open();
            rows.clear();
            last = -1;
            order = new int[0];
            returned = 0;
            sorted = false;
            merged = null;
            hasRuns = false;
            if (runs != null) {
                runs.clear();
            }
        }

        @Override
        public @Nullable Batch next() {
            if (!sorted) {
                sorted = true;
                read();
            }
            out = execution.next(out);
            if (merged != null) {
                return kept.fill(merged, 0, out);
            }
            int size = Math.min(out.capacity(), order.length - returned);
            for (int i = 0; i < size; i++) {
                int number = order[returned++];
                carried.copy(rows.batch(number), RowBuffer.row(number), out, i);
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private void read() {
            long wanted = Limit.count(step.limit(), Long.MAX_VALUE, execution);
            long skipped = Limit.count(step.skip(), 0, execution);
            long most = wanted > Long.MAX_VALUE - skipped ? Long.MAX_VALUE : wanted + skipped;
            for (Batch batch = input.next(); batch != null; batch = input.next()) {
                execution.budget().check();
                for (int row = 0; row < batch.size(); row++) {
                    if (last < 0
                            || comparator.compare(batch, row, rows.batch(last), RowBuffer.row(last))
                                    < 0) {
                        rows.add(batch, row);
                        if (execution.budget().shouldSpill(rows.bytes())) {
                            spill(most);
                        }
                    }
                }
                if (rows.size() > PRUNED_MIN && rows.size() / 2 > most) {
                    prune((int) most);
                }
                if (step.isPresorted()
                        && execution.hasIndexOrder()
                        && rows.size() >= most
                        && isBeyond(batch, (int) most)) {
                    break;
                }
            }
            if (hasRuns) {
                merged = spill(most).sorted();
            } else {
                order = sorted(most);
            }
        }

        private ExternalSort spill(long most) {
            runs = runs == null ? new ExternalSort(execution, comparator.ofArrays(kept)) : runs;
            if (!hasRuns) {
                execution.remark(step, "spilled");
            }
            hasRuns = true;
            runs.addRun(
                    Arrays.stream(sorted(most))
                            .mapToObj(number ->
                                    kept.toArray(rows.batch(number), RowBuffer.row(number), 0)));
            rows.clear();
            last = -1;
            return runs;
        }

        /** Whether a batch of presorted rows ends after the ties of the last wanted row. */
        private boolean isBeyond(Batch batch, int most) {
            int index = step.keys().getFirst().slot().index();
            return most == 0
                    || Comparisons.order(
                                    rows.batch(most - 1).values(index)[RowBuffer.row(most - 1)],
                                    batch.values(index)[batch.size() - 1])
                            != 0;
        }

        private int[] sorted(long most) {
            int[] numbers = comparator.sorted(rows);
            return most < numbers.length ? Arrays.copyOf(numbers, (int) most) : numbers;
        }

        /** Keeps only the first rows in the order of the keys. */
        private void prune(int most) {
            var first = new RowBuffer(execution, kept);
            for (int number : sorted(most)) {
                first.add(rows.batch(number), RowBuffer.row(number));
            }
            rows.clear();
            rows = first;
            last = most - 1;
        }
    }
}
