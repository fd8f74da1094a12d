package dev.hedgerow.store.version;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.WouldBlockException;
import dev.hedgerow.store.load.BulkLoadRegistry;
import java.util.function.Function;
import java.util.function.Supplier;

/** Creates readers at a timestamp. Each prevents the collection of the versions that it can see. */
public final class StoreReaders {
    /**
     * The maximum number of bytes that are read on a thread that must not block, which takes a
     * fraction of a millisecond.
     */
    static final long AT_ONCE = 64 << 10;

    private final VersionedReader.Source anywhere;
    private final VersionedReader.Source inMemory;
    private final TombstoneRangeCache tombstoneRanges;
    private final BulkLoadRegistry bulkLoadRegistry;
    private final Horizon horizon;
    private final Supplier<CommitTimestamp> visible;
    private volatile Function<CommitTimestamp, GroupBarrier> barriers = _ -> GroupBarrier.NONE;

    public StoreReaders(
            Storage storage,
            RowCache recent,
            WriteTail tail,
            TombstoneRangeCache tombstoneRanges,
            BulkLoadRegistry bulkLoadRegistry,
            Horizon horizon,
            Supplier<CommitTimestamp> visible) {
        anywhere =
                new VersionedReader.Source(
                        storage, storage::cursor, recent, tail, Long.MAX_VALUE, GroupBarrier.NONE);
        inMemory =
                new VersionedReader.Source(
                        storage, storage::cursorInMemory, recent, tail, AT_ONCE, GroupBarrier.NONE);
        this.tombstoneRanges = tombstoneRanges;
        this.bulkLoadRegistry = bulkLoadRegistry;
        this.horizon = horizon;
        this.visible = visible;
    }

    /** Sets the barriers for readers after {@link #visible}, which only a cluster has. */
    public void useBarriers(Function<CommitTimestamp, GroupBarrier> barriers) {
        this.barriers = barriers;
    }

    public CommitTimestamp visible() {
        return visible.get();
    }

    /** Reads everything that was acknowledged before the call. */
    public VersionedReader now() {
        return reader(anywhere, pinned());
    }

    /** The same, as far as the data is in memory and small. */
    public VersionedReader nowInMemory() {
        return reader(inMemory, pinned());
    }

    private CommitTimestamp pinned() {
        while (true) {
            CommitTimestamp at = visible.get();
            horizon.pin(at);
            if (horizon.holds(at) && !horizon.lacksDiscarded(at)) {
                return at;
            }
            horizon.unpin(at);
        }
    }

    /** {@link #at(RangeAt)} of all keys. */
    public VersionedReader at(CommitTimestamp at) {
        horizon.pin(at);
        return checked(new RangeAt(KeyRange.ALL, at), () -> horizon.unpin(at));
    }

    /**
     * Reads a range at an earlier timestamp.
     *
     * @throws dev.hedgerow.kernel.HedgerowException HISTORY_GONE if it is no longer readable
     */
    public VersionedReader at(RangeAt read) {
        if (read.keys().equals(KeyRange.ALL)) {
            return at(read.at());
        }
        horizon.pin(read);
        return checked(read, () -> horizon.unpin(read));
    }

    private VersionedReader checked(RangeAt read, Runnable unpin) {
        CommitTimestamp at = read.at();
        try {
            boolean isAll = read.keys().equals(KeyRange.ALL);
            boolean isRecent = horizon.holds(at) && (isAll || !horizon.needsScope(at));
            if ((isAll && horizon.lacksDiscarded(at)) || (!isRecent && !isReadable(read))) {
                throw ProtectedTimestamps.expired(at);
            }
        } catch (RuntimeException | Error e) {
            unpin.run();
            throw e;
        }
        var source = at.isAfter(visible()) ? anywhere.with(barriers.apply(at)) : anywhere;
        return new VersionedReader(source, bulkLoadRegistry, tombstoneRanges, read, unpin);
    }

    /** Reads at a recent timestamp, as far as the data is in memory and small. */
    public VersionedReader inMemoryAt(CommitTimestamp at) {
        if (at.isAfter(visible())) {
            throw new WouldBlockException();
        }
        at(at).close();
        horizon.pin(at);
        return reader(inMemory, at);
    }

    private boolean isReadable(RangeAt read) {
        try (var now = now()) {
            return ProtectedTimestamps.isReadable(now, read, horizon::oldest);
        }
    }

    private VersionedReader reader(VersionedReader.Source source, CommitTimestamp at) {
        return new VersionedReader(
                source,
                bulkLoadRegistry,
                tombstoneRanges,
                new RangeAt(KeyRange.ALL, at),
                () -> horizon.unpin(at));
    }

    /** Reads the newest versions, even those with an unknown outcome, and pins nothing. */
    public VersionedReader newest() {
        return unchecked(CommitTimestamp.MAX);
    }

    /**
     * Reads keys that the caller knows to be complete at the timestamp and unchanged since. It pins
     * nothing.
     */
    public VersionedReader unchecked(CommitTimestamp at) {
        return new VersionedReader(
                anywhere, bulkLoadRegistry, null, new RangeAt(KeyRange.ALL, at), () -> {});
    }
}
