package dev.hedgerow.store.gc;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions.SharedRetention;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.version.ProtectedTimestamps;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The retention on a server of a cluster. The leader measures the time and moves the horizon, by
 * the {@link SharedRetention}. Every server deletes what is before it from its own replica.
 */
public final class ClusterRetention implements Retention {
    private final Store store;
    private final Replica replica;
    private final BooleanSupplier isLeading;
    private final Clock clock;
    private final Duration fallback;
    private volatile @Nullable RetentionTracker tracker;

    public ClusterRetention(
            Store store,
            Replica replica,
            BooleanSupplier isLeading,
            Clock clock,
            Duration fallback) {
        this.store = store;
        this.replica = replica;
        this.isLeading = isLeading;
        this.clock = clock;
        this.fallback = fallback;
    }

    @Override
    public CommitTimestamp advance() {
        if (isLeading.getAsBoolean()) {
            var _ = tracker().advance();
        } else {
            tracker = null;
        }
        // this horizon is never after what all groups have applied here
        try (var now = replica.readers().now()) {
            return ProtectedTimestamps.oldest(now);
        }
    }

    private RetentionTracker tracker() {
        Duration retention;
        try (var now = store.snapshot()) {
            retention = SharedRetention.read(now).orElse(fallback);
        }
        RetentionTracker current = tracker;
        if (current == null || !current.retention().equals(retention)) {
            // it goes on from the time that the earlier leaders have measured
            current = new RetentionTracker(store, clock, retention);
            tracker = current;
        }
        return current;
    }

    @Override
    public CommitTimestamp tokensBefore() {
        RetentionTracker current = tracker;
        if (current != null) {
            return current.tokensBefore();
        }
        try (var now = replica.readers().now()) {
            return RetentionTracker.tokensBefore(now);
        }
    }

    @Override
    public void close() {
        // the next leader goes on from the last record
    }
}
