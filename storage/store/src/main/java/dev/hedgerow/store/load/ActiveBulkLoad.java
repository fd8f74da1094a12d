package dev.hedgerow.store.load;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.commit.TransactionAttempt;
import dev.hedgerow.store.log.StorageFormat;
import java.util.List;
import java.util.Optional;

/** A bulk load that is in progress: it sorts and writes rows until it is published or closed. */
public final class ActiveBulkLoad implements BulkLoad {
    private enum State {
        WRITING,
        FINISHED,
        CLOSED
    }

    private final BulkLoadCleaner cleaner;
    private final CommitTimestamp begun;
    private final List<KeyRange> ranges;
    private final RowSorter rows;
    private final boolean areDisjoint;
    private State state = State.WRITING;
    private int lastRange;

    public ActiveBulkLoad(
            BulkLoadCleaner cleaner, CommitTimestamp begun, List<KeyRange> ranges, RowSorter rows) {
        this.cleaner = cleaner;
        this.begun = begun;
        this.ranges = List.copyOf(ranges);
        this.rows = rows;
        areDisjoint =
                ranges.stream()
                        .allMatch(one -> ranges.stream().filter(one::intersects).count() == 1);
    }

    /** Refuses invalid ranges of a load. */
    public static void checkRanges(List<KeyRange> ranges) {
        boolean empty = ranges.isEmpty() || ranges.stream().anyMatch(KeyRange::isEmpty);
        if (empty || ranges.size() > RANGES_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Internal error, please report it: a bulk load must have 1 to %d non-empty ranges"
                            .formatted(RANGES_MAX));
        }
    }

    @Override
    public CommitTimestamp begun() {
        return begun;
    }

    @Override
    public void put(Key key, byte[] value) {
        TransactionAttempt.checkSize(key.bytes().length, value.length);
        add(key, begun, StorageFormat.loaded(value));
    }

    @Override
    public void delete(Key key) {
        TransactionAttempt.checkSize(key.bytes().length, 0);
        add(key, begun, StorageFormat.LOADED_DELETED);
    }

    @Override
    public void putVersion(Key key, CommitTimestamp at, Optional<byte[]> value) {
        TransactionAttempt.checkSize(
                key.bytes().length, value.map(bytes -> bytes.length).orElse(0));
        if (!begun.isAfter(at)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot load the commit %s: it is dated after the load began. Check the clocks of this server and of the one that wrote the data"
                            .formatted(at));
        }
        add(key, at, StorageFormat.imported(value, begun));
    }

    private void add(Key key, CommitTimestamp at, byte[] stored) {
        check(State.WRITING);
        int range = rangeOf(key);
        if (range < 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A row is outside the key ranges of the bulk load: the input is damaged, or this is an internal error to report");
        }
        rows.add(range, StorageFormat.versioned(key, at), stored);
    }

    /** The number of the first range that contains the key, or -1. */
    private int rangeOf(Key key) {
        if (areDisjoint && ranges.get(lastRange).contains(key)) {
            return lastRange;
        }
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).contains(key)) {
                lastRange = i;
                return i;
            }
        }
        return -1;
    }

    private void check(State requested) {
        if (state != requested) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Internal error, please report it: the bulk load must be in state %s, but is %s"
                            .formatted(requested, state));
        }
    }

    @Override
    public long rows() {
        return rows.count();
    }

    @Override
    public void finish() {
        check(State.WRITING);
        rows.finish();
        state = State.FINISHED;
    }

    /** Publishes the load with the transaction. */
    public void publish(TransactionAttempt tx) {
        check(State.FINISHED);
        LoadRecord.publish(tx, begun, ranges);
    }

    @Override
    public void close() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        try {
            rows.close();
        } finally {
            // A load without rows leaves nothing to clean up, so its ranges need no scan.
            cleaner.close(
                    new LoadRecord(
                            begun, Optional.empty(), rows.count() == 0 ? List.of() : ranges, ""));
        }
    }
}
