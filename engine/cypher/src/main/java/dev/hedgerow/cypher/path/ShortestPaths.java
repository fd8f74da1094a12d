package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Conditions;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shortest paths between two nodes that are known already.
 *
 * @param predicate on the whole path, which it reads from {@code relationships}. If the shortest
 *     path fails it, all paths are tried by increasing length.
 */
public record ShortestPaths(
        Slot from,
        Slot relationships,
        Slot to,
        PathStep path,
        Selector selector,
        @Nullable CompiledExpression predicate)
        implements Step {
    @Override
    public BitSet reads() {
        BitSet reads =
                SlotBits.union(
                        SlotBits.of(from, to),
                        path.reads(),
                        predicate == null ? SlotBits.NONE : predicate.reads());
        reads.andNot(writes());
        return reads;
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
        private final Selector selector;
        private final Reservation memory;
        private final RelationshipSet set;
        private @Nullable BidirectionalSearch single;
        private @Nullable PathSearch several;

        Search(Execution execution) {
            this.execution = execution;
            this.selector = selector().bind(execution.parameters());
            this.memory = new Reservation(execution.budget());
            this.set = PathWalk.relationships(path, execution.graph());
        }

        /** The selected paths, the shortest first. */
        List<List<RelationshipValue>> find(Batch batch, int row, long start, long end) {
            memory.clear();
            CompiledExpression condition = predicate;
            Predicate<List<RelationshipValue>> accepts =
                    condition == null
                            ? null
                            : each -> {
                                batch.values(relationships.index())[row] = each;
                                return Conditions.isTrue(
                                        condition.evaluator().value(execution, batch, row));
                            };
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
                if (found.isEmpty()) {
                    return List.of();
                }
                if (accepts == null || accepts.test(found)) {
                    return List.of(found);
                }
            }
            if (several == null) {
                several = new PathSearch(path, selector, set, execution, memory);
            }
            if (accepts != null
                    && selector.kind() == Selector.Kind.SHORTEST_GROUPS
                    && selector.count() == 1) {
                // without a predicate the search prunes by distance, so it is tried first
                List<List<RelationshipValue>> shortest = several.find(batch, row, start, end, null);
                List<List<RelationshipValue>> accepted = shortest.stream().filter(accepts).toList();
                if (shortest.isEmpty() || !accepted.isEmpty()) {
                    return accepted;
                }
            }
            return several.find(batch, row, start, end, accepts);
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
                while (out.hasRoom(size)) {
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
