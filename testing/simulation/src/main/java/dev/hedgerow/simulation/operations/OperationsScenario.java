package dev.hedgerow.simulation.operations;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.util.function.UnaryOperator;

/**
 * Clients and workers of durable operations on a server that crashes.
 *
 * @param syncLies whether the disk reports syncs that did not happen, which the checks must detect
 * @param around replaces the store by one that lacks a protection
 */
public record OperationsScenario(boolean syncLies, UnaryOperator<Store> around)
        implements Scenario {
    public OperationsScenario() {
        this(false, UnaryOperator.identity());
    }

    @Override
    public String name() {
        return "operations";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new OperationsWorkload(world, this));
    }
}
