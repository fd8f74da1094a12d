package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.time.Duration;

/** Follows a counter through a watch alone: it reads only after a notification. */
final class Watcher {
    private static final Duration LONG = Duration.ofDays(1);

    private CommitTimestamp seen = CommitTimestamp.ZERO;

    /** The timestamp of the counter's newest value that it has seen. */
    CommitTimestamp seen() {
        return seen;
    }

    /** Waits for changes until its thread ends. */
    void work(Store store) {
        var key = TestKeys.counter(0);
        try (var watch = store.watch(KeyRange.single(key))) {
            while (true) {
                try (var snapshot = store.snapshot()) {
                    snapshot.get(key).ifPresent(entry -> seen = entry.stamp());
                } catch (HedgerowException e) {
                    if (e.failure() == Failure.NOT_READY) {
                        // the cluster has no leader now
                        continue;
                    }
                    // the store is closed
                    return;
                }
                watch.await(LONG);
            }
        }
    }
}
