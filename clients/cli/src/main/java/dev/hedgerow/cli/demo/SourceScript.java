package dev.hedgerow.cli.demo;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.kernel.Environment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps of {@code hedgerow demo --source}: a blue-green release of a graph whose files change.
 */
record SourceScript(DemoOutput out, SingleServer server, Flights flights, Environment environment) {
    private static final String GRAPH = "airports";
    private static final String FILE = "lake/" + Flights.AIRPORTS;
    private static final String COUNT = "MATCH (a:Airport) RETURN count(*) AS airports";

    /** The queries in each phase, so that the reader sees both releases. */
    private static final int QUERIES = 50;

    void run() {
        out.step("Keep a graph equal to a directory, and pin a release for its readers", this::add);
        var reader =
                new QueryLoop(server.client().graph(GRAPH), Query.of(COUNT), environment.threads());
        try {
            out.step(
                    "A reader queries all the time; a job takes the materialization lock",
                    () -> rebuild(reader));
            reader.awaitQueries(QUERIES);
        } finally {
            reader.stop();
        }
        out.line(
                "Meanwhile %s queries counted %s; %s failed"
                        .formatted(
                                TextFormat.count(reader.queries()),
                                String.join(" or ", reader.answers()),
                                TextFormat.count(reader.failures())));
        DemoOutput.require(
                reader.failures() == 0 && reader.answers().size() == 2,
                "the reader must see the old graph, and then the new one");
    }

    private void add() {
        DemoShell shell = server.shell();
        shell.write(
                FILE,
                flights.text(Flights.AIRPORTS)
                        .lines()
                        .limit(3_001)
                        .collect(Collectors.joining("\n")));
        shell.runBriefly(5, "source", "add", GRAPH, shell.directory().resolve("lake").toString());
        var _ = shell.run("release", "promote", GRAPH);
    }

    private void rebuild(QueryLoop reader) {
        DemoShell shell = server.shell();
        String lock = shell.run("release", "lock", "acquire", GRAPH, "nightly");
        out.step(
                "The file grows, and its writer says so: the graph is reported stale",
                () -> {
                    DemoOutput.require(!warnsReaders(), "the graph must be fresh at first");
                    shell.write(FILE, flights.text(Flights.AIRPORTS));
                    shell.runBriefly(4, "source", "touch", GRAPH);
                    var _ = shell.run("query", GRAPH, COUNT);
                    DemoOutput.require(warnsReaders(), "the graph must be reported stale");
                });
        out.step(
                "It is rebuilt beside the release, which only the lock's holder can swap",
                () -> {
                    var _ =
                            out.await(
                                    "the source is fresh",
                                    () ->
                                            Optional.of(
                                                            server.client()
                                                                    .call(
                                                                            SourceEndpoints
                                                                                    .SHOW_SOURCE,
                                                                            new OfGraph(GRAPH)))
                                                    .filter(source ->
                                                            source.state().equals("fresh")));
                    reader.awaitQueries(QUERIES);
                    var _ = shell.run("query", GRAPH, COUNT);
                    shell.refused("release", "promote", GRAPH);
                    var _ = shell.run("release", "promote", GRAPH, "--lock-token", lock);
                    var _ = shell.run("release", "lock", "release", GRAPH, lock);
                    var _ = shell.run("query", GRAPH, COUNT);
                });
    }

    private boolean warnsReaders() {
        return !server.client()
                .graph(GRAPH)
                .query(Query.of(COUNT))
                .warnings()
                .orElse(List.of())
                .isEmpty();
    }
}
