package dev.hedgerow.simulation.fleet;

import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The requests for each graph and their results. The history is outside of all simulated machines.
 */
final class ClientHistory {
    private final List<GraphRecord> graphs = new ArrayList<>();
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();

    /** The history of one graph. */
    static final class GraphRecord {
        final Intent creation;

        /** The newest row that a response has had. */
        @Nullable Placement acknowledged;

        boolean removalAsked;

        /** Whether a request has an unknown outcome. */
        boolean unsure;

        GraphRecord(Intent creation) {
            this.creation = creation;
        }

        @Override
        public String toString() {
            return "%s, told %s".formatted(creation, acknowledged);
        }
    }

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    GraphRecord asks(Intent creation) {
        graphs.add(new GraphRecord(creation));
        return graphs.getLast();
    }

    /** A graph that was not purged, as far as the clients know. */
    Optional<GraphRecord> any(RandomGenerator random) {
        List<GraphRecord> known =
                graphs.stream()
                        .filter(each ->
                                each.acknowledged != null && each.acknowledged.state().isStored())
                        .toList();
        return known.isEmpty()
                ? Optional.empty()
                : Optional.of(known.get(random.nextInt(known.size())));
    }

    void told(GraphRecord graph, Placement row) {
        Placement before = graph.acknowledged;
        InvariantViolation.unless(
                row.graph().equals(graph.creation.graph())
                        && row.actor().equals(graph.creation.actor()),
                "%s was answered with %s",
                graph,
                row);
        if (before == null || row.changed() > before.changed()) {
            graph.acknowledged = row;
            counts.acknowledge();
        } else if (row.changed() == before.changed()) {
            InvariantViolation.unless(
                    row.equals(before),
                    "%s was placed differently by the same change: %s",
                    graph,
                    row);
            counts.replay();
        }
    }

    /** Checks at the end that the registry matches every acknowledged response. */
    void check(RegistrySnapshot registry) {
        for (GraphRecord graph : graphs) {
            var row = registry.placements().get(graph.creation.graph().value());
            Placement acknowledged = graph.acknowledged;
            if (row == null) {
                InvariantViolation.unless(acknowledged == null, "%s is gone", graph);
                continue;
            }
            InvariantViolation.unless(
                    acknowledged == null ? graph.unsure : row.changed() >= acknowledged.changed(),
                    "%s is in the registry as %s",
                    graph,
                    row);
            InvariantViolation.unless(
                    graph.removalAsked || row.isLive(), "%s was removed: %s", graph, row);
            counts.recover(1);
        }
    }
}
