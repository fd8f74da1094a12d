/**
 * What a feature needs to serve endpoints, without an HTTP server.
 *
 * <p>A {@link dev.hedgerow.server.route.Route} pairs an endpoint of {@code api} with its handler.
 * The handler gets the authenticated {@link dev.hedgerow.server.route.Call} and the request record,
 * runs on a virtual thread and may block. It returns the response record, or a {@link
 * dev.hedgerow.server.route.Reply} for a stream. An exception becomes a problem document.
 */
@NullMarked
package dev.hedgerow.server.route;

import org.jspecify.annotations.NullMarked;
