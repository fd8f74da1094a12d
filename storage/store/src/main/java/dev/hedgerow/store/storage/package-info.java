/**
 * Storage below the store: an ordered map with atomic batches. Two implementations pass the same
 * tests: {@code RocksStorage}, and {@code MemoryStorage} on a simulated disk that loses unsynced
 * data.
 */
@NullMarked
package dev.hedgerow.store.storage;

import org.jspecify.annotations.NullMarked;
