/**
 * The stored form of operations: records, indexes, queues for each target, and the transitions
 * between states.
 */
@NullMarked
package dev.hedgerow.operations.record;

import org.jspecify.annotations.NullMarked;
