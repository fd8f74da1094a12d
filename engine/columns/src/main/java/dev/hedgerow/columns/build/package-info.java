/** Builds the columns of a graph from its stored rows. */
@NullMarked
package dev.hedgerow.columns.build;

import org.jspecify.annotations.NullMarked;
