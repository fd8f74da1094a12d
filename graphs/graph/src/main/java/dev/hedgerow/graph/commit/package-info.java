/**
 * The commit pipeline, which every writer uses: statements, mutations, loads, imports, merges,
 * reverts, erasures and changes of a key.
 *
 * <ol>
 *   <li>The writer produces {@link RowChange}s in the order of their {@link SortKeys}. A change is
 *       encoded or decoded only if a rule or the sink needs the other form.
 *   <li>The {@link ChangeChecker} enforces the schema. It reads the {@link TargetBranch} by key in
 *       a transaction, or by ascending scans of a snapshot.
 *   <li>Rows, index entries and changed keys go to a {@link ChangeSink}: the buffer of a
 *       transaction, a bulk load on a {@link LockedBranch}, or the page of a preview.
 *   <li>{@link CheckedChanges#publish} makes a transaction their commit. {@link Committer} runs
 *       that transaction for the writers that need nothing else in it.
 * </ol>
 *
 * <p>A writer that does not know its size tries a transaction first. If the sink overflows, nothing
 * was written, and it passes the same changes to a bulk load. So the size of a commit decides only
 * whether other writers wait for it, and not its rows, errors or the order of its changes.
 *
 * <p>The <i>source location</i> of a change is its file and line, or its key ({@link
 * SourceLocations}); a violation shows it as its {@code place}. An <i>offset</i> is a position in a
 * byte array, and an <i>index entry</i> is a key of a secondary index.
 *
 * <h2>Example</h2>
 *
 * <p>The branch has {@code Town A} and {@code Town B}. A load has the road A&rarr;C in line 1, the
 * new town C in line 2, and the road B&rarr;D in line 3. They sort as C, A&rarr;C, B&rarr;D. The
 * checker inserts C. Its pass by source finds A and B in the store. Its pass by target finds C
 * among the changed nodes, and D nowhere. So the load is rejected with a violation at line 3, and
 * neither C nor a road becomes visible. Without line 3, one commit has C and A&rarr;C.
 */
@NullMarked
package dev.hedgerow.graph.commit;

import org.jspecify.annotations.NullMarked;
