package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Conditions;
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
import dev.hedgerow.cypher.value.GroupKey;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.TableHash;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hash join that keeps the order of its input. Rows beyond its memory are in a {@link
 * SpilledTable}. The table is built for the first input row, and kept for all runs of a subquery
 * unless the graph can change.
 *
 * @param build reads nothing of the input row
 * @param keys null for a Cartesian product. Only hashes of the keys are compared, and a key that
 *     fails matches everything, so a later filter checks the equality, after its guards. Integers
 *     match exactly.
 * @param results the slots of {@code build} that the join sets
 */
public record HashJoin(QueryPlan build, @Nullable Keys keys, List<Slot> results) implements Step {
    private static final int END = -1;

    /** Stands for a key that could not be evaluated. */
    private static final Object FAILED = "failed";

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
        private long changes;
        private @Nullable ValueIds ids;

        /** The first row for each id of a key, and the next row with the same key for each row. */
        private int[] first = {};

        private int[] next = {};
        private int entry;

        /** The first row of the chain that follows the current one. */
        private int later;

        /** Whether the current row matches all rows, in their order. */
        private boolean matchesAll;

        private @Nullable SpilledTable spilled;
        private boolean isFull;

        /** The spilled matches of the current row, which follow those in memory. */
        private Iterator<@Nullable Object[]> fromFile = Collections.emptyIterator();

        private Iterator<@Nullable Object[]> laterFromFile = Collections.emptyIterator();

        Probe(Operator input, SlotSet carried, Execution execution) {
            super(input, carried, execution);
            this.run = new SubqueryRun(build, execution);
            this.rows = new RowBuffer(execution, kept);
            this.memory = new Reservation(execution.budget());
        }

        @Override
        public void open() {
            super.open();
            if (changes != execution.changes()) {
                changes = execution.changes();
                ids = null;
            }
        }

        /** An integer, {@link #FAILED}, or null. */
        private @Nullable Object key(CompiledExpression expression, Batch batch, int row) {
            try {
                Object value = expression.evaluator().value(execution, batch, row);
                Object key = value == null ? null : GroupKey.of(value, execution.budget());
                return key == null || key instanceof Long ? key : (Object) TableHash.ofValue(key);
            } catch (HedgerowException e) {
                Conditions.requireOfValue(e);
                return FAILED;
            }
        }

        private ValueIds build() {
            // also after an error that a filter has deferred
            rows.clear();
            memory.clear();
            isFull = false;
            if (spilled != null) {
                spilled.clear();
            }
            var table = new ValueIds(memory);
            var idOfRow = new int[16];
            run.open(execution.constants(), 0);
            for (Batch batch = run.next(); batch != null; batch = run.next()) {
                execution.budget().batch(batch.size());

                for (int row = 0; row < batch.size(); row++) {
                    Object key = keys == null ? (Object) 0L : key(keys.build(), batch, row);
                    if (key != null && isFull && spilled != null) {
                        @Nullable Object[] array = kept.toArray(batch, row, 1);
                        array[0] = key instanceof Long ? key : null;
                        spilled.add(array);
                    } else if (key != null) {
                        memory.reserve(16);
                        idOfRow =
                                rows.size() < idOfRow.length
                                        ? idOfRow
                                        : Arrays.copyOf(idOfRow, 2 * rows.size());
                        idOfRow[rows.size()] = table.add(key);
                        rows.add(batch, row);
                        if (execution.budget().shouldSpill(rows.bytes() + memory.bytes())) {
                            isFull = true;
                            spilled = spilled == null ? new SpilledTable(execution) : spilled;
                        }
                    }
                }
            }
            if (isFull && spilled != null) {
                spilled.index();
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
            Object key = keys == null ? (Object) 0L : key(keys.probe(), in, row);
            matchesAll = FAILED.equals(key);
            entry = matchesAll ? 0 : chain(ids.find(key));
            later = matchesAll || key == null ? END : chain(ids.find(FAILED));
            fromFile = Collections.emptyIterator();
            laterFromFile = fromFile;
            if (isFull && spilled != null && key != null) {
                fromFile = key instanceof Long integer ? spilled.find(integer) : spilled.all();
                laterFromFile = matchesAll ? laterFromFile : spilled.withoutKey();
            }
            return true;
        }

        private int chain(int id) {
            return id < 0 ? END : first[id];
        }

        @Override
        protected int fill(Batch in, int row, Batch out, int from) {
            int size = from;
            while (size < out.capacity() && (entry != END || later != END)) {
                if (entry == END) {
                    entry = later;
                    later = END;
                }
                kept.copy(rows.batch(entry), RowBuffer.row(entry), out, size++);
                entry = !matchesAll ? next[entry] : entry + 1 < rows.size() ? entry + 1 : END;
            }
            while (size < out.capacity() && (fromFile.hasNext() || laterFromFile.hasNext())) {
                kept.fromArray(
                        (fromFile.hasNext() ? fromFile : laterFromFile).next(), 1, out, size++);
            }
            return size;
        }
    }
}
