package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Reads all nodes with some labels, once for each row. */
public record NodeScan(Slot node, @Nullable LabelExpression labels) implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.NONE;
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(node);
    }

    @Override
    public String description() {
        return "NodeScan " + Labels.text(labels);
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Scan(this, input, carried, execution);
    }

    private static final class Scan extends Operator {
        private final NodeScan step;
        private final Operator input;
        private final SlotSet carried;
        private final Execution execution;
        private Batch out;
        private final NodeSet nodes;
        private @Nullable Batch in;
        private @Nullable Cursor cursor;
        private int row;

        Scan(NodeScan step, Operator input, SlotSet carried, Execution execution) {
            this.step = step;
            this.input = input;
            this.carried = carried;
            this.execution = execution;
            this.out = execution.batch();
            this.nodes = execution.graph().nodes(Labels.predicate(step.labels()));
        }

        @Override
        public void open() {
            input.open();
            in = null;
            cursor = null;
        }

        @Override
        public @Nullable Batch next() {
            out = execution.next(out);
            while (true) {
                execution.budget().check();
                if (cursor == null) {
                    if (in == null || ++row >= in.size()) {
                        in = input.next();
                        row = 0;
                        if (in == null) {
                            return null;
                        }
                    }
                    cursor = nodes.scan();
                }
                int count = cursor.next(out.entities(step.node().index()));
                if (count > 0 && in != null) {
                    carried.repeat(in, row, out, 0, count);
                    out.setSize(count);
                    return out;
                }
                cursor = null;
            }
        }
    }
}
