package dev.hedgerow.columns;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;

/** Work on versions that one thread does at a time. */
sealed interface VersionTask {
    GraphId graph();

    record Head(GraphId graph, long branch) implements VersionTask {}

    record AtCommit(GraphId graph, CommitTimestamp commit) implements VersionTask {}

    /** A long derivation, reading a file, or a scan. */
    record Slow(GraphId graph) implements VersionTask {}

    /** Filling in computed vectors. */
    record Vectors(GraphId graph) implements VersionTask {}
}
