/**
 * The replicated log on Apache Ratis, an implementation of Raft (Ongaro and Ousterhout, "In Search
 * of an Understandable Consensus Algorithm", USENIX ATC 2014). No other module of the product uses
 * Ratis.
 *
 * <p>Ratis provides elections, replication, log files and configuration changes. This package
 * adapts it to {@link dev.hedgerow.consensus.ReplicatedLog}, and handles what Raft assumes cannot
 * happen: a disk that hangs, fills up or loses acknowledged entries. Reads bypass Ratis and rely on
 * the leader lease in {@code consensus}. docs/internals/replication.md lists the workarounds for
 * defects in Ratis.
 *
 * <h2>Model</h2>
 *
 * <p>{@link RatisGroups} holds one {@link RatisLog} per Raft group, each with its own Ratis server
 * and directory. All groups share the mutual TLS connections of group 0, the <i>system group</i>. A
 * member is a <i>voter</i> or a <i>learner</i>, which Ratis calls a listener. {@link GroupMembers}
 * adds a server as a learner, and promotes learners that have caught up so that the number of
 * voters is odd.
 *
 * <p>There are no snapshot files: the store is the snapshot. {@link RatisStateMachine} only reports
 * the position up to which Ratis may truncate. {@link LogRetention} keeps that position behind the
 * store's, so that a member can catch up from the log after a short outage.
 *
 * <h2>Order of calls</h2>
 *
 * <ol>
 *   <li>Before the logs start, {@link RatisGroups#learnProgress} asks the other members how far
 *       this one had committed, and raises its {@link CommitMark}.
 *   <li>{@link RatisLog#start} checks the files against that mark, repairs the {@link VoteFile} if
 *       necessary, and starts Ratis. {@link LogSegments} deletes a log that a copied store has made
 *       obsolete. Ratis replays the committed entries after the store's position.
 *   <li>On the winner of an election, the state machine receives {@code elected}, and then {@code
 *       startLeading} once Ratis is ready for writes.
 *   <li>{@link RatisLog#append} splits an entry into {@link EntryParts}, tagged with the caller's
 *       term, and replicates them one at a time. The caller must not append concurrently.
 *   <li>Every member reassembles the parts, and applies the entry with the last one. The append
 *       returns {@code APPLIED} when the leader has done so.
 * </ol>
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>An entry counts towards a majority only after it is synced. {@link RatisSettings} verifies
 *       the settings for this at each start.
 *   <li>An entry enters the log only in the term for which it was built. A leader that was deposed
 *       and elected again cannot append what it validated against an older state.
 *   <li>An entry is applied entirely or not at all. After one fails, this process applies no later
 *       entry of the group.
 *   <li>Retention drops only entries that are durable in this member's store.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>An append blocks its caller. Ratis applies the entries of a group on one thread, to which
 * reassembly and retention are confined. Each group saves its commit mark every 250 ms on another
 * thread, and one {@link DiskWatch} thread monitors all groups. A lock per group serializes
 * membership changes.
 *
 * <h2>Races and failures</h2>
 *
 * <ul>
 *   <li><b>Leadership changes during an append.</b> The outcome is {@code REFUSED} if the term
 *       check rejected the entry. Otherwise it is {@code UNKNOWN}, because the next leader may
 *       still commit it. The parts of an incomplete entry are discarded when the next entry begins.
 *   <li><b>A member needs truncated entries.</b> {@link LogListener#outdated} reports that it needs
 *       a copy of the store. The copy must come with each group's {@link ConfigurationFile},
 *       because the skipped entries can include membership changes.
 *   <li><b>An entry cannot be written or applied.</b> {@link LogListener#failed} tells the process
 *       to exit. If a full disk has destroyed the vote, the next start skips 2^32 terms, so that
 *       the member cannot vote twice in one term (docs/internals/replication.md).
 *   <li><b>The disk hangs</b> for 4 s. The member neither sends nor answers Raft requests until the
 *       disk responds, so the others can elect a new leader (docs/internals/replication.md).
 *   <li><b>A member has lost committed entries</b>, or a leader would overwrite one. The member
 *       stops with {@code corrupt} (docs/internals/replication.md).
 *   <li><b>The majority is lost permanently.</b> {@link StoppedGroups} replays a stopped survivor's
 *       logs, including entries that it never saw committed (docs/internals/replication.md).
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>A part holds just under 1 MiB, and each costs a round of replication. The election timeout is
 * 600 to 900 ms. A log retains about {@link RaftGroupOptions#keptBytes}, and up to 16 times as much
 * while a member copies the store. The commit mark is only a lower bound: it can miss the loss of
 * the last entries, and a data directory that was rolled back is detected only if a running member
 * knows its later state.
 */
@NullMarked
package dev.hedgerow.raft;

import org.jspecify.annotations.NullMarked;
