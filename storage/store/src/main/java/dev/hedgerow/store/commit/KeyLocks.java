package dev.hedgerow.store.commit;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * What one or more transactions read and write in a group. A change of a global row locks the whole
 * group.
 */
final class KeyLocks {
    private final NavigableSet<Key> read = new TreeSet<>();
    private final List<KeyRange> scanned = new ArrayList<>();
    private final NavigableSet<Key> written = new TreeSet<>();

    /** Where versionstamped keys will lie. They differ, so they do not conflict with each other. */
    private final List<KeyRange> appended = new ArrayList<>();

    private boolean isGlobal;

    static KeyLocks of(Proposal.Reads reads, Proposal.Writes writes) {
        var locks = new KeyLocks();
        locks.read.addAll(reads.keys());
        locks.scanned.addAll(reads.ranges());
        locks.written.addAll(writes.changes().keySet());
        locks.written.addAll(writes.conflicts());
        writes.stamped().forEach(put -> locks.appended.add(put.keysAfter(reads.stamp())));
        locks.isGlobal = writes.areGlobal();
        return locks;
    }

    void addAll(KeyLocks other) {
        read.addAll(other.read);
        scanned.addAll(other.scanned);
        written.addAll(other.written);
        appended.addAll(other.appended);
        isGlobal |= other.isGlobal;
    }

    boolean isEmpty() {
        return read.isEmpty() && scanned.isEmpty() && written.isEmpty() && appended.isEmpty();
    }

    /** Whether a transaction with the other locks has to wait for these. */
    boolean block(KeyLocks other) {
        if (isGlobal || other.isGlobal) {
            return !isEmpty();
        }
        return other.read.stream().anyMatch(this::writes)
                || other.scanned.stream().anyMatch(this::writesIn)
                || other.written.stream().anyMatch(key -> writes(key) || reads(key))
                || other.appended.stream().anyMatch(keys -> hasAny(written, keys) || readsIn(keys));
    }

    private boolean writes(Key key) {
        return written.contains(key) || appended.stream().anyMatch(keys -> keys.contains(key));
    }

    private boolean reads(Key key) {
        return read.contains(key) || scanned.stream().anyMatch(keys -> keys.contains(key));
    }

    boolean writesIn(KeyRange keys) {
        return hasAny(written, keys) || appended.stream().anyMatch(keys::intersects);
    }

    private boolean readsIn(KeyRange keys) {
        return hasAny(read, keys) || scanned.stream().anyMatch(keys::intersects);
    }

    private static boolean hasAny(NavigableSet<Key> all, KeyRange keys) {
        Key first = all.ceiling(keys.from());
        return first != null && keys.contains(first);
    }
}
