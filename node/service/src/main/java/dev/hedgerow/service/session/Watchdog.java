package dev.hedgerow.service.session;

import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Polls the {@link Dependencies} of open transactions, so that one which is idle, waits for a lock
 * or runs a long statement also ends with them. Its thread runs only while there are transactions.
 * Thread-safe.
 */
public final class Watchdog {
    /** The pause between two rounds. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Environment environment;
    private final Set<SessionTransaction> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isRunning = new AtomicBoolean();

    public Watchdog(Environment environment) {
        this.environment = environment;
    }

    void add(SessionTransaction transaction) {
        open.add(transaction);
        startIfNeeded();
    }

    void remove(SessionTransaction transaction) {
        open.remove(transaction);
    }

    private void startIfNeeded() {
        if (!open.isEmpty() && isRunning.compareAndSet(false, true)) {
            var _ = environment.threads().start("transaction-watchdog", this::round);
        }
    }

    private void round() {
        try {
            environment.clock().sleep(INTERVAL);
            open.forEach(SessionTransaction::watch);
        } finally {
            isRunning.set(false);
            startIfNeeded();
        }
    }
}
