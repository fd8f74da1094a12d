package dev.hedgerow.bench.fleet;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Query;
import dev.hedgerow.bench.LatencySamples;
import dev.hedgerow.bench.MeasuredServer;
import dev.hedgerow.bench.Report;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One server with the default heap, 1,024 file descriptors, and 5,000 forks of a template with
 * 1,000 nodes. Every other graph is open. The client does not retry, so any failure or wrong answer
 * ends the run.
 */
record CustomerGraphs(Path data, Report report) {
    private static final int GRAPHS = 5_000;
    private static final int REQUESTS = 30_000;
    private static final int SAMPLES = 1_000;
    private static final int PROJECTS = 100;
    private static final String SCHEMA =
            "node Project { id: I64 @key } node Ticket { id: I64 @key  title: String } edge PART_OF: Ticket -> Project";

    void run() throws IOException {
        try (MeasuredServer server = start()) {
            HedgerowClient client = client(server);
            var _ = client.graphs().create("template0", SCHEMA);
            var _ = client.graphs().create("template1");
            for (int i = 0; i < 2; i++) {
                var _ =
                        client.graph("template" + i)
                                .query(
                                        Query.of(
                                                "UNWIND range(0, 99) AS p CREATE (j:Project {id: p}) WITH p, j UNWIND range(0, 8) AS t CREATE (:Ticket {id: 9 * p + t, title: randomUUID()})-[:PART_OF]->(j)"));
            }
            measure(
                    server,
                    "fork",
                    GRAPHS,
                    i ->
                            client.graph("template" + i % 2)
                                    .fork(new History.Fork("c" + i, Optional.empty()), _ -> {}));
        }
        try (MeasuredServer server = start()) {
            HedgerowClient client = client(server);
            var random = new SplittableRandom(1);
            measure(server, "first query of each graph", GRAPHS, i -> read(client, i, random));
            double[] shares =
                    IntStream.rangeClosed(1, GRAPHS).mapToDouble(rank -> 1.0 / rank).toArray();
            Arrays.parallelPrefix(shares, Double::sum);
            measure(
                    server,
                    "Zipf, with 10% writes",
                    REQUESTS,
                    i -> {
                        int graph =
                                Math.abs(
                                        Arrays.binarySearch(
                                                        shares,
                                                        random.nextDouble(shares[GRAPHS - 1]))
                                                + 1);
                        if (i % 10 == 0) {
                            var _ =
                                    client.graph("c" + graph)
                                            .query(
                                                    Query.of(
                                                            "MATCH (t:Ticket {id: 7}) SET t.title = randomUUID()"));
                        } else {
                            read(client, graph, random);
                        }
                    });
            measure(server, "warm query", 10 * SAMPLES, i -> read(client, i % 20, random));
            try (Stream<Path> open = Files.list(Path.of("/proc/%d/fd".formatted(server.pid())))) {
                report.line(
                        "%d MiB resident at most, %d open files",
                        server.peakMebibytes(), open.count());
            }
        }
    }

    private MeasuredServer start() {
        var server =
                MeasuredServer.withOpenFiles(
                        1_024,
                        data,
                        "--max-graphs-per-tenant",
                        "6000",
                        "--max-graphs-per-token",
                        "6000");
        report.line(
                "start: %.0f ms, %.0f ms of CPU",
                server.startMillis(), server.processorNanos() / 1e6);
        return server;
    }

    private static HedgerowClient client(MeasuredServer server) {
        return HedgerowClient.connect(server.address(), Environment.system(), Duration.ZERO);
    }

    private static void read(HedgerowClient client, int graph, SplittableRandom random) {
        var query =
                Query.builder(
                                "MATCH (:Project {id: $id})<-[:PART_OF]-(t) RETURN t.title ORDER BY t.id")
                        .parameters(Map.of("id", random.nextInt(PROJECTS)))
                        .build();
        int rows = client.graph("c" + graph).query(query).rows().size();
        if (rows != 9) {
            throw new IllegalStateException(
                    "c%d must have 9 tickets in a project, got %d".formatted(graph, rows));
        }
    }

    private void measure(MeasuredServer server, String title, int count, IntConsumer work) {
        long before = server.processorNanos();
        var samples = LatencySamples.during(Long.MAX_VALUE, count, i -> work.accept((int) i - 1));
        report.line(
                "%s: %s, %.2f ms of CPU",
                title, samples, (server.processorNanos() - before) / 1e6 / count);
    }
}
