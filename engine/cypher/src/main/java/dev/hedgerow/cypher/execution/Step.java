package dev.hedgerow.cypher.execution;

import java.util.BitSet;
import java.util.List;

/**
 * One step of a query plan, which creates an operator. It has no state, so executions can share it.
 */
public interface Step {
    /** The slots that the step reads from its input. */
    BitSet reads();

    /** The slots that the step sets. */
    BitSet writes();

    /** Whether the step changes the graph. */
    default boolean isUpdate() {
        return false;
    }

    /** Whether it can set a property or a label of an entity that exists. */
    default boolean assigns() {
        return isUpdate();
    }

    /** Whether its rows are new ones, without the slots of the subquery's argument row. */
    default boolean dropsArguments() {
        return false;
    }

    /**
     * The same step without the work for slots that nothing reads.
     *
     * @param live the slots that later steps read
     */
    default Step pruned(BitSet live) {
        return this;
    }

    /**
     * Creates the operator.
     *
     * @param carried the slots of the input that later steps need
     */
    Operator operator(Operator input, SlotSet carried, Execution execution);

    /** The subqueries that the step runs. */
    default List<QueryPlan> subplans() {
        return List.of();
    }

    /** The name of the operator with its most important details, for {@code EXPLAIN}. */
    String description();
}
