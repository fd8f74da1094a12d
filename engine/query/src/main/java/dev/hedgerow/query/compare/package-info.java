/** Diffs the results of one query on two versions of a graph. */
@NullMarked
package dev.hedgerow.query.compare;

import org.jspecify.annotations.NullMarked;
