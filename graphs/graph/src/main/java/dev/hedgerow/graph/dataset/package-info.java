/**
 * Repeated imports as three-way merges, like the last applied configuration of {@code kubectl
 * apply} (docs/internals/loads.md). The package {@code baseline} defines datasets, and stores their
 * mappings and baselines.
 *
 * <h2>Order of an import</h2>
 *
 * <ol>
 *   <li>{@link FileRows} sorts the input by the stored key of each row. For an open graph, {@link
 *       MatchedFileRows} first finds the id of each key, in the baseline and then in the branch. It
 *       shares {@link dev.hedgerow.graph.load.KeyJoin} with loads.
 *   <li>{@link ImportMerge} joins them with the baseline (base) and the branch (ours). It produces
 *       the changed rows of both, or conflicts.
 *   <li>{@link Importer} commits these and the mapping as one load, which checks all constraints.
 *       In an open graph, that commit also has the rules of {@link ReferenceLimits}.
 * </ol>
 *
 * <p>Steps 1 and 2 hold no lock. If the branch gets a commit meanwhile they are repeated, at most
 * twice, and the last time under the lock of a bulk load. A crash before the commit changes
 * nothing.
 *
 * <h2>Limits</h2>
 *
 * <p>All joins are sort-merge joins. Only the keys of nodes that users have deleted or recreated
 * stay in memory, charged to the caller. An import reads the whole baseline of its dataset, and in
 * an open graph also the whole branch.
 */
@NullMarked
package dev.hedgerow.graph.dataset;

import org.jspecify.annotations.NullMarked;
