package dev.hedgerow.harness;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits for a state that another thread reaches after a call has returned, such as the value of a
 * gauge.
 */
public final class Eventually {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private Eventually() {}

    /**
     * Polls until all assertions hold. After a minute or an interrupt, throws the last failure.
     * They must only observe.
     */
    public static void holds(Runnable assertions) {
        long begun = System.nanoTime();
        while (true) {
            try {
                assertions.run();
                return;
            } catch (AssertionError e) {
                if (System.nanoTime() - begun > TIMEOUT.toNanos()
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }
}
