package dev.hedgerow.store.replica;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Range;
import dev.hedgerow.store.range.RangeCatalog;
import dev.hedgerow.store.range.SystemKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * What this server has applied of all groups. The groups share one storage and apply their logs
 * independently. Immutable.
 */
public final class ReplicaState {
    private final List<GroupState> groups;
    private final RangeCatalog catalog;

    /** The newest change of a global row that any group has applied. */
    private final CommitTimestamp global;

    private final CommitTimestamp resolved;
    private final CommitTimestamp newest;

    ReplicaState(List<GroupState> groups, RangeCatalog catalog, CommitTimestamp global) {
        this.groups = List.copyOf(groups);
        this.catalog = catalog;
        this.global = global;
        CommitTimestamp lowest = CommitTimestamp.MAX;
        CommitTimestamp highest = CommitTimestamp.ZERO;
        for (GroupState group : groups) {
            lowest = lowest.min(group.resolved());
            highest = highest.max(group.closed());
        }
        resolved = lowest;
        newest = highest;
    }

    /** Replaces the state of a group, or adds that of the next one. */
    ReplicaState with(int group, GroupState state) {
        var next = new ArrayList<>(groups);
        if (group == next.size()) {
            next.add(state);
        } else {
            next.set(group, state);
        }
        return new ReplicaState(next, catalog, global);
    }

    ReplicaState withGlobalChange(RangeCatalog next, CommitTimestamp stamp) {
        return new ReplicaState(groups, next, global.max(stamp));
    }

    public int groups() {
        return groups.size();
    }

    public boolean hasOneGroup() {
        return groups.size() == 1;
    }

    public GroupState group(int group) {
        return groups.get(group);
    }

    /** The newest catalog that any group has applied. */
    public RangeCatalog catalog() {
        return catalog;
    }

    /** Every commit of every group up to this timestamp is applied. */
    public CommitTimestamp resolved() {
        return resolved;
    }

    /** The newest timestamp that this server knows. No new read timestamp is before it. */
    public CommitTimestamp newest() {
        return newest;
    }

    /**
     * Whether the rows are applied that other groups have written to a range: before its move, or
     * with a bulk load.
     */
    public boolean hasEarlierOwners() {
        return !global.isAfter(resolved);
    }

    /** Whether a read of the key at the timestamp has its final result. */
    public boolean has(Key key, CommitTimestamp at) {
        return !at.isAfter(resolved) || has(catalog.route(key), KeyRange.single(key), at);
    }

    /** Whether a scan of the keys at the timestamp has its final result. */
    public boolean has(KeyRange keys, CommitTimestamp at) {
        return !at.isAfter(resolved)
                || (!keys.intersects(SystemKeys.ALL_RECORDS)
                        && catalog.route(keys).stream()
                                .allMatch(part -> has(part, part.keys(), at)));
    }

    /**
     * The system group proves that the catalog is current, and the generation that earlier owners
     * have finished.
     */
    private boolean has(Range owner, KeyRange keys, CommitTimestamp at) {
        return !at.isAfter(group(RaftGroups.SYSTEM).closed())
                && !owner.generation().isAfter(resolved)
                && group(owner.group()).has(keys, at);
    }
}
