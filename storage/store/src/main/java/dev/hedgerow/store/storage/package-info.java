/**
 * The storage engine below MVCC: an ordered map with atomic, durable write batches. {@code
 * RocksStorage} implements it on RocksDB, an LSM tree (O'Neil et al., 1996). Simulations supply
 * another implementation, on a disk that loses unsynced data.
 */
@NullMarked
package dev.hedgerow.store.storage;

import org.jspecify.annotations.NullMarked;
