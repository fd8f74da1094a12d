/** Tests of a server's start, files, metrics and traces on a whole server. */
@NullMarked
package dev.hedgerow.server.live.runtime;

import org.jspecify.annotations.NullMarked;
