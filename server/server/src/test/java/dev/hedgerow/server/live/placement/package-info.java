/** Tests of cells, moves and clusters on a whole server. */
@NullMarked
package dev.hedgerow.server.live.placement;

import org.jspecify.annotations.NullMarked;
