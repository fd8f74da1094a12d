package dev.hedgerow.columns;

import dev.hedgerow.kernel.CommitTimestamp;

/**
 * Names a version of a graph without keeping it in memory.
 *
 * @param epoch the graph's {@linkplain dev.hedgerow.graph.Commit.Lineage#epoch epoch}
 * @param asHead whether it is wanted as the head of the branch that made the commit
 */
public record VersionId(CommitTimestamp commit, long epoch, boolean asHead) {}
