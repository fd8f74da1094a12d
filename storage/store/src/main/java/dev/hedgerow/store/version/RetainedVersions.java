package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.NavigableSet;

/**
 * Decides which versions of a key are still readable.
 *
 * @param horizon this timestamp and all later ones are readable
 * @param moments readable timestamps before the horizon
 */
public record RetainedVersions(CommitTimestamp horizon, NavigableSet<CommitTimestamp> moments) {
    /** Whether a reader can see the version, which has a newer version at that timestamp. */
    public boolean needs(CommitTimestamp version, CommitTimestamp newer) {
        if (newer.isAfter(horizon)) {
            return true;
        }
        CommitTimestamp reader = moments.ceiling(version);
        return reader != null && newer.isAfter(reader);
    }
}
