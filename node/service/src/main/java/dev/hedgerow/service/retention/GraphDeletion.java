package dev.hedgerow.service.retention;

import dev.hedgerow.cells.CatalogChanges;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.DeletedGraphs.DeletedGraph;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.archive.GraphBackup;
import dev.hedgerow.service.archive.Hibernation;
import dev.hedgerow.service.automation.Webhook;
import dev.hedgerow.service.cell.LocalCatalog;
import dev.hedgerow.service.job.RemoveGraph;
import dev.hedgerow.service.source.SourceStore;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The life of a deleted graph. It keeps its rows, releases, reviews and placement for {@link
 * #KEPT}. As an operation, which runs every hour, it removes the graphs whose time is over.
 */
public final class GraphDeletion implements OperationType<GraphDeletion.Request> {
    public static final Duration KEPT = Duration.ofDays(7);

    private static final Origin ORIGIN = Origin.of("graphs", "graphs");
    private static final int NAMED_MAX = 10;

    private final ServiceDependencies parts;
    private final DeletedGraphs deleted;
    private final RemoveGraph removeGraph;
    private final Erase erase;

    public GraphDeletion(ServiceDependencies parts, RemoveGraph removeGraph, Erase erase) {
        this.parts = parts;
        this.deleted = new DeletedGraphs(parts.store(), parts.graphs());
        this.removeGraph = removeGraph;
        this.erase = erase;
    }

    /** The stored request. */
    public record Request() {}

    /**
     * Deletes a graph, pauses its schedules and cancels its operations. Returns the operation that
     * frees its memory.
     *
     * @throws HedgerowException LOCKED during an erasure, which an undeleted graph would not have
     *     finished
     */
    public OperationId delete(Transaction tx, CatalogEntry graph, Principal principal) {
        if (parts.operations().inFlight(tx, Erase.of(graph.id()))) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "An erasure of the graph '%s' has not ended: wait for it, or purge the graph"
                            .formatted(graph.name()));
        }
        deleteNow(tx, graph, principal.actor());
        return enqueue(
                tx,
                graph,
                RemoveGraph.Extent.MEMORY,
                Origin.of(principal.actor(), principal.tenant()));
    }

    /** {@link #delete} that also cancels erasures. The caller then purges the graph. */
    public void deleteNow(Transaction tx, CatalogEntry graph, String actor) {
        // its replication slot would keep the log of the database for a week
        var _ = SourceStore.remove(tx, graph.id());
        // conflicts with the end of a wake
        var _ = Hibernation.outline(tx, graph.id());
        deleted.delete(tx, graph.id());
        new Schedules(parts.operations()).pauseGroup(tx, graph.id().value());
        var _ =
                parts.operations()
                        .cancelAll(tx, Target.exclusive("graph", graph.id().value()), actor);
    }

    /** Deletes an empty graph permanently. */
    public OperationId discard(
            Transaction tx, CatalogChanges.Change change, CatalogEntry graph, Principal principal) {
        deleteNow(tx, graph, principal.actor());
        return remove(tx, change, graph, Origin.of(principal.actor(), principal.tenant()));
    }

    public void undelete(Transaction tx, CatalogEntry graph, String name) {
        deleted.undelete(tx, graph, name);
    }

    /** {@link #find} that fails with GRAPH_NOT_FOUND. */
    public CatalogEntry require(Reader reader, Principal principal, String nameOrId) {
        return find(reader, principal, nameOrId)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.GRAPH_NOT_FOUND,
                                "There is no deleted graph '%s'; 'hedgerow graph list --deleted' lists them"
                                        .formatted(nameOrId)));
    }

    /** Ends a deleted graph. Garbage collection removes its versions from the files later. */
    private OperationId remove(
            Transaction tx, CatalogChanges.Change change, CatalogEntry graph, Origin origin) {
        abandon(tx, change, graph);
        return enqueue(tx, graph, RemoveGraph.Extent.ROWS, origin);
    }

    /** Ends a deleted graph, and returns the operation that erases it from all files. */
    public OperationId purge(
            Transaction tx, CatalogChanges.Change change, CatalogEntry graph, Origin origin) {
        abandon(tx, change, graph);
        OperationId erasure =
                parts.operations()
                        .enqueue(
                                tx,
                                erase,
                                new Erase.Request(
                                        graph.id().value(), graph.name(), "", "the graph"),
                                origin);

        var _ = enqueue(tx, graph, RemoveGraph.Extent.RELEASES, origin);
        return erasure;
    }

    private void abandon(Transaction tx, CatalogChanges.Change change, CatalogEntry graph) {
        abandon(tx, graph);
        change.record(tx, LocalCatalog.intent(graph, graph.name(), Placement.State.PURGED));
    }

    private void abandon(Transaction tx, CatalogEntry graph) {
        deleted.abandon(tx, graph);
        tx.deleteRange(GraphBackup.keys(graph.id().value()));
        Hibernation.abandon(tx, parts.store(), graph.id());
        new Schedules(parts.operations()).removeGroup(tx, graph.id().value());
        Webhook.all(tx, graph.tenant()).stream()
                .filter(webhook -> webhook.graph().equals(Optional.of(graph.id().value())))
                .forEach(webhook -> webhook.delete(tx));
    }

    private OperationId enqueue(
            Transaction tx, CatalogEntry graph, RemoveGraph.Extent extent, Origin origin) {
        return parts.operations()
                .enqueue(
                        tx,
                        removeGraph,
                        new RemoveGraph.Request(graph.id().value(), graph.name(), extent),
                        origin);
    }

    /** The deleted graphs that the caller can access. */
    public Stream<DeletedGraph> list(Reader reader, Principal principal) {
        return deleted.list(reader, Optional.of(principal.tenant()))
                .filter(each -> principal.scope().includes(each.entry().id(), each.entry().name()));
    }

    /**
     * A deleted graph by id, or by a name that only one has.
     *
     * @throws HedgerowException INVALID_REQUEST if several have the name
     */
    public Optional<CatalogEntry> find(Reader reader, Principal principal, String nameOrId) {
        List<CatalogEntry> found =
                list(reader, principal)
                        .map(DeletedGraph::entry)
                        .filter(each ->
                                each.name().equals(nameOrId) || each.id().value().equals(nameOrId))
                        .limit(NAMED_MAX)
                        .toList();
        if (found.size() > 1) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Several deleted graphs had the name '%s': give one of the ids %s"
                            .formatted(nameOrId, found.stream().map(CatalogEntry::id).toList()));
        }
        return found.stream().findFirst();
    }

    /** Creates the schedule of this operation, unless it exists. */
    public void schedule() {
        var plan = new Schedule.Plan(Duration.ofHours(1), Schedule.Overlap.SKIP, 1_000);
        var _ = new Schedules(parts.operations()).put(kind(), this, new Request(), plan, ORIGIN);
    }

    @Override
    public String kind() {
        return "expire-graphs";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.exclusive("catalog", "deleted graphs"));
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(1);
    }

    @Override
    public void run(Request request, Steps steps) {
        steps.run("expire", () -> expire(steps.progress()::check));
    }

    private void expire(Runnable check) {
        Instant before = parts.store().expiryTime().minus(KEPT);
        List<DeletedGraph> expired;
        try (var now = parts.store().snapshot()) {
            expired =
                    deleted.list(now, Optional.empty())
                            .filter(each -> each.deleted().isBefore(before))
                            .toList();
        }
        for (DeletedGraph graph : expired) {
            check.run();
            var origin = Origin.of(ORIGIN.actor(), graph.entry().tenant());
            // it can have been undeleted, and deleted again
            try (var change = parts.cells().catalog().begin()) {
                var _ =
                        parts.store()
                                .transact(tx ->
                                        deleted.find(tx, graph.entry())
                                                .filter(graph::equals)
                                                .map(_ ->
                                                        remove(tx, change, graph.entry(), origin)));
            }
        }
    }

    /** Deletes a graph of a restored cell that the registry has as deleted or purged already. */
    public void repeat(Transaction tx, CatalogEntry graph, boolean isPurged) {
        if (deleted.find(tx, graph).isEmpty()) {
            deleteNow(tx, graph, ORIGIN.actor());
        } else {
            // it can have been undeleted and deleted again
            deleted.date(tx, graph, parts.store().time());
        }
        if (isPurged) {
            abandon(tx, graph);
            var _ =
                    parts.operations()
                            .enqueue(
                                    tx,
                                    erase,
                                    new Erase.Request(
                                            graph.id().value(), graph.name(), "", "the graph"),
                                    Origin.of(ORIGIN.actor(), graph.tenant()));
        }
    }
}
