/** Compares two results of a query row by row. */
@NullMarked
package dev.hedgerow.query.compare;

import org.jspecify.annotations.NullMarked;
