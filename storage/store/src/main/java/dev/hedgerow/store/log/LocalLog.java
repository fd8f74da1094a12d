package dev.hedgerow.store.log;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.replica.Replica;
import java.time.Duration;

/** The log of a single server: one synced batch of the storage has the entry and its position. */
public final class LocalLog implements EntryLog {
    private final Replica replica;
    private final TimestampCounter timestamps;
    private boolean inDoubt;

    public LocalLog(Replica replica, Clock clock) {
        this.replica = replica;
        timestamps = new TimestampCounter(clock, replica.visible());
    }

    @Override
    public int group() {
        return RaftGroups.SYSTEM;
    }

    @Override
    public CommitTimestamp reserve(int count) {
        return timestamps.reserve(count);
    }

    @Override
    public void release() {
        // no read has a timestamp after the newest entry, so none waits
    }

    @Override
    public void prepare() {
        if (!replica.hasRoom()) {
            throw HedgerowException.of(
                    Failure.DISK_FULL, "The disk is full; nothing was written, and reads continue");
        }
        if (inDoubt) {
            replica.resolve();
            inDoubt = false;
        }
    }

    @Override
    public void propose(Entry entry, Runnable visible) {
        inDoubt = true;
        replica.apply(group(), entry, LogPosition.START, visible);
        inDoubt = false;
    }

    @Override
    public Duration linger() {
        return Duration.ZERO;
    }

    @Override
    public Position applied() {
        return replica.applied(group());
    }

    @Override
    public void close() {
        replica.close();
    }
}
