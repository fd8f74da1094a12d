package dev.hedgerow.columns;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
import java.util.Optional;

/**
 * A version that is wanted.
 *
 * @param asHead whether it is the head of the branch that made its commit, so that a later one will
 *     do
 */
record VersionTarget(Graph graph, GraphView view, boolean asHead) {
    static VersionTarget of(Graph graph, ViewAddress at, GraphView view) {
        return new VersionTarget(graph, view, at instanceof ViewAddress.Head && view.ownsCommit());
    }

    /** Whether a reader of the view may get this version. */
    boolean isSatisfiedBy(GraphVersion version) {
        CommitTimestamp wanted = view.lineage().commit();
        return wanted.equals(version.commit())
                || (asHead
                        && version.commit().isAfter(wanted)
                        && version.lineage().tip().branch() == view.lineage().tip().branch());
    }

    VersionTask task() {
        return asHead
                ? new VersionTask.Head(graph.id(), view.lineage().tip().branch())
                : new VersionTask.AtCommit(graph.id(), view.lineage().commit());
    }

    /** A version, and the cost of deriving a target from it. */
    record Base(GraphVersion version, long cost) {}

    /**
     * The candidate from which it is cheapest to derive; empty if all cost more than the maximum.
     */
    Optional<Base> nearest(List<GraphVersion> candidates, long costMax) {
        Optional<Base> nearest = Optional.empty();
        long max = costMax;
        for (GraphVersion each : candidates) {
            Optional<Commit.Distance> distance =
                    each.isDamaged() ? Optional.empty() : view.distanceFrom(each.lineage(), max);
            if (distance.isPresent()) {
                nearest = Optional.of(new Base(each, distance.get().cost()));
                max = distance.get().cost() - 1;
            }
        }
        return nearest;
    }
}
