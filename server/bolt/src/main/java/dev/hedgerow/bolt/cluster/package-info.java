/**
 * Bolt in a cluster. Locks are in the memory of one server, so all writers of a graph should use
 * the same member. {@link dev.hedgerow.bolt.cluster.Members} chooses it, and routing tables send
 * drivers there. A member that gets a writing transaction nevertheless forwards its messages
 * through a {@link dev.hedgerow.bolt.cluster.Tunnel}, over the connections between members. Members
 * can disagree about the writer for a while: that costs retries, and no update.
 *
 * <p>A request of a tunnel has an operation, the id of the tunnel, a sequence number and a body. A
 * reply has the state of the session as its first byte, and then chunks for the client.
 */
@NullMarked
package dev.hedgerow.bolt.cluster;

import org.jspecify.annotations.NullMarked;
