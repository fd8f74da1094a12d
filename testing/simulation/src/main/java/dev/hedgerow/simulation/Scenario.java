package dev.hedgerow.simulation;

import dev.hedgerow.simulationruntime.SimulatedWorld;

/** A simulation with random requests and checks. It has no state between runs. */
public interface Scenario {
    /** The name for the command line, one word. */
    String name();

    /**
     * Runs the simulation to its end.
     *
     * @throws dev.hedgerow.simulationruntime.SimulationFailure with the seed, if a check fails
     */
    WorkloadStatistics play(SimulatedWorld world);
}
