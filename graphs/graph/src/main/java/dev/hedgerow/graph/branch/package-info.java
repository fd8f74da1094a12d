/**
 * The life cycle of branches and tags, and the readers of their history. Creating a branch copies
 * no rows, so branches depend on each other's old versions. This package keeps those versions
 * readable while a fork or merge can need them, and reclaims them afterwards
 * (docs/internals/graphs.md).
 *
 * <h2>Model</h2>
 *
 * <p>A branch is a copy-on-write overlay. It stores its own changes and commit log under its
 * <i>number</i>, and reads everything else from its <i>base</i> at the <i>fork point</i>, an MVCC
 * timestamp. Its <i>parent</i> is the nearest ancestor that still has a name. Its <i>successors</i>
 * are its forks and the branches into which it was merged. A tag is a fork that never gets a commit
 * ({@link Tags}).
 *
 * <pre>
 * state      meaning                                    see
 * named      visible to users                           Branches
 * detached   deleted, but a fork or merge may need it   BranchRetention
 * dropped    out of the commit DAG, queued for purging  DroppedBranches
 * </pre>
 *
 * <h2>Order of calls</h2>
 *
 * <ol>
 *   <li>{@link Branches#create} checks the quotas, claims the name and the next number, protects
 *       the fork point from garbage collection, and records the branch as a successor of its base,
 *       all in one transaction.
 *   <li>A merge records its target as a successor of its source. {@link HeldBases} protects the
 *       merged state, which later merges can need as their base.
 *   <li>{@link Branches#delete} frees the name, reparents the children, and detaches the branch.
 *   <li>{@link BranchRetention} drops a detached branch with at most one successor, unless that is
 *       a fork or another owner's private branch. It also drops detached branches that only keep
 *       each other alive. Each drop can release the branch's predecessors in turn.
 *   <li>{@link BranchRetention#purge} continues the drops that did not fit into that transaction.
 *       {@link DroppedBranches} then releases their merge bases, and discards the versions that
 *       were never merged. Merged versions remain as history.
 * </ol>
 *
 * <h2>Reading history</h2>
 *
 * <p>Inherited commits are older than a branch's own, so its log is the concatenation of its
 * ancestors' logs, each up to the fork point, and its own ({@link History}). A log entry lists
 * changed keys, not values. {@link FeedReader} reads the values at each commit, and {@link
 * CommitPath} only at the end of a path. {@link EntityHistory} and {@link ValueOrigins} instead
 * walk back through the versions of one row and follow merges, like {@code git log} and {@code git
 * blame}.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Branches and tags share one namespace. A name can be reused, but a number cannot.
 *   <li>Deleting a branch changes the parent of its forks, never their base or their contents.
 *   <li>A retained branch protects only its own fork point. That suffices, because it retains its
 *       base, which protects the next one.
 *   <li>A merge base is protected once, however many branches hold it.
 *   <li>Main is never deleted, so it records neither children nor successors.
 * </ul>
 *
 * <h2>Races and failures</h2>
 *
 * <p>The package starts no threads and takes no locks. Its shared state is in the store, and
 * transactions resolve all races.
 *
 * <ul>
 *   <li><b>Concurrent creations</b> conflict on the next number, which also keeps the quotas exact.
 *   <li><b>A fork or merge races with a drop</b> of its source. Each reads a key that the other
 *       writes, so the later one runs again.
 *   <li><b>A branch is deleted during a read.</b> An open snapshot delays the removal of its rows.
 *       A row's history opens a snapshot per version, and can fail with {@code branch_not_found}.
 *   <li><b>A crash interrupts a purge.</b> Both queues are stored, so the next purge continues.
 *       Purges are idempotent and can run concurrently.
 *   <li><b>The retention has passed a version.</b> A row's history ends there, and blame names no
 *       commit instead of guessing.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>Depth is unlimited, but an owner with 10,000 detached branches, or four times the branch quota
 * if that is more, can fork only main. An owner's branches can hold about 10,000 merge bases.
 * Cycles of more than 1,000 detached branches are not detected. Blame examines at most 1,000
 * versions of a row, and a history searches at most 10,000 commits for a deletion.
 *
 * <h2>Example</h2>
 *
 * <p>Branch a is forked from main, and b from a. Deleting a only detaches it: b's parent becomes
 * main, but b still reads a's rows. Deleting b, unmerged, drops b and then a, and the purge
 * discards the rows of both.
 */
@NullMarked
package dev.hedgerow.graph.branch;

import org.jspecify.annotations.NullMarked;
