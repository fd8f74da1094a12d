/**
 * Moves a graph and its subgraphs from one cell to another while they serve requests (decision
 * 0093).
 *
 * <p>The source copies in passes, seals, copies the rest, and has the destination stage the result.
 * Then it releases the graph, and the destination activates it. This is two-phase commit with
 * presumed abort (Mohan et al., TODS 1986): the source's {@link dev.hedgerow.moves.Custody} row is
 * the commit record. The source can abort until it releases. The destination never decides; after a
 * silence it asks. Every message has the epoch of the move, and can be lost, late or repeated.
 *
 * <p>Subspace 31:
 *
 * <pre>
 * ("custody", root)           the ownership row; it stays for ever
 * ("pending", root)           the row needs further steps
 * ("staged", root, number)    a part of what activation installs
 * ("root", graph)             the root with which it has moved last
 * ("copy", graph, cell)       that cell has had rows of the graph
 * </pre>
 */
@NullMarked
package dev.hedgerow.moves;

import org.jspecify.annotations.NullMarked;
