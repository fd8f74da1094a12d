/**
 * RPC between the servers of a cluster, over TCP with mutual TLS 1.3 (RFC 8446).
 *
 * <p>Connections are pooled and not multiplexed. The caller's thread writes the request and reads
 * the response, and the peer has a thread per connection. So there is no handoff between threads
 * and no head-of-line blocking behind a large message. The certificate identifies the sender.
 *
 * <pre>
 * frame    [4 B length][request or answer]
 * request  [2 B length][service][body]; an empty frame is a keep-alive, and so is its answer
 * answer   0 [body], or 1 [2 B length][failure][message]
 * </pre>
 *
 * <p>The name of the application protocol in the handshake (ALPN, RFC 7301) carries the version of
 * this format.
 */
@NullMarked
package dev.hedgerow.raft.transport;

import org.jspecify.annotations.NullMarked;
