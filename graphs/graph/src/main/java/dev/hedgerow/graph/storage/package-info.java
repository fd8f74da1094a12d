/**
 * The key layout and codecs of a graph, and copy-on-write reads of a branch over its ancestors.
 * {@link RowMapper} also carries the rules that every writer obeys: {@link DegreeLimit}s, and the
 * {@link PendingChange} of a schema. {@link CommitWriter} ends every commit.
 */
@NullMarked
package dev.hedgerow.graph.storage;

import org.jspecify.annotations.NullMarked;
