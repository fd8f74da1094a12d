/** Tests of merges, reviews and stored queries on a whole server. */
@NullMarked
package dev.hedgerow.server.live.reviews;

import org.jspecify.annotations.NullMarked;
