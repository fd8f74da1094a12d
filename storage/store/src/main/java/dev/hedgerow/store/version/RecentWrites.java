package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Remembers the keys of the most recent puts. */
final class RecentWrites {
    private static final int KEPT_MAX = 4096;

    private final byte[] @Nullable [] places = new byte @Nullable [KEPT_MAX][];
    private final long[] stamps = new long[KEPT_MAX];
    private CommitTimestamp forgotten;
    private int next;

    /**
     * @param start earlier writes are unknown here
     */
    RecentWrites(CommitTimestamp start) {
        forgotten = start;
    }

    /** Puts up to this commit may be missing. All later ones are known. */
    CommitTimestamp forgotten() {
        return forgotten;
    }

    void add(byte[] place, CommitTimestamp commitTimestamp) {
        if (places[next] != null && stamps[next] > forgotten.value()) {
            forgotten = new CommitTimestamp(stamps[next]);
        }
        places[next] = place;
        stamps[next] = commitTimestamp.value();
        next = (next + 1) % KEPT_MAX;
    }

    /** Visits the positions of the puts after the timestamp. */
    void since(CommitTimestamp moment, Consumer<byte[]> seen) {
        for (int i = 0; i < KEPT_MAX; i++) {
            byte[] place = places[i];
            if (place != null && stamps[i] > moment.value()) {
                seen.accept(place);
            }
        }
    }

    /** Records that there may be unknown puts up to the timestamp. */
    void forget(CommitTimestamp commitTimestamp) {
        forgotten = forgotten.max(commitTimestamp);
    }
}
