package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Joins each input row with the adjacency list of one of its nodes (Hölsch and Grossniklaus, "An
 * Algebra and Equivalences to Transform Graph Patterns in Neo4j", 2016).
 *
 * @param into whether the other node is known already, so that only relationships to it are
 *     returned
 * @param labels a condition on the other node
 * @param used relationships of the same pattern, which cannot be used twice
 */
public record Expand(
        Slot from,
        Slot relationship,
        Slot to,
        @Nullable LabelExpression types,
        Direction direction,
        boolean into,
        @Nullable LabelExpression labels,
        UsedRelationships used)
        implements Step {
    /**
     * The step that only counts the rows of this one, if that is possible.
     *
     * @param count gets the numbers
     * @param before the steps before this one
     */
    public Optional<CountNeighbours> counted(Slot count, List<Step> before) {
        if (!isCountable() || !used.slots().stream().allMatch(Slot::isEntity)) {
            return Optional.empty();
        }
        var found = new ArrayList<CountNeighbours.Used>();
        for (Slot slot : used.slots()) {
            found.add(new CountNeighbours.Used(slot, end(slot, before)));
        }
        return Optional.of(new CountNeighbours(from, count, types, direction, found, null));
    }

    boolean isCountable() {
        return !into && labels == null && direction != Direction.BOTH;
    }

    /** The slot of the node where a relationship begins, or ends if this step goes backwards. */
    private @Nullable Slot end(Slot other, List<Step> before) {
        for (Step step : before) {
            if (step instanceof Expand expand
                    && expand.relationship.equals(other)
                    && expand.direction != Direction.BOTH) {
                return expand.direction == direction ? expand.from : expand.to;
            }
        }
        return null;
    }

    @Override
    public BitSet reads() {
        return SlotBits.union(into ? SlotBits.of(from, to) : SlotBits.of(from), used.reads());
    }

    @Override
    public BitSet writes() {
        return into ? SlotBits.of(relationship) : SlotBits.of(relationship, to);
    }

    @Override
    public String description() {
        return "%s %s%s".formatted(into ? "ExpandInto" : "Expand", direction, Labels.text(types));
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Neighbours(this, input, carried, execution);
    }

    private static final class Neighbours extends RowOperator {
        private final Expand step;
        private final SlotSet carried;
        private Batch out;
        private final NeighbourCursor cursor;
        private final @Nullable NodeSet allowed;
        private long[] relationships = {};
        private long[] nodes = {};
        private boolean reading;

        Neighbours(Expand step, Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.step = step;
            this.carried = carried;
            this.out = execution.batch();
            GraphData graph = execution.graph();
            this.cursor =
                    graph.relationships(Labels.predicate(step.types()))
                            .neighbours(step.direction());
            this.allowed =
                    step.labels() == null ? null : graph.nodes(Labels.predicate(step.labels()));
            begin();
        }

        private void begin() {
            relationships = out.entities(step.relationship().index());
            nodes = step.into() ? new long[out.capacity()] : out.entities(step.to().index());
        }

        @Override
        public void open() {
            super.open();
            reading = false;
        }

        @Override
        public @Nullable Batch next() {
            int size = 0;
            Batch next = execution.next(out);
            if (next != out) {
                out = next;
                begin();
            }
            while (size < out.capacity()) {
                if (!reading && !advance()) {
                    break;
                }
                int count = cursor.next(relationships, nodes, size);
                if (count == 0 || in == null) {
                    reading = false;
                    continue;
                }
                execution.budget().step(count);
                int end = size + keep(in, size, count);
                carried.repeat(in, row, out, size, end);
                size = end;
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        /** Opens the relationships of the next row whose node is not null. */
        private boolean advance() {
            while (true) {
                Batch in = nextRow();
                if (in == null) {
                    return false;
                }
                long node = in.entities(step.from().index())[row];
                if (node != GraphData.NONE) {
                    cursor.open(node);
                    reading = true;
                    return true;
                }
            }
        }

        /** Removes relationships that do not match; returns how many stay. */
        private int keep(Batch batch, int from, int count) {
            boolean all = !step.into() && allowed == null && step.used().isEmpty();
            if (all) {
                return count;
            }
            long wanted = step.into() ? batch.entities(step.to().index())[row] : GraphData.NONE;
            int kept = from;
            for (int i = from; i < from + count; i++) {
                boolean matches =
                        (!step.into() || nodes[i] == wanted)
                                && (allowed == null || allowed.contains(nodes[i]))
                                && !step.used().contains(batch, row, relationships[i]);
                if (matches) {
                    relationships[kept] = relationships[i];
                    nodes[kept++] = nodes[i];
                }
            }
            return kept - from;
        }
    }
}
