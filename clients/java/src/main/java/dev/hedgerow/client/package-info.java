/**
 * The Java client: blocking calls over HTTP, typed responses, and failures as {@link
 * dev.hedgerow.client.ClientException}.
 *
 * <p>{@code HedgerowClient} is the entry point, and {@code Address} finds the server. Graphs,
 * queries and operations have methods of their own; {@code HedgerowClient.call} takes any endpoint
 * of {@code api}. Every write has an idempotency key, from the caller or generated. After a lost
 * connection the client retries with the same key, so the write takes effect at most once.
 * Responses are records with the names of the server's {@code openapi.yaml}. Optional values are
 * {@link java.util.Optional}. The client ignores unknown fields.
 *
 * <p>A running server writes {@code server.json} in its data directory and {@code
 * ~/.hedgerow/servers/PID.json}, both {@code {"url", "data", "pid"}}. The client takes addresses
 * only from the second. The first can only choose among them.
 */
@NullMarked
package dev.hedgerow.client;

import org.jspecify.annotations.NullMarked;
