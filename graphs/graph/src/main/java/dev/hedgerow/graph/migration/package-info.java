/**
 * Online schema changes, with the write-only state of F1 (Rae et al., "Online, Asynchronous Schema
 * Change in F1", VLDB 2013).
 *
 * <p>{@code SchemaMigration} makes the new version pending. From then on writers obey it and store
 * converted values next to the old ones ({@code PendingChange}). {@code RowBackfill} does the same
 * for the stored rows, and one commit publishes the version. {@code KeyCopy} rewrites the rows
 * whose key changes. The package {@code conversion} converts a row between any two versions.
 */
@NullMarked
package dev.hedgerow.graph.migration;

import org.jspecify.annotations.NullMarked;
