/**
 * Sockets, TLS, the handshake and the chunks of Bolt, on Netty. The event loops never decode a
 * message, and stop reading from a connection whose session is behind.
 */
@NullMarked
package dev.hedgerow.bolt.net;

import org.jspecify.annotations.NullMarked;
