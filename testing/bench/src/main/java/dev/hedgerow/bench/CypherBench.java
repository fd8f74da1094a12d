package dev.hedgerow.bench;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.LongConsumer;

/**
 * Measures Cypher on 200,000 people with 1,000,000 relationships: eight queries, the time to read
 * the graph into memory, and the time from a commit until queries see it.
 */
final class CypherBench implements Benchmark {
    private static final int PEOPLE = 200_000;
    private static final int EDGES = 1_000_000;
    private static final int CITIES = 100;
    private static final int BUILDS = 5;
    private static final int COMMITS = 200;
    private static final long QUERY_NANOS = 2_000_000_000L;
    private static final int QUERY_RUNS = 2_000;
    private static final int ROUNDS = 5;
    private static final int WARM_UP_ROUNDS = 20;
    private static final int PREPARED = 2_000;
    private static final long GRAPH_BYTES = 1L << 30;
    private static final String SCHEMA =
            """
            node Person { number: I64 @key  name: String  age: I32  city: String  score: F64 }
            edge Knows: Person -> Person @multi { since: I32  weight: F64  kind: String }
            """;

    private final Environment environment = Environment.system();
    private final Deadline deadline = environment.clock().deadline(Duration.ofHours(1));
    private final QueryLimits limits = new QueryLimits(Duration.ofMinutes(1), GRAPH_BYTES);

    @Override
    public String name() {
        return "cypher";
    }

    /**
     * A measured query.
     *
     * @param sql the same query for {@link DuckDbBaseline}; empty if SQL has none
     */
    private record Measured(String name, String cypher, String sql) {}

    private static List<Measured> queries() {
        return List.of(
                new Measured(
                        "lookup by key",
                        "MATCH (p:Person {number: $id}) RETURN p.name, p.age",
                        "SELECT name, age FROM person WHERE id = ?"),
                new Measured(
                        "neighbours",
                        "MATCH (p:Person {number: $id})-[k:Knows]->(f:Person) RETURN f.number, f.name, k.weight",
                        "SELECT f.id, f.name, k.weight FROM knows k JOIN person f ON f.id = k.dst WHERE k.src = ?"),
                new Measured(
                        "two hops, distinct",
                        "MATCH (p:Person {number: $id})-[:Knows]->(:Person)-[:Knows]->(f:Person)"
                                + " RETURN count(DISTINCT f.number)",
                        "SELECT count(DISTINCT b.dst) FROM knows a JOIN knows b ON b.src = a.dst WHERE a.src = ?"),
                new Measured(
                        "three hops, distinct",
                        "MATCH (p:Person {number: $id})-[:Knows]->(:Person)-[:Knows]->(:Person)-[:Knows]->(f:Person)"
                                + " RETURN count(DISTINCT f.number)",
                        "SELECT count(DISTINCT c.dst) FROM knows a JOIN knows b ON b.src = a.dst"
                                + " JOIN knows c ON c.src = b.dst WHERE a.src = ?"),
                new Measured(
                        "groups of all nodes",
                        "MATCH (p:Person) RETURN p.city, count(*) AS c, avg(p.score) ORDER BY c DESC, p.city LIMIT 10",
                        "SELECT city, count(*) AS c, avg(score) FROM person GROUP BY city ORDER BY c DESC, city LIMIT 10"),
                new Measured(
                        "groups of a tenth of the relationships",
                        "MATCH (a:Person)-[k:Knows]->(b:Person) WHERE k.weight > 0.9"
                                + " RETURN b.city, count(*) AS c ORDER BY c DESC, b.city LIMIT 10",
                        "SELECT p.city, count(*) AS c FROM knows k JOIN person p ON p.id = k.dst"
                                + " WHERE k.weight > 0.9 GROUP BY p.city ORDER BY c DESC, p.city LIMIT 10"),
                new Measured(
                        "all paths of two hops, counted",
                        "MATCH (a:Person)-[:Knows]->(b:Person)-[:Knows]->(c:Person) RETURN count(*)",
                        "SELECT count(*) FROM knows a JOIN knows b ON a.dst = b.src"),
                new Measured(
                        "shortest path",
                        "MATCH path = shortestPath((p:Person {number: $id})-[:Knows*1..10]->(f:Person {number: 4242}))"
                                + " RETURN length(path)",
                        ""));
    }

    @Override
    public void run(Path folder, Report report) throws IOException, SQLException {
        try (var store = Stores.open(folder.resolve("store"), environment)) {
            report.doing("load of %,d nodes and %,d relationships", PEOPLE, EDGES);
            Graph graph =
                    new Graphs(store, environment)
                            .create(
                                    new CreateGraph(
                                            "default", "people", SCHEMA, "people.pg", "bench"));
            load(graph, folder.resolve("people.jsonl"));
            var versions = new GraphVersions(environment.clock(), GRAPH_BYTES);
            GraphVersion version = builds(graph, versions, report);
            try (var duckDb = new DuckDbBaseline(folder.resolve("people.jsonl"))) {
                queries().forEach(each -> query(each, version, duckDb, report));
            }
            prepare(version, report);
            commits(graph, versions, report);
        }
    }

