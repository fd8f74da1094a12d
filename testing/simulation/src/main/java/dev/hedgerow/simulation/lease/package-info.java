/**
 * Registers on a simulated cluster: writes go through the log, and the leader answers reads under
 * its {@link dev.hedgerow.consensus.LeaderLease}.
 *
 * <p>Clients read and write while {@link dev.hedgerow.simulation.cluster.ClusterFaults} injects
 * faults. Afterwards, {@link dev.hedgerow.simulation.LinearizabilityChecker} checks the history.
 * {@link dev.hedgerow.simulation.lease.LeaseFault} removes single protections of the lease, which
 * the checker must detect.
 */
@NullMarked
package dev.hedgerow.simulation.lease;

import org.jspecify.annotations.NullMarked;
