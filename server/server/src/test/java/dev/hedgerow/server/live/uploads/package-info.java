/** Tests of imports on a whole node. */
@NullMarked
package dev.hedgerow.server.live.uploads;

import org.jspecify.annotations.NullMarked;
