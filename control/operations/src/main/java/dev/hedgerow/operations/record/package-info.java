/**
 * The stored form of operations: records, secondary indexes, the lock queue of each target, and the
 * state machine.
 */
@NullMarked
package dev.hedgerow.operations.record;

import org.jspecify.annotations.NullMarked;
