/**
 * Connects {@code dev.hedgerow.moves} to graphs and to the registry. The control cell has a row
 * {@code ("move", root)} in subspace 32 for each move that its placements do not show yet.
 */
@NullMarked
package dev.hedgerow.service.move;

import org.jspecify.annotations.NullMarked;
