package dev.hedgerow.simulation.update;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.util.function.UnaryOperator;

/**
 * Cypher statements that change one graph on a server that crashes.
 *
 * @param syncLies whether the disk reports syncs that did not happen, which the checks must detect
 * @param around replaces the store by one that lacks a protection
 */
public record UpdateScenario(boolean syncLies, UnaryOperator<Store> around) implements Scenario {
    public UpdateScenario() {
        this(false, UnaryOperator.identity());
    }

    @Override
    public String name() {
        return "update";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new UpdateWorkload(world, this));
    }
}
