/**
 * Routes without an HTTP server. A {@link Route} pairs an endpoint of {@code api} with its handler,
 * which gets the authenticated {@link Call} and the request record, runs on a virtual thread and
 * may block. It returns the response record, or a {@link Reply} for a stream. An exception becomes
 * a problem document.
 *
 * <p>A write with an idempotency key takes effect at most once: the graph layer guarantees this for
 * rows, merges and new branches, the operations layer for operations, and {@link
 * IdempotentExecutor} for everything else.
 */
@NullMarked
package dev.hedgerow.core.route;

import org.jspecify.annotations.NullMarked;
