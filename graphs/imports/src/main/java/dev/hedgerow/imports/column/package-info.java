/** Column profiling: the formats, null markers and uniqueness of each column, found in one pass. */
@NullMarked
package dev.hedgerow.imports.column;

import org.jspecify.annotations.NullMarked;
