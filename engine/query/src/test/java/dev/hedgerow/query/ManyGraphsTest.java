package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many graphs on one server, and queries that need too much. */
@Timeout(120)
final class ManyGraphsTest {
    private static final int GRAPHS = 1_000;
    private static final int BURST = 30;
    private static final String ROWS =
            "UNWIND range(0, 1000000000) AS x UNWIND range(0, 1000000000) AS y ";
    private static final String ENDLESS = ROWS + "RETURN count(*)";

    private final Environment environment = Environment.system();
    private final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
    private final Graphs graphs = new Graphs(store, environment);

    @AfterEach
    void close() {
        store.close();
    }

    private Queries queries(long graphBytes) {
        return queries(graphBytes, environment);
    }

    private Queries queries(long graphBytes, Environment ofQueries) {
        var settings =
                new Queries.Settings(graphBytes, Optional.empty(), 16 << 20, 1, Duration.ofDays(1));
        return new Queries(store, graphs, new Operations(store, environment), settings, ofQueries);
    }

    /** A graph with one node. */
    private Graph create(int number) {
        Graph graph =
                graphs.create(
                        new CreateGraph(
                                "default",
                                "g" + number,
                                "node Mark { number: I64 @key }",
                                "marks.pg",
                                "ann"));
        Row row =
                new Row.NodeRow(
                        new SourceLocation("test", 1),
                        RowOperation.INSERT,
                        "Mark",
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("number", number));
        var _ = graph.write(TRUSTED, WriteRequest.of("main", List.of(row), "ann")).orThrow();
        return graph;
    }

    private static QueryRequest request(String cypher, Duration timeout) {
        return new QueryRequest(
                cypher,
                Map.of(),
                Optional.empty(),
                QueryRequest.Limits.INTERACTIVE.withTimeout(timeout));
    }

    private static String rows(Queries queries, Graph graph, String cypher) {
        QueryRequest request = request(cypher, Duration.ofMinutes(1));
        return QueryFixture.autoCommit(queries, graph, ViewAddress.MAIN, request, WriteAccess.NONE)
                .rows()
                .toString();
    }

    @Test
    void P9_idleGraphsNeedNoMemory() {
        String mark = "MATCH (m:Mark) RETURN m.number";
        List<Graph> all = new ArrayList<>();
        for (int i = 0; i < GRAPHS; i++) {
            all.add(create(i));
        }
        Queries single = queries(1 << 20);
        assertThat(single.bytes()).isZero();
        assertThat(rows(single, all.getFirst(), mark)).isEqualTo("[[0]]");
        long budget = 20 * single.bytes();

        Queries queries = queries(budget);
        for (int i = 0; i < GRAPHS; i++) {
            assertThat(rows(queries, all.get(i), mark)).isEqualTo("[[%d]]".formatted(i));
            assertThat(queries.bytes()).isLessThanOrEqualTo(budget);
        }
        assertThat(rows(queries, all.getFirst(), mark)).isEqualTo("[[0]]");
    }

    /** Starts a query, and returns when it waits for its turn. */
    private Thread enqueue(Runnable query) {
        Thread thread = Thread.ofPlatform().start(query);
        while (thread.getState() != Thread.State.TIMED_WAITING && thread.isAlive()) {
            Thread.onSpinWait();
        }
        return thread;
    }

    @Test
    void P9_burstOfQueriesOnOneGraphDoesNotDelayAnotherGraph() throws InterruptedException {
        // no time slice ends, so the burst cannot finish while it is being queued
        Queries queries =
                queries(
                        1 << 20,
                        new Environment(
                                new TestClock(), environment.threads(), environment.random()));
        Graph busy = create(1);
        Graph calm = create(2);
        List.of(busy, calm)
                .forEach(graph -> rows(queries, graph, "MATCH (m:Mark) RETURN m.number"));
        var threads = new ArrayList<Thread>();
        Thread endless =
                Thread.ofPlatform()
                        .start(() ->
                                QueryFixture.refused(
                                        Failure.CANCELLED, () -> rows(queries, busy, ENDLESS)));
        threads.add(endless);
        while (queries.running().list("default").isEmpty()) {
            Thread.onSpinWait();
        }
        var ended = new AtomicInteger();
        var endedBefore = new AtomicInteger(BURST);
        for (int i = 0; i < BURST; i++) {
            threads.add(
                    enqueue(() -> {
                        rows(queries, busy, "UNWIND range(1, 200000) AS x RETURN sum(x % 7)");
                        ended.incrementAndGet();
                    }));
        }
        threads.add(
                enqueue(() -> {
                    rows(queries, calm, "MATCH (m:Mark) RETURN m.number");
                    endedBefore.set(ended.get());
                }));

        RunningQueries.RunningQuery first =
                queries.running().list("default").stream()
                        .filter(query -> query.cypher().equals(ENDLESS))
                        .findFirst()
                        .orElseThrow();
        queries.running().cancel(first);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(ended.get()).isEqualTo(BURST);
        assertThat(endedBefore.get()).isLessThan(BURST / 2);
    }

    @Test
    void P9_runawayQueryEndsAtItsLimits() {
        Queries queries = queries(1 << 20);
        Graph graph = create(1);
        QueryFixture.refused(
                Failure.DEADLINE_EXCEEDED,
                () ->
                        QueryFixture.autoCommit(
                                queries,
                                graph,
                                ViewAddress.MAIN,
                                request(ENDLESS, Duration.ofMillis(50)),
                                WriteAccess.NONE));
        QueryFixture.refused(
                Failure.LIMIT_EXCEEDED,
                () -> rows(queries, graph, ROWS + "RETURN size(collect(y))"));
        assertThat(rows(queries, graph, "MATCH (m:Mark) RETURN m.number")).isEqualTo("[[1]]");
    }
}
