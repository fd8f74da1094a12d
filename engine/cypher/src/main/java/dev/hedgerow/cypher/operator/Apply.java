package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.execution.SubqueryRun;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A correlated nested-loop join: runs a subquery for each input row (Galindo-Legaria and Joshi,
 * "Orthogonal Optimization of Subqueries and Aggregation", SIGMOD 2001).
 *
 * @param optional whether a row without results stays, with nulls
 * @param returns whether the subquery returns rows; if not, each row stays once
 * @param results the slots that the subquery sets
 */
public record Apply(QueryPlan subquery, boolean optional, boolean returns, List<Slot> results)
        implements Step {
    public Apply {
        results = List.copyOf(results);
    }

    @Override
    public BitSet reads() {
        return subquery.reads();
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(results);
    }

    @Override
    public boolean isUpdate() {
        return subquery.isUpdate();
    }

    @Override
    public List<QueryPlan> subplans() {
        return List.of(subquery);
    }

    @Override
    public String description() {
        return optional ? "OptionalApply" : "Apply";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new ApplyOperator(input, carried, execution);
    }

    /** Runs the subquery for each row of its input. */
    private final class ApplyOperator extends RowOperator {
        private final SlotSet carried;
        private final SubqueryRun run;
        private final SlotSet copied = new SlotSet(results);
        private Batch out;
        private @Nullable Batch inner;
        private int innerRow;
        private boolean running;
        private boolean found;

        ApplyOperator(Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.carried = carried;
            this.run = new SubqueryRun(subquery, execution);
            this.out = execution.batch();
        }

        @Override
        public void open() {
            super.open();
            running = false;
        }

        @Override
        public @Nullable Batch next() {
            int size = 0;
            out = execution.next(out);
            while (out.hasRoom(size)) {
                if (!running && !advance()) {
                    break;
                }
                size += step(size);
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private boolean advance() {
            Batch in = nextRow();
            if (in == null) {
                return false;
            }
            run.open(in, row);
            inner = null;
            running = true;
            found = false;
            return true;
        }

        /** Adds the next row of the subquery, or ends it. */
        private int step(int at) {
            Batch outer = in;
            if (outer == null) {
                return 0;
            }
            if (inner == null || ++innerRow >= inner.size()) {
                inner = run.next();
                innerRow = 0;
            }
            if (inner != null) {
                found = true;
                if (!returns) {
                    return 0;
                }
                carried.copy(outer, row, out, at);
                copied.copy(inner, innerRow, out, at);
                return 1;
            }
            running = false;
            if (returns && (found || !optional)) {
                return 0;
            }
            carried.copy(outer, row, out, at);
            copied.clear(out, at);
            return 1;
        }
    }
}
