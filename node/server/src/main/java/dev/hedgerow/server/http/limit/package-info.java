/**
 * Admission control and backpressure: limits on connections, in-flight requests and buffered bytes,
 * and quotas per token and tenant.
 */
@NullMarked
package dev.hedgerow.server.http.limit;

import org.jspecify.annotations.NullMarked;
