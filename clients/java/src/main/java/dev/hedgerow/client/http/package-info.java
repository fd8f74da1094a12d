/**
 * The HTTP transport of the client: retries with idempotency keys, failover between servers,
 * problem documents (RFC 9457), server-sent events and long-running calls.
 */
@NullMarked
package dev.hedgerow.client.http;

import org.jspecify.annotations.NullMarked;
