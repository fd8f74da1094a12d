/**
 * Transactions of Cypher statements: read committed with statement retries, as in TiDB's
 * pessimistic mode and in CockroachDB, or serializable. docs/internals/writes.md has the reasons.
 *
 * <h2>Model</h2>
 *
 * <p>A transaction writes nothing to the store before its commit. Its {@link
 * dev.hedgerow.query.transaction.Workspace} has a <em>private version</em>: the immutable columns
 * of a <em>base commit</em>, plus its own changes. An execution of a statement derives a new
 * version, a {@link dev.hedgerow.query.transaction.Draft}, so undoing it is dropping that version.
 *
 * <p>Two mechanisms meet concurrent writers. <em>Validation</em> is optimistic concurrency control
 * (Kung and Robinson, TODS 1981), and alone gives correctness. <em>Row locks</em> make writers wait
 * instead of fail. They are in the memory of one server, and loads, merges, mutations and other
 * servers bypass them. Reads take none; {@code LockRequests} lists what a write locks.
 *
 * <p>At read committed, the commit validates the entities that the transaction has written, and the
 * relationships of the nodes that it has deleted. A statement also fails if it overwrites a value
 * that has changed since the client saw it ({@link dev.hedgerow.query.transaction.SeenValues}). So
 * no update is lost, but write skew is possible. A serializable transaction takes the same locks,
 * keeps its first snapshot, and validates all its reads. Transactions over REST are serializable,
 * also those of one statement. Each batch of {@code IN TRANSACTIONS} is a transaction of its own.
 *
 * <h2>Order of calls</h2>
 *
 * <p>{@code CheckedTransaction} of {@code engine/database} checks the caller's rights, and calls a
 * {@link dev.hedgerow.query.GraphTransaction}. That opens the workspace for the first write, or for
 * the first statement of an explicit serializable transaction. A statement that writes runs so:
 *
 * <ol>
 *   <li><b>Rebase.</b> The private version moves to the head of the branch, unless a serializable
 *       transaction has run a statement already. If a commit since the base conflicts with the
 *       {@code WriteSet}, the transaction fails with TRANSACTION_CONFLICT. Later statements that
 *       only read take this step too.
 *   <li><b>Execute,</b> in a query slot and without locks.
 *   <li><b>Lock</b> what it has written, in sorted order and without a slot, in the {@link
 *       dev.hedgerow.query.transaction.LockTable}.
 *   <li><b>Check.</b> If another transaction has committed under one of these locks since the
 *       snapshot, the draft is dropped. The statement keeps the locks and returns to step 1, or
 *       fails with TRANSACTION_CONFLICT if its snapshot is fixed.
 *   <li><b>Accept.</b> An explicit transaction checks the unique values against the head. The draft
 *       becomes the private version, and only now the client gets rows.
 *   <li><b>Commit,</b> at once or when the client asks. The store validates and writes one commit.
 *       The private version is offered to the cache as the new head. Then the locks are released.
 * </ol>
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>An execution sees exactly one commit, plus the changes of its own transaction.
 *   <li>A statement whose rows the client has seen never runs again.
 *   <li>Locks are held until the commit is visible, so whoever gets one next can read that commit.
 *   <li>Nobody waits for a lock while it holds a query slot, a write turn or the turn of a
 *       {@linkplain dev.hedgerow.query.admission.WriteGroups group}, which the holder of the lock
 *       can need.
 * </ol>
 *
 * <h2>Races and failures</h2>
 *
 * <ul>
 *   <li><b>Two writers of a row on one server.</b> The second waits in step 3, for at most 60 s
 *       (LOCKED). Step 4 then decides. If the first has rolled back, the draft stands.
 *   <li><b>A writer that bypasses the locks</b> does not wait, and wins. An explicit transaction
 *       fails at its next rebase or at its commit. An auto-commit statement runs again, at most 100
 *       times, and from the third attempt in a write turn, during which the server's other writing
 *       statements wait ({@link dev.hedgerow.query.transaction.WriteRetries}).
 *   <li><b>Deadlock.</b> It is detected when the wait begins. A member of the cycle without locks
 *       from earlier statements releases its locks and queues again, unnoticed by its client. If
 *       there is none, the one that began last fails with TRANSACTION_CONFLICT.
 *   <li><b>A new relationship against the deletion of its node.</b> They take the node's key lock
 *       shared and exclusively. Without the lock, validation fails the one that commits second.
 *   <li><b>The outcome of the commit is unknown,</b> as after a change of leader. A transaction
 *       over Bolt, or an explicit one over REST, repeats the commit with its idempotency key for 20
 *       s, and so commits once. Only then it reports OUTCOME_UNKNOWN. An auto-commit request over
 *       REST reports that at once, because its client can repeat it with its own key.
 *   <li><b>The server crashes.</b> Private versions and locks vanish, and nothing needs undoing.
 *   <li><b>The token is revoked, the branch deleted or the graph erased.</b> {@code
 *       CheckedTransaction} ends the transaction.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * <p>An account has the balance 100 at commit C1. T1 and T2 are explicit and read committed. T1
 * runs {@code SET a.balance = a.balance - 30}: its private version has 70, and it locks the node.
 * T2 runs {@code SET a.balance = a.balance - 50} on C1, gets a draft with 50, and waits for the
 * lock. T1 commits C2. T2 gets the lock, learns that C2 was committed under it, and drops its
 * draft. It runs again on C2, and its client sees only 20. If a mutation now sets the balance to 0,
 * it does not wait for T2, and the commit of T2 fails with TRANSACTION_CONFLICT.
 */
@NullMarked
package dev.hedgerow.query.transaction;

import org.jspecify.annotations.NullMarked;
