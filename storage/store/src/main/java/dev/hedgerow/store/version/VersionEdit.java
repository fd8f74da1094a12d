package dev.hedgerow.store.version;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import dev.hedgerow.store.log.StorageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A change of stored versions. Each replica applies it to the versions that it still has. */
public sealed interface VersionEdit {
    /** See {@link Transaction#erase}. */
    record Erase(CommitTimestamp upTo) implements VersionEdit {}

    /** See {@link Transaction#rewrite}. */
    record Rewrite(CommitTimestamp version, Optional<byte[]> value) implements VersionEdit {}

    /** Adds a version of another store, in its stored form. */
    record Insert(CommitTimestamp version, byte[] stored) implements VersionEdit {}

    /** {@code (up to)}, {@code (version, value or null)}, or {@code (version, null, stored)}. */
    default byte[] encode() {
        return switch (this) {
            case Insert(var version, byte[] stored) -> Tuple.of(version, null, stored).encode();
            case Erase(var upTo) -> Tuple.of(upTo).encode();
            case Rewrite(var version, var value) -> Tuple.of(version, value.orElse(null)).encode();
        };
    }

    private static VersionEdit decode(byte[] bytes) {
        Tuple edit = Tuple.decode(bytes);
        if (edit.size() == 3) {
            return new Insert(edit.stamp(0), edit.bytes(2));
        }
        return edit.size() == 1
                ? new Erase(edit.stamp(0))
                : new Rewrite(
                        edit.stamp(0),
                        edit.isNull(1) ? Optional.empty() : Optional.of(edit.bytes(1)));
    }

    /** The value of a write in a log entry. */
    static byte[] stored(List<byte[]> edits) {
        byte[] stored =
                StorageFormat.value(new MessageWriter().all(edits, MessageWriter::bytes).message());
        stored[0] = StorageFormat.EDIT;
        return stored;
    }

    /** Adds the effect of such a write to a batch. Garbage collection must not run meanwhile. */
    static void apply(
            EntryLog.Versioned write, Storage storage, BulkLoadRegistry loads, Batch batch) {
        for (byte[] each :
                new MessageReader(StorageFormat.payload(write.value())).all(MessageReader::bytes)) {
            switch (decode(each)) {
                case Insert(var version, byte[] stored) ->
                        batch.put(StorageFormat.versioned(write.key(), version), stored);
                case Erase(var upTo) ->
                        erase(StorageFormat.versioned(write.key(), upTo), storage, loads, batch);
                case Rewrite(var version, var value) ->
                        rewrite(
                                StorageFormat.versioned(write.key(), version),
                                value,
                                storage,
                                batch);
            }
        }
    }

    private static void erase(byte[] newest, Storage storage, BulkLoadRegistry loads, Batch batch) {
        CommitTimestamp upTo = StorageFormat.stamp(newest);
        try (var at = DeltaWriter.versionsOf(storage, newest)) {
            for (at.seek(newest);
                    at.valid() && StorageFormat.sameKey(at.key(), newest);
                    at.next()) {
                if (VersionScan.isCommitted(at, loads, upTo)) {
                    batch.add(
                            StorageFormat.isRangeTombstone(at)
                                    ? StorageFormat.coveredBy(at.key())
                                    : new Batch.Delete(at.key()));
                }
            }
        }
    }

    private static void rewrite(
            byte[] version, Optional<byte[]> value, Storage storage, Batch batch) {
        try (var at = DeltaWriter.versionsOf(storage, version)) {
            at.seek(version);
            if (at.valid() && Arrays.equals(at.key(), version)) {
                batch.put(
                        version,
                        StorageFormat.isImported(at.valueHead())
                                ? StorageFormat.imported(value, StorageFormat.load(at))
                                : StorageFormat.isLoaded(at.valueHead())
                                        ? value.map(StorageFormat::loaded)
                                                .orElse(StorageFormat.LOADED_DELETED)
                                        : value.map(StorageFormat::value)
                                                .orElse(StorageFormat.DELETED));
            }
        }
    }
}
