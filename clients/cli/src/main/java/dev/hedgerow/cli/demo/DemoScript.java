package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Executes the steps of {@code hedgerow demo}. */
final class DemoScript {
    private static final String GRAPH = "flights";
    private static final String MAIN = "main";
    private static final String BRANCH = "closing";
    private static final String CLOSED = "ABI";

    /** Queries between two promotions, so that the reader sees both releases. */
    private static final int PAUSE_QUERIES = 50;

    private final DemoOutput demoOutput;
    private final DemoServers servers;
    private final Environment environment;
    private final Path example;
    private final HedgerowClient server;

    DemoScript(DemoOutput demoOutput, DemoServers servers, Environment environment, Path example) {
        this.demoOutput = demoOutput;
        this.servers = servers;
        this.environment = environment;
        this.example = example;
        this.server = servers.start();
    }

    void run() {
        demoOutput.step("Create the graph 'flights' from flights.pg", this::create);
        demoOutput.step("Load airports and routes as one commit", this::load);
        demoOutput.step("Query it with Cypher", this::ask);
        servers.playHalfway(GRAPH);
        demoOutput.step("Change it on a branch, preview the merge, and merge", this::branch);
        demoOutput.step(
                "Pin a release for readers, then promote the next one under load", this::release);
        servers.playLast(GRAPH);
        demoOutput.end();
    }

    /** Plays the story of an agent. */
    void runAgent() {
        new AgentScript(demoOutput, environment, server).run();
    }

    private GraphClient graph() {
        return server.graph(GRAPH);
    }

    private void create() {
        Graph graph = server.graphs().create(GRAPH, text("flights.pg"));
        demoOutput.line("%s, branch %s".formatted(graph.name(), graph.branch()));
        Table table = Table.of("TYPE", "KEY OR ENDS", "PROPERTIES");
        var schema = graph().schema(Optional.empty());
        schema.nodes()
                .forEach(type ->
                        table.row(
                                type.name(),
                                String.join(", ", type.key()),
                                TextFormat.count(type.properties().size())));
        schema.edges()
                .forEach(type ->
                        table.row(
                                type.name(),
                                type.from() + " → " + type.to(),
                                TextFormat.count(type.properties().size())));
        demoOutput.table(table);
    }

    private String text(String file) {
        try {
            return Files.readString(example.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void load() {
        String airports = "Airport=" + example.resolve("airports.csv");
        String routes =
                "Route="
                        + example.resolve("flights-airport.csv")
                        + ":from=origin,to=destination,flights=count";
        Load load =
                new Load(
                        MAIN,
                        List.of(airports),
                        List.of(routes),
                        List.of(),
                        "airports, and routes of 2008",
                        null,
                        new Load.Options("merge", List.of("NA"), false));
        WriteResult writeResult = graph().load(load, Load.Listener.NONE);
        demoOutput.line(
                "%s in 1 commit: %s"
                        .formatted(CellFormat.counts(writeResult.counts()), writeResult.commit()));
    }

    private void ask() {
        demoOutput.line("The ten busiest airports:");
        demoOutput.answer(
                graph().query(
                                Query.of(
                                        """
                                        MATCH (a:Airport)-[r:Route]-(:Airport)
                                        RETURN a.iata AS iata, a.name AS name, a.city AS city,
                                               sum(r.flights) AS flights
                                        ORDER BY flights DESC LIMIT 10\
                                        """)),
                10);
        demoOutput.line("Airports within two hops of ABE:");
        demoOutput.answer(
                graph().query(
                                Query.builder(
                                                """
                                                MATCH (a:Airport {iata: $from})-[:Route*1..2]->(b:Airport)
                                                WHERE b.iata <> $from
                                                RETURN DISTINCT b.iata AS iata, b.name AS name, b.state AS state
                                                ORDER BY iata\
                                                """)
                                        .parameters(Map.of("from", "ABE"))
                                        .build()),
                4);
        demoOutput.line("A shortest path from ABE to Barrow, in the north of Alaska:");
        demoOutput.answer(
                graph().query(
                                Query.builder(
                                                """
                                                MATCH p = shortestPath((a:Airport {iata: $from})-[:Route*1..6]->(b:Airport {iata: $to}))
                                                RETURN length(p) AS hops, p AS path\
                                                """)
                                        .parameters(Map.of("from", "ABE", "to", "BRW"))
                                        .build()),
                1);
    }

    private void branch() {
        History.Branch branch = graph().createBranch(BRANCH, MAIN);
        demoOutput.line("branch %s at %s".formatted(branch.name(), branch.commit()));
        WriteResult writeResult =
                graph().mutate(
                                BRANCH,
                                List.of(
                                        Row.delete("Airport", Map.of("iata", CLOSED)),
                                        Row.upsertEdge(
                                                "Route", "ABE", "SFO", Map.of("flights", 365))),
                                Optional.of("close ABI, fly ABE to SFO daily"));
        demoOutput.line("on %s: %s".formatted(BRANCH, CellFormat.counts(writeResult.counts())));
        History.MergePreview preview = graph().dryRunMerge(BRANCH, MAIN);
        demoOutput.line(
                "preview: %s, %s"
                        .formatted(
                                CellFormat.counts(preview.counts()),
                                TextFormat.plural(preview.conflicts().size(), "conflict")));
        WriteResult merged =
                graph().merge(
                                new History.Merge(
                                        BRANCH,
                                        MAIN,
                                        List.of(),
                                        Optional.empty(),
                                        Optional.of("merge closing")));
        long begun = demoOutput.now();
        QueryResult queryResult =
                graph().query(
                                Query.builder(
                                                """
                                                MATCH (a:Airport) OPTIONAL MATCH (:Airport {iata: 'ABE'})-[r:Route]->(b:Airport {iata: 'SFO'})
                                                WITH count(DISTINCT a.iata) AS airports, max(r.flights) AS abe_to_sfo
                                                RETURN airports, abe_to_sfo\
                                                """)
                                        .minCommit(merged.commit())
                                        .build());
        demoOutput.line(
                "merged as %s; Cypher saw it %s later:"
                        .formatted(merged.commit(), demoOutput.since(begun)));
        demoOutput.answer(queryResult, 1);
    }

    private void release() {
        Release first = graph().promote(MAIN, Optional.empty(), Optional.empty());
        demoOutput.line("readers see " + first.freshness().visible());
        QueryLoop reader = new QueryLoop(graph(), environment.threads());
        try {
            graph().mutate(
                            MAIN,
                            List.of(Row.upsertEdge("Route", "ABE", "SFO", Map.of("flights", 730))),
                            Optional.of("fly ABE to SFO twice a day"));
            reader.awaitQueries(PAUSE_QUERIES);
            demoOutput.line(
                    "wrote a commit; readers are behind by %s"
                            .formatted(
                                    TextFormat.plural(
                                            graph().release(MAIN).freshness().commits(),
                                            "commit")));
            Release second = graph().promote(MAIN, Optional.empty(), Optional.empty());
            demoOutput.line("readers see " + second.freshness().visible());
            reader.awaitQueries(PAUSE_QUERIES);
        } finally {
            reader.stop();
            graph().follow(MAIN);
        }
        demoOutput.line(
                "meanwhile %s queries saw %s and %s; %s failed"
                        .formatted(
                                TextFormat.count(reader.queries()),
                                TextFormat.plural(reader.commits(), "commit"),
                                TextFormat.plural(reader.answers(), "result"),
                                TextFormat.count(reader.failures())));
    }
}
