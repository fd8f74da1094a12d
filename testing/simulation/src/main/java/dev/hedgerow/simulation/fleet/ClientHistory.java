package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.AllocateRequest;
import dev.hedgerow.fleet.DeletionRecord;
import dev.hedgerow.fleet.Owner;
import dev.hedgerow.fleet.Placement;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The requests for each graph and their results. The history is outside of all simulated machines.
 */
final class ClientHistory {
    private final Map<GraphId, GraphRecord> pages = new LinkedHashMap<>();
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();

    /** The history of one graph. */
    static final class GraphRecord {
        final GraphId graph;
        final List<AllocateRequest> asked = new ArrayList<>();
        @Nullable Placement acknowledged;
        @Nullable DeletionRecord removed;
        boolean removalAsked;

        /** Whether a placement was requested whose outcome is unknown. */
        boolean unsure;

        GraphRecord(GraphId graph) {
            this.graph = graph;
        }

        @Override
        public String toString() {
            return "%s asked for by %s, told %s, removal asked %s, told %s"
                    .formatted(graph, asked, acknowledged, removalAsked, removed);
        }
    }

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    GraphRecord page(GraphId graph) {
        return pages.computeIfAbsent(graph, GraphRecord::new);
    }

    List<GraphRecord> pages() {
        return List.copyOf(pages.values());
    }

    /** A requested placement. */
    Optional<GraphRecord> any(RandomGenerator random) {
        List<GraphRecord> all = pages();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    void asks(AllocateRequest request) {
        var graphRecord = page(request.graph());
        if (!graphRecord.asked.contains(request)) {
            graphRecord.asked.add(request);
        }
    }

    /**
     * Records a placement.
     *
     * @param wasRemoved whether the removal was acknowledged before the request
     */
    void placed(AllocateRequest request, Placement placement, boolean wasRemoved) {
        var graphRecord = page(request.graph());
        InvariantViolation.unless(
                !wasRemoved, "%s was given a place again: %s", graphRecord, placement);
        InvariantViolation.unless(
                placement.owner().equals(request.owner())
                        && placement.parent().equals(request.parent())
                        && placement.graph().equals(request.graph()),
                "%s was answered with %s",
                request,
                placement);
        Placement before = graphRecord.acknowledged;
        if (before == null) {
            graphRecord.acknowledged = placement;
            counts.acknowledge();
        } else {
            InvariantViolation.unless(
                    before.volume().equals(placement.volume())
                            && before.owner().equals(placement.owner()),
                    "%s is now placed at %s",
                    graphRecord,
                    placement);
            counts.replay();
        }
    }

    /** Records a refused placement. */
    void refused(AllocateRequest request, Failure how) {
        var graphRecord = page(request.graph());
        boolean right =
                switch (how) {
                    case ALREADY_EXISTS ->
                            graphRecord.asked.stream().anyMatch(other -> !other.equals(request));
                    case WRONG_STATE -> graphRecord.removalAsked;
                    case NO_CAPACITY -> true;
                    case PLACEMENT_NOT_FOUND, LIMIT_EXCEEDED, INVALID_REQUEST ->
                            request.parent().isPresent();
                    default -> false;
                };
        InvariantViolation.unless(right, "%s was refused as %s: %s", request, how, graphRecord);
        counts.refuse();
    }

    void removed(GraphRecord graphRecord, DeletionRecord deletionRecord) {
        DeletionRecord before = graphRecord.removed;
        if (before == null) {
            counts.acknowledge();
        } else {
            InvariantViolation.unless(
                    before.at().equals(deletionRecord.at())
                            && before.volume().equals(deletionRecord.volume())
                            && before.owner().equals(deletionRecord.owner()),
                    "%s is now reported as removed with %s",
                    graphRecord,
                    deletionRecord);
            counts.replay();
        }
        graphRecord.removed = deletionRecord;
    }

    /** Checks at the end that the registry matches every acknowledged response. */
    void check(RegistrySnapshot registrySnapshot) {
        for (var graphRecord : pages.values()) {
            var row = registrySnapshot.placements().get(graphRecord.graph.value());
            Placement acknowledged = graphRecord.acknowledged;
            if (row == null) {
                InvariantViolation.unless(acknowledged == null, "%s is gone", graphRecord);
                continue;
            }
            InvariantViolation.unless(
                    acknowledged != null || graphRecord.unsure,
                    "%s is there: %s",
                    graphRecord,
                    row);
            InvariantViolation.unless(
                    acknowledged == null
                            || (acknowledged.volume().value().equals(row.volume())
                                    && acknowledged
                                            .owner()
                                            .equals(new Owner(row.tenant(), row.owner()))),
                    "%s is there as %s",
                    graphRecord,
                    row);
            InvariantViolation.unless(
                    graphRecord.removalAsked || !row.isTombstone(),
                    "%s was removed: %s",
                    graphRecord,
                    row);
            DeletionRecord removed = graphRecord.removed;
            InvariantViolation.unless(
                    removed == null
                            || row.removed().equals(Optional.of(removed.at().toEpochMilli())),
                    "%s was removed, and is there as %s",
                    graphRecord,
                    row);
            counts.recover(1);
        }
    }
}
