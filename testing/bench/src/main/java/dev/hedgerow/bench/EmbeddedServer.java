package dev.hedgerow.bench;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The components of a server without its ports: store, graphs and queries. */
final class EmbeddedServer implements AutoCloseable {
    /** As in a server with the default settings. */
    private static final long GRAPH_BYTES = Runtime.getRuntime().maxMemory() / 100 * 40;

    private static final long WORKING_BYTES = 256L << 20;

    private final Store store;
    private final Graphs graphs;
    private final Queries queries;

    EmbeddedServer(Path folder) {
        this(folder, GRAPH_BYTES);
    }

    /**
     * @param graphBytes memory for graphs
     */
    EmbeddedServer(Path folder, long graphBytes) {
        this(Stores.open(folder.resolve("store"), Environment.system()), folder, graphBytes);
    }

    /**
     * @param store is closed with the server
     */
    EmbeddedServer(Store store, Path folder) {
        this(store, folder, GRAPH_BYTES);
    }

    private EmbeddedServer(Store store, Path folder, long graphBytes) {
        Environment environment = Environment.system();
        this.store = store;
        graphs = new Graphs(store, environment);
        int processors = Runtime.getRuntime().availableProcessors();
        queries =
                new Queries(
                        store,
                        graphs,
                        new Operations(store, environment),
                        new Queries.Settings(
                                graphBytes,
                                Optional.of(folder.resolve("graphs")),
                                WORKING_BYTES,
                                processors,
                                Duration.ofDays(1)),
                        environment);
    }

    Queries queries() {
        return queries;
    }

    /** The graph that {@link #create} made, also after a restart. */
    Graph graph(String name) {
        return graphs.find("default", name).orElseThrow();
    }

    Graph create(CreateGraph request) {
        return graphs.create(request);
    }

    /** Loads JSON Lines as one commit. */
    void load(Graph graph, String lines) {
        var request = LoadRequest.of("main", List.of(SocialGraph.source(lines)), "bench");
        var _ = graph.load(TRUSTED, request).orThrow();
    }

    QueryAnswer query(Graph graph, String cypher, Map<String, @Nullable Object> parameters) {
        var request =
                new QueryRequest(
                        cypher, parameters, Optional.empty(), QueryRequest.Limits.INTERACTIVE);
        return queries.run(graph, ViewAddress.MAIN, request);
    }

    /** Commits a statement on main. */
    void write(Graph graph, String cypher, Map<String, @Nullable Object> parameters) {
        var request =
                new QueryRequest(
                        cypher, parameters, Optional.empty(), QueryRequest.Limits.INTERACTIVE);
        try (var transaction =
                queries.begin(graph, ViewAddress.MAIN, GraphTransaction.Options.of(request))) {
            var _ =
                    transaction.answer(
                            request,
                            _ -> new WriteAccess.Author(TRUSTED, "bench", "", Optional.empty()));
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
