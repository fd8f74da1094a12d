package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects an entry that the log does not complete, as when {@code fsync} hangs. A blocked system
 * call cannot be interrupted, so a second thread answers the callers. It runs only while entries
 * are written, and counts its own ticks instead of elapsed time: a pause of the whole process is no
 * stall.
 */
final class StallWatch {

    /** Longer than a failover and than RocksDB's usual write stalls. */
    static final Duration STALL_MAX = Duration.ofSeconds(8);

    private static final Duration TICK = Duration.ofMillis(500);

    private final Environment environment;
    private final Consumer<List<Proposal>> stalled;
    private final AtomicBoolean isWatched = new AtomicBoolean();

    private volatile @Nullable List<Proposal> inFlight;
    private volatile @Nullable List<Proposal> overdue;

    /**
     * @param stalled receives the batch of an overdue entry, at each tick
     */
    StallWatch(Environment environment, Consumer<List<Proposal>> stalled) {
        this.environment = environment;
        this.stalled = stalled;
    }

    /** The sequencer starts to write this batch, which identifies the entry. */
    void begin(List<Proposal> batch) {
        inFlight = batch;
        if (!isWatched.get() && isWatched.compareAndSet(false, true)) {
            environment.threads().start("store-stalls", this::watch);
        }
    }

    void end() {
        inFlight = null;
    }

    @SuppressWarnings("ReferenceEquality") // a batch is identified by its list
    boolean isStalled() {
        List<Proposal> batch = overdue;
        return batch != null && batch == inFlight;
    }

    @SuppressWarnings("ReferenceEquality")
    private void watch() {
        do {
            long ticks = 0;
            for (List<Proposal> batch = inFlight; batch != null; ) {
                environment.clock().sleep(TICK);
                List<Proposal> now = inFlight;
                ticks = now == batch ? ticks + 1 : 0;
                if (ticks >= STALL_MAX.dividedBy(TICK)) {
                    overdue = batch;
                    stalled.accept(batch);
                }
                batch = now;
            }
            overdue = null;
            isWatched.set(false);
            // an entry can have begun before the flag was cleared
        } while (inFlight != null && isWatched.compareAndSet(false, true));
    }
}
