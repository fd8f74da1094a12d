package dev.hedgerow.simulation;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs queries once outside of the simulation. The parser learns from the first texts, and then
 * looks at the clock less often. In the simulation this would change the order of threads, so that
 * the first run of a seed would differ from later ones.
 */
public final class FirstQueries {
    private static final long BYTES = 1L << 20;

    private FirstQueries() {}

    /** Runs queries on an empty graph. */
    public static void run(String schema, List<QueryRequest> requests) {
        Environment environment = Environment.system();
        try (var store = Stores.open(new MemoryDisk(environment.clock()).attach(), environment)) {
            var graphs = new Graphs(store, environment);
            var graph = graphs.create(new CreateGraph("tenant", "first", schema, "test.pg", ""));
            var queries =
                    new Queries(
                            store,
                            graphs,
                            new Operations(store, environment),
                            new Queries.Settings(
                                    BYTES, Optional.empty(), BYTES, 1, Duration.ofDays(1)),
                            environment);
            var author = new WriteAccess.Author(TRUSTED, "first", "", Optional.empty());
            for (QueryRequest request : requests) {
                try (var transaction =
                        queries.begin(
                                graph, ViewAddress.MAIN, GraphTransaction.Options.of(request))) {
                    var _ = transaction.answer(request, _ -> author);
                }
            }
        }
    }
}
