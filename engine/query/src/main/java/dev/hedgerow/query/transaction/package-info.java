/**
 * Transactions of Cypher statements (decision 0067): read committed with statement retries, as in
 * TiDB and CockroachDB, or serializable.
 *
 * <p>A {@link dev.hedgerow.query.transaction.Workspace} has the private version of one transaction.
 * A statement executes without locks, and then locks what it has written in the {@link
 * dev.hedgerow.query.transaction.LockTable}. If another transaction has committed under one of
 * these locks since the statement's snapshot, the statement runs again. Versions are immutable, so
 * undoing a statement is dropping its version.
 *
 * <p>Locks are in the memory of one node, and only prevent failures. Loads, merges, mutations and
 * other nodes bypass them. Correctness comes from the validation of the {@link
 * dev.hedgerow.query.transaction.WriteSet}: against the log whenever the private version moves to a
 * newer commit, and by the commit itself.
 */
@NullMarked
package dev.hedgerow.query.transaction;

import org.jspecify.annotations.NullMarked;
