/**
 * A simulated cluster: servers with clock skew and drift, a lossy network, and a log that they
 * replicate with Raft.
 *
 * <p>{@link dev.hedgerow.simulation.cluster.SimulatedCluster} starts a program on every server. The
 * program gets a {@link dev.hedgerow.simulation.cluster.SimulatedLog} and a {@link
 * dev.hedgerow.simulation.cluster.SimulatedTransport}, which are the simulated forms of the
 * interfaces in {@code consensus}. {@link dev.hedgerow.simulation.cluster.ClusterFaults} partitions
 * the network, pauses and kills processes, starts elections, and changes the membership.
 *
 * <p>{@link dev.hedgerow.simulation.cluster.Raft} is complete except for snapshots. It allows what
 * other implementations prevent with timeouts, for example an election while the leader is healthy.
 * {@link dev.hedgerow.simulation.cluster.GroupInvariants} checks it in every simulation.
 */
@NullMarked
package dev.hedgerow.simulation.cluster;

import org.jspecify.annotations.NullMarked;
