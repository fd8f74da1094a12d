/** Indexes over properties, their backfill and the migration to a new schema. */
@NullMarked
package dev.hedgerow.graph.index;

import org.jspecify.annotations.NullMarked;
