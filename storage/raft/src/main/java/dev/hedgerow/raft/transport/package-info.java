/**
 * Requests between the nodes of a cluster, over TCP with mutual TLS 1.3.
 *
 * <p>A connection has one request at a time. The caller's thread writes it and reads the answer,
 * and the other node has a thread for each connection. So no message passes from one thread to
 * another, and a large message delays no other one. The certificate names the sender.
 *
 * <pre>
 * frame    [4 B length][request or answer]
 * request  [2 B length][service][body]; an empty frame is a keep-alive, and so is its answer
 * answer   0 [body], or 1 [2 B length][failure][message]
 * </pre>
 *
 * <p>The name of the application protocol in the handshake (ALPN) has the version of this format.
 */
@NullMarked
package dev.hedgerow.raft.transport;

import org.jspecify.annotations.NullMarked;
