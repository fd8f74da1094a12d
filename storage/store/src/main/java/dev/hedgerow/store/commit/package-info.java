/**
 * Serializable transactions by optimistic concurrency control (Kung and Robinson, TODS 1981).
 * Transactions run concurrently on MVCC snapshots, and one thread per Raft group validates and
 * orders them. That thread combines the sequencer and the resolver of FoundationDB (Zhou et al.,
 * SIGMOD 2021, section 2.4).
 *
 * <h2>Model</h2>
 *
 * <p>A transaction is a function that may run several times. Each {@link TransactionAttempt} reads
 * one snapshot, buffers its writes, and records the keys and ranges that it reads. Its read and
 * write sets form a {@link Proposal}, which <i>conflicts</i> if anything in the read set was
 * written after the snapshot. Recording ranges prevents phantoms. An attempt without writes needs
 * no validation.
 *
 * <p>Write sets are not compared with each other, so blind writes do not conflict. These include
 * counter updates and versionstamped writes ({@link Change}), whose final values the sequencer
 * computes.
 *
 * <h2>Order of calls</h2>
 *
 * <ol>
 *   <li>{@link TransactionRunner} gets a snapshot from the {@link TransactionCoordinator}, pins its
 *       timestamp, looks up the idempotency token if there is one, and runs the function.
 *   <li>The coordinator submits the proposal to the {@link Sequencer}: directly on a single server
 *       ({@link LocalCoordinator}), and to the leader in a cluster.
 *   <li>The sequencer drains its queue into a batch, and may {@link Linger} for more. With several
 *       groups, {@link LockQueue} holds back the proposals that are blocked by locks.
 *   <li>The {@link ConflictWindow} validates each proposal in turn. {@link EntryBuilder} adds an
 *       accepted one to the log entry at the next timestamp. It also updates the window, so the
 *       rest of the batch is validated against these writes.
 *   <li>The log makes the entry durable, which is the commit point, and the replica applies it.
 *       Only then do the accepted proposals get their verdicts (group commit).
 *   <li>After a conflict, the runner retries on a new snapshot, with jittered exponential backoff
 *       of up to 50 ms. It gives up with {@code transaction_conflict} or {@code deadline_exceeded}.
 * </ol>
 *
 * <p>A transaction across groups uses two-phase commit, which {@code store.group} coordinates
 * (docs/internals/replication.md). This package is the participant: a prepare validates and stores
 * an {@link Intent}, which locks its reads and writes until it is resolved.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Commit timestamp order is a serial order.
 *   <li>Each proposal gets exactly one verdict. An outcome in doubt is reported as such, and the
 *       runner does not retry it.
 *   <li>Forgetting history never hides a conflict: reads that are older than the window count as
 *       conflicting. So a new sequencer can start with an empty window.
 *   <li>A token commits atomically with its transaction and is in its read set, so at most one
 *       attempt with that token commits ({@link IdempotencyTokens}).
 *   <li>Validation and the checks of counters and bulk loads happen in the prepare, not when an
 *       intent is resolved.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>An attempt is confined to its caller's thread, which waits uninterruptibly for the verdict.
 * {@link TransactionRunner#begin} makes a single attempt without blocking, for event loops. The
 * window, the lock queue and the entry builder are confined to the sequencer's thread. Verdict
 * callbacks must not block, because they usually run there too.
 *
 * <h2>Races and failures</h2>
 *
 * <ul>
 *   <li><b>A hot key</b> could starve the transactions that back off. After three conflicts, the
 *       transactions of one server queue for it ({@link ConflictQueues}), and servers take turns
 *       ({@link ContendedKeys}). Isolation depends on neither.
 *   <li><b>An intent blocks a proposal</b> for 400 ms. The transaction runs again.
 *   <li><b>The log fails.</b> The undecided proposals of the batch get {@code outcome_unknown}.
 *       After a full disk, the sequencer resets its window and resumes once there is space. After
 *       any other failure it stops.
 *   <li><b>The log hangs</b> for 8 s. The batch gets {@code outcome_unknown}. Queued and new
 *       proposals get {@code not_ready}, and have written nothing.
 *   <li><b>The wall clock jumps.</b> Timestamps follow the {@link StoreClock}, which never goes
 *       back once it is set.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>A transaction writes at most 16 MiB, in values of at most 1 MiB, and reads at most 100,000
 * keys and ranges. A batch ends at 2,048 proposals or 16 MiB. With 16,384 proposals queued, further
 * ones fail with {@code overloaded}. The window remembers at most 500,000 keys, so a slow
 * transaction on a busy store can be retried without a real conflict.
 */
@NullMarked
package dev.hedgerow.store.commit;

import org.jspecify.annotations.NullMarked;
