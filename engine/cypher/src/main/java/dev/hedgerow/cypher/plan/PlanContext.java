package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.execution.Execution.PropertyKey;
import dev.hedgerow.cypher.execution.Pipeline;
import dev.hedgerow.cypher.execution.PlanLayout;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.optimizer.Statistics;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What all parts of a plan share: the graph for estimates, and the numbers of slots and properties.
 */
final class PlanContext {
    private final Statistics statistics;
    private final Procedures procedures;
    private final Budget budget;
    private final List<Slot> slots = new ArrayList<>();
    private final List<PropertyKey> properties = new ArrayList<>();
    private final IdentityHashMap<Step, Double> estimates = new IdentityHashMap<>();
    private final Map<Slot, NodeSet> candidates = new HashMap<>();
    private final BitSet errors = new BitSet();
    private double rows = 1;
    private int subqueries;
    private int vectors;
    private int constants;
    private int randomCalls;

    PlanContext(Statistics statistics, Procedures procedures, Budget budget) {
        this.statistics = statistics;
        this.procedures = procedures;
        this.budget = budget;
    }

    Statistics statistics() {
        return statistics;
    }

    /** The estimated rows, in all runs together, that reach what is being planned. */
    double rows() {
        return rows;
    }

    void setRows(double estimated) {
        rows = estimated;
    }

    /**
     * Adds a step with its estimated rows, which are the input of what is planned next. Only an
     * exact 0, as that of {@code LIMIT 0}, stays below one row, because all later steps would seem
     * free.
     */
    void add(List<Step> steps, Step step, double estimated) {
        steps.add(step);
        rows = estimated == 0 ? 0 : Math.max(1, estimated);
        estimates.put(step, rows);
    }

    /** The estimated rows of a step; null if they are those of its input. */
    @Nullable Double estimate(Step step) {
        return estimates.get(step);
    }

    /**
     * The pipeline of some steps.
     *
     * @param input the estimated number of its runs
     */
    Pipeline pipeline(List<Step> steps, List<Slot> outputs, double input) {
        var estimated = new ArrayList<Double>();
        for (Step step : steps) {
            estimated.add(
                    estimates.getOrDefault(
                            step, estimated.isEmpty() ? input : estimated.getLast()));
        }
        return new Pipeline(steps, SlotBits.of(outputs), this::slot, estimated);
    }

    /** Records that a slot has one of some nodes, or null. */
    void setCandidates(Slot slot, NodeSet nodes) {
        candidates.put(slot, nodes);
    }

    /** The nodes that a slot can have; null if they are not known. */
    @Nullable NodeSet candidates(Slot slot) {
        return candidates.get(slot);
    }

    /** Its deadline is the one for planning. */
    Budget budget() {
        return budget;
    }

    Procedures procedures() {
        return procedures;
    }

    /** A new slot. */
    Slot slot(Slot.Kind kind) {
        budget.step(slots.size());
        var slot = new Slot(slots.size(), kind);
        slots.add(slot);
        return slot;
    }

    /** A new slot for the deferred errors of a filter. It is null in nearly all rows. */
    Slot errorSlot() {
        Slot slot = slot(Slot.Kind.VALUE);
        errors.set(slot.index());
        return slot;
    }

    /** Some slots without those of {@link #errorSlot}. */
    BitSet withoutErrors(BitSet some) {
        var rest = (BitSet) some.clone();
        rest.andNot(errors);
        return rest;
    }

    /** The slot with a number. */
    Slot slot(int index) {
        return slots.get(index);
    }

    /** The number of a property. */
    int property(boolean ofNode, String name) {
        var key = new PropertyKey(ofNode, name);
        int index = properties.indexOf(key);
        if (index < 0) {
            properties.add(key);
            return properties.size() - 1;
        }
        return index;
    }

    /** The number of a new subquery. */
    int subquery() {
        return subqueries++;
    }

    /** The number of a new vector. */
    int vector() {
        return vectors++;
    }

    /** The number of a new constant. */
    int constant() {
        return constants++;
    }

    /** Counts a call of a function that returns another value each time. */
    void addRandomCall() {
        randomCalls++;
    }

    int randomCalls() {
        return randomCalls;
    }

    PlanLayout layout() {
        return new PlanLayout(slots, properties, subqueries, vectors, constants);
    }
}
