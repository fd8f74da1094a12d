/**
 * Lets any server answer for every graph of its fleet: forwarding, lists over all cells, and the
 * HTTP transport between cells.
 */
@NullMarked
package dev.hedgerow.server.cell;

import org.jspecify.annotations.NullMarked;
