package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The complete story of the README: the flights of 2008 are loaded, changed and queried, and the
 * server is killed.
 */
@Timeout(300)
class StoryTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Path FLIGHTS = PackagedServer.distribution().resolve("examples/flights");
    private static final String BUSIEST =
            """
            MATCH (a:Airport)-[r:Route]-(:Airport)
            RETURN a.iata AS iata, sum(r.flights) AS flights
            ORDER BY flights DESC LIMIT 3\
            """;
    private static final String TWO_HOPS =
            """
            MATCH (a:Airport {iata: $from})-[:Route*1..2]->(b:Airport)
            WHERE b.iata <> $from RETURN count(DISTINCT b.iata) AS airports\
            """;
    private static final String TOTALS =
            "MATCH (:Airport)-[r:Route]->(:Airport) RETURN count(r), sum(r.flights)";

    @TempDir Path folder;
    private PackagedServer server;
    private PackagedCommand command;
    private HedgerowClient client;

    @BeforeEach
    void start() {
        server = AcceptanceFixture.server(folder);
        command = AcceptanceFixture.command(folder);
        started();
    }

    private void started() {
        server.start();
        client = server.client(PATIENCE);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void storyWithTheJavaClient() throws Exception {
        GraphClient graph = created();
        warmed(graph.warm());
        theAnswersAreKnown(graph);
        theMergeIsSeen(graph);
        releaseFailsNoReader(graph);
        Graph before = graph.show();
        List<History.Commit> log = graph.log("main", Optional.of(100), Optional.empty()).commits();
        server.kill();
        started();
        GraphClient again = client.graph("flights");
        assertThat(again.show().commit()).isEqualTo(before.commit());
        assertThat(again.show().counts()).isEqualTo(before.counts());
        assertThat(again.log("main", Optional.of(100), Optional.empty()).commits()).isEqualTo(log);
        assertThat(again.branches()).extracting(History.Branch::name).contains("closing", "main");
        QueryResult queryResult =
                again.query(
                        Query.builder("MATCH (a:Airport) RETURN count(*)")
                                .minCommit(before.commit())
                                .build());
        assertThat(queryResult.rows()).hasToString("[[3375]]");
        assertThat(again.release("main").freshness().state()).isEqualTo("fresh");
        server.terminate();
        assertThat(server.ended()).as(server.logTail()).hasValue(0);
    }

    private GraphClient created() throws IOException {
        String schema = Files.readString(FLIGHTS.resolve("flights.pg"));
        var _ = client.graphs().create("flights", schema);
        GraphClient graph = client.graph("flights");
        Load load =
                new Load(
                        "main",
                        List.of("Airport=" + FLIGHTS.resolve("airports.csv")),
                        List.of(
                                "Route=%s:from=origin,to=destination,flights=count"
                                        .formatted(FLIGHTS.resolve("flights-airport.csv"))),
                        List.of(),
                        "airports and routes",
                        null,
                        new Load.Options("merge", List.of("NA"), false));
        WriteResult writeResult = graph.load(load, Load.Listener.NONE);
        assertThat(inserted(writeResult, "Airport")).isEqualTo(3376);
        assertThat(inserted(writeResult, "Route")).isEqualTo(5366);
        assertThat(graph.show().commit()).isEqualTo(writeResult.commit());
        return graph;
    }

    private static long inserted(WriteResult writeResult, String type) {
        return Objects.requireNonNull(writeResult.counts().get(type)).inserted();
    }

    private void warmed(Operation started) {
        Operation ended = client.operations().watch(started.id(), _ -> {});
        assertThat(ended.succeeded()).as(ended.toString()).isTrue();
    }

    private static void theAnswersAreKnown(GraphClient graph) {
        QueryResult busiest = graph.query(Query.of(BUSIEST));
        assertThat(busiest.rows().getFirst()).hasToString("[ATL, 829034]");
        QueryResult hops =
                graph.query(Query.builder(TWO_HOPS).parameters(Map.of("from", "ABE")).build());
        assertThat(hops.rows()).hasToString("[[208]]");
        QueryResult routes = graph.query(Query.of(TOTALS));
        assertThat(routes.rows().getFirst().getFirst()).hasToString("5366");
    }

    private static void theMergeIsSeen(GraphClient graph) {
        var _ = graph.createBranch("closing", "main");
        List<Row> rows =
                List.of(
                        Row.delete("Airport", Map.of("iata", "ABI")),
                        Row.upsertEdge("Route", "ABE", "SFO", Map.of("flights", 365)));
        var _ = graph.mutate("closing", rows, Optional.of("close ABI"));
        assertThat(graph.show().counts()).containsEntry("Airport", 3376L);
        assertThat(graph.dryRunMerge("closing", "main").conflicts()).isEmpty();
        var merge =
                new History.Merge("closing", "main", List.of(), Optional.empty(), Optional.empty());
        WriteResult merged = graph.merge(merge);
        Query query =
                Query.of(
                        """
                        MATCH (a:Airport)
                        OPTIONAL MATCH (:Airport {iata: 'ABE'})-[r:Route]->(:Airport {iata: 'SFO'})
                        RETURN count(DISTINCT a.iata), max(r.flights)\
                        """);
        QueryResult seen = graph.query(query.toBuilder().minCommit(merged.commit()).build());
        assertThat(seen.rows()).hasToString("[[3375, 365]]");
    }

    private void releaseFailsNoReader(GraphClient graph) throws InterruptedException {
        var stopped = new AtomicBoolean();
        var queries = new AtomicLong();
        Set<String> answers = new ConcurrentSkipListSet<>();
        Set<String> failures = new ConcurrentSkipListSet<>();
        Set<String> commits = new ConcurrentSkipListSet<>();
        Runnable reader =
                () -> {
                    while (!stopped.get()) {
                        try {
                            QueryResult queryResult = graph.query(Query.of(TOTALS));
                            commits.add(queryResult.commit());
                            answers.add(queryResult.rows().toString());
                        } catch (ClientException e) {
                            failures.add(e.code() + ": " + e.detail());
                        }
                        queries.incrementAndGet();
                    }
                };
        List<Thread> readers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            readers.add(AcceptanceFixture.ENVIRONMENT.threads().start("reader-" + i, reader));
        }
        try {
            Release first = graph.promote("main", Optional.empty(), Optional.empty());
            var row = Row.upsertEdge("Route", "ABE", "SFO", Map.of("flights", 730));
            WriteResult written = graph.mutate("main", List.of(row), Optional.of("fly more"));
            assertThat(graph.query(Query.of(TOTALS)).commit())
                    .isEqualTo(first.freshness().visible());
            assertThat(graph.release("main").freshness().state()).isEqualTo("behind");
            assertThat(
                            graph.promote("main", Optional.empty(), Optional.empty())
                                    .freshness()
                                    .visible())
                    .isEqualTo(written.commit());
            assertThat(graph.query(Query.of(TOTALS)).commit()).isEqualTo(written.commit());
            assertThat(graph.rollback("main").freshness().visible())
                    .isEqualTo(first.freshness().visible());
            assertThat(graph.follow("main").freshness().state()).isEqualTo("fresh");
        } finally {
            stopped.set(true);
            for (Thread thread : readers) {
                thread.join();
            }
        }
        assertThat(failures).isEmpty();
        assertThat(answers).as("one result for each commit").hasSameSizeAs(commits);
        assertThat(queries.get()).isPositive();
        assertThat(commits).hasSizeBetween(1, 2);
    }

    private PackagedCommand.Result run(int code, String... arguments) {
        PackagedCommand.Result ended = command.run(server, arguments);
        assertThat(ended.code())
                .as(String.join(" ", arguments) + "\n" + ended.out() + ended.err())
                .isEqualTo(code);
        return ended;
    }

    private JsonNode json(String... arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        words.addAll(List.of("--output", "json"));
        return JSON.readTree(run(0, words.toArray(String[]::new)).out());
    }

    @Test
    @LongTier
    void storyWithTheCommand() {
        String airports = "Airport=" + FLIGHTS.resolve("airports.csv");
        String routes =
                "Route=%s:from=origin,to=destination,flights=count"
                        .formatted(FLIGHTS.resolve("flights-airport.csv"));
        String schema = FLIGHTS.resolve("flights.pg").toString();
        assertThat(run(0, "graph", "create", "flights", schema).out())
                .contains("Created graph flights");
        run(4, "graph", "create", "flights", schema);
        run(3, "query", "trains", "RETURN 1");
        JsonNode loaded = json("load", "flights", "--node", airports, "--relationship", routes);
        assertThat(loaded.at("/counts/Airport/inserted").asLong()).isEqualTo(3376);
        assertThat(loaded.at("/counts/Route/inserted").asLong()).isEqualTo(5366);
        run(0, "graph", "warm", "flights");
        JsonNode busiest = json("query", "flights", BUSIEST);
        assertThat(busiest.at("/rows/0/0").asString()).isEqualTo("ATL");
        assertThat(busiest.at("/rows/0/1").asLong()).isEqualTo(829_034);
        assertThat(json("query", "flights", TWO_HOPS, "-p", "from=ABE").at("/rows/0/0").asLong())
                .isEqualTo(208);
        assertThat(run(0, "query", "flights", BUSIEST).out()).contains("ATL", "829034");
        theCommandMerges();
        server.kill();
        run(7, "log", "flights");
        started();
        assertThat(json("graph", "show", "flights").at("/counts/Airport").asLong()).isEqualTo(3375);
        assertThat(json("log", "flights").at("/commits").size()).isGreaterThanOrEqualTo(2);
    }

    private void theCommandMerges() {
        run(0, "branch", "create", "flights", "closing");
        run(0, "query", "flights@closing", "MATCH (a:Airport {iata: 'ABI'}) DETACH DELETE a");
        run(0, "merge", "flights", "closing");
        String head = json("graph", "show", "flights").at("/commit").asString();
        String count = "MATCH (a:Airport) RETURN count(*)";
        JsonNode seen = json("query", "flights", count, "--min-commit", head);
        assertThat(seen.at("/rows/0/0").asLong()).isEqualTo(3375);
        run(5, "query", "flights", "MATCH (a RETURN a");
        run(2, "query", "flights");
    }
}
