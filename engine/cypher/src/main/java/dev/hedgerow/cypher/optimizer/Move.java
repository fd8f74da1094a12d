package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One step of a left-deep plan for a query graph. */
public sealed interface Move {
    /** Reads all candidates of a node. */
    record Scan(String variable) implements Move {}

    /**
     * Reads the candidates of a node or relationship within bounds.
     *
     * @param alternatives all bounds of at least one list hold
     * @param order null, or the index order in which the candidates are needed
     */
    record Seek(String variable, List<List<Bound>> alternatives, Demand.@Nullable Top order)
            implements Move {}

    /** Takes the candidates of a node from the matches of the pattern of an {@code EXISTS}. */
    record SemiJoin(String variable, Match pattern) implements Move {}

    /**
     * Matches the whole graph once for each side of an {@code OR} over several variables (OR
     * expansion). No match belongs to two sides.
     */
    record Union(List<Match> sides) implements Move {}

    /** Matches a link from what is bound of it. */
    record Follow(Link link) implements Move {}

    /**
     * Joins with the matches of another part of the graph, which depends on no row.
     *
     * @param variables those that the other part binds
     * @param keys null for a Cartesian product
     */
    record HashJoin(List<Estimated> build, Set<String> variables, @Nullable Keys keys)
            implements Move {}

    /** Expressions over the other part and over the rows so far that must be equal. */
    record Keys(Expression build, Expression probe) {}

    /**
     * A move with its estimated rows.
     *
     * @param produced before the predicates that it makes evaluable
     * @param kept after them
     */
    record Estimated(Move move, double produced, double kept) {}
}
