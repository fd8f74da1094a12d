/**
 * Makes a node a member of a cluster: certificates, join tokens, a copy of the store for new nodes,
 * and changes of the members. {@link dev.hedgerow.cluster.ClusterSetup} prepares a data folder, and
 * {@link dev.hedgerow.cluster.Cluster} opens its store.
 */
@NullMarked
package dev.hedgerow.cluster;

import org.jspecify.annotations.NullMarked;
