/**
 * Releases, which pin the commit that the readers of a branch see, and the materialization lock.
 * {@link Promotions} is their gate: it runs the checks, also for sources and schedules.
 */
@NullMarked
package dev.hedgerow.releases;

import org.jspecify.annotations.NullMarked;
