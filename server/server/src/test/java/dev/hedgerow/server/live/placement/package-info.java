/** Tests of cells, moves and clusters on a whole node. */
@NullMarked
package dev.hedgerow.server.live.placement;

import org.jspecify.annotations.NullMarked;
