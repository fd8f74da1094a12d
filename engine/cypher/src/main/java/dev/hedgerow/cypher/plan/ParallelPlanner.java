package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.GroupTable;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.function.Accumulators;
import dev.hedgerow.cypher.join.HashJoin;
import dev.hedgerow.cypher.operator.Aggregate;
import dev.hedgerow.cypher.operator.EntityScan;
import dev.hedgerow.cypher.operator.Limit;
import dev.hedgerow.cypher.parallel.Exchange;
import dev.hedgerow.cypher.parallel.MorselScan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** Puts the steps after the first scan of a long read into an {@link Exchange}. */
final class ParallelPlanner {
    /** Estimated rows of all steps below which a query ends within its first time slice. */
    private static final double WORK_MIN = 100_000;

    private static final double MORSEL_WORK = 32_768;
    private static final int MORSEL_MAX = 8_192;
    private static final int MORSELS_MIN = 32;

    /**
     * Each morsel is aggregated on its own if the groups are fewer than its rows by this factor.
     */
    private static final double REDUCTION_MIN = 4;

    private final PlanContext context;

    ParallelPlanner(PlanContext context) {
        this.context = context;
    }

    /**
     * The steps of a query that only reads, and is no subquery.
     *
     * @param outputs the slots of its result
     */
    List<Step> plan(List<Step> steps, List<Slot> outputs) {
        if (steps.isEmpty()
                || !(steps.getFirst() instanceof EntityScan scan)
                || scan.order() != null
                || context.randomCalls() > 0) {
            return steps;
        }
        double scanned = Objects.requireNonNullElse(context.estimate(scan), 1.0);
        double rows = scanned;
        double work = 0;
        int end = 1;
        // each thread would build the table of a hash join
        for (;
                end < steps.size()
                        && EagerAggregation.isPerRow(steps.get(end))
                        && !(steps.get(end) instanceof HashJoin);
                end++) {
            double before = rows;
            rows = Objects.requireNonNullElse(context.estimate(steps.get(end)), rows);
            work += Math.max(before, rows);
        }
        var lane = new ArrayList<>(steps.subList(1, end));
        var rest = new ArrayList<>(steps.subList(end, steps.size()));
        int size =
                (int)
                        Math.clamp(
                                Math.min(
                                        scanned / MORSELS_MIN,
                                        MORSEL_WORK * scanned / (work + rows + 1)),
                                1,
                                MORSEL_MAX);
        boolean aggregates =
                !rest.isEmpty()
                        && rest.getFirst() instanceof Aggregate aggregate
                        && isDecomposable(aggregate)
                        && REDUCTION_MIN
                                        * Objects.requireNonNullElse(
                                                context.estimate(aggregate), rows)
                                <= Math.max(REDUCTION_MIN, rows * size / scanned);
        boolean stopsEarly = !rest.isEmpty() && rest.getFirst() instanceof Limit;
        if (work + (aggregates ? rows : 0) < WORK_MIN || stopsEarly) {
            return steps;
        }
        if (aggregates) {
            rows = split(lane, rest, scanned / size);
        }
        var morsels = new MorselScan(context.slot(Slot.Kind.VALUE), scan.entity());
        lane.addFirst(morsels);
        List<Slot> results = live(rest, outputs).stream().mapToObj(context::slot).toList();
        var plan =
                new QueryPlan(
                        List.of(context.pipeline(lane, results, scanned)),
                        false,
                        results.stream().map(each -> new QueryPlan.Column("", each)).toList());
        var parallel = new ArrayList<Step>(List.of(scan));
        context.add(parallel, new Exchange(morsels, plan, size), rows);
        parallel.addAll(rest);
        return parallel;
    }

    private static BitSet live(List<Step> steps, List<Slot> outputs) {
        BitSet live = SlotBits.of(outputs);
        for (Step step : steps.reversed()) {
            live.andNot(step.writes());
            live.or(step.reads());
        }
        return live;
    }

    private static boolean isDecomposable(Aggregate aggregate) {
        return !aggregate.isPartial()
                && aggregate.calls().stream()
                        .allMatch(each ->
                                !each.distinct() && Accumulators.isDecomposable(each.name()));
    }

    /**
     * Aggregates each morsel in the lane, and merges the partial states in the first of the other
     * steps.
     *
     * @return the estimated rows of the lane
     */
    private double split(List<Step> lane, List<Step> rest, double morsels) {
        var whole = (Aggregate) rest.getFirst();
        var partial = new ArrayList<Aggregate.Call>();
        var merged = new ArrayList<Aggregate.Call>();
        for (Aggregate.Call call : whole.calls()) {
            Slot state = context.slot(Slot.Kind.VALUE);
            var argument =
                    new CompiledExpression(
                            VariableEvaluators.variable(state), SlotBits.of(state), "partial");
            boolean counts = call.name().equals("count");
            partial.add(
                    new Aggregate.Call(
                            state, call.name(), false, call.argument(), null, call.position()));
            merged.add(
                    new Aggregate.Call(
                            call.result(),
                            counts ? "sum" : call.name(),
                            false,
                            argument,
                            null,
                            call.position()));
        }
        double groups = Objects.requireNonNullElse(context.estimate(whole), 1.0);
        context.add(
                lane, new Aggregate(whole.keys(), partial, whole.weight(), true), groups * morsels);
        var last = new ArrayList<Step>();
        context.add(
                last,
                new Aggregate(
                        whole.keys().stream()
                                .map(each -> new GroupTable.Key(each.slot(), null))
                                .toList(),
                        merged,
                        null,
                        false),
                groups);
        rest.set(0, last.getFirst());
        return groups * morsels;
    }
}
