/**
 * Durable operations under random requests, cancellations, faults and crashes.
 *
 * <p>Every step that commits increments a counter in the store. At the end, each recorded step must
 * have counted once, and no other step at all. Running operations register their targets, so a
 * checker detects violations of mutual exclusion. When an operation starts, no earlier one in its
 * queues may exclude it. At the end all operations have ended, each for a known reason.
 */
@NullMarked
package dev.hedgerow.simulation.operations;

import org.jspecify.annotations.NullMarked;
