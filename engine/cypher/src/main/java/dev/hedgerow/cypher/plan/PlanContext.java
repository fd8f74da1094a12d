package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.execution.Execution.PropertyKey;
import dev.hedgerow.cypher.execution.PlanLayout;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.List;

/**
 * What all parts of a plan share: the graph for estimates, and the numbers of slots and properties.
 */
final class PlanContext {
    private final GraphData graph;
    private final Procedures procedures;
    private final Budget budget;
    private final List<Slot> slots = new ArrayList<>();
    private final List<PropertyKey> properties = new ArrayList<>();
    private int subqueries;
    private int vectors;
    private int constants;
    private int randomCalls;

    PlanContext(GraphData graph, Procedures procedures, Budget budget) {
        this.graph = graph;
        this.procedures = procedures;
        this.budget = budget;
    }

    GraphData graph() {
        return graph;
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
