package dev.hedgerow.store;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** The clock of this machine, whose wall time and real time a test can advance. */
public final class MovableClock implements Clock {
    private final Clock clock = Environment.system().clock();
    private final AtomicLong jumped = new AtomicLong();
    private final AtomicLong passed = new AtomicLong();

    public Environment environment() {
        var system = Environment.system();
        return new Environment(this, system.threads(), system.random());
    }

    /** Changes the wall clock only. */
    public void jumps(Duration by) {
        jumped.addAndGet(by.toNanos());
    }

    /** Lets real time pass. */
    public void passes(Duration time) {
        passed.addAndGet(time.toNanos());
    }

    @Override
    public Instant instant() {
        return clock.instant().plusNanos(passed.get()).plusNanos(jumped.get());
    }

    @Override
    public long nanos() {
        return clock.nanos() + passed.get();
    }

    @Override
    public void sleep(Duration duration) {
        clock.sleep(duration);
    }

    /** Returns early, as a wait can, so that the caller reads this clock again. */
    @Override
    public boolean await(Lock lock, Condition condition, Duration max) {
        var soon = Duration.ofMillis(5);
        clock.await(lock, condition, max.compareTo(soon) < 0 ? max : soon);
        return true;
    }
}
