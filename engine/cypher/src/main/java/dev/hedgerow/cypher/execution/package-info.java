/**
 * The frame of query execution. A plan is a chain of {@link dev.hedgerow.cypher.execution.Step
 * steps}; each execution creates an {@link dev.hedgerow.cypher.execution.Operator} for each step.
 * Operators pass batches of 1,024 rows. A row has the numbers of nodes and relationships, and
 * properties are read when an expression needs them.
 */
@NullMarked
package dev.hedgerow.cypher.execution;

import org.jspecify.annotations.NullMarked;
