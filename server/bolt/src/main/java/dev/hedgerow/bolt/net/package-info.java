/**
 * Sockets, TLS, the handshake and the chunks of Bolt, on Netty. An event loop runs a session
 * {@linkplain dev.hedgerow.kernel.InlineThread inline} while its request is short, and stops
 * reading from a connection whose session is behind.
 */
@NullMarked
package dev.hedgerow.bolt.net;

import org.jspecify.annotations.NullMarked;
