/** Tests of the command line on a whole server. */
@NullMarked
package dev.hedgerow.server.live.cli;

import org.jspecify.annotations.NullMarked;
