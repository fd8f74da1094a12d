package dev.hedgerow.kernel;

import dev.hedgerow.kernel.system.SystemClock;
import dev.hedgerow.kernel.system.SystemThreads;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * The environment of a node: clock, threads and random numbers. Code gets it as a parameter, so
 * that a test can simulate a whole node from one seed.
 */
public record Environment(Clock clock, Threads threads, RandomGenerator random) {
    /**
     * The environment of this machine, with its clock and threads, and unpredictable random
     * numbers.
     */
    public static Environment system() {
        return new Environment(
                new SystemClock(), new SystemThreads(), new java.security.SecureRandom());
    }

    /**
     * This environment with wall time from another source. Layers above a store use the time of the
     * store, so that all nodes agree on it.
     */
    public Environment withTime(InstantSource time) {
        return new Environment(new SharedTimeClock(clock, time), threads, random);
    }
}
