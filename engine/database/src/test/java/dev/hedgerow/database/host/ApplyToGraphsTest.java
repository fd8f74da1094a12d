package dev.hedgerow.database.host;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.RunnerFailpoint;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Migrations of many graphs whose process is killed, or which are cancelled. */
@Timeout(300)
class ApplyToGraphsTest {
    private static final String NARROW = "node Person { name: String @key  age: I32? }";
    private static final String OTHER = "node Person { name: String @key  age: String? }";
    private static final String WIDE =
            "node Person { name: String @key  age: I32? @index  b: I32? }";
    private static final Duration LONG = Duration.ofMinutes(4);
    private static final int PAGE = 2;

    private final Environment environment = Environment.system();

    private ApplyToGraphs type(Store store) {
        var graphs = new Graphs(store, environment);
        return new ApplyToGraphs(graphs, (_, steps) -> new WideSchema(store, graphs, steps), PAGE);
    }

    /** One recorded migration. A record in a commit of its own would show in the log. */
    private record WideSchema(Store store, Graphs graphs, Steps steps)
            implements ApplyToGraphs.Change {
        @Override
        public boolean isPending(GraphId id) {
            return graphs.open(id).migrations(Branch.MAIN).isEmpty();
        }

        @Override
        public boolean apply(GraphId id) {
            Graph graph = graphs.open(id);
            boolean isPending = isPending(id);
            if (isPending) {
                graph.migrate(
                        TRUSTED,
                        new CommitPolicy.Step(
                                Branch.MAIN, List.of(), new Migration(1, "1.pg", "sum")),
                        "ann",
                        policy ->
                                ApplyToGraphs.changeSchema(
                                        policy,
                                        store,
                                        graph,
                                        Branch.MAIN,
                                        _ -> Schemas.parse("1.pg", WIDE),
                                        steps));
            }
            ApplyToGraphs.settleIndexes(graph, Branch.MAIN, steps);
            return isPending;
        }
    }

    /**
     * Five graphs that match, of which one needs a conversion and one cannot have it, and one that
     * does not.
     */
    private final class Site implements AutoCloseable {
        final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
        final Graphs graphs = new Graphs(store, environment);
        final Operations operations = new Operations(store, environment);
        final InstanceId instance = new Ids(environment).instance();
        private long incarnation;

        Site() {
            for (String name : List.of("cust/1", "cust/2", "cust/4", "cust/5", "shop")) {
                create(name, name.equals("cust/2") ? OTHER : NARROW, "5");
            }
            create("cust/3", OTHER, "old");
        }

        private void create(String name, String schema, String age) {
            var row =
                    new Row.NodeRow(
                            new SourceLocation("test", 1),
                            RowOperation.INSERT,
                            "Person",
                            Optional.empty(),
                            Optional.empty(),
                            Map.of("name", "ann", "age", age));
            graphs.create(new CreateGraph("default", name, schema, "people.pg", "ann"))
                    .write(TRUSTED, WriteRequest.of(Branch.MAIN, List.of(row), "ann"))
                    .orThrow();
        }

        OperationId begin() {
            return operations.enqueue(
                    type(store),
                    new ApplyToGraphs.Request("default", "cust/*", Branch.MAIN),
                    Origin.of("ann", "default"));
        }

        /** Starts a process on the store. */
        OperationsRunner start(Store mortal, Failpoints<RunnerFailpoint> failpoints) {
            var type = type(mortal);
            var runner =
                    new OperationsRunner(
                            new Operations(mortal, environment), List.of(type), 1, failpoints);
            runner.start(instance, ++incarnation);
            return runner;
        }

        Operation complete(OperationId id) {
            var runner = start(store, Failpoints.none());
            Operation ended = operations.await(id, LONG);
            var _ = runner.stop(Duration.ofSeconds(5));
            return ended;
        }

