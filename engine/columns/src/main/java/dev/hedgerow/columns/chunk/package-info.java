/**
 * Immutable arrays with the values of up to 1,024 rows, and the pages that connect them. A new
 * version of a column copies the chunks that change and shares all others.
 */
@NullMarked
package dev.hedgerow.columns.chunk;

import org.jspecify.annotations.NullMarked;
