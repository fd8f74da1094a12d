/**
 * Versions of graphs in memory, in columns.
 *
 * <p>A version is a graph at one commit. {@link dev.hedgerow.columns.GraphVersions} builds it from
 * the store, derives later versions from the changes of the commits between them, and keeps as many
 * versions as its memory allows. Versions are immutable, so that queries need no lock.
 */
@NullMarked
package dev.hedgerow.columns;

import org.jspecify.annotations.NullMarked;
