/**
 * The messages of Apache Ratis as requests of a {@link dev.hedgerow.consensus.PeerTransport}. The
 * bodies are the protocol buffers of Ratis.
 */
@NullMarked
package dev.hedgerow.raft.rpc;

import org.jspecify.annotations.NullMarked;
