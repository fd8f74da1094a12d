/**
 * Simulates Cypher statements that change a graph, on a server that crashes.
 *
 * <p>Clients update a few counters concurrently, and retry each statement with its idempotency key
 * until its outcome is known. At the end, a model replays the statements serially in commit order.
 * Every result and the final graph must be those of the model.
 */
@NullMarked
package dev.hedgerow.simulation.update;

import org.jspecify.annotations.NullMarked;
