package dev.hedgerow.bench;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Source;
import dev.hedgerow.bench.cluster.CompilerTime;
import dev.hedgerow.client.Load;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The CPU time of a clone against a load of the same Parquet files, and of small pulls into graphs
 * of two sizes. It leaves out the JIT compiler.
 */
final class RemotesBench implements Benchmark {
    private static final int CLONES = 3;
    private static final int PULLS = 40;
    private static final int BATCHES = 5;

    private final boolean isLarge;

    /**
     * @param only {@code large} clones ten million relationships instead
     */
    RemotesBench(String only) {
        isLarge = only.equals("large");
    }

    @Override
    public String name() {
        return "remotes";
    }

    @Override
    public void run(Path folder, Report report) throws IOException {
        Path exports = Files.createDirectory(folder.resolve("exports"));
        try (var origin =
                        MeasuredServer.start(
                                folder.resolve("origin"),
                                "--export-locations",
                                exports.toString());
                var local =
                        MeasuredServer.start(
                                folder.resolve("local"),
                                "--source-hosts",
                                origin.address().url().getAuthority(),
                                "--source-locations",
                                exports.toString())) {
            var pair = new Pair(origin, local, exports, report);
            if (isLarge) {
                pair.fill("huge", new SocialGraph(1_000_000, 10));
                report.line(
                        "%,.0f ms of CPU, peak memory %,d MiB",
                        pair.cpuMillis(() -> pair.copy("huge", "huge")), local.peakMebibytes());
                return;
            }
            pair.fill("small", new SocialGraph(25_000, 3));
            pair.fill("large", new SocialGraph(250_000, 3));
            List.of("small", "large").forEach(each -> pair.copy(each, each));
            pair.clones();
            pair.pulls();
            pair.lag();
        }
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private record Pair(MeasuredServer origin, MeasuredServer local, Path exports, Report report) {
        void fill(String graph, SocialGraph people) throws IOException {
            Path file =
                    Files.writeString(
                            exports.resolve("rows.jsonl"), people.nodes(0, people.count()));
            for (int from = 0; from < people.edges(); from += people.count()) {
                Files.writeString(
                        file, people.edges(from, from + people.count()), StandardOpenOption.APPEND);
            }
            load(origin, graph, file);
            Files.delete(file);
        }

        private static void load(MeasuredServer server, String graph, Path rows) {
            var _ = server.client().graphs().create(graph, SocialGraph.SCHEMA);
            var _ =
                    server.client()
                            .graph(graph)
                            .load(
                                    new Load("main", List.of(), List.of(), List.of(rows), "", null),
                                    Load.Listener.NONE);
            var _ = count(server, graph);
        }

        /** Both ways end with a query, so that both have built their columns. */
        private static Object count(MeasuredServer server, String graph) {
            return server.client()
                    .graph(graph)
                    .query(Query.of("MATCH (p:Person)-[k:Knows]->() RETURN count(k), sum(p.age)"))
                    .rows();
        }

        void copy(String graph, String name) {
            Source.Pulled done =
                    local.client()
                            .cloneGraph(
                                    new Source.CloneGraph(
                                            origin.address().url().resolve("/" + graph).toString(),
                                            Optional.of(name),
                                            Optional.empty(),
                                            Optional.empty(),
                                            origin.address().token()),
                                    _ -> {});
            if (!count(local, name).equals(count(origin, graph))) {
                throw new IllegalStateException("The clone differs from its origin");
            }
            report.doing("cloned %s from %,d bytes", graph, done.bytes());
        }

        double cpuMillis(Runnable work) {
            CompilerTime compiler = CompilerTime.of(local.pid());
            long before = local.processorNanos();
            work.run();
            return (local.processorNanos()
                            - before
                            - CompilerTime.of(local.pid()).nanosSince(compiler))
                    / 1e6;
        }

        void clones() {
            Path export = exports.resolve("parquet");
            var _ =
                    origin.client()
                            .operations()
                            .watch(
                                    origin.client()
                                            .graph("large")
                                            .startExport(
                                                    new Graph.StartExport(
                                                            export.toString(),
                                                            Optional.empty(),
                                                            Optional.empty()))
                                            .id(),
                                    _ -> {});
            var loads = new ArrayList<Double>();
            var clones = new ArrayList<Double>();
            IntStream.range(0, CLONES)
                    .forEach(round -> {
                        loads.add(cpuMillis(() -> load(local, "load" + round, export)));
                        clones.add(cpuMillis(() -> copy("large", "clone" + round)));
                    });
            report.line(
                    "a million rows: clone %,.0f ms of CPU, load %,.0f ms, ratio %.2f",
                    median(clones), median(loads), median(clones) / median(loads));
        }

        private void change(String graph) {
            var _ =
                    origin.client()
                            .graph(graph)
                            .query(
                                    Query.of(
                                            "UNWIND range(1, 100) AS n MATCH (p:Person {number: n * 200}) SET p.age = p.age + 1"));
        }

        void pulls() {
            Map<String, List<Double>> times =
                    new TreeMap<>(Map.of("small", new ArrayList<>(), "large", new ArrayList<>()));
            var bytes = new LongSummaryStatistics();
            for (int batch = 0; batch < BATCHES; batch++) {
                times.forEach((graph, all) ->
                        all.add(
                                cpuMillis(() ->
                                        IntStream.range(0, PULLS)
                                                .forEach(_ -> {
                                                    change(graph);
                                                    bytes.accept(
                                                            local.client()
                                                                    .pull(
                                                                            graph,
                                                                            new Source.PullGraph(
                                                                                    Optional
                                                                                            .empty(),
                                                                                    Optional
                                                                                            .empty(),
                                                                                    origin.address()
                                                                                            .token()),
                                                                            _ -> {})
                                                                    .bytes());
                                                }))
                                        / PULLS));
            }
            times.forEach((graph, all) ->
                    report.line(
                            "pull of 100 rows into the %s graph: %.1f ms of CPU, at most %,d bytes",
                            graph, median(all), bytes.getMax()));
        }

        void lag() {
            String to = exports.resolve("published").toString();
            var publish =
                    new ArchiveEndpoints.PublishRequest(
                            "small",
                            new ArchiveEndpoints.Publish(
                                    to, Optional.of(10_000L), Optional.empty()));
            var _ =
                    origin.client()
                            .operations()
                            .watch(
                                    origin.client()
                                            .call(ArchiveEndpoints.PUBLISH_GRAPH, publish)
                                            .id(),
                                    _ -> {});
            var _ =
                    local.client()
                            .cloneGraph(
                                    new Source.CloneGraph(
                                            to,
                                            Optional.of("replica"),
                                            Optional.empty(),
                                            Optional.of(true),
                                            Optional.empty()),
                                    _ -> {});
            var lags = new ArrayList<Double>();
            for (int round = 0; round < CLONES; round++) {
                change("small");
                long begin = System.nanoTime();
                while (!count(local, "replica").equals(count(origin, "small"))) {
                    Environment.system().clock().sleep(Duration.ofMillis(100));
                }
                lags.add((System.nanoTime() - begin) / 1e9);
            }
            report.line(
                    "lag through a directory, published every 10 s: median %.1f s, at most %.1f s",
                    median(lags), Collections.max(lags));
        }
    }
}
