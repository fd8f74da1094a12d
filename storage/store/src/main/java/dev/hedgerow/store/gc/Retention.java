package dev.hedgerow.store.gc;

import dev.hedgerow.kernel.CommitTimestamp;

/** Decides what is old enough to be deleted. */
public interface Retention {
    /** Moves the horizon as far as the retention allows. Returns the horizon. */
    CommitTimestamp advance();

    /** Tokens that were written up to this timestamp can be deleted. */
    CommitTimestamp tokensBefore();

    /** Stores what is needed to go on after a restart. */
    void close();
}
