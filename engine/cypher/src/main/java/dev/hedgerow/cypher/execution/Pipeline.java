package dev.hedgerow.cypher.execution;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;

/** A chain of physical operators for one argument row. */
public final class Pipeline {
    private final List<Step> steps;
    private final List<Double> estimates;
    private final List<SlotSet> carried;
    private final SlotSet arguments;
    private final BitSet reads;

    /**
     * Determines which slots each step has to keep for later ones.
     *
     * @param outputs the slots that the consumer of the rows reads
     * @param slots slots by their numbers
     * @param estimates the rows that each step returns in all its runs
     */
    public Pipeline(
            List<Step> steps, BitSet outputs, IntFunction<Slot> slots, List<Double> estimates) {
        var pruned = new ArrayList<Step>();
        var sets = new ArrayList<SlotSet>();
        var live = (BitSet) outputs.clone();
        for (Step step : steps.reversed()) {
            pruned.add(step.pruned(live));
            live.andNot(step.writes());
            sets.addFirst(set(live, slots));
            live.or(step.reads());
        }
        this.steps = List.copyOf(pruned.reversed());
        this.estimates = List.copyOf(estimates);
        this.carried = List.copyOf(sets);
        this.arguments = set(live, slots);
        this.reads = live;
    }

    private static SlotSet set(BitSet live, IntFunction<Slot> slots) {
        return new SlotSet(live.stream().mapToObj(slots).toList());
    }

    /** The slots of the argument row that the steps read. */
    public BitSet reads() {
        return (BitSet) reads.clone();
    }

    public boolean isUpdate() {
        return steps.stream().anyMatch(Step::isUpdate);
    }

    public List<Step> steps() {
        return steps;
    }

    /** The estimated rows of a step, by its index. */
    long estimate(int step) {
        return Math.round(estimates.get(step));
    }

    /** Creates the operators; the last one returns the rows. */
    public Operator operator(ArgumentRow argument, Execution execution) {
        Operator operator = argument.operator(arguments, execution);
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            operator = step.operator(operator, carried.get(i), execution);
            if (step.dropsArguments() && !reads.isEmpty()) {
                operator = argument.addedTo(operator, carried.get(i).within(reads));
            }
            operator = execution.measured(step, operator);
        }
        return operator;
    }
}
