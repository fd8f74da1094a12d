package dev.hedgerow.columns.tck;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.TestEngine.Table;
import dev.hedgerow.cypher.tck.ScenarioGraph;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A graph in the store for one scenario. The statements that create its data run in memory. Then
 * the data is written to the store, and queries run on columns that are built from the stored rows.
 * Changes are committed, and later queries run on columns that are derived from the commit.
 */
final class StoredGraph implements ScenarioGraph {
    private final Place place;
    private final ScenarioSchema schema;
    private final MemoryGraph given = new MemoryGraph();
    private @Nullable Graph graph;

    StoredGraph(Place place, ScenarioSchema schema) {
        this.place = place;
        this.schema = schema;
    }

    /** A store for the graphs of many scenarios. Thread-safe. */
    static final class Place {
        private final Environment environment;
        private final Graphs graphs;
        private final GraphVersions versions;
        private final AtomicInteger count = new AtomicInteger();
        private final AtomicReference<@Nullable Graph> empty = new AtomicReference<>();

        Place(Store store, Environment environment) {
            this.environment = environment;
            this.graphs = new Graphs(store, environment);
            this.versions = new GraphVersions(environment.clock(), 16 << 20);
        }

        /** Scenarios without data share one graph, because creating one takes most of the time. */
        private Graph create(ScenarioSchema schema) {
            return schema.isEmpty()
                    ? empty.updateAndGet(known -> known == null ? create(schema.text()) : known)
                    : create(schema.text());
        }

        private Graph create(String schema) {
            String name = "scenario" + count.getAndIncrement();
            return graphs.create(new CreateGraph("default", name, schema, "scenario.pg", "test"));
        }

        private GraphVersion version(Graph graph) {
            return versions.get(
                    graph, ViewAddress.MAIN, environment.clock().deadline(Duration.ofMinutes(1)));
        }
    }

    @Override
    public void begin() {
        if (graph == null) {
            Graph created = place.create(schema);
            if (given.nodes(_ -> true).size() > 0) {
                var writable = new WritableVersion(place.version(created), place.environment);
                copy(given, named(writable.data()));
                commit(created, writable, "given");
                place.versions.drop(created.id());
            }
            graph = created;
        }
    }

    private static void copy(GraphData from, GraphData to) {
        GraphWriter writer = to.writer().orElseThrow();
        var numbers = new HashMap<Long, Long>();
        Cursor scan = from.nodes(_ -> true).scan();
        var found = new long[100];
        for (int count = scan.next(found); count > 0; count = scan.next(found)) {
            for (int i = 0; i < count; i++) {
                long number =
                        writer.createNode(from.labels(found[i]), from.nodeProperties(found[i]));
                numbers.put(found[i], number);
            }
        }
        NeighbourCursor neighbours = from.relationships(_ -> true).neighbours(Direction.OUTGOING);
        var ends = new long[found.length];
        for (long node : List.copyOf(numbers.keySet())) {
            neighbours.open(node);
            for (int count = neighbours.next(found, ends, 0);
                    count > 0;
                    count = neighbours.next(found, ends, 0)) {
                for (int i = 0; i < count; i++) {
                    writer.createRelationship(
                            from.type(found[i]),
                            numbers.get(node),
                            numbers.get(ends[i]),
                            from.relationshipProperties(found[i]));
                }
            }
        }
    }

    private static void commit(Graph graph, WritableVersion writable, String text) {
        WritableVersion.Changes changes = writable.finish();
        var statement = new Statement(text, changes.reads());
        int schema = changes.version().schema().version();
        var _ =
                graph.commit(
                                TRUSTED,
                                new Statement.Write(
                                        statement,
                                        "main",
                                        schema,
                                        changes.version().epoch(),
                                        changes.rows(),
                                        changes.unchanged(),
                                        "",
                                        "test",
                                        Optional.empty()),
                                Runnable::run)
                        .orThrow();
    }

    private NamedGraph named(GraphData stored) {
        return new NamedGraph(stored, schema, schema.vocabulary());
    }

    @Override
    public GraphData data() {
        return graph == null ? given : named(place.version(graph).data());
    }

    /** Names without data are errors in a graph with a schema, but not in the test suite. */
    @Override
    public PreparedQuery prepare(Cypher cypher, String text) {
        GraphData data = data();
        try {
            return cypher.prepare(text, data);
        } catch (HedgerowException e) {
            if (data instanceof NamedGraph named) {
                return cypher.prepare(
                        text, new NamedGraph(named.stored(), schema, GraphVocabulary.OPEN));
            }
            throw e;
        }
    }

    @Override
    public Table run(PreparedQuery query, Map<String, @Nullable Object> parameters) {
        if (graph == null || !query.isUpdate()) {
            return TestEngine.run(query, data(), parameters);
        }
        var writable = new WritableVersion(place.version(graph), place.environment);
        Table table = TestEngine.run(query, named(writable.data()), parameters);
        commit(graph, writable, "query");
        return table;
    }
}
