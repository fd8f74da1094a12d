/** Tests of the command line on a whole node. */
@NullMarked
package dev.hedgerow.server.live.cli;

import org.jspecify.annotations.NullMarked;
