/**
 * Reads of versioned rows: scans at a timestamp, caches of recent rows and of deleted ranges, and
 * the timestamps that must stay readable.
 */
@NullMarked
package dev.hedgerow.store.version;

import org.jspecify.annotations.NullMarked;