        /** Whether the process was killed at this write, before the end of the operation. */
        boolean dies(OperationId id, int write, boolean afterCommit) {
            var mortal = new CrashingStore(store);
            mortal.dieAt(write, afterCommit);
            var runner = start(mortal, Failpoints.none());
            while (!mortal.isDead() && !operations.require(id).state().ended()) {
                var _ = operations.await(id, Duration.ofMillis(5));
            }
            environment.threads().start("bury", () -> runner.stop(Duration.ZERO));
            return !operations.require(id).state().ended();
        }

        /** The number of migrations of each graph, by the commits of its log. */
        List<Integer> migrations() {
            return graphs.list("default", Optional.empty(), 10).stream()
                    .map(entry -> {
                        Graph graph = graphs.open(entry.id());
                        return graph.log(Branch.MAIN, Optional.empty(), 10).size() - 2;
                    })
                    .toList();
        }

        @Override
        public void close() {
            store.close();
        }
    }

    @Test
    void G5_killedAtEachOfItsWritesItMigratesEveryGraphOnce() {
        int deaths = 0;
        boolean died = true;
        for (int write = 0; died; write++) {
            try (var site = new Site()) {
                OperationId id = site.begin();
                died = site.dies(id, write, write % 2 == 0);
                deaths += died ? 1 : 0;

                Operation ended = site.complete(id);

                assertThat(ended.state()).as("killed at %d", write).isEqualTo(State.FAILED);
                assertThat(ended.output().orElseThrow())
                        .as("killed at %d", write)
                        .startsWith("{\"changed\":4,\"unchanged\":0,\"failed\":1,")
                        .contains("Existing rows prevent", "\"count\":1,\"graphs\":[\"cust/3\"]");
                assertThat(site.migrations()).containsExactly(1, 1, 0, 1, 1, 0);
            }
        }
        assertThat(deaths).isGreaterThan(20);
    }

    @Test
    void staleWorkerCannotCommitAMigrationAgain() {
        try (var site = new Site()) {
            Graph graph =
                    site.graphs.open(site.graphs.list("default", Optional.empty(), 1).getFirst());
            var migration =
                    new CommitPolicy.Step(Branch.MAIN, List.of(), new Migration(1, "1.pg", "sum"));
            graph.migrate(TRUSTED, migration, "ann", _ -> {});
            Consumer<CommitPolicy> work =
                    policy ->
                            site.store.transact(tx ->
                                    graph.changeSchema(
                                            policy,
                                            tx,
                                            Branch.MAIN,
                                            Schemas.parse("1.pg", WIDE),
                                            Optional.empty(),
                                            "bob"));

            assertThatThrownBy(() -> graph.migrate(TRUSTED, migration, "bob", work))
                    .hasMessageContaining("changed the applied migrations");
            assertThat(graph.schema(Branch.MAIN).version()).isEqualTo(1);
        }
    }

    @Test
    void cancelledMigrationKeepsItsGraphsAndTheNextOneContinues() {
        try (var site = new Site()) {
            OperationId id = site.begin();
            var recorded = new AtomicInteger();
            // the steps are count, list 1, change 1, …
            Failpoints<RunnerFailpoint> cancel =
                    point -> {
                        if (point == RunnerFailpoint.STEP_RECORDED
                                && recorded.incrementAndGet() == 3) {
                            var _ = site.operations.cancel(id, "bob");
                        }
                    };
            var runner = site.start(site.store, cancel);
            assertThat(site.operations.await(id, LONG).state()).isEqualTo(State.CANCELLED);
            var _ = runner.stop(Duration.ofSeconds(5));
            assertThat(site.migrations()).containsExactly(1, 1, 0, 0, 0, 0);

            Operation next = site.complete(site.begin());

            assertThat(next.output().orElseThrow())
                    .startsWith("{\"changed\":2,\"unchanged\":2,\"failed\":1,");
            assertThat(site.migrations()).containsExactly(1, 1, 0, 1, 1, 0);
        }
    }
}
