/**
 * Transactions in a cluster. The gateway server executes the function on its own replica, the
 * leader validates and sequences it, and every server applies the log: deferred update replication
 * (Pedone et al., "The Database State Machine Approach", 2003), with validation on the leader only.
 */
@NullMarked
package dev.hedgerow.store.cluster;

import org.jspecify.annotations.NullMarked;
