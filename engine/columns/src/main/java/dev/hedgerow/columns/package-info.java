/**
 * The in-memory columnar representation of graphs, one immutable version per commit.
 *
 * <h2>Model</h2>
 *
 * <p>A {@link GraphVersion} is a whole graph at one commit, whichever branch or address names it.
 * Properties are stored by column (Copeland and Khoshafian, "A Decomposition Storage Model", SIGMOD
 * 1985), and relationships in adjacency lists of both directions. To <i>derive</i> a version from
 * another one is to read the rows that the commit log lists between them, and to copy only the
 * chunks that these touch. That works forwards, backwards and across branches, and its <i>cost</i>
 * is the number of commits plus their changed rows.
 *
 * <p>The store is the only source of truth. Versions and snapshot files are caches, and a commit
 * need not update or invalidate them: each reader first asks the store which commit it wants. The
 * uncommitted changes of a statement ({@link WritableVersion}, {@link PrivateVersions}) or of a
 * merge ({@link MergedVersion}) make a <i>private</i> version, which no other query finds by a
 * commit.
 *
 * <h2>Order of calls</h2>
 *
 * <p>{@link GraphVersions#get} resolves the address to a commit, and takes the first source that
 * works:
 *
 * <ol>
 *   <li>The {@link VersionCache}.
 *   <li>A derivation from a cached version that costs at most 1,024. For steps 3 to 6, the query
 *       gives up its CPU slot, and one thread at a time takes them for a graph.
 *   <li>A derivation up to {@link VersionReader#costMax}: an eighth of the rows for {@code main}
 *       and half for a branch, less if memory is short, but at least 10,000. A branch with few
 *       changes is derived through its fork point, which its siblings then share.
 *   <li>A snapshot file within that cost, and a derivation from it.
 *   <li>For a branch that is near {@code main}, a scan of {@code main} and a derivation.
 *   <li>A scan of the commit's rows in the store.
 * </ol>
 *
 * <p>Then {@link VersionVectors} fills in computed vectors. The reader {@linkplain
 * GraphVersions#hold holds} the version while it uses it, so that its memory counts. After its
 * commit, a Cypher transaction offers its private version as the new head ({@code adopt}).
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>The rows of a version never change, so queries read without locks, and eviction cannot
 *       disturb them.
 *   <li>A reader gets exactly the commit of its view. Only a reader of a branch's head can get a
 *       later commit of that branch. Either way it sees every commit that was acknowledged before
 *       it asked.
 *   <li>Only versions of a graph's newest known erasure epoch are cached ({@link ErasureEpochs}).
 *   <li>One budget, {@code graph-cache-memory}, covers cached and held versions, those being built,
 *       and search indexes. A shared chunk counts once.
 * </ul>
 *
 * <h2>Races and failures</h2>
 *
 * <ul>
 *   <li><b>Two queries miss the same version.</b> One builds it, and the other waits up to its
 *       deadline. If the builder fails, the waiter builds it itself.
 *   <li><b>A commit arrives during a build.</b> The build reads a snapshot of the store, and ends
 *       with its own commit. The next reader derives from that.
 *   <li><b>Another commit precedes that of a transaction.</b> Its private version lacks those rows,
 *       so {@code adopt} does nothing, and the next reader derives the head.
 *   <li><b>An erasure overtakes a build.</b> The reader that began earlier gets its version, but
 *       nobody who begins later does. {@link GraphVersions#purge} reports that it is unfinished
 *       until that build ends.
 *   <li><b>Readers hold too many old versions.</b> Eviction would free nothing, so the cache ends
 *       holders, beginning with the tenant that holds most.
 *   <li><b>A crash</b> loses only time. An unfinished file is deleted at the next start, and a
 *       finished one is used only if the log still has its commit. A file that turns out damaged is
 *       deleted, and the version is built again.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * <p>{@code main} has 1,000,000 rows, the budget is 1 GiB, and the version of commit 10 is cached.
 * A mutation updates 3 rows as commit 11. The next query derives that version at the cost 4, in its
 * CPU slot. Version 10 is evicted if it was used only as the head; a query that still runs on it
 * continues, and the chunks that only it has count until it ends. Commit 12 updates 50,000 rows,
 * which is below the limit of 125,000, so it is derived in step 3. Commit 13 updates 200,000 rows.
 * No version or file is near enough, so the store is scanned, and {@link Checkpoints} writes the
 * result to a file in the background.
 */
@NullMarked
package dev.hedgerow.columns;

import org.jspecify.annotations.NullMarked;
