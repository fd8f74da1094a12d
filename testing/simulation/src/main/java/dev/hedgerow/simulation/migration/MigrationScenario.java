package dev.hedgerow.simulation.migration;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;

/** Conversions, new keys and drops of one graph with writers, on a server that crashes. */
public record MigrationScenario() implements Scenario {
    @Override
    public String name() {
        return "migration";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new MigrationWorkload(world));
    }
}
