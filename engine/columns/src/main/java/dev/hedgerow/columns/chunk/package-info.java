/**
 * Immutable column chunks of up to 1,024 values, in primitive arrays or dictionary-encoded, and the
 * pages that hold them. A new version of a column copies the chunks that change and shares all
 * others (path copying: Driscoll et al., "Making Data Structures Persistent", 1989).
 */
@NullMarked
package dev.hedgerow.columns.chunk;

import org.jspecify.annotations.NullMarked;
