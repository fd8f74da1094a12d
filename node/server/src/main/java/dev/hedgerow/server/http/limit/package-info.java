/** Limits for clients: connections, requests in flight, buffered bytes and quotas. */
@NullMarked
package dev.hedgerow.server.http.limit;

import org.jspecify.annotations.NullMarked;
