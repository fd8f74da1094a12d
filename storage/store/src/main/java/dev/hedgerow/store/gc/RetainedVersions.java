package dev.hedgerow.store.gc;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import java.util.NavigableSet;

/**
 * Decides which versions are still readable, for an interval of keys.
 *
 * @param end the first key after the interval
 * @param horizon this timestamp and all later ones are readable
 * @param protections readable timestamps before the horizon
 * @param pins the timestamps of open snapshots
 * @param isScope whether the keys belong to a scope, whose horizon may never move
 */
record RetainedVersions(
        Key end,
        CommitTimestamp horizon,
        NavigableSet<CommitTimestamp> protections,
        NavigableSet<CommitTimestamp> pins,
        boolean isScope) {
    /** Whether a new reader can see the version, which has a newer version at that timestamp. */
    boolean needs(CommitTimestamp version, CommitTimestamp newer) {
        return newer.isAfter(horizon) || sees(protections, version, newer);
    }

    /** Whether an open snapshot sees the version. */
    boolean pins(CommitTimestamp version, CommitTimestamp newer) {
        return sees(pins, version, newer);
    }

    private static boolean sees(
            NavigableSet<CommitTimestamp> readers, CommitTimestamp version, CommitTimestamp newer) {
        CommitTimestamp reader = readers.ceiling(version);
        return reader != null && newer.isAfter(reader);
    }
}
