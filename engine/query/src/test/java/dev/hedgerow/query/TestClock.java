package dev.hedgerow.query;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** A clock that stands still unless the test advances it. */
final class TestClock implements Clock {
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private final AtomicLong passed = new AtomicLong();

    void advance(Duration time) {
        passed.addAndGet(time.toNanos());
    }

    @Override
    public Instant instant() {
        return BEGIN.plusNanos(passed.get());
    }

    @Override
    public long nanos() {
        return passed.get();
    }

    @Override
    public void sleep(Duration duration) {
        Environment.system().clock().sleep(duration);
    }

    /** Returns early, as a wait may, so that the caller reads this clock again. */
    @Override
    public boolean await(Lock lock, Condition condition, Duration max) {
        Environment.system().clock().await(lock, condition, Duration.ofMillis(1));
        return true;
    }
}
