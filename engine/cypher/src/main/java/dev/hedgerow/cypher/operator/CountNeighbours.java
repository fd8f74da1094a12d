package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads degrees instead of enumerating relationships. It replaces {@link Expand} where only the
 * cardinality matters (eager aggregation: Yan and Larson, VLDB 1995).
 *
 * @param hop not in {@link Direction#BOTH}; the slot of its relationship is not set
 * @param count the slot of an integer, for the number of rows that {@code Expand} would return for
 *     a row; rows with 0 are dropped
 * @param weight null, or the number of rows that each row stands for, which multiplies the count
 * @param used the relationships of {@code hop.used()}, which are not counted again
 * @param pair null, or other relationships of the node: then pairs of different relationships are
 *     counted
 */
public record CountNeighbours(
        Hop hop, Slot count, @Nullable Slot weight, List<Used> used, @Nullable Hop pair)
        implements Step {
    public CountNeighbours {
        used = List.copyOf(used);
    }

    /**
     * A relationship of the pattern.
     *
     * @param end the node at its end that {@code direction} leaves; null if no slot has it
     */
    public record Used(Slot relationship, @Nullable Slot end) {}

    /**
     * The step that counts the rows of an expansion; null if that is not possible.
     *
     * @param before the steps before the expansion
     */
    public static @Nullable CountNeighbours of(Hop hop, Slot count, List<Step> before) {
        if (hop.direction() == Direction.BOTH
                || !hop.used().slots().stream().allMatch(Slot::isEntity)) {
            return null;
        }
        List<Used> used =
                hop.used().slots().stream()
                        .map(each -> new Used(each, end(hop, each, before)))
                        .toList();
        return new CountNeighbours(hop, count, null, used, null);
    }

    /** The slot of the node where a relationship begins, or ends if the hop goes backwards. */
    private static @Nullable Slot end(Hop hop, Slot other, List<Step> before) {
        for (Step step : before) {
            if (step instanceof Expand(Hop earlier, Slot to, _)
                    && earlier.relationship().equals(other)
                    && earlier.direction() != Direction.BOTH) {
                return earlier.direction() == hop.direction() ? earlier.from() : to;
            }
        }
        return null;
    }

    /**
     * The step that also replaces the expansion before it, of which only the number of rows
     * matters; null unless that begins at the same node.
     */
    public @Nullable CountNeighbours paired(Hop before) {
        boolean counts =
                before.from().equals(hop.from())
                        && before.direction() != Direction.BOTH
                        && before.labels() == null
                        && hop.labels() == null
                        && before.used().isEmpty()
                        && hop.used().slots().equals(List.of(before.relationship()));
        return counts ? new CountNeighbours(hop, count, weight, List.of(), before) : null;
    }

    public CountNeighbours weighted(@Nullable Slot rows) {
        return new CountNeighbours(hop, count, rows, used, pair);
    }

    @Override
    public BitSet reads() {
        BitSet reads = weight == null ? SlotBits.of(hop.from()) : SlotBits.of(hop.from(), weight);
        for (Used each : used) {
            reads.set(each.relationship().index());
            if (each.end() != null) {
                reads.set(each.end().index());
            }
        }
        return reads;
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(count);
    }

    @Override
    public String description() {
        return "CountNeighbours " + hop.text() + (pair == null ? "" : " * " + pair.text());
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Counts(this, input, carried, execution);
    }

    private static final class Counts extends Operator {
        private final CountNeighbours step;
        private final Operator input;
        private final SlotSet carried;
        private final Execution execution;
        private final RelationshipSet relationships;
        private final NeighbourCursor cursor;
        private final @Nullable NodeSet others;
        private final @Nullable PairCounts pairs;
        private int[] rows = {};

        Counts(CountNeighbours step, Operator input, SlotSet carried, Execution execution) {
            this.step = step;
            this.input = input;
            this.carried = carried;
            this.execution = execution;
            this.relationships =
                    execution.graph().relationships(Labels.predicate(step.hop().types()));
            this.cursor = step.hop().cursor(execution.graph());
            LabelExpression labels = step.hop().labels();
            this.others = labels == null ? null : execution.graph().nodes(Labels.predicate(labels));
            this.pairs =
                    step.pair() == null
                            ? null
                            : new PairCounts(step, step.pair(), execution.graph());
        }

        @Override
        public void open() {
            input.open();
        }

        @Override
        public @Nullable Batch next() {
            while (true) {
                Batch batch = input.next();
                if (batch == null) {
                    return null;
                }
                execution.budget().batch(batch.size());
                int kept = count(batch);
                if (kept > 0) {
                    carried.keep(batch, rows, kept);
                    return batch;
                }
            }
        }

        private int count(Batch batch) {
            long[] nodes = batch.entities(step.hop().from().index());
            long[] counts = batch.entities(step.count().index());
            if (rows.length < batch.size()) {
                rows = new int[batch.capacity()];
            }
            long[] weights = step.weight() == null ? null : batch.entities(step.weight().index());
            int kept = 0;
            long node = GraphData.NONE;
            long degree = 0;
            for (int row = 0; row < batch.size(); row++) {
                if (nodes[row] != node) {
                    node = nodes[row];
                    degree = node == GraphData.NONE ? 0 : cursor.degree(node);
                    if (pairs != null && degree > 0) {
                        degree = pairs.count(node, degree);
                    }
                }
                long number = degree;
                for (int i = 0; i < step.used().size() && number > 0; i++) {
                    number -= isFound(step.used().get(i), batch, row, node) ? 1 : 0;
                }
                if (number > 0) {
                    counts[kept] =
                            weights == null ? number : Math.multiplyExact(number, weights[row]);
                    rows[kept++] = row;
                }
            }
            return kept;
        }

        /** Whether a relationship is among those of the node. */
        private boolean isFound(Used other, Batch batch, int row, long node) {
            if (other.end() != null && batch.entities(other.end().index())[row] != node) {
                return false;
            }
            long relationship = batch.entities(other.relationship().index())[row];
            if (relationship == GraphData.NONE || !relationships.contains(relationship)) {
                return false;
            }
            boolean outgoing = step.hop().direction() == Direction.OUTGOING;
            return (other.end() != null || node == end(relationship, outgoing))
                    && (others == null || others.contains(end(relationship, !outgoing)));
        }

        private long end(long relationship, boolean source) {
            GraphData graph = execution.graph();
            return source ? graph.source(relationship) : graph.target(relationship);
        }
    }

    /** Counts pairs of relationships of a node. No pair has the same relationship twice. */
    private static final class PairCounts {
        private final NeighbourCursor other;

        /** Relationships that can be on both sides. */
        private final RelationshipSet common;

        /** Gives their number if both sides have the same direction. */
        private final @Nullable NeighbourCursor all;

        PairCounts(CountNeighbours step, Hop pair, GraphData graph) {
            Predicate<Set<String>> types = Labels.predicate(step.hop().types());
            Predicate<Set<String>> others = Labels.predicate(pair.types());
            this.other = graph.relationships(others).neighbours(pair.direction());
            this.common = graph.relationships(types.and(others));
            this.all =
                    step.hop().direction() == pair.direction()
                            ? common.neighbours(step.hop().direction())
                            : null;
        }

        long count(long node, long degree) {
            long others = other.degree(node);
            if (others == 0) {
                return 0;
            }
            // only a relationship of a node to itself is both outgoing and incoming
            long same = all == null ? common.loops(node) : all.degree(node);
            return degree * others - same;
        }
    }
}
