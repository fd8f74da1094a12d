/**
 * The process of a server: configuration, wiring and HTTP.
 *
 * <p>{@code hedgerow up} prints these lines, so that scripts can wait for them:
 *
 * <pre>
 * hedgerow: data in FOLDER
 * hedgerow: a heap of up to SIZE MiB; HEDGEROW_HEAP changes it
 * hedgerow: the administrator's token is in FILE
 * hedgerow: listening on http://ADDRESS:PORT
 * </pre>
 *
 * <p>The server accepts connections before its runtime has started, so that the registry can
 * contain its address. Until then it answers every call with {@code not_ready}, and {@code /readyz}
 * shows the end of this phase. While the server runs, {@code server.json} in the data directory and
 * {@code ~/.hedgerow/servers/PID.json} contain {@code {"url", "data", "pid"}} for commands on the
 * same machine.
 */
@NullMarked
package dev.hedgerow.server;

import org.jspecify.annotations.NullMarked;
