/** Tests of sources on a whole node. */
@NullMarked
package dev.hedgerow.server.live.sources;

import org.jspecify.annotations.NullMarked;
