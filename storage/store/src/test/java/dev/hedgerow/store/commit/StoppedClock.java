package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** A clock that advances only in waits. */
final class StoppedClock implements Clock {
    long nanos;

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
        sleep(max);
        return false;
    }
}
