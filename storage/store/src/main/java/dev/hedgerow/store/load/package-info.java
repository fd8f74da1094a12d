/**
 * Bulk loads: rows are sorted externally, ingested as SST files outside the commit log, and
 * published atomically by one transaction.
 */
@NullMarked
package dev.hedgerow.store.load;

import org.jspecify.annotations.NullMarked;
