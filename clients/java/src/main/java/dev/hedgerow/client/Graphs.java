package dev.hedgerow.client;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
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

    /**
     * @param file the file name in error messages
     * @param key the idempotency key; generated when null
     */
    public Graph create(String name, String schema, String file, @Nullable String key) {
        var body = new Graph.CreateGraph(name, schema, Optional.of(file));
        return transport.post("/v1/graphs", body, key, Graph.class);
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
        var graphs = new ArrayList<Graph>();
        Optional<String> after = Optional.empty();
        do {
            Graph.Page page = list(match, Optional.of(PAGE), after);
            graphs.addAll(page.graphs());
            after = page.next();
        } while (after.isPresent());
        return graphs;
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

    /** Deletes the graph; the operation removes its files. */
    public Operation delete(String name) {
        return transport.delete(Paths.graph(name, "").toString(), null, Operation.class);
    }

    /** Renames the graph. Its id does not change. */
    public Graph rename(String name, String next) {
        var body = new Graph.RenameGraph(next);
        return transport.post(Paths.graph(name, "/rename").toString(), body, null, Graph.class);
    }
}
