/**
 * Simulates Cypher statements that change a graph, on a node that crashes.
 *
 * <p>Clients change a few counters at the same time, and repeat each statement with its idempotency
 * key until its outcome is known. At the end, a model executes the statements one after the other
 * in the order of their commits. Every result and the final graph must be those of the model.
 */
@NullMarked
package dev.hedgerow.simulation.update;

import org.jspecify.annotations.NullMarked;
