/**
 * The routes of releases and of the materialization lock. {@link dev.hedgerow.reviews.Promotions}
 * is their gate, which sources and schedules pass too.
 */
@NullMarked
package dev.hedgerow.reviews.releases;

import org.jspecify.annotations.NullMarked;
