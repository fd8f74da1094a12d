package dev.hedgerow.simulation;

import dev.hedgerow.store.Store;
import java.time.Duration;

/** The clients and checks of a simulation. {@link SimulationRun} runs them. */
public interface Workload {
    Setup setup();

    /** Prepares the machine before its first run. */
    default void begin() {}

    /** Starts the clients for one run with faults. */
    void work(Store store);

    /** Ends all faults outside the machine. */
    default void endFaults() {}

    /** Starts the last run, without faults. */
    Settlement settle(Store store);

    /**
     * The machine with the store, the length of the simulation, and the counters of the clients.
     */
    record Setup(Machine machine, Phases phases, WorkloadStatistics.Counts counts) {}

    /**
     * The length of a simulation.
     *
     * @param livesBound the number of runs with faults is at least 2 and below this
     * @param life the maximum time between two faults
     * @param pause the time between two checks during the last run
     * @param pausesMax the clients must have settled after this number of checks
     */
    record Phases(int livesBound, Duration life, Duration pause, int pausesMax) {}

    /** The last run. Each client learns the outcome of its last request. */
    interface Settlement {
        boolean isComplete();

        /** The clients that have not settled, for the error message. */
        Object open();

        /** Called before each pause. */
        default void advance() {}

        /** Checks everything, and closes the machine. */
        void check();
    }
}
