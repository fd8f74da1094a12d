/**
 * The HTTP server, which knows nothing of graphs: routing, streaming responses, limits, problem
 * documents and graceful shutdown.
 *
 * <p>A {@link dev.hedgerow.http.HttpRoute} maps a method and a path to a {@link
 * dev.hedgerow.http.Handler}. It converts a {@link dev.hedgerow.http.HttpCall} to a {@link
 * dev.hedgerow.core.route.Reply} on a virtual thread and may block. {@code HttpServer} serves the
 * routes with Jetty, whose few threads only read headers, write data that is ready, and answer
 * probes.
 *
 * <ul>
 *   <li>An exception of a handler becomes a problem document (RFC 9457). After the start of a
 *       streaming response it becomes a last line or event.
 *   <li>{@link dev.hedgerow.http.Limits} apply to bodies, forms, nesting, headers, connections and
 *       the time of clients. If the client stops reading or disconnects, the next write of the
 *       response fails, and the exception ends the handler.
 *   <li>A {@link dev.hedgerow.http.Quota} limits running calls and the memory for bodies and large
 *       responses, for the server, each token and each tenant.
 *   <li>During shutdown, new calls are rejected with {@code shutting_down}, running calls can
 *       finish within the grace period, and event streams end.
 * </ul>
 */
@NullMarked
package dev.hedgerow.http;

import org.jspecify.annotations.NullMarked;
