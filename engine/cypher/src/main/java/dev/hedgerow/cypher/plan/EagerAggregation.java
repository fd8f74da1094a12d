package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.execution.GroupTable;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.join.ExpandInto;
import dev.hedgerow.cypher.join.HashJoin;
import dev.hedgerow.cypher.join.Intersect;
import dev.hedgerow.cypher.operator.Aggregate;
import dev.hedgerow.cypher.operator.Apply;
import dev.hedgerow.cypher.operator.CountNeighbours;
import dev.hedgerow.cypher.operator.EntityScan;
import dev.hedgerow.cypher.operator.Expand;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.RelationshipEnds;
import dev.hedgerow.cypher.operator.Unwind;
import dev.hedgerow.cypher.operator.ValueToEntity;
import dev.hedgerow.cypher.optimizer.Demand;
import dev.hedgerow.cypher.path.ReachableNodes;
import dev.hedgerow.cypher.path.ShortestPaths;
import dev.hedgerow.cypher.path.VariableExpand;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the steps before a consumer that needs only the number of equal rows, or ignores
 * duplicates (Yan and Larson, "Eager Aggregation and Lazy Aggregation", VLDB 1995). A row then has
 * a weight: the number of rows that it stands for.
 *
 * <ul>
 *   <li>An expansion whose results nothing reads becomes a look at a degree.
 *   <li>Rows that differ only in slots that nothing reads are merged before they are expanded.
 *   <li>If duplicates do not matter, paths that nothing reads become a breadth-first search.
 * </ul>
 */
final class EagerAggregation {
    private static final int KEYS_MAX = 2;

    /** Fewer rows are not worth a hash table. */
    private static final double MERGED_MIN = 8;

    private final PlanContext context;
    private final boolean counts;
    private final boolean merges;

    /**
     * @param merges false for a consumer that stops early, which a pipeline breaker would delay
     */
    EagerAggregation(PlanContext context, Demand.Kind demand, boolean merges) {
        this.context = context;
        this.counts = demand == Demand.Kind.COUNTS;
        this.merges = merges;
    }

    /** Whether the results for a row depend on nothing but that row and the graph. */
    static boolean isPerRow(Step step) {
        return switch (step) {
            case Filter _,
                    Project _,
                    Unwind _,
                    ValueToEntity _,
                    RelationshipEnds _,
                    EntityScan _,
                    CountNeighbours _ ->
                    true;
            case Expand _,
                    ExpandInto _,
                    Intersect _,
                    HashJoin _,
                    VariableExpand _,
                    ReachableNodes _,
                    ShortestPaths _ ->
                    true;
            case Apply apply -> !apply.isUpdate();
            default -> false;
        };
    }

    /**
     * Rewrites the last steps.
     *
     * @param read the slots that the consumer reads
     * @return the slot of the weights; null if each row stands for itself
     */
    @Nullable Slot rewrite(List<Step> steps, BitSet read) {
        // a random function must be called for each row
        if (context.randomCalls() > 0) {
            return null;
        }
        double rows = context.rows();
        var live = (BitSet) read.clone();
        var rewritten = new ArrayDeque<Rewritten>();
        boolean expands = false;
        while (!steps.isEmpty() && isPerRow(steps.getLast())) {
            Step step = steps.removeLast();
            if (step instanceof Project project
                    && !live.intersects(step.writes())
                    && project.assignments().stream()
                            .allMatch(each ->
                                    each.expression().evaluator() instanceof PathEvaluator)) {
                continue;
            }
            Double estimate = context.estimate(step);
            boolean isFiltered =
                    !rewritten.isEmpty() && rewritten.element().step() instanceof Filter;
            Aggregate merge =
                    expands && !isFiltered && estimate != null ? merge(live, estimate) : null;
            if (merge != null) {
                rewritten.push(new Rewritten(merge, groups(live)));
            }
            step = replaced(step, live, steps);
            rewritten.push(new Rewritten(step, estimate));
            expands |=
                    step instanceof Expand
                            || step instanceof Intersect
                            || step instanceof VariableExpand
                            || step instanceof ReachableNodes;
            live.andNot(step.writes());
            live.or(step.reads());
        }
        Slot weight = null;
        for (Rewritten each : rewritten) {
            weight = add(steps, each, weight);
        }
        context.setRows(rows);
        return weight;
    }

    private record Rewritten(Step step, @Nullable Double rows) {}

    /** Adds a step that uses the weights so far, and returns the slot of the weights after it. */
    private @Nullable Slot add(List<Step> steps, Rewritten next, @Nullable Slot weight) {
        Step step = next.step();
        Slot after = weight;
        if (counts && step instanceof CountNeighbours degrees) {
            step = degrees.weighted(weight);
            after = degrees.count();
        } else if (counts && step instanceof Aggregate merge) {
            after = context.slot(Slot.Kind.INTEGER);
            step =
                    new Aggregate(
                            merge.keys(), List.of(Aggregate.Call.countRows(after)), weight, true);
        }
        if (next.rows() == null) {
            steps.add(step);
        } else {
            context.add(steps, step, next.rows());
        }
        return after;
    }

    /**
     * @param before the earlier steps, of which the last can be replaced too
     */
    private Step replaced(Step step, BitSet live, List<Step> before) {
        if (step instanceof VariableExpand paths
                && !counts
                && (paths.relationships() == null || !live.get(paths.relationships().index()))
                && ReachableNodes.canReplace(paths)) {
            return new ReachableNodes(paths);
        }
        if (!(step instanceof Expand expand) || live.intersects(step.writes())) {
            return step;
        }
        CountNeighbours degrees =
                CountNeighbours.of(expand.hop(), context.slot(Slot.Kind.INTEGER), before);
        if (degrees == null) {
            return step;
        }
        if (!before.isEmpty()
                && before.getLast() instanceof Expand earlier
                && !live.intersects(earlier.writes())) {
            CountNeighbours pairs = degrees.paired(earlier.hop());
            if (pairs != null) {
                before.removeLast();
                return pairs;
            }
        }
        return degrees;
    }

    /** The step that merges the rows with the same live nodes, if they are much fewer; or null. */
    private @Nullable Aggregate merge(BitSet live, double rows) {
        int nodes = context.withoutErrors(live).cardinality();
        if (!merges
                || nodes == 0
                || nodes > KEYS_MAX
                || rows < Math.max(MERGED_MIN, 2 * groups(live))) {
            return null;
        }
        List<GroupTable.Key> keys =
                live.stream()
                        .mapToObj(each -> new GroupTable.Key(context.slot(each), null))
                        .toList();
        return new Aggregate(keys, List.of(), null, true);
    }

    private double groups(BitSet live) {
        return context.withoutErrors(live).stream()
                .mapToObj(each -> context.candidates(context.slot(each)))
                .mapToDouble(nodes ->
                        nodes == null
                                ? Double.POSITIVE_INFINITY
                                : Math.max(1, (double) nodes.size()))
                .reduce(1, (left, right) -> left * right);
    }
}
