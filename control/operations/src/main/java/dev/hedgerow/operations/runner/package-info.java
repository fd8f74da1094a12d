/**
 * The worker pool: claims ready operations, renews their leases, fires timers, and requeues the
 * operations of failed instances.
 */
@NullMarked
package dev.hedgerow.operations.runner;

import org.jspecify.annotations.NullMarked;
