/** Tests of Bolt on a whole server. */
@NullMarked
package dev.hedgerow.server.live.bolt;

import org.jspecify.annotations.NullMarked;
