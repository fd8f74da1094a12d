/**
 * Cluster membership: mutual TLS certificates, join tokens, state transfer to new and lagging
 * servers, and membership changes. A server joins as a learner and is promoted once it has caught
 * up (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 4.2.1).
 *
 * <p>{@link dev.hedgerow.cluster.ClusterSetup} prepares a data directory, and {@link
 * dev.hedgerow.cluster.Cluster} opens its store.
 */
@NullMarked
package dev.hedgerow.cluster;

import org.jspecify.annotations.NullMarked;
