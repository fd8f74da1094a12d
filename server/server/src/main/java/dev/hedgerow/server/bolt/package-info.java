/** Starts the Bolt port of a server, with the quotas of REST and with metrics. */
@NullMarked
package dev.hedgerow.server.bolt;

import org.jspecify.annotations.NullMarked;
