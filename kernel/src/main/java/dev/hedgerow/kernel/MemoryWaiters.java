package dev.hedgerow.kernel;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Requests that grow together in one pool of memory would all be refused at once. So one request of
 * each owner waits for the memory that the refused ones release. Thread-safe.
 */
public final class MemoryWaiters {
    private static final Duration WAIT_MAX = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Clock clock;
    private final Set<String> waitingOwners = ConcurrentHashMap.newKeySet();

    public MemoryWaiters(Clock clock) {
        this.clock = clock;
    }

    /**
     * Repeats an attempt to take memory while it fails with OVERLOADED.
     *
     * @throws HedgerowException that failure, after two seconds, or at once if another request of
     *     the owner is waiting
     */
    public void take(String owner, Runnable attempt) {
        try {
            attempt.run();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.OVERLOADED || !waitingOwners.add(owner)) {
                throw e;
            }
            try {
                retry(attempt);
            } finally {
                waitingOwners.remove(owner);
            }
        }
    }

    private void retry(Runnable attempt) {
        InlineThread.offload();
        Deadline end = clock.deadline(WAIT_MAX);
        while (true) {
            clock.sleep(POLL);
            try {
                attempt.run();
                return;
            } catch (HedgerowException e) {
                if (e.failure() != Failure.OVERLOADED || end.passed(clock)) {
                    throw e;
                }
            }
        }
    }
}
