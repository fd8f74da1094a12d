package dev.hedgerow.kernel;

import dev.hedgerow.kernel.system.SystemClock;
import dev.hedgerow.kernel.system.SystemThreads;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.random.RandomGenerator;

/**
 * The environment of a server: clock, threads, random numbers and tracer. Code gets it as a
 * parameter, so that a test can simulate a whole server from one seed.
 */
public record Environment(Clock clock, Threads threads, RandomGenerator random, Tracer tracer) {
    /** An environment without traces. */
    public Environment(Clock clock, Threads threads, RandomGenerator random) {
        this(clock, threads, random, Tracer.NONE);
    }

    /**
     * The environment of this machine, with its clock and threads, and unpredictable random
     * numbers.
     */
    public static Environment system() {
        return new Environment(new SystemClock(), new SystemThreads(), new SecureRandom());
    }

    /**
     * This environment with wall time from another source. Layers above a store use the time of the
     * store, so that all servers agree on it.
     */
    public Environment withTime(InstantSource time) {
        return new Environment(new SharedTimeClock(clock, time), threads, random, tracer);
    }

    public Environment withTracer(Tracer other) {
        return new Environment(clock, threads, random, other);
    }

    /** A clock with wall time from another source. It waits on the clock of the machine. */
    private record SharedTimeClock(Clock machine, InstantSource time) implements Clock {
        @Override
        public Instant instant() {
            return time.instant();
        }

        @Override
        public long nanos() {
            return machine.nanos();
        }

        @Override
        public void sleep(Duration duration) {
            machine.sleep(duration);
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            return machine.await(lock, condition, max);
        }
    }
}
