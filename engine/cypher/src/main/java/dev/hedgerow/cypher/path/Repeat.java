package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.Pattern.Mode;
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
import dev.hedgerow.cypher.operator.UsedRelationships;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Matches a quantified path pattern by depth-first search over its repetitions.
 *
 * @param relationships gets the relationships of all repetitions, in the order of the pattern
 * @param into whether the last node is known already
 * @param used relationships that other parts of the {@code MATCH} have
 */
public record Repeat(
        Slot from, Slot relationships, Slot to, boolean into, Group group, UsedRelationships used)
        implements Step {
    /**
     * What is repeated.
     *
     * @param plan matches one repetition from the node in {@code start}; its columns are the node
     *     where it ends, then its relationships in the order in which they are followed
     * @param path has the number of repetitions, the mode and the limit
     * @param backwards whether the pattern is read from its right end
     */
    public record Group(Slot start, QueryPlan plan, PathStep path, boolean backwards) {}

    @Override
    public BitSet reads() {
        BitSet reads =
                SlotBits.union(
                        into ? SlotBits.of(from, to) : SlotBits.of(from),
                        used.reads(),
                        group.plan().reads(),
                        group.path().reads());
        reads.clear(group.start().index());
        return reads;
    }

    @Override
    public BitSet writes() {
        return into ? SlotBits.of(relationships) : SlotBits.of(relationships, to);
    }

    @Override
    public List<QueryPlan> subplans() {
        return List.of(group.plan());
    }

    @Override
    public String description() {
        return "Repeat " + group.path().text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Repetitions(input, carried, execution);
    }

    /** A path: its last repetition, as the columns of the group's plan, and the path before it. */
    private static final class Partial {
        private final long[] columns;
        private final int repetitions;
        private final @Nullable Partial before;

        Partial(long[] columns, int repetitions, @Nullable Partial before) {
            this.columns = columns;
            this.repetitions = repetitions;
            this.before = before;
        }

        long end() {
            return columns[0];
        }
    }

    private final class Repetitions extends RowOperator {
        private final SlotSet carried;
        private final SubqueryRun run;
        private final Deque<Partial> pending = new ArrayDeque<>();
        private final Reservation memory;
        private final int width = group.plan().columns().size() - 1;
        private Batch out;

        Repetitions(Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.carried = carried;
            this.run = new SubqueryRun(group.plan(), execution);
            this.memory = new Reservation(execution.budget());
            this.out = execution.batch();
        }

        @Override
        public void open() {
            super.open();
            pending.clear();
        }

        @Override
        public @Nullable Batch next() {
            int size = 0;
            out = execution.next(out);
            memory.clear();
            while (out.hasRoom(size)) {
                Batch batch = in;
                if (batch != null && !pending.isEmpty()) {
                    Partial partial = pending.pop();
                    grow(batch, partial);
                    size += add(batch, partial, size);
                } else if (!advance()) {
                    break;
                }
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private boolean advance() {
            Batch batch = nextRow();
            if (batch != null && batch.entities(from.index())[row] != GraphData.NONE) {
                pending.push(new Partial(new long[] {batch.entities(from.index())[row]}, 0, null));
            }
            return batch != null;
        }

        private void grow(Batch batch, Partial partial) {
            int repetitions = partial.repetitions + 1;
            if (repetitions > group.path().length().max()
                    || !LengthLimit.allows(
                            group.path().limit(), batch, row, (long) repetitions * width)) {
                return;
            }
            batch.entities(group.start().index())[row] = partial.end();
            run.open(batch, row);
            for (Batch found = run.next(); found != null; found = run.next()) {
                for (int i = 0; i < found.size(); i++) {
                    var columns = new long[width + 1];
                    for (int column = 0; column <= width; column++) {
                        columns[column] =
                                found.entities(group.plan().columns().get(column).slot().index())[
                                        i];
                    }
                    if (isNew(batch, partial, columns)) {
                        pending.push(new Partial(columns, repetitions, partial));
                    }
                }
                execution.budget().admit((64 + 8L * width) * ((long) pending.size() + repetitions));
            }
        }

        /** For an acyclic path this only prunes: a later filter compares all its nodes. */
        private boolean isNew(Batch batch, Partial partial, long[] columns) {
            Mode mode = group.path().mode();
            for (Partial each = partial; each != null && mode != Mode.WALK; each = each.before) {
                execution.budget().step((long) width * width);
                if (mode == Mode.ACYCLIC && each.end() == columns[0]) {
                    return false;
                }
                for (int i = 1; i < each.columns.length; i++) {
                    for (int j = 1; j <= width; j++) {
                        if (each.columns[i] == columns[j]) {
                            return false;
                        }
                    }
                }
            }
            return Arrays.stream(columns, 1, width + 1)
                    .noneMatch(each -> used.contains(batch, row, each));
        }

        /** Returns the number of rows that it added. */
        private int add(Batch batch, Partial last, int at) {
            if (last.repetitions < group.path().length().min()
                    || (into && batch.entities(to.index())[row] != last.end())) {
                return 0;
            }
            memory.reserve(48 + 32L * width * last.repetitions);
            var path = new ArrayList<RelationshipValue>();
            for (Partial each = last; each != null; each = each.before) {
                for (int i = each.columns.length - 1; i > 0; i--) {
                    path.add(new RelationshipValue(execution.graph(), each.columns[i]));
                }
            }
            execution.budget().step(path.size());
            carried.copy(batch, row, out, at);
            out.values(relationships.index())[at] = group.backwards() ? path : path.reversed();
            out.entities(to.index())[at] = last.end();
            return 1;
        }
    }
}
