package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.JoinOperator;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Hop;
import java.util.BitSet;

/**
 * Closes a cycle: extends each row by the common neighbours of two of its nodes, without listing
 * the neighbours of one as rows (Mhedhbi and Salihoglu, "Optimizing Subgraph Queries by Combining
 * Binary and Worst-Case Optimal Joins", VLDB 2019). For each row it chooses which list to read, and
 * which to probe.
 *
 * @param second its used relationships do not include that of {@code first}
 * @param areDifferent whether the two relationships must not be the same
 */
public record Intersect(Hop first, Hop second, Slot to, boolean areDifferent) implements Step {
    private static final int PAGE = 128;

    @Override
    public BitSet reads() {
        return SlotBits.union(first.reads(), second.reads());
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(first.relationship(), second.relationship(), to);
    }

    @Override
    public String description() {
        return "Intersect %s, %s".formatted(first.text(), second.text());
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new CommonNeighbours(input, carried, execution);
    }

    /** One of the two nodes of the current row. */
    private static final class Side {
        private final Hop hop;
        private final NeighbourCursor cursor;
        private final Connections connections;
        private final Runs runs = new Runs();
        private long node;
        private long degree;
        private long rows;

        Side(Hop hop, Execution execution) {
            this.hop = hop;
            this.cursor = hop.cursor(execution.graph());
            this.connections = new Connections(hop.types(), hop.direction(), execution);
        }

        void move(Batch in, int row) {
            long[] nodes = in.entities(hop.from().index());
            node = nodes[row];
            rows = runs.left(nodes, row, in.size());
            degree = node == GraphData.NONE ? 0 : cursor.estimatedDegree(node);
        }

        /** The cost of probing this side with each neighbour of the other. */
        long cost(Side other) {
            return connections.cost(node, degree, other.degree, rows);
        }
    }

    private final class CommonNeighbours extends JoinOperator {
        private final Side left;
        private final Side right;

        private final long[] relationships = new long[PAGE];
        private final long[] nodes = new long[PAGE];
        private Side read;
        private Side probed;
        private int count;
        private int entry;
        private boolean isProbing;

        CommonNeighbours(Operator input, SlotSet carried, Execution execution) {
            super(input, carried, execution);
            this.left = new Side(first, execution);
            this.right = new Side(second, execution);

            this.read = left;
            this.probed = right;
        }

        @Override
        public void open() {
            super.open();
            left.connections.refresh(execution.changes());
            right.connections.refresh(execution.changes());
        }

        @Override
        protected boolean begin(Batch in, int row) {
            left.move(in, row);
            right.move(in, row);
            if (left.node == GraphData.NONE || right.node == GraphData.NONE) {
                return false;
            }
            probed = left.cost(right) < right.cost(left) ? left : right;
            read = probed == left ? right : left;
            read.cursor.open(read.node);
            count = PAGE;
            entry = PAGE - 1;
            isProbing = false;
            return true;
        }

        @Override
        protected int fill(Batch in, int row, Batch out, int from) {
            int size = from;
            while (size < out.capacity() && (isProbing || probeNext())) {
                long found = probed.connections.next();
                isProbing = found != GraphData.NONE;
                if (isProbing && isUnused(in, row, relationships[entry], found)) {
                    out.entities(read.hop.relationship().index())[size] = relationships[entry];
                    out.entities(probed.hop.relationship().index())[size] = found;
                    out.entities(to.index())[size++] = nodes[entry];
                }
            }
            return size;
        }

        private boolean isUnused(Batch in, int row, long listed, long found) {
            return !(areDifferent && listed == found)
                    && !read.hop.used().contains(in, row, listed)
                    && !probed.hop.used().contains(in, row, found);
        }

        private boolean probeNext() {
            if (++entry >= count) {
                count = count < PAGE ? 0 : read.cursor.next(relationships, nodes, 0);
                entry = 0;
                execution.budget().step(count);
                if (count == 0) {
                    return false;
                }
            }
            probed.connections.open(probed.node, probed.rows * read.degree, nodes[entry], 1);
            return true;
        }
    }
}
