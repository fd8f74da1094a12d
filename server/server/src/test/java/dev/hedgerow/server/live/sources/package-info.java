/** Tests of sources on a whole server. */
@NullMarked
package dev.hedgerow.server.live.sources;

import org.jspecify.annotations.NullMarked;
