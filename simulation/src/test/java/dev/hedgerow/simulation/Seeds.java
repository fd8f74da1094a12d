package dev.hedgerow.simulation;

/** Runs seeds of a scenario: {@code -Dseed=N} selects one seed, {@code -Dseeds=N} their number. */
final class Seeds {
    private Seeds() {}

    /** Runs one simulation at a time: concurrent ones would compete for locks of the JDK. */
    static WorkloadStatistics play(Scenario scenario, int seeds) {
        Long one = Long.getLong("seed");
        long from = one == null ? 0 : one;
        long count = one == null ? Long.getLong("seeds", seeds) : 1;
        var workloadStatistics = WorkloadStatistics.NONE;
        for (long seed = from; seed < from + count; seed++) {
            workloadStatistics = workloadStatistics.plus(Scenarios.play(scenario, seed));
        }
        System.out.println(
                "seed " + from + " and on, " + scenario.name() + ": " + workloadStatistics);
        return workloadStatistics;
    }
}
