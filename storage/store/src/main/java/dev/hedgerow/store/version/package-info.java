/**
 * The MVCC read path: point reads and scans at a timestamp, the row cache, the cache of tombstone
 * ranges, and the open snapshots that hold back garbage collection.
 */
@NullMarked
package dev.hedgerow.store.version;

import org.jspecify.annotations.NullMarked;
