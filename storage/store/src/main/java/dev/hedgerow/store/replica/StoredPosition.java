package dev.hedgerow.store.replica;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.DataFormat;
import dev.hedgerow.store.log.EntryLog.Position;
import dev.hedgerow.store.log.StorageFormat;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/**
 * The position of the newest stored entry, in the form {@code [8 B number of the entry][8 B newest
 * timestamp][8 B term][8 B index in the replicated log]}. A store of one server has only the first
 * half.
 */
public record StoredPosition(Position entry, LogPosition log) {
    private static final int LOCAL = 2 * Long.BYTES;

    /** The position in a storage, or the one before the first entry. */
    public static StoredPosition newest(Function<byte[], Optional<byte[]>> storage, int group) {
        Optional<byte[]> stored = storage.apply(StorageFormat.applied(group));
        if (stored.isEmpty()) {
            return new StoredPosition(new Position(0, CommitTimestamp.ZERO), LogPosition.START);
        }
        ByteBuffer in = ByteBuffer.wrap(stored.get());
        var entry = new Position(in.getLong(), new CommitTimestamp(in.getLong()));
        boolean local = !in.hasRemaining();
        return new StoredPosition(
                entry, local ? LogPosition.START : new LogPosition(in.getLong(), in.getLong()));
    }

    void put(Batch batch, int group) {
        boolean local = log.equals(LogPosition.START);
        ByteBuffer out = ByteBuffer.allocate(local ? LOCAL : 2 * LOCAL);
        out.putLong(entry.index()).putLong(entry.stamp().value());
        if (!local) {
            out.putLong(log.term()).putLong(log.index());
        }
        batch.put(StorageFormat.applied(group), out.array());
    }

    /** Writes the format of a new storage, and refuses one that this release cannot read. */
    static void checkFormat(Storage storage) {
        Optional<Integer> found =
                storage.read(StorageFormat.FORMAT).map(bytes -> ByteBuffer.wrap(bytes).getInt());
        found.ifPresent(format -> DataFormat.check(format, "The data"));
        if (found.isEmpty()) {
            var batch = new Batch();
            batch.put(
                    StorageFormat.FORMAT,
                    ByteBuffer.allocate(Integer.BYTES).putInt(DataFormat.CURRENT).array());
            storage.write(batch);
        }
    }
}
