package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.execution.Execution.PropertyKey;
import java.util.List;

/**
 * What an execution has to provide for a plan.
 *
 * @param slots of a row, by their numbers
 * @param subqueries in expressions
 * @param vectors for values of whole batches
 * @param constants expressions that have one value for all rows
 */
public record PlanLayout(
        List<Slot> slots,
        List<PropertyKey> properties,
        int subqueries,
        int vectors,
        int constants) {
    public PlanLayout {
        slots = List.copyOf(slots);
        properties = List.copyOf(properties);
    }
}
