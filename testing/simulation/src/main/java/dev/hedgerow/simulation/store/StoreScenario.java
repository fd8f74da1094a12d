package dev.hedgerow.simulation.store;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.util.function.UnaryOperator;

/**
 * Writers, readers and watchers of one store that crashes.
 *
 * @param syncLies whether the disk reports syncs that did not happen, which the checks must detect
 * @param around replaces the store by one that lacks a protection
 */
public record StoreScenario(boolean syncLies, UnaryOperator<Store> around) implements Scenario {
    public StoreScenario() {
        this(false, UnaryOperator.identity());
    }

    @Override
    public String name() {
        return "store";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new StoreWorkload(world, this));
    }
}