    private static void load(Graph graph, Path file) throws IOException {
        var random = new Random(1);
        try (var lines = Files.newBufferedWriter(file)) {
            for (int i = 0; i < PEOPLE; i++) {
                lines.write(
                        "{\"type\":\"Person\",\"data\":{\"number\":%d,\"name\":\"name %d\",\"age\":%d,\"city\":\"city-%d\",\"score\":%s}}%n"
                                .formatted(
                                        i,
                                        i,
                                        random.nextInt(90),
                                        random.nextInt(CITIES),
                                        random.nextDouble()));
            }
            for (int i = 0; i < EDGES; i++) {
                lines.write(
                        "{\"edge\":\"Knows\",\"from\":%d,\"to\":%d,\"data\":{\"since\":%d,\"weight\":%s,\"kind\":\"kind-%d\"}}%n"
                                .formatted(
                                        random.nextInt(PEOPLE),
                                        random.nextInt(PEOPLE),
                                        1990 + random.nextInt(30),
                                        random.nextDouble(),
                                        random.nextInt(8)));
            }
        }
        try (var input = Files.newInputStream(file)) {
            var source = JsonLines.of(input, "people", OptionalLong.of(Files.size(file)));
            var _ = graph.load(TRUSTED, LoadRequest.of("main", List.of(source), "bench")).orThrow();
        }
    }

    private GraphVersion builds(Graph graph, GraphVersions versions, Report report) {
        report.doing("reading the graph into memory");
        var nanos = new long[BUILDS];
        GraphVersion version = versions.get(graph, ViewAddress.MAIN, deadline);
        for (int i = 0; i < BUILDS; i++) {
            versions.drop(graph.id());
            long begun = System.nanoTime();
            version = versions.get(graph, ViewAddress.MAIN, deadline);
            nanos[i] = System.nanoTime() - begun;
        }
        report.line(
                "read into memory: %.0f ms for %,d rows, %d MiB",
                new LatencySamples(nanos).median(), version.count(), version.bytes() >> 20);
        return version;
    }

    private void query(Measured query, GraphVersion version, DuckDbBaseline duckDb, Report report) {
        report.doing("%s", query.name());
        var prepared = new Cypher(environment).prepare(query.cypher(), version.data());
        var rows = new long[1];
        LongConsumer ask =
                i ->
                        prepared.run(
                                version.data(),
                                Map.of("id", i * 7919 % PEOPLE),
                                limits,
                                _ -> ++rows[0] > 0);
        LongConsumer same = i -> duckDb.query(query.sql(), i * 7919 % PEOPLE);
        // the time of the process includes that of the JIT compiler, which needs seconds
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            var _ = processorMillis(ask);
        }
        var ours = new ArrayList<Double>();
        var theirs = new ArrayList<Double>();
        for (int round = 0; round < ROUNDS; round++) {
            ours.add(processorMillis(ask));
            theirs.add(query.sql().isEmpty() ? Double.NaN : processorMillis(same));
        }
        report.line(
                "%-39s %s, %.3f ms of processor, DuckDB %.3f ms",
                query.name(),
                LatencySamples.during(QUERY_NANOS / 2, QUERY_RUNS, ask),
                median(ours),
                median(theirs));
        if (rows[0] == 0) {
            throw new IllegalStateException(query.name() + " has no rows");
        }
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().skip(values.size() / 2).findFirst().orElse(Double.NaN);
    }

    /** The processor time of one call, as an average. */
    private static double processorMillis(LongConsumer work) {
        long processor = Memory.processorNanos();
        long begun = System.nanoTime();
        long calls = 0;
        while (System.nanoTime() - begun < QUERY_NANOS / ROUNDS) {
            work.accept(calls++);
        }
        return (Memory.processorNanos() - processor) / 1e6 / calls;
    }

    private void prepare(GraphVersion version, Report report) {
        var cypher = new Cypher(environment);
        List<String> texts = queries().stream().map(Measured::cypher).toList();
        var samples =
                LatencySamples.of(
                        PREPARED,
                        i -> {
                            var _ =
                                    cypher.prepare(
                                            texts.get((int) (i % texts.size())), version.data());
                        });
        report.line("prepare a query: %s", samples);
    }

    private void commits(Graph graph, GraphVersions versions, Report report) {
        report.doing("commits until queries see them");
        var location = new SourceLocation("bench", 1);
        var nodes = new long[COMMITS];
        var edges = new long[COMMITS];
        for (int i = 0; i < COMMITS; i++) {
            nodes[i] = visible(graph, versions, person(i));
            var edge =
                    new Row.EdgeRow(
                            location,
                            RowOperation.INSERT,
                            "Knows",
                            Optional.empty(),
                            List.of((long) i),
                            List.of(7L),
                            Optional.empty(),
                            Map.of("since", 1, "weight", 0.1, "kind", "kind-1"));
            edges[i] = visible(graph, versions, edge);
        }
        report.line(
                "from the commit of a node until queries see it: %s", new LatencySamples(nodes));
        report.line(
                "from the commit of a relationship until queries see it: %s",
                new LatencySamples(edges));
    }

    private static Row person(long number) {
        return new Row.NodeRow(
                new SourceLocation("bench", 1),
                RowOperation.UPSERT,
                "Person",
                Optional.empty(),
                Optional.empty(),
                Map.of("number", number, "name", "new", "age", 30, "city", "city-1", "score", 0.5));
    }

    private long visible(Graph graph, GraphVersions versions, Row row) {
        var _ = graph.write(TRUSTED, WriteRequest.of("main", List.of(row), "bench")).orThrow();
        long begun = System.nanoTime();
        var _ = versions.get(graph, ViewAddress.MAIN, deadline);
        return System.nanoTime() - begun;
    }
}
