/**
 * Bulk loads: rows are sorted on disk, written outside the log and published by one transaction.
 */
@NullMarked
package dev.hedgerow.store.load;

import org.jspecify.annotations.NullMarked;
