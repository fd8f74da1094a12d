/** Tests of Bolt on a whole node. */
@NullMarked
package dev.hedgerow.server.live.bolt;

import org.jspecify.annotations.NullMarked;
