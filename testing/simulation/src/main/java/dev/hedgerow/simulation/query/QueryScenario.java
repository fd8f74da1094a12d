package dev.hedgerow.simulation.query;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.util.function.UnaryOperator;

/**
 * Queries, payments and releases on a server that crashes.
 *
 * @param syncLies whether the disk reports a sync that it did not do, which the checks must detect
 * @param around replaces the store by one that lacks a protection
 */
public record QueryScenario(boolean syncLies, UnaryOperator<Store> around) implements Scenario {
    public QueryScenario() {
        this(false, UnaryOperator.identity());
    }

    @Override
    public String name() {
        return "query";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new QueryWorkload(world, this));
    }
}
