/**
 * What only the rows of open graphs need: merges by name, and ids for rows that come without one.
 * {@link dev.hedgerow.schema.OpenRow} describes these rows.
 */
@NullMarked
package dev.hedgerow.graph.open;

import org.jspecify.annotations.NullMarked;
