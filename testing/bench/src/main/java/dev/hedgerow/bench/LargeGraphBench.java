package dev.hedgerow.bench;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.WriteRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Measures the limits of graphs in memory: commits next to a node with a million relationships,
 * 1,000 graphs at the same time, and a graph with ten million relationships in memory and in a
 * file.
 */
final class LargeGraphBench implements Benchmark {
    private static final int PEOPLE = 200_000;
    private static final int FOLLOWERS = 1_000_000;
    private static final int COMMITS = 200;
    private static final int GRAPHS = 1_000;
    private static final int LARGE = 1_000_000;
    private static final int DEGREE = 10;
    private static final int QUERIES = 500;

    /** Less than half of what the large graph needs. */
    private static final long SMALL = 100L << 20;

    private static final String FOLLOW =
            """
            node Person { number: I64 @key  name: String }
            edge Follows: Person -> Person @multi { since: I32 }
            """;

    @Override
    public String name() {
        return "large-graphs";
    }

    @Override
    public void run(Path folder, Report report) throws IOException {
        try (var server = new EmbeddedServer(folder.resolve("dense"))) {
            commits(server, report);
        }
        try (var server = new EmbeddedServer(folder.resolve("many"))) {
            graphs(server, report);
        }
        Path large = folder.resolve("large");
        try (var server = new EmbeddedServer(large)) {
            report.doing("load of %,d relationships", LARGE * DEGREE);
            Graph graph = server.create(SocialGraph.graph("large"));
            var source = new SocialGraph(LARGE, DEGREE).source();
            var _ = graph.load(TRUSTED, LoadRequest.of("main", List.of(source), "bench")).orThrow();
            queries(server, "in memory", report);
        }
        for (String start : List.of("in a file", "in a file, after a restart")) {
            try (var server = new EmbeddedServer(large, SMALL)) {
                queries(server, start, report);
            }
        }
    }

    private static void commits(EmbeddedServer server, Report report) {
        report.doing("load of a node with %,d relationships", FOLLOWERS);
        Graph graph =
                server.create(new CreateGraph("default", "dense", FOLLOW, "dense.pg", "bench"));
        var lines = new StringBuilder();
        for (int i = 0; i < PEOPLE; i++) {
            lines.append(
                    "{\"type\":\"Person\",\"data\":{\"number\":%d,\"name\":\"p%d\"}}%n"
                            .formatted(i, i));
        }
        for (int i = 0; i < FOLLOWERS; i++) {
            lines.append(
                    "{\"edge\":\"Follows\",\"from\":%d,\"to\":0,\"data\":{\"since\":%d}}%n"
                            .formatted(i % PEOPLE, i % 75));
        }
        byte[] bytes = lines.toString().getBytes(StandardCharsets.UTF_8);
        lines.setLength(0);
        var source =
                JsonLines.of(
                        new ByteArrayInputStream(bytes), "people", OptionalLong.of(bytes.length));
        var _ = graph.load(TRUSTED, LoadRequest.of("main", List.of(source), "bench")).orThrow();
        String count = "MATCH (:Person {number: 0})<-[f:Follows]-() RETURN count(f)";
        report.line("followers: %s", server.query(graph, count, Map.of()).rows());
        var kinds = List.of("one property", "a new node", "a deleted node", "a new relationship");
        for (int kind = 0; kind < kinds.size(); kind++) {
            var nanos = new long[COMMITS];
            for (int i = 0; i < COMMITS; i++) {
                Row row = row(kind, i);
                var _ =
                        graph.write(TRUSTED, WriteRequest.of("main", List.of(row), "bench"))
                                .orThrow();
                long begun = System.nanoTime();
                var _ = server.query(graph, "RETURN 1", Map.of());
                nanos[i] = System.nanoTime() - begun;
            }
            report.line(
                    "from the commit of %s until queries see it: %s",
                    kinds.get(kind), new LatencySamples(nanos));
        }
    }

    private static Row row(int kind, int number) {
        var location = new SourceLocation("bench", 1);
        Optional<String> none = Optional.empty();
        return switch (kind) {
            case 0, 1 ->
                    new Row.NodeRow(
                            location,
                            RowOperation.UPSERT,
                            "Person",
                            none,
                            Optional.empty(),
                            Map.of("number", kind * PEOPLE + number, "name", "new"));
            case 2 ->
                    new Row.NodeRow(
                            location,
                            RowOperation.DELETE,
                            "Person",
                            none,
                            Optional.empty(),
                            Map.of("number", PEOPLE + number));
            default ->
                    new Row.EdgeRow(
                            location,
                            RowOperation.INSERT,
                            "Follows",
                            none,
                            List.of(number),
                            List.of(0),
                            Optional.empty(),
                            Map.of("since", 1));
        };
    }

    private static void graphs(EmbeddedServer server, Report report) {
        report.doing("%,d graphs", GRAPHS);
        var people = new SocialGraph(1_000, 2);
        String lines = people.nodes(0, people.count()) + people.edges(0, people.edges());
        long before = Memory.usedHeapBytes();
        for (int i = 0; i < GRAPHS; i++) {
            Graph graph = server.create(SocialGraph.graph("g" + i));
            server.load(graph, lines);
            var _ = server.query(graph, SocialGraph.TWO_HOPS, Map.of("number", 7));
        }
        report.line(
                "%,d graphs of 1,000 nodes and 2,000 relationships in memory: %d MiB of heap, %d MiB by our count",
                GRAPHS, (Memory.usedHeapBytes() - before) >> 20, server.queries().bytes() >> 20);
    }

    /** Queries on ten million relationships. */
    private static void queries(EmbeddedServer server, String where, Report report) {
        Graph graph = server.graph("large");
        long begun = System.nanoTime();
        var _ = server.query(graph, SocialGraph.TWO_HOPS, Map.of("number", 7));
        report.line(
                "%,d relationships %s: first query %.0f ms",
                LARGE * DEGREE, where, (System.nanoTime() - begun) / 1e6);
        var samples =
                LatencySamples.of(
                        QUERIES,
                        i -> {
                            long person = i * 7919 % LARGE;
                            var _ =
                                    server.query(
                                            graph, SocialGraph.TWO_HOPS, Map.of("number", person));
                        });
        report.line("  two hops from a node: %s", samples);
        begun = System.nanoTime();
        String all = "MATCH (p:Person)-[k:Knows]->(q) RETURN p.age, count(*), avg(k.since)";
        var _ = server.query(graph, all, Map.of());
        report.line(
                "  groups of all relationships: %.0f ms, %d MiB for graphs",
                (System.nanoTime() - begun) / 1e6, server.queries().bytes() >> 20);
    }
}
