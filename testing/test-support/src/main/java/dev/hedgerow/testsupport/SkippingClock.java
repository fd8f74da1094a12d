package dev.hedgerow.testsupport;

import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.LongSupplier;

/**
 * A clock whose monotonic time a test can put forward.
 *
 * @param skipped the nanoseconds to add, which must never decrease
 */
public record SkippingClock(Clock machine, LongSupplier skipped) implements Clock {
    @Override
    public Instant instant() {
        return machine.instant();
    }

    @Override
    public long nanos() {
        return machine.nanos() + skipped.getAsLong();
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
