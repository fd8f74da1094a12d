/**
 * Schema inference for row files: proposes node types, keys, references and null markers, and
 * converts the rows. The server runs it. References are unary inclusion dependencies, ranked by
 * column names (Abedjan et al., "Profiling Relational Data: A Survey", VLDB Journal 2015).
 *
 * <p>Every conclusion holds for all rows, not for a sample, so that loading the proposal succeeds.
 * A file is parsed once, into a {@link dev.hedgerow.imports.Spool} of column batches, from which
 * the later passes read their columns. The 64-bit hashes of candidate keys are in {@link
 * dev.hedgerow.imports.column.MappedTables}, so only the disk limits the rows.
 */
@NullMarked
package dev.hedgerow.imports;

import org.jspecify.annotations.NullMarked;
