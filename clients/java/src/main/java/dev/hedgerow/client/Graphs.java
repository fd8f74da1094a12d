package dev.hedgerow.client;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Creates, finds and deletes graphs of a node. */
public final class Graphs {
    private static final int PAGE = 1000;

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
        return transport.post(
                "/v1/graphs",
                new Graph.CreateGraph(name, Optional.empty(), Optional.empty(), Optional.empty()),
                null,
                Graph.class);
    }

    /**
     * @param file the file name in error messages
     * @param key the idempotency key; generated when null
     */
    public Graph create(String name, String schema, String file, @Nullable String key) {
        var body =
                new Graph.CreateGraph(
                        name, Optional.of(schema), Optional.of(file), Optional.empty());
        return transport.post("/v1/graphs", body, key, Graph.class);
    }

    /** Creates a graph, possibly in a certain tier, zone or cell. */
    public Graph create(Graph.CreateGraph request) {
        return transport.post("/v1/graphs", request, null, Graph.class);
    }

    public Graph.Page list(Optional<Integer> limit, Optional<String> after) {
        return list(Optional.empty(), limit, after);
    }

    private Graph.Page list(
            Optional<String> match, Optional<Integer> limit, Optional<String> after) {
        Paths path =
                Paths.of("/v1/graphs")
                        .with("match", match)
                        .with("limit", limit)
                        .with("after", after);
        return transport.get(path.toString(), Graph.Page.class);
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
                    "The list would lack graphs of the cells %s; try again"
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
        Optional<String> after = Optional.empty();
        do {
            Graph.Page page = list(match, Optional.of(PAGE), after);
            graphs.addAll(page.graphs());
            page.offline().ifPresent(offline::addAll);
            after = page.next();
        } while (after.isPresent());
        return new Graph.Page(
                graphs,
                after,
                offline.isEmpty() ? Optional.empty() : Optional.of(offline),
                Optional.empty());
    }

    public Graph show(String name) {
        return transport.get(Paths.graph(name, "").toString(), Graph.class);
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
                            requested.graphs(), requested.schema(), requested.file(), after);
            Schema.GraphPlans plans =
                    transport.post("/v1/schema/plan", page, null, Schema.GraphPlans.class);
            plans.plans().forEach(groups::add);
            count += plans.plans().stream().mapToLong(plan -> plan.graphs().size()).sum();
            planned.accept(count);
            after = plans.next();
        } while (after.isPresent());
        return groups.plans();
    }

    /** Starts the migration of all graphs whose names match, as one operation. */
    public Operation applySchema(Schema.ChangeGraphs requested) {
        return transport.post("/v1/schema/apply", requested, null, Operation.class);
    }

    /** The retention and the size of the graph. */
    public Graph.Storage storage(String name) {
        return transport.get(Paths.graph(name, "/storage").toString(), Graph.Storage.class);
    }

    /** Sets how many days old commits stay readable; empty for ever. */
    public Graph.Storage retain(String name, Optional<Integer> days) {
        return transport.put(
                Paths.graph(name, "/retention").toString(),
                new Graph.RetainGraph(days),
                Graph.Storage.class);
    }

    /** Starts to remove the versions that the retention does not keep. */
    public Operation compact(String name) {
        return transport.post(
                Paths.graph(name, "/compact").toString(), null, null, Operation.class);
    }

    /** Starts to erase a node with its edges from all history and all files. */
    public Operation erase(String name, String type, List<String> key) {
        return transport.post(
                Paths.graph(name, "/erase").toString(),
                new Graph.EraseNode(type, key),
                null,
                Operation.class);
    }

    /** Ends a graph at once, also a deleted one. The operation erases it from all files. */
    public Operation purge(String name) {
        return transport.delete(
                Paths.graph(name, "").with("purge", Optional.of(true)).toString(),
                null,
                Operation.class);
    }

    /** The graphs that can be undeleted, over all pages. */
    public List<Graph.Deleted> deleted() {
        var graphs = new ArrayList<Graph.Deleted>();
        Optional<String> after = Optional.empty();
        do {
            Paths path =
                    Paths.of("/v1/deleted-graphs")
                            .with("limit", Optional.of(PAGE))
                            .with("after", after);
            Graph.DeletedGraphPage page =
                    transport.get(path.toString(), Graph.DeletedGraphPage.class);
            graphs.addAll(page.graphs());
            after = page.next();
        } while (after.isPresent());
        return graphs;
    }

    /** Brings a deleted graph back, with its own name or another one. */
    public Graph undelete(String nameOrId, Optional<String> name) {
        return transport.post(
                Paths.graph(nameOrId, "/undelete").toString(),
                new Graph.UndeleteGraph(name),
                null,
                Graph.class);
    }

    /** Deletes the graph. It can be undeleted for seven days. */
    public Operation delete(String name) {
        return transport.delete(Paths.graph(name, "").toString(), null, Operation.class);
    }

    /** Renames the graph. Its id does not change. */
    public Graph rename(String name, String next) {
        var body = new Graph.RenameGraph(next);
        return transport.post(Paths.graph(name, "/rename").toString(), body, null, Graph.class);
    }

    /** Starts to move a graph with its history and its subgraphs to another cell. */
    public Operation move(String name, String cell) {
        return transport.post("/v1/moves", new Graph.Move(name, cell), null, Operation.class);
    }

    /** What {@link #move} would do. Changes nothing. */
    public Graph.MovePlan previewMove(String name, String cell) {
        return transport.post(
                "/v1/moves/plan", new Graph.Move(name, cell), null, Graph.MovePlan.class);
    }

    /**
     * Starts to move the rows of a graph to the archive location, until the next request for them.
     */
    public Operation hibernate(String name) {
        return transport.post(
                Paths.graph(name, "/hibernate").toString(), null, null, Operation.class);
    }

    /** Wakes a hibernated graph ahead of its next request. */
    public Graph wake(String name) {
        return transport.post(Paths.graph(name, "/wake").toString(), null, null, Graph.class);
    }

    /** Starts an incremental backup of a graph in the archive location. */
    public Operation backUp(String name) {
        return transport.post(Paths.graph(name, "/backup").toString(), null, null, Operation.class);
    }

    /** The backups of the graphs that have had a name, or else those of the node's cell. */
    public Graph.ArchivedBackups backups(Optional<String> name) {
        return transport.get(
                Paths.of("/v1/backups").with("graph", name).toString(),
                Graph.ArchivedBackups.class);
    }

    /** Creates a graph from a backup. */
    public Graph restoreBackup(Graph.RestoreBackup request) {
        return transport.post("/v1/restores", request, null, Graph.class);
    }

    /** Starts an incremental backup of the node's cell in the archive location. */
    public Operation backUpCell() {
        return transport.post("/v1/backups", null, null, Operation.class);
    }
}
