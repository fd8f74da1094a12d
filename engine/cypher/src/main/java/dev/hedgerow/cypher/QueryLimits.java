package dev.hedgerow.cypher;

import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;

/**
 * Limits of one query: rows, time and memory.
 *
 * @param timeout after which it fails, from one millisecond to one day
 * @param maxBytes memory for rows and lists that the query keeps, about
 * @param cancellation ends the query when it is requested
 * @param account shares memory and CPU with other queries
 * @param spill takes the rows of sorts, groups and joins that exceed the memory
 */
public record QueryLimits(
        Duration timeout,
        long maxBytes,
        Cancellation cancellation,
        ResourceAccount account,
        SpillSpace spill) {
    /** Limits of a query that cannot spill. */
    public QueryLimits(
            Duration timeout, long maxBytes, Cancellation cancellation, ResourceAccount account) {
        this(timeout, maxBytes, cancellation, account, SpillSpace.NONE);
    }

    /** The same with these files. */
    public QueryLimits spillingTo(SpillSpace files) {
        return new QueryLimits(timeout, maxBytes, cancellation, account, files);
    }

    /** Limits of a query that nothing cancels or competes with. */
    public QueryLimits(Duration timeout, long maxBytes) {
        this(timeout, maxBytes, new Cancellation(), ResourceAccount.UNLIMITED);
    }

    public QueryLimits {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0
                || timeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "timeout must be between 1 ms and 1 day, got " + timeout);
        }
        if (maxBytes < 1) {
            throw new IllegalArgumentException("maxBytes must be at least 1, got " + maxBytes);
        }
    }
}
