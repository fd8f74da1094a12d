package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.JoinOperator;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Labels;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ends of paths of variable length by breadth-first search, each once. It replaces a
 * {@link VariableExpand} whose paths and duplicates do not matter. A shortest walk repeats nothing,
 * so every mode reaches the same nodes, except for the first one. It also implements {@link
 * Pattern.Mode#DISTANCE}, for which the least length bounds the depth.
 *
 * @param paths the step that is replaced; {@link #canReplace} holds for it, or it has that mode
 */
public record ReachableNodes(VariableExpand paths) implements Step {
    /** A greater least length, or a relationship that must be avoided, needs the paths. */
    public static boolean canReplace(VariableExpand paths) {
        return paths.path().length().min() <= 1
                && paths.used().isEmpty()
                && paths.path().limit() == null;
    }

    @Override
    public BitSet reads() {
        return paths.reads();
    }

    @Override
    public BitSet writes() {
        return paths.into() ? SlotBits.NONE : SlotBits.of(paths.to());
    }

    @Override
    public String description() {
        return "BreadthFirstExpand " + paths.path().text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Search(input, carried, execution);
    }

    private final class Search extends JoinOperator {
        private static final int FIRST = 16;

        private final PathStep path = paths.path();
        private final Reservation memory;
        private final PathWalk walk;
        private final @Nullable NodeSet allowed;

        /** A trail without direction returns to its start only through a proper cycle. */
        private final boolean needsCycle;

        private final boolean isDistance = path.mode() == Pattern.Mode.DISTANCE;

        private ValueIds places;

        /**
         * For each place, the node, its distance, and the place of the first node after the start.
         */
        private long[] nodes = new long[FIRST];

        private int[] depths = new int[FIRST];
        private int[] branches = new int[FIRST];
        private int expanded;
        private int returned;
        private boolean startIsDue;
        private boolean startIsDecided;

        Search(Operator input, SlotSet carried, Execution execution) {
            super(input, carried, execution);
            GraphData graph = execution.graph();
            this.memory = new Reservation(execution.budget());
            this.walk =
                    new PathWalk(
                            path,
                            PathWalk.relationships(path, graph),
                            paths.backwards(),
                            execution);
            this.allowed =
                    paths.labels() == null ? null : graph.nodes(Labels.predicate(paths.labels()));
            this.needsCycle =
                    path.direction() == Direction.BOTH && path.mode() == Pattern.Mode.TRAIL;
            this.places = new ValueIds(memory);
        }

        @Override
        protected boolean begin(Batch in, int row) {
            long start = in.entities(paths.from().index())[row];
            memory.clear();
            places = new ValueIds(memory);
            nodes[places.add(start)] = start;
            expanded = 0;
            returned = 1;
            startIsDue = path.length().min() == 0;
            startIsDecided = startIsDue || path.mode() == Pattern.Mode.ACYCLIC;
            return start != GraphData.NONE;
        }

        @Override
        protected int fill(Batch in, int row, Batch out, int from) {
            int size = from;
            while (size < out.capacity()) {
                if (!startIsDue && returned == places.size()) {
                    if (expanded == places.size() || depths[expanded] >= path.length().max()) {
                        break;
                    }
                    expand(in, row, expanded++);
                    continue;
                }
                int place = startIsDue ? 0 : returned++;
                long node = nodes[place];
                boolean isFarEnough =
                        !isDistance || Math.max(1, depths[place]) >= path.length().min();
                startIsDue = false;
                if (!paths.into() && isFarEnough && (allowed == null || allowed.contains(node))) {
                    out.entities(paths.to().index())[size++] = node;
                } else if (paths.into() && in.entities(paths.to().index())[row] == node) {
                    size += isFarEnough ? 1 : 0;
                    expanded = places.size();
                    returned = expanded;
                }
            }
            return size;
        }

        private void expand(Batch in, int row, int place) {
            walk.open(nodes[place]);
            for (int at = walk.next(in, row); at >= 0; at = walk.next(in, row)) {
                int known = places.size();
                int found = places.add(walk.nodes[at]);
                if (found == known) {
                    add(found, walk.nodes[at], place);
                } else if (!startIsDecided && returnsToStart(place, found)) {
                    startIsDecided = true;
                    startIsDue = true;
                }
            }
        }

        /** Whether a relationship between two known nodes completes a path to the first one. */
        private boolean returnsToStart(int place, int other) {
            if (!needsCycle) {
                return other == 0 && (!isDistance || place == 0);
            }
            // from the start, it is a loop or a parallel relationship; else it joins two branches
            boolean closes = place == 0 || (other != 0 && branches[place] != branches[other]);
            return closes && depths[place] + 1L + depths[other] <= path.length().max();
        }

        private void add(int place, long node, int parent) {
            if (place == nodes.length) {
                execution.budget().reserve(16L * place);
                nodes = Arrays.copyOf(nodes, 2 * place);
                depths = Arrays.copyOf(depths, 2 * place);
                branches = Arrays.copyOf(branches, 2 * place);
            }
            nodes[place] = node;
            depths[place] = depths[parent] + 1;
            branches[place] = parent == 0 ? place : branches[parent];
        }
    }
}
