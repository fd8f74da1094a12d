package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads degrees instead of enumerating relationships. It replaces {@link Expand} where only the
 * cardinality matters (eager aggregation: Yan and Larson, VLDB 1995).
 *
 * @param count the slot of an integer, for the number of rows that {@code Expand} would return for
 *     a row; rows with 0 are dropped
 * @param direction not {@link Direction#BOTH}
 * @param used relationships of the same pattern, which are not counted again
 * @param pair null, or other relationships of the node: then pairs of different relationships are
 *     counted
 */
public record CountNeighbours(
        Slot from,
        Slot count,
        @Nullable LabelExpression types,
        Direction direction,
        List<Used> used,
        @Nullable Pair pair)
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
     * The other relationships of the node.
     *
     * @param direction not {@link Direction#BOTH}
     */
    public record Pair(@Nullable LabelExpression types, Direction direction) {}

    /**
     * The step that also replaces the one before it, if that follows relationships of the same node
     * and only their number matters.
     *
     * @param read slots that are read afterwards
     */
    public Optional<CountNeighbours> paired(Step before, BitSet read) {
        boolean counts =
                before instanceof Expand expand
                        && expand.from().equals(from)
                        && expand.isCountable()
                        && expand.used().isEmpty()
                        && !read.intersects(expand.writes())
                        && used.stream()
                                .map(Used::relationship)
                                .toList()
                                .equals(List.of(expand.relationship()));
        return counts
                ? Optional.of(
                        new CountNeighbours(
                                from,
                                count,
                                types,
                                direction,
                                List.of(),
                                new Pair(((Expand) before).types(), ((Expand) before).direction())))
                : Optional.empty();
    }

    @Override
    public BitSet reads() {
        BitSet reads = SlotBits.of(from);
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
        String other =
                pair == null
                        ? ""
                        : " * %s%s".formatted(pair.direction(), Labels.text(pair.types()));
        return "CountNeighbours %s%s%s".formatted(direction, Labels.text(types), other);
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
        private final @Nullable PairCounts pairs;
        private int[] rows = {};

        Counts(CountNeighbours step, Operator input, SlotSet carried, Execution execution) {
            this.step = step;
            this.input = input;
            this.carried = carried;
            this.execution = execution;
            this.relationships = execution.graph().relationships(Labels.predicate(step.types()));
            this.cursor = relationships.neighbours(step.direction());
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
                execution.budget().check();
                int kept = count(batch);
                if (kept > 0) {
                    carried.keep(batch, rows, kept);
                    return batch;
                }
            }
        }

        private int count(Batch batch) {
            long[] nodes = batch.entities(step.from().index());
            long[] counts = batch.entities(step.count().index());
            if (rows.length < batch.size()) {
                rows = new int[batch.capacity()];
            }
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
                    counts[kept] = number;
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
            return other.end() != null || node == end(relationship);
        }

        private long end(long relationship) {
            GraphData graph = execution.graph();
            return step.direction() == Direction.OUTGOING
                    ? graph.source(relationship)
                    : graph.target(relationship);
        }
    }

    /** Counts pairs of relationships of a node. No pair has the same relationship twice. */
    private static final class PairCounts {
        private final NeighbourCursor other;

        /** Relationships that can be on both sides. */
        private final RelationshipSet common;

        /** Gives their number if both sides have the same direction. */
        private final @Nullable NeighbourCursor all;

        PairCounts(CountNeighbours step, Pair pair, GraphData graph) {
            Predicate<Set<String>> types = Labels.predicate(step.types());
            Predicate<Set<String>> others = Labels.predicate(pair.types());
            this.other = graph.relationships(others).neighbours(pair.direction());
            this.common = graph.relationships(types.and(others));
            this.all =
                    step.direction() == pair.direction()
                            ? common.neighbours(step.direction())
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
