package dev.hedgerow.store.replica;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.commit.Intent;
import dev.hedgerow.store.log.EntryLog.Position;
import dev.hedgerow.store.range.RangeCatalog;
import java.util.List;
import java.util.TreeMap;

/** States for tests in other packages. */
public final class ReplicaStates {
    private ReplicaStates() {}

    /** Two groups. The first one owns all keys and has these intents. */
    public static ReplicaState withIntents(Intent... intents) {
        var start = new Position(0, CommitTimestamp.ZERO);
        var byRecord = new TreeMap<Key, Intent>();
        for (Intent intent : intents) {
            byRecord.put(intent.record(), intent);
        }
        return new ReplicaState(
                List.of(
                        new GroupState(start, CommitTimestamp.ZERO, byRecord),
                        GroupState.at(start)),
                RangeCatalog.FIRST,
                CommitTimestamp.ZERO);
    }
}
