package dev.hedgerow.bench.ldbc;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.LatencySamples;
import dev.hedgerow.bench.Report;
import dev.hedgerow.bench.ldbc.SocialNetwork.Size;
import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Measures the queries of the social network at scale factor 0.1, and prints a table. */
public final class LdbcBench implements Benchmark {
    private static final long SEED = 1;
    private static final long GRAPH_BYTES = 2L << 30;
    private static final long WARM_NANOS = 2_000_000_000L;
    private static final long NANOS = 3_000_000_000L;
    private static final int RUNS = 2_000;

    private final Environment environment = Environment.system();
    private final QueryLimits limits = new QueryLimits(Duration.ofMinutes(1), GRAPH_BYTES);

    private final Optional<Path> official;

    /**
     * @param official the directory with the official query texts; without it, ours run
     */
    public LdbcBench(Optional<Path> official) {
        this.official = official;
    }

    @Override
    public String name() {
        return "ldbc";
    }

    @Override
    public void run(Path folder, Report report) throws IOException {
        Map<String, String> queries =
                official.isPresent() ? Workload.official(official.get()) : Workload.queries();
        try (var store = Stores.open(folder.resolve("store"), environment)) {
            report.doing("load of a social network with %,d persons", Size.TENTH.persons());
            Graph graph =
                    new Graphs(store, environment)
                            .create(
                                    new CreateGraph(
                                            "default",
                                            "ldbc",
                                            Workload.schema(),
                                            "schema.pg",
                                            "bench"));
            load(graph, folder.resolve("network.jsonl"));
            GraphVersion version =
                    new GraphVersions(environment.clock(), GRAPH_BYTES)
                            .get(
                                    graph,
                                    ViewAddress.MAIN,
                                    environment.clock().deadline(Duration.ofMinutes(10)));
            report.line(
                    "%,d nodes and relationships, %d MiB in memory",
                    version.count(), version.bytes() >> 20);
            report.line("%-58s %9s %9s %9s", "query", "p50 ms", "p99 ms", "rows");
            queries.forEach((name, text) -> measure(name, text, version, report));
        }
    }

    private static void load(Graph graph, Path file) throws IOException {
        var _ = SocialNetwork.writeTenth(file, SEED);
        try (var input = Files.newInputStream(file)) {
            var source = JsonLines.of(input, "network", OptionalLong.of(Files.size(file)));
            var _ = graph.load(TRUSTED, LoadRequest.of("main", List.of(source), "bench")).orThrow();
        }
    }

    private void measure(String name, String text, GraphVersion version, Report report) {
        PreparedQuery query = new Cypher(environment).prepare(text, version.data());
        var rows = new long[1];
        var workload = new Workload(Size.TENTH, SEED);
        Runnable ask =
                () ->
                        query.run(
                                version.data(),
                                workload.parameters(),
                                limits,
                                _ -> {
                                    rows[0]++;
                                    return true;
                                });
        var _ = LatencySamples.during(WARM_NANOS, RUNS, _ -> ask.run());
        rows[0] = 0;
        var samples = LatencySamples.during(NANOS, RUNS, _ -> ask.run());
        report.line(
                "%-58s %9.3f %9.3f %9.1f",
                name, samples.median(), samples.millis(0.99), (double) rows[0] / samples.count());
    }
}
