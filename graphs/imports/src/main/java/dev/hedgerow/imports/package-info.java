/**
 * Proposes a graph for files of rows: node types, keys, references and null words become a schema,
 * and the files become rows of it. The command line and the server use it.
 *
 * <p>Every conclusion holds for all rows and not for a sample, so that a load of the proposal
 * succeeds. Files are read several times, as streams. Memory has 64-bit hashes of keys and of
 * columns whose values hardly repeat, for at most {@link dev.hedgerow.imports.InputFile#ROWS_MAX}
 * rows.
 */
@NullMarked
package dev.hedgerow.imports;

import org.jspecify.annotations.NullMarked;
