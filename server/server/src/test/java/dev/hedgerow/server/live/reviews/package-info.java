/** Tests of merges, reviews and stored queries on a whole node. */
@NullMarked
package dev.hedgerow.server.live.reviews;

import org.jspecify.annotations.NullMarked;
