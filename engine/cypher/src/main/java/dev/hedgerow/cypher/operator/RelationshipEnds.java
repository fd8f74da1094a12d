package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ast.ExpressionText;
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

/** Finds the nodes of a relationship that is known already: one row for each way to read it. */
public record RelationshipEnds(
        Slot relationship,
        Slot from,
        Slot to,
        @Nullable LabelExpression types,
        Direction direction,
        UsedRelationships used)
        implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.union(SlotBits.of(relationship), used.reads());
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(from, to);
    }

    @Override
    public String description() {
        return "RelationshipEnds " + ExpressionText.of(types);
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Ends(this, input, carried, execution);
    }

    private static final class Ends extends Operator {
        private final RelationshipEnds step;
        private final Operator input;
        private final SlotSet carried;
        private final Execution execution;
        private final GraphData graph;
        private final RelationshipSet allowed;
        private Batch out;
        private @Nullable Batch in;
        private int row;

        Ends(RelationshipEnds step, Operator input, SlotSet carried, Execution execution) {
            this.step = step;
            this.input = input;
            this.carried = carried;
            this.execution = execution;
            this.graph = execution.graph();
            this.allowed = graph.relationships(Labels.predicate(step.types()));
            this.out = execution.batch();
        }

        @Override
        public void open() {
            input.open();
            in = null;
        }

        @Override
        public @Nullable Batch next() {
            int size = 0;
            out = execution.next(out);
            while (size < out.capacity() - 1 && out.hasRoom(size)) {
                if (in == null || row >= in.size()) {
                    in = input.next();
                    row = 0;
                    if (in == null) {
                        break;
                    }
                }
                size = add(in, size);
                row++;
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private int add(Batch batch, int size) {
            long relationship = batch.entities(step.relationship().index())[row];
            if (relationship == GraphData.NONE
                    || !allowed.contains(relationship)
                    || step.used().contains(batch, row, relationship)) {
                return size;
            }
            long source = graph.source(relationship);
            long target = graph.target(relationship);
            int next = size;
            if (step.direction() != Direction.INCOMING) {
                next = add(batch, next, source, target);
            }
            boolean loop = source == target && step.direction() == Direction.BOTH;
            if (step.direction() != Direction.OUTGOING && !loop) {
                next = add(batch, next, target, source);
            }
            return next;
        }

        private int add(Batch batch, int at, long from, long to) {
            carried.copy(batch, row, out, at);
            out.entities(step.from().index())[at] = from;
            out.entities(step.to().index())[at] = to;
            return at + 1;
        }
    }
}
