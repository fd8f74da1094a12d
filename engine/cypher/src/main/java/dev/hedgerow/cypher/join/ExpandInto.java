package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.JoinOperator;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Hop;
import java.util.BitSet;

/** Joins each row with the relationships between two of its nodes. */
public record ExpandInto(Hop hop, Slot to) implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.union(hop.reads(), SlotBits.of(to));
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(hop.relationship());
    }

    @Override
    public String description() {
        return "ExpandInto " + hop.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        var connections = new Connections(hop.types(), hop.direction(), execution);
        var sourceRuns = new Runs();
        var targetRuns = new Runs();

        return new JoinOperator(input, carried, execution) {
            @Override
            public void open() {
                super.open();
                connections.refresh(execution.changes());
            }

            @Override
            protected boolean begin(Batch in, int row) {
                long[] sources = in.entities(hop.from().index());
                long[] targets = in.entities(to.index());
                int sourceUses = sourceRuns.left(sources, row, in.size());
                int targetUses = targetRuns.left(targets, row, in.size());
                boolean exist = sources[row] != GraphData.NONE && targets[row] != GraphData.NONE;
                if (exist) {
                    connections.open(sources[row], sourceUses, targets[row], targetUses);
                }
                return exist;
            }

            @Override
            protected int fill(Batch in, int row, Batch out, int from) {
                int size = from;
                while (size < out.capacity()) {
                    long relationship = connections.next();
                    if (relationship == GraphData.NONE) {
                        break;
                    }
                    if (!hop.used().contains(in, row, relationship)) {
                        out.entities(hop.relationship().index())[size++] = relationship;
                    }
                }
                return size;
            }
        };
    }
}
