package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.function.UnaryOperator;

/**
 * How old the work is that can still be committed.
 *
 * @param read gets the newest visible timestamp, and returns one up to which no transaction has
 *     read that can still commit
 * @param load bulk loads that began up to this timestamp are abandoned
 */
public record OldestWork(UnaryOperator<CommitTimestamp> read, CommitTimestamp load) {}
