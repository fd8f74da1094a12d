package dev.hedgerow.simulation;

import dev.hedgerow.harness.Seeds;

/** Runs a scenario for a range of seeds. */
final class SimulationRuns {
    private SimulationRuns() {}

    /** Runs one simulation at a time: concurrent ones would compete for locks of the JDK. */
    static WorkloadStatistics play(Scenario scenario, int seeds) {
        var statistics = WorkloadStatistics.NONE;
        for (long seed : Seeds.range(seeds)) {
            statistics = statistics.plus(Scenarios.play(scenario, seed));
        }
        System.out.println(scenario.name() + ": " + statistics);
        return statistics;
    }
}
