/**
 * The stored state of repeated imports (docs/internals/loads.md), which merges and schema changes
 * also maintain. The package {@code dataset} runs the imports.
 *
 * <p>A <i>dataset</i> is a named series of imports. Its <i>mapping</i> has a row for each table
 * ({@link Datasets}). Its {@link Baseline} has, for each imported node and relationship, the values
 * last read from the files, and whether the dataset <i>owns</i> the row, that is, created it. Both
 * are rows of hidden system types, so they fork, merge, revert and are dumped with the data. No
 * request can name these types.
 */
@NullMarked
package dev.hedgerow.graph.baseline;

import org.jspecify.annotations.NullMarked;
