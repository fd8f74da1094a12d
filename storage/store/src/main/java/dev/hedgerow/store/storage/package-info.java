/** Implements {@link dev.hedgerow.disk.Storage} with RocksDB. */
@NullMarked
package dev.hedgerow.store.storage;

import org.jspecify.annotations.NullMarked;
