/**
 * Schema inference for row files: proposes node types, keys, references and null markers, and
 * converts the rows. The CLI and the server use it. References are unary inclusion dependencies,
 * ranked by column names (Abedjan et al., "Profiling Relational Data: A Survey", VLDB Journal
 * 2015).
 *
 * <p>Every conclusion holds for all rows, not for a sample, so that loading the proposal succeeds.
 * Files are streamed several times. Memory holds 64-bit hashes of candidate keys, for at most
 * {@link dev.hedgerow.imports.InputFile#ROWS_MAX} rows.
 */
@NullMarked
package dev.hedgerow.imports;

import org.jspecify.annotations.NullMarked;
