package dev.hedgerow.store.replica;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.commit.Intent;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.EntryLog.Position;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What this server has applied of one group. Immutable.
 *
 * @param closed the closed timestamp: every write up to it is applied here, or belongs to one of
 *     the intents
 * @param intents by the keys of their records
 */
public record GroupState(
        Position applied, CommitTimestamp closed, NavigableMap<Key, Intent> intents) {
    static GroupState at(Position applied) {
        return new GroupState(applied, applied.stamp(), Collections.emptyNavigableMap());
    }

    GroupState after(EntryLog.Entry entry) {
        NavigableMap<Key, Intent> next = intents;
        if (!entry.prepared().isEmpty() || !entry.resolved().isEmpty()) {
            next = new TreeMap<>(intents);
            for (Intent intent : entry.prepared()) {
                next.put(intent.record(), intent);
            }
            entry.resolved().forEach(next::remove);
        }
        return new GroupState(
                new Position(applied.index() + 1, entry.stamp()), closed.max(entry.stamp()), next);
    }

    GroupState closedAt(CommitTimestamp stamp) {
        return new GroupState(applied, closed.max(stamp), intents);
    }

    /** The resolved timestamp: every write up to it is applied here. */
    CommitTimestamp resolved() {
        CommitTimestamp resolved = closed;
        for (Intent intent : intents.values()) {
            resolved = resolved.min(intent.stamp());
        }
        return resolved;
    }

    /** Whether every write of this group to the keys is applied, up to the timestamp. */
    boolean has(KeyRange keys, CommitTimestamp at) {
        return !at.isAfter(closed)
                && intents.values().stream().noneMatch(intent -> intent.affects(keys, at));
    }
}
