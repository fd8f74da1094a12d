package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the shortest paths between two nodes that are known already. */
public record ShortestPaths(
        Slot from, Slot relationships, Slot to, PathStep path, Selector selector) implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.union(SlotBits.of(from, to), path.reads());
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(relationships);
    }

    @Override
    public String description() {
        return "ShortestPaths %s %d %s".formatted(selector.kind(), selector.count(), path.text());
    }

    /** Chooses the search for each pair of nodes. */
    private final class Search {
        private final Execution execution;
        private final Reservation memory;
        private final RelationshipSet set;
        private @Nullable BidirectionalSearch single;
        private @Nullable PathSearch several;

        Search(Execution execution) {
            this.execution = execution;
            this.memory = new Reservation(execution.budget());
            this.set = PathWalk.relationships(path, execution.graph());
        }

        /** The selected paths, the shortest first. */
        List<List<RelationshipValue>> find(Batch batch, int row, long start, long end) {
            memory.clear();
            boolean isSingle =
                    selector.kind() == Selector.Kind.SHORTEST
                            && selector.count() == 1
                            && path.length().min() <= 1
                            && start != end;
            if (isSingle) {
                if (single == null) {
                    single = new BidirectionalSearch(path, set, execution, memory);
                }
                List<RelationshipValue> found =
                        single.find(batch, row, start, end, path.length().max());
                return found.isEmpty() ? List.of() : List.of(found);
            }
            if (several == null) {
                several = new PathSearch(path, selector, set, execution, memory);
            }
            return several.find(batch, row, start, end);
        }
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        var search = new Search(execution);
        return new RowOperator(input, execution) {
            private Batch out = execution.batch();
            private final Deque<List<RelationshipValue>> found = new ArrayDeque<>();

            @Override
            public void open() {
                super.open();
                found.clear();
            }

            @Override
            public @Nullable Batch next() {
                int size = 0;
                out = execution.next(out);
                while (size < out.capacity()) {
                    if (in != null && !found.isEmpty()) {
                        carried.copy(in, row, out, size);
                        out.values(relationships.index())[size++] = found.poll();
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
                long start = in.entities(from.index())[row];
                long end = in.entities(to.index())[row];
                if (start != GraphData.NONE && end != GraphData.NONE) {
                    found.addAll(search.find(in, row, start, end));
                }
                return true;
            }
        };
    }
}
