/**
 * Moves a graph and its subgraphs from one cell to another while they serve requests.
 * docs/internals/cells.md has the reasons.
 *
 * <h2>Model</h2>
 *
 * <p>Cells share no transaction, but at most one may own a graph. A move is therefore two-phase
 * commit with presumed abort (Mohan et al., TODS 1986). The source is the coordinator, and its
 * {@link dev.hedgerow.moves.Custody} row is the commit record. The destination is the participant,
 * with a row of its own, and never decides. The data is pre-copied in passes, as in the live
 * migration of virtual machines (Clark et al., NSDI 2005), so writes pause only at the end.
 *
 * <ul>
 *   <li>The <em>epoch</em> numbers the moves of a root graph, and is their fencing token.
 *   <li>The <em>extent</em> is the key ranges of a graph, which travel in <em>pages</em>. The store
 *       fences it: a <em>sealed</em> extent rejects writes, and a <em>hidden</em> one reads too.
 *   <li>The {@code Manifest} has what must not take effect before the commit, such as the graph's
 *       name and schedules. The seal does not cover it.
 * </ul>
 *
 * <h2>Order of calls</h2>
 *
 * <p>The operation {@code MoveGraph} of {@code features/placement} reserves an epoch in the control
 * cell, calls {@link dev.hedgerow.moves.Moves#start}, polls the status, and publishes the outcome
 * in the registry. The {@code Sender} runs a {@code Departure} on one thread, and the {@code
 * Receiver} answers its messages.
 *
 * <pre>
 *    source     message    destination
 * 1  COPYING    Time                    the clocks differ by at most 10 s
 * 2             Begin      CLEARING     hides the extent, and removes an earlier copy
 * 3             Page ...   IMPORTING    passes, until one has at most 256 KiB, or eight
 * 4  SEALED     Page ...                writes fail with MOVED; the last pass
 * 5             Stage      STAGED       prepare: the manifest is stored, not installed
 * 6  RELEASED                           the commit point: the source stops serving
 * 7             Activate   ACTIVE       installs the manifest, and opens the extent
 * 8  RETAINED                           the move is completed
 * </pre>
 *
 * <p>Before step 6 the source can abort: it unseals, and is ACTIVE again. A copy that is no longer
 * needed, at either end, goes through DROPPING and DROPPED to ABSENT. A retained one stays for at
 * least ten minutes, and until {@link dev.hedgerow.moves.Cargo#mayDrop} agrees, unless the graph is
 * erased or returns.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>At most one cell serves a graph. Between steps 6 and 7, none does.
 *   <li>The epoch of a row never decreases, and a row is never deleted.
 *   <li>At the release, the destination durably has every acknowledged write and the current
 *       manifest. So the activation cannot reject the graph.
 *   <li>Commits keep their timestamps, and those of the destination are later than the release.
 * </ol>
 *
 * <h2>Races and failures</h2>
 *
 * <p>A start repairs nothing by itself. Periodically, one server of each cell calls {@link
 * dev.hedgerow.moves.Moves#settle} for the rows that have been idle for too long.
 *
 * <ul>
 *   <li><b>Abort against release.</b> Both are transactions on the source's row, so one wins. An
 *       abort that overtakes its start records the epoch, and the start then does nothing.
 *   <li><b>Lost, late or repeated messages.</b> The transaction of each message checks epoch and
 *       state. Pages and manifests are numbered: a duplicate is ignored, and a missing page aborts
 *       the move.
 *   <li><b>The manifest changes after step 5.</b> The release notices the difference, and step 5 is
 *       repeated. After five manifests the move aborts.
 *   <li><b>Operations or bulk loads are in flight.</b> The source goes on copying, and tries the
 *       seal again for 30 s plus the duration of the copy. Then it aborts.
 *   <li><b>The source's thread dies or stalls before step 6.</b> Its row is a lease: the source
 *       aborts after a minute in COPYING without progress, or 5 s in SEALED. A copy is never
 *       resumed; another attempt has a new epoch.
 *   <li><b>A server dies after step 6.</b> The source repeats Activate until it is confirmed. The
 *       graph is unavailable until one arrives, however long either cell is down, unless the
 *       operator removes that cell as lost.
 *   <li><b>The destination hears nothing.</b> After 5 s it asks the source. It drops its copy only
 *       if the move is aborted, or if the operator has removed the source and the copy is
 *       incomplete. It never activates itself, because the source can have aborted and taken
 *       further writes. A staged copy of a removed source becomes RETAINED, and stays until it is
 *       archived as a backup.
 *   <li><b>The operation is cancelled.</b> The control cell asks the source to abort, and publishes
 *       whichever outcome it reports. The registry is only a hint for routing.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * <p>{@code shop} moves from cell 0 to cell 1 in epoch 2. The first pass sends pages 0 to 39, and
 * the second sends the 100 KiB written meanwhile as page 40. Cell 0 seals, and sends page 41. That
 * answer is lost, so it sends the page again, and cell 1, which expects 42, ignores it. Cell 1
 * stages manifest 0 with 42 pages. Cell 0 releases at timestamp T, and loses power. Cell 1 stays
 * STAGED, and nobody serves {@code shop}. After its restart, {@code settle} in cell 0 finds
 * RELEASED and sends Activate(T). Cell 1 raises its timestamps above T and becomes ACTIVE, and cell
 * 0 RETAINED. Had the power failed just before the release, cell 0 would have found SEALED and
 * aborted, and cell 1 would have learnt that and dropped the 42 pages.
 *
 * <h2>Stored format</h2>
 *
 * <p>Subspace 31:
 *
 * <pre>
 * ("custody", root)                   {graphs, epoch, state, peer, since}, and the fields of its Detail
 * ("pending", root)                   the row needs further steps
 * ("staged", root, number, offset)    a chunk of the staged manifest
 * ("root", graph)                     the root with which it has moved last
 * ("copy", graph, cell)               that cell has had rows of the graph
 * </pre>
 */
@NullMarked
package dev.hedgerow.moves;

import org.jspecify.annotations.NullMarked;
