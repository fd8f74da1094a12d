package dev.hedgerow.store.cluster;

import dev.hedgerow.kernel.CommitTimestamp;
import java.time.Instant;

/**
 * What a transaction reads: everything that was acknowledged before the leader was asked.
 *
 * @param index of the entry that a server must have applied to read at this timestamp
 * @param time of the store on the leader
 * @param expiry the expiry time of the leader
 */
record ReadTimestamp(CommitTimestamp stamp, long index, Instant time, Instant expiry) {}
