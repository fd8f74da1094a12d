package dev.hedgerow.database.host;

import dev.hedgerow.cells.CatalogChanges;
import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.DeletedGraphs.DeletedGraph;
import dev.hedgerow.graph.UnlistedGraphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The life of a deleted graph. It keeps its rows, releases, reviews and placement for {@link
 * #KEPT}. As an operation, which runs every hour, it removes the graphs whose time is over.
 */
public final class GraphDeletion implements OperationType<GraphDeletion.Request> {
    public static final Duration KEPT = Duration.ofDays(7);

    private static final Origin ORIGIN = Origin.of("graphs", "graphs");
    private static final int NAMED_MAX = 10;

    private final Engine engine;
    private final DeletedGraphs deleted;
    private final RemoveGraph removeGraph;
    private final Erase erase;

    public GraphDeletion(Engine engine, RemoveGraph removeGraph, Erase erase) {
        this.engine = engine;
        this.deleted = new DeletedGraphs(engine.store(), engine.graphs());
        this.removeGraph = removeGraph;
        this.erase = erase;
    }

    /** The stored request. */
    public record Request() {}

    /**
     * Deletes a graph, stops its parts and cancels its operations. Returns the operation that frees
     * its memory.
     *
     * @throws HedgerowException LOCKED during an erasure, which an undeleted graph would not have
     *     finished
     */
    public OperationId delete(
            Transaction tx, CatalogChanges.Change change, CatalogEntry graph, Origin origin) {
        return delete(
                tx, change, graph, intent(graph, graph.name(), Placement.State.DELETED), origin);
    }

    /** The same with another intent for the registry. */
    OperationId delete(
            Transaction tx,
            CatalogChanges.Change change,
            CatalogEntry graph,
            Intent intent,
            Origin origin) {
        if (engine.operations().inFlight(tx, Erase.of(graph.id()))) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "An erasure is still running on the graph '%s': wait for it, or purge the graph"
                            .formatted(graph.name()));
        }
        deleteNow(tx, graph, origin.actor());
        change.record(tx, intent);
        return enqueue(tx, graph, RemoveGraph.Extent.MEMORY, origin);
    }

    /** {@link #delete} that also cancels erasures. The caller then purges the graph. */
    private void deleteNow(Transaction tx, CatalogEntry graph, String actor) {
        engine.parts().requireComplete("delete a graph");
        engine.parts().all().forEach(part -> part.deleted(tx, graph.id()));
        deleted.delete(tx, graph.id());
        var _ =
                engine.operations()
                        .cancelAll(tx, Target.exclusive("graph", graph.id().value()), actor);
    }

    /** Deletes an empty graph permanently. */
    public OperationId discard(
            Transaction tx, CatalogChanges.Change change, CatalogEntry graph, Origin origin) {
        deleteNow(tx, graph, origin.actor());
        return remove(tx, change, graph, origin);
    }

    /** Brings a deleted graph back under a name. */
    public void undelete(
            Transaction tx, CatalogChanges.Change change, CatalogEntry graph, String name) {
        undelete(tx, graph, name);
        change.record(tx, intent(graph, name, Placement.State.ACTIVE));
    }

    /** The same for a graph that the registry has as live already. */
    public void undelete(Transaction tx, CatalogEntry graph, String name) {
        deleted.undelete(tx, graph, name);
    }

    /** {@link #find} that fails with GRAPH_NOT_FOUND. */
    public CatalogEntry require(
            Reader reader, String tenant, Predicate<CatalogEntry> isSeen, String nameOrId) {
        return find(reader, tenant, isSeen, nameOrId)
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

    /** Ends a graph, deleted or not, and returns the operation that erases it from all files. */
    public OperationId purge(
            Transaction tx, CatalogChanges.Change change, CatalogEntry graph, Origin origin) {
        if (deleted.find(tx, graph).isEmpty()) {
            deleteNow(tx, graph, origin.actor());
        }
        abandon(tx, change, graph);
        OperationId erasure =
                engine.operations()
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
        change.record(tx, intent(graph, graph.name(), Placement.State.PURGED));
    }

    private void abandon(Transaction tx, CatalogEntry graph) {
        engine.parts().requireComplete("erase a graph");
        deleted.abandon(tx, graph);
        engine.parts().all().forEach(part -> part.remove(tx, graph));
    }

    private OperationId enqueue(
            Transaction tx, CatalogEntry graph, RemoveGraph.Extent extent, Origin origin) {
        return engine.operations()
                .enqueue(
                        tx,
                        removeGraph,
                        new RemoveGraph.Request(graph.id().value(), graph.name(), extent),
                        origin);
    }

    /** The deleted graphs of a tenant that the caller sees. */
    public Stream<DeletedGraph> list(Reader reader, String tenant, Predicate<CatalogEntry> isSeen) {
        return deleted.list(reader, Optional.of(tenant)).filter(each -> isSeen.test(each.entry()));
    }

    /**
     * A deleted graph by id, or by a name that only one has.
     *
     * @throws HedgerowException INVALID_REQUEST if several have the name
     */
    public Optional<CatalogEntry> find(
            Reader reader, String tenant, Predicate<CatalogEntry> isSeen, String nameOrId) {
        List<CatalogEntry> found =
                list(reader, tenant, isSeen)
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
        var _ = new Schedules(engine.operations()).put(kind(), this, new Request(), plan, ORIGIN);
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
        steps.run("unlisted", this::removeUnlisted);
    }

    /** Runs work that stages an unlisted graph, and removes that graph if the work fails. */
    public <T> T cleaningUp(Supplier<T> work) {
        try {
            return work.get();
        } catch (HedgerowException e) {
            try {
                removeUnlisted();
            } catch (HedgerowException postponed) {
                e.addSuppressed(postponed);
            }
            throw e;
        }
    }

    /** Removes the rows that failed or interrupted restores have left. */
    public void removeUnlisted() {
        for (CatalogEntry graph : engine.store().transact(UnlistedGraphs::list)) {
            engine.store()
                    .transact(tx -> {
                        if (UnlistedGraphs.contains(tx, graph.id())
                                && !engine.operations()
                                        .inFlight(tx, RequestOperation.newGraph(graph.name()))) {
                            engine.parts().requireComplete("erase a graph");
                            deleted.abandonUnlisted(tx, graph);
                            engine.parts().all().forEach(part -> part.remove(tx, graph));
                            var _ =
                                    enqueue(
                                            tx,
                                            graph,
                                            RemoveGraph.Extent.ROWS,
                                            Origin.of(ORIGIN.actor(), graph.tenant()));
                        }
                        return graph;
                    });
        }
    }

    private void expire(Runnable check) {
        Instant before = engine.store().expiryTime().minus(KEPT);
        List<DeletedGraph> expired;
        try (var now = engine.store().snapshot()) {
            expired =
                    deleted.list(now, Optional.empty())
                            .filter(each -> each.deleted().isBefore(before))
                            .toList();
        }
        for (DeletedGraph graph : expired) {
            check.run();
            var origin = Origin.of(ORIGIN.actor(), graph.entry().tenant());
            // it can have been undeleted, and deleted again
            try (var change = engine.cells().catalog().begin()) {
                var _ =
                        engine.store()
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
            deleted.date(tx, graph, engine.store().time());
        }
        if (isPurged) {
            abandon(tx, graph);
            var _ =
                    engine.operations()
                            .enqueue(
                                    tx,
                                    erase,
                                    new Erase.Request(
                                            graph.id().value(), graph.name(), "", "the graph"),
                                    Origin.of(ORIGIN.actor(), graph.tenant()));
        }
    }

    /** The intent to give a graph of this cell a name and a state. */
    public static Intent intent(CatalogEntry graph, String name, Placement.State state) {
        return new Intent(graph.id(), graph.tenant(), graph.actor(), name, state, Optional.empty());
    }
}
