package dev.hedgerow.simulation.update;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;

/**
 * Transactions of several statements on a server that crashes. They go through two lock tables, as
 * if through two members of a cluster, so some conflicts are only found by validation.
 */
public record TransactionScenario() implements Scenario {
    @Override
    public String name() {
        return "transaction";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new TransactionWorkload(world));
    }
}
