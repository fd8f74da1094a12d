package dev.hedgerow.client;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ListBackupsRequest;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphEndpoints.DeleteGraphRequest;
import dev.hedgerow.api.GraphEndpoints.ListGraphsRequest;
import dev.hedgerow.api.GraphEndpoints.RenameGraphRequest;
import dev.hedgerow.api.NoParameters;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StorageEndpoints.EraseNodeRequest;
import dev.hedgerow.api.StorageEndpoints.RetainGraphRequest;
import dev.hedgerow.api.StorageEndpoints.UndeleteGraphRequest;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Creates, finds and deletes graphs of a server. */
public final class Graphs {

    private final Transport transport;

    Graphs(Transport transport) {
        this.transport = transport;
    }

    /** Creates a graph with one empty branch. */
    public Graph create(String name, String schema) {
        return create(name, schema, name + ".pg", null);
    }

    /** Creates an open graph, which takes any labels and properties. */
    public Graph create(String name) {
        return create(
                new Graph.CreateGraph(name, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    /**
     * @param file the file name in error messages
     * @param idempotencyKey generated when null
     */
    public Graph create(String name, String schema, String file, @Nullable String idempotencyKey) {
        var body =
                new Graph.CreateGraph(
                        name, Optional.of(schema), Optional.of(file), Optional.empty());
        return transport.call(GraphEndpoints.CREATE_GRAPH, body, idempotencyKey);
    }

    /** Creates a graph, possibly in a certain tier, zone or cell. */
    public Graph create(Graph.CreateGraph request) {
        return transport.call(GraphEndpoints.CREATE_GRAPH, request);
    }

    public Graph.Page list(Optional<Integer> limit, Optional<String> after) {
        return transport.call(
                GraphEndpoints.LIST_GRAPHS,
                new ListGraphsRequest(
                        Optional.empty(), Optional.empty(), PageRequest.of(limit, after)));
    }

    /** All graphs, ordered by name, over all pages. */
    public List<Graph> all() {
        return all(Optional.empty());
    }

    /**
     * The graphs whose names match, ordered by name, over all pages.
     *
     * @param match a pattern, in which {@code *} stands for any characters
     */
    public List<Graph> all(Optional<String> match) {
        Graph.Page whole = whole(match);
        if (whole.offline().isPresent()) {
            throw ClientException.local(
                    Failure.UNAVAILABLE,
                    "Cannot list all graphs: the cells %s are unreachable; try again"
                            .formatted(
                                    whole.offline().get().stream()
                                            .map(Graph.Offline::cell)
                                            .distinct()
                                            .toList()));
        }
        return whole.graphs();
    }

    /**
     * {@link #all(Optional)} as one page, which names the graphs of silent cells instead of
     * failing.
     */
    public Graph.Page whole(Optional<String> match) {
        var graphs = new ArrayList<Graph>();
        var offline = new ArrayList<Graph.Offline>();
        for (Graph.Page page :
                transport.pages(
                        GraphEndpoints.LIST_GRAPHS,
                        each -> new ListGraphsRequest(match, Optional.empty(), each))) {
            graphs.addAll(page.graphs());
            page.offline().ifPresent(offline::addAll);
        }
        return new Graph.Page(
                graphs,
                Optional.empty(),
                offline.isEmpty() ? Optional.empty() : Optional.of(offline),
                Optional.empty());
    }

    public Graph show(String name) {
        return transport.call(GraphEndpoints.SHOW_GRAPH, new OfGraph(name));
    }

    /**
     * Plans the migration of all graphs whose names match, grouped by plan. Changes nothing.
     *
     * @param planned receives the number of graphs after each page
     */
    public List<Schema.GraphPlan> planSchema(Schema.ChangeGraphs requested, LongConsumer planned) {
        var groups = new Schema.GraphPlans.Groups();
        long count = 0;
        Optional<String> after = Optional.empty();
        do {
            var page =
                    new Schema.ChangeGraphs(
                            requested.graphs(),
                            requested.schema(),
                            requested.file(),
                            requested.files(),
                            requested.on(),
                            after,
                            requested.upstream());
            Schema.GraphPlans plans = transport.call(SchemaEndpoints.PLAN_SCHEMAS, page);
            plans.plans().forEach(groups::add);
            count += plans.plans().stream().mapToLong(plan -> plan.graphs().size()).sum();
            planned.accept(count);
            after = plans.next();
        } while (after.isPresent());
        return groups.plans();
    }

    /** Starts the migration of all graphs whose names match, as one operation. */
    public Operation applySchema(Schema.ChangeGraphs requested) {
        return transport.call(SchemaEndpoints.APPLY_SCHEMAS, requested);
    }

    /** The retention and the size of the graph. */
    public Graph.Storage storage(String name) {
        return transport.call(StorageEndpoints.SHOW_GRAPH_STORAGE, new OfGraph(name));
    }

    /** Sets how many days old commits stay readable; empty for ever. */
    public Graph.Storage retain(String name, Optional<Integer> days) {
        return transport.call(
                StorageEndpoints.RETAIN_GRAPH,
                new RetainGraphRequest(name, new Graph.RetainGraph(days)));
    }

    /** Starts to remove the versions that the retention does not keep. */
    public Operation compact(String name) {
        return transport.call(StorageEndpoints.COMPACT_GRAPH, new OfGraph(name));
    }

    /** Starts to erase a node with its relationships from all history and all files. */
    public Operation erase(String name, String type, List<String> key) {
        return transport.call(
                StorageEndpoints.ERASE_NODE,
                new EraseNodeRequest(name, new Graph.EraseNode(type, key)));
    }

    /** Ends a graph at once, also a deleted one. The operation erases it from all files. */
    public Operation purge(String name) {
        return transport.call(GraphEndpoints.DELETE_GRAPH, new DeleteGraphRequest(name, true));
    }

    /** The graphs that can be undeleted, over all pages. */
    public List<Graph.Deleted> deleted() {
        return transport.pages(StorageEndpoints.LIST_DELETED_GRAPHS, page -> page).stream()
                .flatMap(page -> page.graphs().stream())
                .toList();
    }

    /** Brings a deleted graph back, with its own name or another one. */
    public Graph undelete(String nameOrId, Optional<String> name) {
        return transport.call(
                StorageEndpoints.UNDELETE_GRAPH,
                new UndeleteGraphRequest(nameOrId, new Graph.UndeleteGraph(name)));
    }

    /** Deletes the graph. It can be undeleted for seven days. */
    public Operation delete(String name) {
        return transport.call(GraphEndpoints.DELETE_GRAPH, new DeleteGraphRequest(name, false));
    }

    /** Renames the graph. Its id does not change. */
    public Graph rename(String name, String next) {
        return transport.call(
                GraphEndpoints.RENAME_GRAPH,
                new RenameGraphRequest(name, new Graph.RenameGraph(next)));
    }

    /** Starts to move a graph with its history and its subgraphs to another cell. */
    public Operation move(String name, String cell) {
        return transport.call(FleetEndpoints.MOVE_GRAPH, new Graph.Move(name, cell));
    }

    /** What {@link #move} would do. Changes nothing. */
    public Graph.MovePlan dryRunMove(String name, String cell) {
        return transport.call(FleetEndpoints.DRY_RUN_MOVE, new Graph.Move(name, cell));
    }

    /**
     * Starts to move the rows of a graph to the archive location, until the next request for them.
     */
    public Operation hibernate(String name) {
        return transport.call(ArchiveEndpoints.HIBERNATE_GRAPH, new OfGraph(name));
    }

    /** Wakes a hibernated graph ahead of its next request. */
    public Graph wake(String name) {
        return transport.call(ArchiveEndpoints.WAKE_GRAPH, new OfGraph(name));
    }

    /** Starts an incremental backup of a graph in the archive location. */
    public Operation backUp(String name) {
        return transport.call(ArchiveEndpoints.BACK_UP_GRAPH, new OfGraph(name));
    }

    /** The backups of the graphs that have had a name, or else those of the server's cell. */
    public Graph.ArchivedBackups backups(Optional<String> name) {
        return transport.call(ArchiveEndpoints.LIST_BACKUPS, new ListBackupsRequest(name));
    }

    /** Starts to read an archived backup completely: of a graph, or else of the server's cell. */
    public Operation checkBackup(Optional<String> graph, Optional<String> backup) {
        return graph.isPresent()
                ? transport.call(
                        ArchiveEndpoints.CHECK_GRAPH_BACKUP,
                        new ArchiveEndpoints.CheckGraphBackupRequest(
                                graph.get(), new Graph.CheckBackup(backup)))
                : transport.call(ArchiveEndpoints.CHECK_CELL_BACKUP, new Graph.CheckBackup(backup));
    }

    /** Creates a graph from a backup. */
    public Graph restoreBackup(Graph.RestoreBackup request) {
        return transport.call(ArchiveEndpoints.RESTORE_BACKUP, request);
    }

    /**
     * Replaces a graph with one of its backups, and keeps its tokens, protections and automation.
     */
    public Graph restoreInPlace(String graph, Graph.RestoreInPlace request) {
        return transport.call(
                ArchiveEndpoints.RESTORE_IN_PLACE,
                new ArchiveEndpoints.RestoreInPlaceRequest(graph, request));
    }

    /** Starts an incremental backup of the server's cell in the archive location. */
    public Operation backUpCell() {
        return transport.call(ArchiveEndpoints.BACK_UP_CELL, NoParameters.NONE);
    }
}
