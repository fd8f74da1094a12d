/**
 * Three-way merges of rows and schemas against the merge base, as in Git, but property by property.
 * A merge that exceeds a transaction is sorted externally and published as a bulk load.
 */
@NullMarked
package dev.hedgerow.graph.merge;

import org.jspecify.annotations.NullMarked;
