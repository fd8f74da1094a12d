package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.operator.Labels;
import dev.hedgerow.cypher.value.Budget;
import org.jspecify.annotations.Nullable;

/**
 * Finds the relationships between two nodes. It searches the shorter adjacency list, or hashes the
 * list of a node that recurs, once the searches would cost as much as that (the ski rental rule).
 */
final class Connections {
    private static final int PAGE = 64;

    /** Opening a list costs about as much as hashing so many of its entries. */
    private static final int OPEN = 8;

    private final Budget budget;
    private final Side source;
    private final Side target;
    private final long[] relationships = new long[PAGE];
    private final long[] nodes = new long[PAGE];
    private Side searched;
    private long changes;
    private boolean isHashed;
    private long wanted;
    private int entry;
    private int count;

    /** The lists of the nodes at one end. */
    private final class Side {
        private final NeighbourCursor cursor;
        private final HashedNeighbours table = new HashedNeighbours(budget);
        private long node = GraphData.NONE;
        private long degree;

        /** What the searches have cost since the node changed. */
        private long spent;

        Side(NeighbourCursor cursor) {
            this.cursor = cursor;
        }

        void forget() {
            node = GraphData.NONE;
            table.forget();
        }

        /**
         * @param uses the searches that are known to come for the node, with this one
         */
        boolean hashes(long next, long uses) {
            if (next != node) {
                node = next;
                degree = cursor.estimatedDegree(next);
                spent = 0;
            }
            boolean pays =
                    (uses > 1 || spent > 0)
                            && spent + uses * OPEN >= degree
                            && degree <= HashedNeighbours.DEGREE_MAX;
            if (pays) {
                table.load(next, cursor);
            }
            return pays;
        }
    }

    Connections(@Nullable LabelExpression types, Direction direction, Execution execution) {
        RelationshipSet set = execution.graph().relationships(Labels.predicate(types));
        this.budget = execution.budget();
        this.source = new Side(set.neighbours(direction));
        this.target = new Side(set.neighbours(direction.reversed()));
        this.searched = source;
    }

    /** Forgets the lists if {@link Execution#changes} has grown. */
    void refresh(long now) {
        if (now != changes) {
            changes = now;
            source.forget();
            target.forget();
        }
    }

    /** About the cost of so many searches from one node, in entries of a list. */
    long cost(long from, long degree, long searches, long rows) {
        long hashing =
                source.table.holds(from)
                        ? 0
                        : degree > HashedNeighbours.DEGREE_MAX ? Long.MAX_VALUE : 2 * degree / rows;
        return searches + Math.min(hashing, OPEN * searches);
    }

    /**
     * Begins a search.
     *
     * @param fromUses how many searches in a row, with this one, are known to have this first node
     */
    void open(long from, long fromUses, long to, long toUses) {
        isHashed = true;
        if (source.table.holds(from)) {
            searched = source;
        } else if (target.table.holds(to) || (toUses > fromUses && target.hashes(to, toUses))) {
            searched = target;
        } else if (source.hashes(from, fromUses)) {
            searched = source;
        } else if (target.hashes(to, toUses)) {
            searched = target;
        } else {
            isHashed = false;
            searched = source.degree <= target.degree ? source : target;
        }
        wanted = searched == source ? to : from;
        if (isHashed) {
            entry = searched.table.first(wanted);
            return;
        }
        source.spent += OPEN + searched.degree / 2;
        target.spent += OPEN + searched.degree / 2;
        searched.cursor.open(searched.node);
        entry = PAGE;
        count = PAGE;
    }

    /** The next relationship, or {@link GraphData#NONE}. */
    long next() {
        if (!isHashed) {
            return search();
        }
        if (entry == HashedNeighbours.END) {
            return GraphData.NONE;
        }
        long relationship = searched.table.relationship(entry);
        entry = searched.table.after(entry);
        return relationship;
    }

    private long search() {
        while (true) {
            while (entry < count) {
                if (nodes[entry++] == wanted) {
                    return relationships[entry - 1];
                }
            }
            if (count < PAGE) {
                return GraphData.NONE;
            }
            count = searched.cursor.next(relationships, nodes, 0);
            entry = 0;
            budget.step(count);
        }
    }
}
