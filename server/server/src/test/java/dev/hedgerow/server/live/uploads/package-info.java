/** Tests of imports on a whole server. */
@NullMarked
package dev.hedgerow.server.live.uploads;

import org.jspecify.annotations.NullMarked;
