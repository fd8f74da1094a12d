package dev.hedgerow.database.host;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Polls the {@link Dependencies} of open transactions, so that one which is idle, waits for a lock
 * or runs a long statement also ends with them. Its thread runs only while there are transactions.
 * Thread-safe.
 */
final class Watchdog {
    /** The pause between two rounds. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Environment environment;
    private final Set<CheckedTransaction> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isRunning = new AtomicBoolean();

    Watchdog(Environment environment) {
        this.environment = environment;
    }

    void add(CheckedTransaction transaction) {
        open.add(transaction);
        startIfNeeded();
    }

    void remove(CheckedTransaction transaction) {
        open.remove(transaction);
    }

    void endAll(HedgerowException reason) {
        open.forEach(transaction -> transaction.end(reason));
    }

    private void startIfNeeded() {
        if (!open.isEmpty() && isRunning.compareAndSet(false, true)) {
            var _ = environment.threads().start("transaction-watchdog", this::round);
        }
    }

    private void round() {
        try {
            environment.clock().sleep(INTERVAL);
            open.forEach(CheckedTransaction::watch);
        } finally {
            isRunning.set(false);
            startIfNeeded();
        }
    }
}
