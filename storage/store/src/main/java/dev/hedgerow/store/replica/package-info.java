/**
 * The replicated state machine: one server's copy of the store, to which log entries are applied in
 * order.
 */
@NullMarked
package dev.hedgerow.store.replica;

import org.jspecify.annotations.NullMarked;
