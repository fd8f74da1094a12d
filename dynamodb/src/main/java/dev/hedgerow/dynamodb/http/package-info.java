/**
 * HTTP/1.1 (RFC 9112) on Netty. One {@code Connection} is the last handler of a channel and is
 * confined to its event loop. {@code SharedLimits} enforces the limits across all connections.
 */
@NullMarked
package dev.hedgerow.dynamodb.http;

import org.jspecify.annotations.NullMarked;
