/** Exact and approximate search of nearest neighbours. */
@NullMarked
package dev.hedgerow.search.vector;

import org.jspecify.annotations.NullMarked;
