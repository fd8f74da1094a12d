/**
 * Erases a node, a selection of nodes, a property or a type from all versions of all branches
 * (docs/internals/store.md).
 *
 * <p>A {@code Subject} says what to erase. It is a row of the graph until the erasure ends, so that
 * the record of the operation holds no key. {@code Eraser} deletes a node from the heads with
 * ordinary commits, and then repeats a {@code ScrubPass} over all stored versions until one finds
 * nothing. Writers continue. What they copy from old versions meanwhile is found by the next pass.
 *
 * <p>A pass changes old versions in transactions of the store, so all replicas agree. It keeps no
 * position: after a crash it begins again, and finds only what is left.
 */
@NullMarked
package dev.hedgerow.graph.erase;

import org.jspecify.annotations.NullMarked;
