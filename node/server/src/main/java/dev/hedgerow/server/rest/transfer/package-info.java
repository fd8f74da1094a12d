/** Routes and metrics of moves, hibernation and backups in the archive location. */
@NullMarked
package dev.hedgerow.server.rest.transfer;

import org.jspecify.annotations.NullMarked;
