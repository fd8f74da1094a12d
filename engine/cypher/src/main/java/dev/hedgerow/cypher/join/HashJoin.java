package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.JoinOperator;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.execution.SubqueryRun;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory hash join that keeps the order of its input. The table is built for the first input
 * row, and kept for all runs of a subquery unless the graph can change.
 *
 * @param build reads nothing of the input row
 * @param keys null for a Cartesian product. Keys match as for grouping, except null, so a later
 *     filter checks the equality of values.
 * @param results the slots of {@code build} that the join sets
 */
public record HashJoin(QueryPlan build, @Nullable Keys keys, List<Slot> results) implements Step {
    private static final int END = -1;

    /** Expressions over the rows of the build side and over those of the input. */
    public record Keys(CompiledExpression build, CompiledExpression probe) {}

    @Override
    public Step pruned(BitSet live) {
        return new HashJoin(
                build, keys, results.stream().filter(each -> live.get(each.index())).toList());
    }

    @Override
    public BitSet reads() {
        return keys == null ? SlotBits.NONE : keys.probe().reads();
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(results);
    }

    @Override
    public List<QueryPlan> subplans() {
        return List.of(build);
    }

    @Override
    public String description() {
        return keys == null
                ? "CartesianProduct"
                : "HashJoin %s = %s".formatted(keys.probe().text(), keys.build().text());
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Probe(input, carried, execution);
    }

    private final class Probe extends JoinOperator {
        private final SubqueryRun run;
        private final SlotSet kept = new SlotSet(results);
        private final RowBuffer rows;
        private final Reservation memory;
        private final boolean isWritable;
        private @Nullable ValueIds ids;

        /** The first row for each id of a key, and the next row with the same key for each row. */
        private int[] first = {};

        private int[] next = {};
        private int entry;

        Probe(Operator input, SlotSet carried, Execution execution) {
            super(input, carried, execution);
            this.run = new SubqueryRun(build, execution);
            this.rows = new RowBuffer(execution, kept);
            this.memory = new Reservation(execution.budget());
            this.isWritable = execution.graph().writer().isPresent();
        }

        @Override
        public void open() {
            super.open();
            if (isWritable) {
                ids = null;
                rows.clear();
                memory.clear();
            }
        }

        private ValueIds build() {
            var table = new ValueIds(memory);
            var idOfRow = new int[16];
            run.open(execution.constants(), 0);
            for (Batch batch = run.next(); batch != null; batch = run.next()) {
                execution.budget().batch(batch.size());
                memory.reserve(16L * batch.size());
                for (int row = 0; row < batch.size(); row++) {
                    Object key =
                            keys == null
                                    ? (Object) 0L
                                    : keys.build().evaluator().value(execution, batch, row);
                    if (key != null) {
                        idOfRow =
                                rows.size() < idOfRow.length
                                        ? idOfRow
                                        : Arrays.copyOf(idOfRow, 2 * rows.size());
                        idOfRow[rows.size()] = table.add(key);
                        rows.add(batch, row);
                    }
                }
            }
            first = new int[table.size()];
            Arrays.fill(first, END);
            next = idOfRow;
            for (int row = rows.size() - 1; row >= 0; row--) {
                int id = idOfRow[row];
                next[row] = first[id];
                first[id] = row;
            }
            return table;
        }

        @Override
        protected boolean begin(Batch in, int row) {
            if (ids == null) {
                ids = build();
            }
            if (ids.size() == 0) {
                return false;
            }
            int id =
                    keys == null ? 0 : ids.find(keys.probe().evaluator().value(execution, in, row));
            entry = id < 0 ? END : first[id];
            return id >= 0;
        }

        @Override
        protected int fill(Batch in, int row, Batch out, int from) {
            int size = from;
            for (; entry != END && size < out.capacity(); entry = next[entry]) {
                kept.copy(rows.batch(entry), RowBuffer.row(entry), out, size++);
            }
            return size;
        }
    }
}
