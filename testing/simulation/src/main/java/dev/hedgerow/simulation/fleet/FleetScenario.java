package dev.hedgerow.simulation.fleet;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.util.function.UnaryOperator;

/**
 * Instances with volumes and graphs that crash, and that run twice at the same time.
 *
 * @param syncLies whether the disk reports syncs that did not happen, which the checks must detect
 * @param around replaces the store by one that lacks a protection
 */
public record FleetScenario(boolean syncLies, UnaryOperator<Store> around) implements Scenario {
    public FleetScenario() {
        this(false, UnaryOperator.identity());
    }

    @Override
    public String name() {
        return "fleet";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new FleetWorkload(world, this));
    }
}
