package dev.hedgerow.simulation;

import dev.hedgerow.simulationruntime.SimulatedWorld;

/**
 * Statistics of simulation runs. They prove that a run has executed work.
 *
 * @param plays completed simulations
 * @param acknowledged successful writes with a response
 * @param replayed repeated writes that got the result of their token
 * @param unknown writes whose outcome the client never learned
 * @param refused writes that were refused
 * @param crashes crashes of a process
 * @param recovered acknowledged writes that were found after a restart, counted at each restart
 * @param collected old rows that were removed at the end
 * @param switches changes from one thread to another
 */
public record WorkloadStatistics(
        long plays,
        long acknowledged,
        long replayed,
        long unknown,
        long refused,
        long crashes,
        long recovered,
        long collected,
        long switches) {
    public static final WorkloadStatistics NONE = new WorkloadStatistics(0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** The sum of both. */
    public WorkloadStatistics plus(WorkloadStatistics other) {
        return new WorkloadStatistics(
                plays + other.plays,
                acknowledged + other.acknowledged,
                replayed + other.replayed,
                unknown + other.unknown,
                refused + other.refused,
                crashes + other.crashes,
                recovered + other.recovered,
                collected + other.collected,
                switches + other.switches);
    }

    /** The statistics of one completed simulation. */
    public static WorkloadStatistics of(SimulatedWorld world, Counts counts) {
        return new WorkloadStatistics(
                1,
                counts.acknowledged,
                counts.replayed,
                counts.unknown,
                counts.refused,
                counts.crashes,
                counts.recovered,
                counts.collected,
                world.switches());
    }

    /** Counters of a running simulation. */
    public static final class Counts {
        private long acknowledged;
        private long replayed;
        private long unknown;
        private long refused;
        private long crashes;
        private long recovered;
        private long collected;

        public void acknowledge() {
            acknowledged++;
        }

        public void replay() {
            replayed++;
        }

        public void lose() {
            unknown++;
        }

        public void refuse() {
            refused++;
        }

        public void crash() {
            crashes++;
        }

        public void recover(long writes) {
            recovered += writes;
        }

        public void collect(long rows) {
            collected += rows;
        }
    }
}
