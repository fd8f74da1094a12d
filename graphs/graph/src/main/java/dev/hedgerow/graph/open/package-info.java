/**
 * Ids for the rows of an open graph that come without one. {@link dev.hedgerow.schema.OpenRow}
 * describes these rows.
 */
@NullMarked
package dev.hedgerow.graph.open;

import org.jspecify.annotations.NullMarked;
