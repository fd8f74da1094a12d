/**
 * The storage engine below the store: an ordered map of bytes with atomic, durable batches and bulk
 * ingestion of sorted runs.
 *
 * <p>The interface is a module of its own so that its two implementations need not know each other:
 * RocksDB in {@code store}, and the simulated {@code MemoryDisk}, which is not part of the product.
 */
@NullMarked
package dev.hedgerow.disk;

import org.jspecify.annotations.NullMarked;
