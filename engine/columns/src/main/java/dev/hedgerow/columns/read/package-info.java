/**
 * Implements the engine's {@code GraphData} on columnar tables: scans, key lookups and expansions
 * in batches.
 */
@NullMarked
package dev.hedgerow.columns.read;

import org.jspecify.annotations.NullMarked;
