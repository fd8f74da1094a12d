package dev.hedgerow.kernel.system;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends the timed waits of virtual threads on time. Before JDK 25.0.3, cancelled timeouts corrupt
 * the scheduler's timer heap (JDK-8370887), so that a backoff of microseconds can last until an
 * unrelated timeout of seconds. Every wait of the JDK checks its deadline after an unpark.
 */
final class FallbackTimer {
    private static final boolean IS_NEEDED =
            Runtime.version().compareToIgnoreOptional(Runtime.Version.parse("25.0.3")) < 0;
    private static final Future<?> NONE = CompletableFuture.completedFuture(true);

    /** An unpark can come before the wait's own deadline, so it is repeated. */
    private static final long PERIOD_NANOS = Duration.ofMillis(1).toNanos();

    /** Starts its thread with the first task. */
    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().name("fallback-timer").daemon().factory());

    static {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private FallbackTimer() {}

    /** Unparks the current thread from the end of its wait on, until the result is cancelled. */
    static Future<?> start(Duration wait) {
        Thread thread = Thread.currentThread();
        if (!IS_NEEDED || !thread.isVirtual()) {
            return NONE;
        }
        return TIMER.scheduleWithFixedDelay(
                () -> LockSupport.unpark(thread),
                wait.toNanos(),
                PERIOD_NANOS,
                TimeUnit.NANOSECONDS);
    }
}
