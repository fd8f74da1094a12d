package dev.hedgerow.cypher.optimizer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A plan for a part of a query graph, as a linked list of moves.
 *
 * @param solved a bit for each link, and one for each variable that is bound
 * @param rows estimated for the next move
 * @param cost of all moves, in units of about 10 ns
 */
record PartialPlan(
        @Nullable PartialPlan before,
        Move.@Nullable Estimated last,
        BitSet solved,
        double rows,
        double cost) {
    /** Keeps the products of many estimates finite. */
    private static final double LIMIT = 1e100;

    PartialPlan {
        // as PostgreSQL's clamp_row_est: after a fraction of a row, any further move seems free
        rows = Math.clamp(rows, 1, LIMIT);
        cost = Math.min(cost, LIMIT);
    }

    static PartialPlan empty(double rows) {
        return new PartialPlan(null, null, new BitSet(), rows, 0);
    }

    /** The cost with the least that a consumer pays for the rows. */
    double rank() {
        return cost + 2 * rows;
    }

    List<Move.Estimated> moves() {
        var moves = new ArrayList<Move.Estimated>();
        for (PartialPlan each = this; each != null && each.last != null; each = each.before) {
            moves.add(each.last);
        }
        return List.copyOf(moves.reversed());
    }
}
