/**
 * The Raft RPCs of Apache Ratis over a {@link dev.hedgerow.consensus.PeerTransport}. The bodies are
 * Ratis' Protocol Buffers.
 */
@NullMarked
package dev.hedgerow.raft.rpc;

import org.jspecify.annotations.NullMarked;
