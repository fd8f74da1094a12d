package dev.hedgerow.cli;

import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** Time passes only in {@link #sleep}. */
public final class SleptClock implements Clock {
    private long nanos;

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public Instant instant() {
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public void sleep(Duration duration) {
        nanos += duration.toNanos();
    }

    @Override
    public boolean await(Lock lock, Condition condition, Duration max) {
        throw new UnsupportedOperationException();
    }
}
