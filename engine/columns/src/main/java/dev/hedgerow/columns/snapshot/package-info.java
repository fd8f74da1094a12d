/** Graph versions in files: for graphs that need much memory, and for fast starts. */
@NullMarked
package dev.hedgerow.columns.snapshot;

import org.jspecify.annotations.NullMarked;
