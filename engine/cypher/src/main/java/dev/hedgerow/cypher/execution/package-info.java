/**
 * Vectorized, pull-based query execution (Boncz et al., "MonetDB/X100", CIDR 2005).
 *
 * <p>Operators pass batches of up to 1,024 rows, with one vector per variable. Nodes and
 * relationships are ids, and properties are read only when an expression needs them (late
 * materialization: Abadi et al., ICDE 2007).
 *
 * <p>A plan is an immutable, shared chain of {@link dev.hedgerow.cypher.execution.Step steps}. An
 * execution creates an {@link dev.hedgerow.cypher.execution.Operator} for each, runs on one thread,
 * and accounts for the rows that it buffers.
 */
@NullMarked
package dev.hedgerow.cypher.execution;

import org.jspecify.annotations.NullMarked;
