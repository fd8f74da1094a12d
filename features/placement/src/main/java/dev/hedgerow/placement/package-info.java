/**
 * Where graphs are: moves, the cells and tiers of a fleet, and the members of a cluster.
 *
 * <p>Connects {@link dev.hedgerow.moves}, whose overview has the protocol of a move, to graphs
 * ({@code GraphCargo}) and to the registry ({@code MoveGraph}). The control cell has a row {@code
 * ("move", root)} in subspace 32 for each move that its placements do not show yet.
 */
@NullMarked
package dev.hedgerow.placement;

import org.jspecify.annotations.NullMarked;
