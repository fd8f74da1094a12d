/**
 * The store under random transactions, faults and crashes.
 *
 * <p>Every writing transaction adds a row to a ledger: its number, its commit timestamp and a hash
 * of what it read. At the end, the ledger is replayed in timestamp order on a {@link
 * dev.hedgerow.simulation.store.Model}. Each transaction must read the same as in the store
 * (serializability), and have a timestamp after all transactions that were acknowledged before it
 * began (strictness). It must exist if it was acknowledged, and must not exist if it was rejected.
 * The final states must be equal. Snapshots and read-only transactions must match the model at
 * their timestamp. The model writes bulk-loaded rows in the transaction that publishes them.
 * Garbage collection runs all the time: protected timestamps must stay unchanged, and nothing
 * younger than the retention may be missing.
 *
 * <p>{@link dev.hedgerow.simulation.store.ClusterScenario} runs the same transactions on the
 * servers of a cluster. At the end, the history of every server is compared with the model.
 */
@NullMarked
package dev.hedgerow.simulation.store;

import org.jspecify.annotations.NullMarked;
