/** Graph versions on disk: for graphs that exceed the memory budget, and for warm restarts. */
@NullMarked
package dev.hedgerow.columns.snapshot;

import org.jspecify.annotations.NullMarked;
