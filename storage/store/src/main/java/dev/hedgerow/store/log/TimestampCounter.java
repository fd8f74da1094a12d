package dev.hedgerow.store.log;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;

/** Issues timestamps that increase and follow the time of the store. Not thread-safe. */
public final class TimestampCounter {
    private final Clock clock;
    private CommitTimestamp last;

    /**
     * @param last all timestamps are after this one
     */
    public TimestampCounter(Clock clock, CommitTimestamp last) {
        this.clock = clock;
        this.last = last;
    }

    /** The first of some consecutive timestamps. */
    public CommitTimestamp reserve(int count) {
        CommitTimestamp first = CommitTimestamp.at(clock.instant()).max(last.next());
        last = new CommitTimestamp(first.value() + count - 1);
        return first;
    }
}
