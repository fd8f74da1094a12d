package dev.hedgerow.bench;

import dev.hedgerow.api.Operation;
import dev.hedgerow.client.Load;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Measures queries to the packaged server over HTTP, and the same queries in the process. */
final class HttpBench implements Benchmark {
    private static final SocialGraph PEOPLE = new SocialGraph(100_000, 4);
    private static final String GRAPH = "people";
    private static final int STARTS = 3;

    @Override
    public String name() {
        return "http";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        var queryBench = new QueryBench(PEOPLE, GRAPH);
        Path file = folder.resolve("people.jsonl");
        Files.writeString(file, PEOPLE.nodes(0, PEOPLE.count()) + PEOPLE.edges(0, PEOPLE.edges()));
        Path data = folder.resolve("data");
        report.doing("the same in process: loading");
        try (var side = new EmbeddedServer(folder.resolve("side"))) {
            var graph = side.create(SocialGraph.graph(GRAPH));
            side.load(graph, Files.readString(file));
            queryBench.inProcess(side, graph, report);
            report.doing("starting %s", DistributionFolder.folder());
            try (var server = MeasuredServer.start(data)) {
                report.line(
                        "first start, without data: %.0f ms, %d MiB resident",
                        server.startMillis(), server.residentMebibytes());
                fill(server, file, report);
                queryBench.overHttp(server, side, graph, report);
                report.line("resident memory of the server: %d MiB", server.residentMebibytes());
                new HttpWrites(server).run(GRAPH, report);
                report.line("resident memory of the server: %d MiB", server.residentMebibytes());
            }
        }
        restarts(data, queryBench, report);
    }

    private static void fill(MeasuredServer server, Path file, Report report) {
        report.doing("loading over HTTP");
        var client = server.client();
        var _ = client.graphs().create(GRAPH, SocialGraph.SCHEMA);
        long begin = System.nanoTime();
        var load = new Load("main", List.of(), List.of(), List.of(file), "people", null);
        var _ = client.graph(GRAPH).load(load, Load.Listener.NONE);
        double seconds = (System.nanoTime() - begin) / 1e9;
        int rows = PEOPLE.count() + PEOPLE.edges();
        report.line("cold load of %,d rows: %.1f s, %.0f rows/s", rows, seconds, rows / seconds);
        begin = System.nanoTime();
        String id = client.graph(GRAPH).warm().id();
        Operation built = client.operations().watch(id, _ -> {});
        if (!built.succeeded()) {
            throw new IllegalStateException("not built: " + built);
        }
        report.line("first read into memory: %.1f s", (System.nanoTime() - begin) / 1e9);
    }

    private static void restarts(Path data, QueryBench queryBench, Report report)
            throws IOException {
        report.doing("starts with data");
        var starts = new long[STARTS];
        long resident = 0;
        for (int i = 0; i < STARTS; i++) {
            try (var server = MeasuredServer.start(data)) {
                starts[i] = (long) (server.startMillis() * 1e6);
                queryBench.askOnce(server);
                resident = server.residentMebibytes();
            }
        }
        report.line(
                "start with data: %.0f ms, %d MiB resident after one query",
                new LatencySamples(starts).median(), resident);
    }
}
