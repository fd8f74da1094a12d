/**
 * The in-memory columnar representation of graphs, one immutable version per commit.
 *
 * <p>Properties are stored by column (Copeland and Khoshafian, "A Decomposition Storage Model",
 * SIGMOD 1985), and relationships in adjacency lists of both directions. {@link
 * dev.hedgerow.columns.GraphVersions} builds a version from the store, derives later ones
 * incrementally by copy-on-write, and caches as many as its memory budget allows. Queries read
 * without locks.
 */
@NullMarked
package dev.hedgerow.columns;

import org.jspecify.annotations.NullMarked;
