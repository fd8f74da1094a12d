package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.QueryPlan.Column;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.execution.SubqueryRun;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects the shortest matches of any pattern between two known nodes, by iterative deepening
 * (Korf, "Depth-First Iterative-Deepening", 1985). It enumerates paths, so its time can be
 * exponential in their length; {@link ShortestPaths} is for patterns with one relationship.
 *
 * @param matches finds the pattern; its first column is the path
 * @param limit gets the {@link LengthLimit} that the steps of {@code matches} read
 */
public record SelectPaths(QueryPlan matches, Slot limit, Selector selector) implements Step {
    private List<Slot> results() {
        return matches.columns().stream().map(Column::slot).toList();
    }

    @Override
    public BitSet reads() {
        BitSet reads = matches.reads();
        reads.clear(limit.index());
        return reads;
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(results());
    }

    @Override
    public List<QueryPlan> subplans() {
        return List.of(matches);
    }

    @Override
    public String description() {
        return "SelectPaths %s %d".formatted(selector.kind(), selector.count());
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Selection(input, carried, execution);
    }

    private final class Selection extends RowOperator {
        private final SlotSet carried;
        private final SlotSet results = new SlotSet(results());
        private final Selector selector;
        private final SubqueryRun run;
        private final RowBuffer selected;
        private int returned;
        private Batch out;

        Selection(Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.carried = carried;
            this.selector = selector().bind(execution.parameters());
            this.run = new SubqueryRun(matches, execution);
            this.selected = new RowBuffer(execution, results);
            this.out = execution.batch();
        }

        @Override
        public void open() {
            super.open();
            selected.clear();
            returned = 0;
        }

        @Override
        public @Nullable Batch next() {
            int size = 0;
            out = execution.next(out);
            while (out.hasRoom(size)) {
                if (in != null && returned < selected.size()) {
                    carried.copy(in, row, out, size);
                    results.copy(selected.batch(returned), RowBuffer.row(returned++), out, size++);
                    continue;
                }
                Batch batch = nextRow();
                if (batch == null) {
                    break;
                }
                select(batch);
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private void select(Batch batch) {
            selected.clear();
            returned = 0;
            boolean longer = true;
            for (int length = 0, groups = 0;
                    longer && groups < selector.count() && !isFull();
                    length++) {
                int before = selected.size();
                longer = add(batch, length);
                groups += selected.size() > before ? 1 : 0;
            }
        }

        private boolean isFull() {
            return selector.kind() == Selector.Kind.SHORTEST && selected.size() >= selector.count();
        }

        /** Adds the matches of one length, and returns whether there can be longer ones. */
        private boolean add(Batch batch, int length) {
            var bound = new LengthLimit(length);
            batch.values(limit.index())[row] = bound;
            run.open(batch, row);
            int paths = matches.columns().getFirst().slot().index();
            boolean longer = false;
            for (Batch found = run.next(); found != null; found = isFull() ? null : run.next()) {
                for (int i = 0; i < found.size() && !isFull(); i++) {
                    int actual =
                            ((PathValue) Objects.requireNonNull(found.values(paths)[i]))
                                    .relationships()
                                    .size();
                    longer |= actual > length;
                    if (actual == length) {
                        selected.add(found, i);
                    }
                }
            }
            return longer || bound.wasReached();
        }
    }
}
