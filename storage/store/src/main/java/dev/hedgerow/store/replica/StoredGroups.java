package dev.hedgerow.store.replica;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.commit.Intent;
import dev.hedgerow.store.log.EntryLog.Position;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.range.SystemKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The positions and intents of the groups in a storage. */
public final class StoredGroups {
    private static final int DELETES_MAX = 10_000;

    private StoredGroups() {}

    static List<GroupState> read(Storage storage) {
        CommitTimestamp resolved = resolved(storage::read).orElse(CommitTimestamp.ZERO);
        var groups = new ArrayList<GroupState>();
        groups.add(
                GroupState.at(StoredPosition.newest(storage::read, RaftGroups.SYSTEM).entry())
                        .closedAt(resolved));
        for (int group = 1; storage.read(StorageFormat.applied(group)).isPresent(); group++) {
            Position applied = StoredPosition.newest(storage::read, group).entry();
            groups.add(
                    new GroupState(
                            applied, applied.stamp().max(resolved), intents(storage, group)));
        }
        return groups;
    }

    private static NavigableMap<Key, Intent> intents(Storage storage, int group) {
        var intents = new TreeMap<Key, Intent>();
        byte[] prefix = StorageFormat.intents(group);
        try (var at = storage.cursor()) {
            for (at.seek(prefix);
                    at.valid() && Arrays.mismatch(at.key(), prefix) == prefix.length;
                    at.next()) {
                var intent = Intent.decode(at.value());
                intents.put(intent.record(), intent);
            }
        }
        return intents;
    }

    /** A timestamp at which the storage is complete and readable; empty if it has one group. */
    public static Optional<CommitTimestamp> resolved(Function<byte[], Optional<byte[]>> storage) {
        return storage.apply(StorageFormat.RESOLVED).map(bytes -> Tuple.decode(bytes).stamp(0));
    }

    static void putResolved(Batch batch, CommitTimestamp resolved) {
        batch.put(StorageFormat.RESOLVED, Tuple.of(resolved).encode());
    }

    /**
     * Converts the copy of a replica to a store with one group, at its resolved timestamp. Later
     * commits are deleted, because the copy can have only a part of them (K15).
     */
    public static void merge(Storage storage) {
        CommitTimestamp resolved = resolved(storage::read).orElseThrow();
        long index = StoredPosition.newest(storage::read, RaftGroups.SYSTEM).entry().index();
        var batch = new Batch();
        try (var at = storage.sequentialCursor()) {
            for (at.seek(new byte[1]); at.valid(); at.next()) {
                if (!isKept(at.key(), resolved)) {
                    batch.delete(at.key());
                }
                if (batch.size() == DELETES_MAX) {
                    storage.write(batch);
                    batch = new Batch();
                }
            }
        }
        new StoredPosition(new Position(index, resolved), LogPosition.START)
                .put(batch, RaftGroups.SYSTEM);
        storage.write(batch);
    }

    private static boolean isKept(byte[] stored, CommitTimestamp resolved) {
        return StorageFormat.isData(stored)
                ? !StorageFormat.stamp(stored).isAfter(resolved)
                        && !SystemKeys.ALL.contains(StorageFormat.key(stored))
                : Arrays.equals(stored, StorageFormat.FORMAT);
    }
}
