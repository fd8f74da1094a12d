/**
 * Private versions of a graph that statements change. {@link WritableGraph} answers reads, {@link
 * EntityWriter} checks and collects changes, and {@link ChangedRows} returns the difference.
 */
@NullMarked
package dev.hedgerow.columns.write;

import org.jspecify.annotations.NullMarked;
