/**
 * Secondary indexes on properties, and online schema changes. Writers maintain a new index before
 * it is backfilled, and readers use it only afterwards (Rae et al., "Online, Asynchronous Schema
 * Change in F1", VLDB 2013).
 */
@NullMarked
package dev.hedgerow.graph.index;

import org.jspecify.annotations.NullMarked;
