/**
 * Moves a graph between cells while clients use it, servers crash at every step, and messages are
 * lost or late.
 */
@NullMarked
package dev.hedgerow.simulation.cells;

import org.jspecify.annotations.NullMarked;
