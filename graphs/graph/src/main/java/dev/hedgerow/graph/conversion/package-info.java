/**
 * Conversion of rows between any two versions of a graph's schema, for schema changes, merges and
 * history. {@link RowConverter} follows the {@link SchemaHistory}, and {@link RowRules} checks the
 * result. Nothing here reads rows from the store.
 */
@NullMarked
package dev.hedgerow.graph.conversion;

import org.jspecify.annotations.NullMarked;
