/**
 * The private workspace of a write statement, which reads its own writes. {@link WritableGraph}
 * answers reads and records the read set, {@link EntityWriter} validates and buffers changes, and
 * {@link ChangedRows} returns the write set.
 */
@NullMarked
package dev.hedgerow.columns.write;

import org.jspecify.annotations.NullMarked;
