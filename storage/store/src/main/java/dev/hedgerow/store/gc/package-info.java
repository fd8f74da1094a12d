/**
 * MVCC garbage collection: advances the retention horizon, and removes versions that no snapshot
 * can read.
 */
@NullMarked
package dev.hedgerow.store.gc;

import org.jspecify.annotations.NullMarked;
