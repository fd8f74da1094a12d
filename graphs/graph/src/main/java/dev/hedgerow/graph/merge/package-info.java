/**
 * Three-way merges of branches, as in Git, but property by property. Cherry-picks and reverts are
 * merges too.
 *
 * <h2>Model</h2>
 *
 * <p>A merge reads three states: <i>ours</i>, the target branch; <i>theirs</i>, what is merged into
 * it; and the <i>base</i>. It writes one commit, to ours. Messages call the two sides "here" and
 * "there".
 *
 * <pre>
 * request       base                       theirs                     see
 * merge         the best common ancestor   the source branch          MergeBase
 * cherry-pick   the state before a commit  the state after it         MergeSource
 * revert        the state after a commit   the state before it        MergeSource
 * revert --to   ours                       an earlier state of ours   MergeSource
 * </pre>
 *
 * <p>For each property, the side that differs from the base wins ({@link ThreeWayMerge}). Two
 * different changes are a <i>conflict</i>. So are two equal ones if a side has computed its value
 * ({@link ConcurrentUpdates}), and a deletion against a change or a new incarnation of the row, or
 * against a new relationship at the node. A relationship of which a node may have only one merges
 * like a property ({@link ToOneRelationships}). A <i>resolution</i> in the request settles a
 * conflict; without one, the target's merge policy can settle that of a property. A
 * <i>violation</i> is a broken constraint in the result, or a resolution that cannot apply. An open
 * conflict or a violation ends the merge without a write. No merge is ever in progress between
 * requests: the caller repeats it with resolutions.
 *
 * <p>A {@code VersionVector} says which commits a state contains. A merge of a branch raises that
 * of the target, so the next one has a later base. A cherry-pick or revert does not. In open
 * graphs, {@link Incarnations} decides whether two rows with one id are one entity. {@link
 * RecreatedRows} finds the deleted rows that the other side has created again under a new id.
 *
 * <h2>Order of calls</h2>
 *
 * <ol>
 *   <li>{@link Merger} begins a transaction. {@link MergeSource} finds base and theirs. {@link
 *       SchemaMerge} merges the schemas of the same three states, and all three versions of a row
 *       are converted to the result.
 *   <li>The commit log lists the keys that theirs has changed since the base.
 *   <li>{@link MergeResolver} decides these rows in key order, and those that depend on them. It is
 *       the same for every request and size (docs/internals/merges.md).
 *   <li>A <i>small</i> merge stages the result in its transaction ({@link StagedMerge}), which
 *       checks the constraints and commits ({@link MergeCommit}). If ours is the base, the outcome
 *       can be a fast-forward: still a new commit, but one that can reuse the cached columns of
 *       theirs.
 *   <li>The merge is <i>large</i> if it has more than 100,000 keys, exceeds the bytes of a
 *       transaction, or must read whole types for the new schema. The transaction is then
 *       abandoned, and {@link BulkMerge} starts over: it locks the rows of ours, opens a snapshot,
 *       and sorts the result externally ({@link SortedResult}). It is checked and written as a load
 *       of {@link dev.hedgerow.graph.load} is, and one small transaction publishes it. That is the
 *       commit point.
 * </ol>
 *
 * <p>A preview takes the same steps without lock and commit ({@link PreviewedChanges}).
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Rows, schema, log entry, version vector and the receipt of the idempotency key commit
 *       together.
 *   <li>Small and large merges have the same result.
 *   <li>No relationship lacks an end. A node that stays against a deletion keeps the relationships
 *       that were deleted with it, and a relationship that stays brings back its ends.
 *   <li>The base is exact. If the store no longer keeps it, the merge fails with {@code
 *       history_gone}, because an older base would undo changes.
 * </ul>
 *
 * <h2>Races and failures</h2>
 *
 * <p>A merge runs on the thread of its request. Readers never wait for it.
 *
 * <ul>
 *   <li><b>A commit on theirs</b> after the snapshot succeeds, and is left to the next merge.
 *   <li><b>A write to ours</b> during a small merge makes its transaction run again, if the merge
 *       has read what was written. During a large merge, the write fails with {@code locked}.
 *   <li><b>A commit on ours that writes no rows</b>, such as an additive schema change or another
 *       merge, passes that lock. The publishing transaction notices a new schema version or version
 *       vector, and the large merge starts again. After three attempts it fails with {@code
 *       transaction_conflict}.
 *   <li><b>A branch changes after a person has seen a preview.</b> With {@code ifHeads}, the
 *       outcome is {@code HeadMoved}. A resolution that has the {@link ConflictDigest} of other
 *       values is ignored.
 *   <li><b>A crash or cancellation</b> before the commit point leaves ours unchanged. The store
 *       releases the lock and deletes the unpublished rows. Nothing resumes the merge.
 *   <li><b>The response is lost.</b> A repetition with the same idempotency key returns the first
 *       commit. Without a key, a merge of a branch finds nothing new, and is {@code UpToDate}.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * <pre>
 *          ann                 bob       edge ann-&gt;bob
 * base     age 30, in Oslo     exists    none
 * ours     age 30, in Bergen   exists    added
 * theirs   age 31, in Oslo     deleted   none
 * </pre>
 *
 * <p>The log of theirs lists ann and bob. Ann becomes 31 and stays in Bergen. Bob's row alone would
 * be deleted, but our relationship remains at it, so the outcome is one conflict, of bob, and not
 * even ann is written. Repeated with {@code theirs} for bob, the merge updates ann, and deletes bob
 * and the relationship. With {@code ours} it updates only ann. The target then contains the
 * deleting commit, so the next merge does not ask again.
 */
@NullMarked
package dev.hedgerow.graph.merge;

import org.jspecify.annotations.NullMarked;
