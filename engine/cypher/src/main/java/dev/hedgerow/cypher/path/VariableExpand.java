package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Labels;
import dev.hedgerow.cypher.operator.UsedRelationships;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates all paths with a length in a range, by depth-first search. Their mode decides about
 * using a node or relationship twice.
 *
 * @param relationships the slot that gets the list of relationships; null if nothing reads it
 * @param into whether the last node is known already
 * @param backwards whether the list is reversed, because the pattern is read from its right end
 */
public record VariableExpand(
        Slot from,
        @Nullable Slot relationships,
        Slot to,
        PathStep path,
        boolean into,
        boolean backwards,
        @Nullable LabelExpression labels,
        UsedRelationships used)
        implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.union(
                into ? SlotBits.of(from, to) : SlotBits.of(from), used.reads(), path.reads());
    }

    @Override
    public BitSet writes() {
        return SlotBits.union(
                into ? SlotBits.NONE : SlotBits.of(to),
                relationships == null ? SlotBits.NONE : SlotBits.of(relationships));
    }

    @Override
    public Step pruned(BitSet live) {
        return relationships == null || live.get(relationships.index())
                ? this
                : new VariableExpand(from, null, to, path, into, backwards, labels, used);
    }

    @Override
    public String description() {
        return "VariableExpand " + path.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Paths(this, input, carried, execution);
    }

    private static final class Paths extends RowOperator {
        private final VariableExpand step;
        private final SlotSet carried;
        private Batch out;
        private final RelationshipSet set;
        private final @Nullable NodeSet allowed;
        private final List<PathWalk> levels = new ArrayList<>();
        private final Reservation memory;
        private long[] walked = new long[16];

        /** The node before each walked relationship, and the last one. */
        private long[] visited = new long[17];

        private int depth;
        private boolean walking;
        private int size;

        Paths(VariableExpand step, Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.step = step;
            this.carried = carried;
            this.out = execution.batch();
            this.memory = new Reservation(execution.budget());
            this.set = PathWalk.relationships(step.path(), execution.graph());
            this.allowed =
                    step.labels() == null
                            ? null
                            : execution.graph().nodes(Labels.predicate(step.labels()));
        }

        @Override
        public void open() {
            super.open();
            walking = false;
        }

        @Override
        public @Nullable Batch next() {
            size = 0;
            out = execution.next(out);
            memory.clear();
            while (out.hasRoom(size)) {
                if (walking && in != null) {
                    walk(in);
                } else if (!advance()) {
                    break;
                }
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private boolean advance() {
            Batch in = nextRow();
            if (in == null) {
                return false;
            }
            long start = in.entities(step.from().index())[row];
            if (start != GraphData.NONE) {
                depth = 0;
                visited[0] = start;
                walking = canGrow(in);
                if (walking) {
                    level(0).open(start);
                }
                if (step.path().length().min() == 0) {
                    add(in, start);
                }
            }
            return true;
        }

        private PathWalk level(int number) {
            if (number == levels.size()) {
                execution.budget().reserve(PathWalk.BYTES);
                levels.add(new PathWalk(step.path(), set, step.backwards(), execution));
            }
            return levels.get(number);
        }

        /** Follows one more relationship, or goes back. */
        private void walk(Batch batch) {
            PathWalk level = level(depth);
            int at = level.next(batch, row);
            if (at < 0) {
                walking = depth-- > 0;
                return;
            }
            long relationship = level.relationships[at];
            long node = level.nodes[at];
            if (repeats(relationship, node) || step.used().contains(batch, row, relationship)) {
                return;
            }
            if (depth == walked.length) {
                walked = Arrays.copyOf(walked, 2 * depth);
                visited = Arrays.copyOf(visited, 2 * depth + 1);
            }
            walked[depth] = relationship;
            visited[++depth] = node;
            if (depth >= step.path().length().min()) {
                add(batch, node);
            }
            if (canGrow(batch)) {
                level(depth).open(node);
            } else {
                depth--;
            }
        }

        private boolean canGrow(Batch batch) {
            return depth < step.path().length().max()
                    && LengthLimit.allows(step.path().limit(), batch, row, depth + 1L);
        }

        private boolean repeats(long relationship, long node) {
            return switch (step.path().mode()) {
                case DISTANCE ->
                        throw new IllegalStateException("A distance needs a breadth-first search");
                case WALK -> false;
                case TRAIL -> contains(walked, depth, relationship);
                case ACYCLIC -> contains(visited, depth + 1, node);
            };
        }

        private boolean contains(long[] numbers, int count, long number) {
            execution.budget().step(count >>> 4);
            for (int i = 0; i < count; i++) {
                if (numbers[i] == number) {
                    return true;
                }
            }
            return false;
        }

        private void add(Batch batch, long node) {
            boolean matches =
                    (allowed == null || allowed.contains(node))
                            && (!step.into() || batch.entities(step.to().index())[row] == node);
            if (!matches) {
                return;
            }
            carried.copy(batch, row, out, size);
            if (!step.into()) {
                out.entities(step.to().index())[size] = node;
            }
            if (step.relationships() != null) {
                out.values(step.relationships().index())[size] = relationships();
            }
            size++;
        }

        private List<RelationshipValue> relationships() {
            memory.reserve(48 + 32L * depth);
            execution.budget().step(depth);
            var path = new ArrayList<RelationshipValue>(depth);
            for (int i = 0; i < depth; i++) {
                path.add(new RelationshipValue(execution.graph(), walked[i]));
            }
            if (step.backwards()) {
                Collections.reverse(path);
            }
            return path;
        }
    }
}
