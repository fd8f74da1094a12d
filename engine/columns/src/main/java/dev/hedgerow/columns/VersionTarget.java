package dev.hedgerow.columns;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;

/**
 * A version that is wanted.
 *
 * @param asHead whether it is the head of the branch that made its commit, so that a later one will do
 */
record VersionTarget(Graph graph, GraphView view, boolean asHead) {
    static VersionTarget of(Graph graph, ViewAddress at, GraphView view) {
        return new VersionTarget(graph, view, at instanceof ViewAddress.Head(String name) && name.equals(view.lineage().tip().name()));
    }

    VersionTask task() {
        return asHead ? new VersionTask.Head(graph.id(), view.lineage().tip().branch()) : new VersionTask.AtCommit(graph.id(), view.lineage().commit());
    }
}
