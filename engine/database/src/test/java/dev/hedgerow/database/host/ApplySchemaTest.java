package dev.hedgerow.database.host;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A schema migration whose process is killed. */
class ApplySchemaTest {
    private static final String NARROW = "node Person { name: String @key  age: I32? }";
    private static final String WIDE =
            """
            node Person {
              name: String @key
              years: I32? @rename_from("age") @index
              level: I32 @default(7)
            }
            node City { name: String @key @index }
            edge LivesIn: Person -> City
            """;
    private static final String GROWN =
            """
            node Person { name: String @key  age: I32?  mail: String?  level: I32 @default(7) }
            node City { name: String @key @index }
            edge LivesIn: Person -> City
            """;
    private static final String CONVERTED =
            "node Person { name: String @key  age: String @unique }";
    private static final Duration LONG = Duration.ofMinutes(4);

    /** The rows of a page of a backfill. */
    private static final int PAGE = 10;

    private static final int PEOPLE = 25;

    private final Environment environment = Environment.system();

    private Graphs graphs(Store store) {
        return new Graphs(
                store, environment, LoadRequest.Limits.temporary().withBackfillRows(PAGE));
    }

    /** Several processes, one after another, on one store. */
    private final class Site implements AutoCloseable {
        final MemoryDisk disk = new MemoryDisk(environment.clock());
        Store store = TestStores.open(disk, environment);
        Graph graph;
        final InstanceId instance = new Ids(environment).instance();
        private long incarnation;

        Site() {
            this(PEOPLE);
        }

        Site(int people) {
            var request = new CreateGraph("default", "people", NARROW, "people.pg", "ann");
            graph = graphs(store).create(request);
            var rows = new ArrayList<Row>();
            for (int i = 0; i < people; i++) {
                rows.add(person(Map.of("name", "p" + i, "age", i)));
            }
            graph.write(TRUSTED, WriteRequest.of(Branch.MAIN, rows, "ann")).orThrow();
        }

        /** Opens the store again. The disks of a replicated one are not ours. */
        void reopen() {
            if (!TestStores.isReplicated()) {
                store.close();
                store = TestStores.open(disk, environment);
                graph = graphs(store).open(graph.id());
            }
        }

        WriteOutcome write(Row... rows) {
            return graph.write(TRUSTED, WriteRequest.of(Branch.MAIN, List.of(rows), "bob"));
        }

        OperationId begin(String schema) {
            var operations = new Operations(store, environment);
            return operations.enqueue(
                    type(graphs(store)),
                    new ApplySchema.Request(
                            graph.id().value(),
                            Branch.MAIN,
                            schema,
                            0,
                            ApplySchema.notAdditive(
                                    graph.planSchema(Branch.MAIN, Schemas.parse("s.pg", schema), 0)
                                            .steps()),
                            false),
                    Origin.of("ann", "default"));
        }

        /** As a request does it. No runner is there. */
        Operation start(String branch, String text) {
            var schema = Schemas.parse("s.pg", text);
            var request =
                    new ApplySchema.Request(graph.id().value(), branch, text, 0, List.of(), false);
            ApplySchema type = type(graphs(store));
            OperationId id =
                    store.transact(tx ->
                            type.start(
                                    tx,
                                    graph,
                                    request,
                                    schema,
                                    graph.planSchema(branch, schema, 0),
                                    Origin.of("ann", "default")));
            return new Operations(store, environment).require(id);
        }

        private ApplySchema type(Graphs graphs) {
            return type(graphs, Failpoints.none());
        }

        private ApplySchema type(Graphs graphs, Failpoints<ApplyStep> failpoints) {
            return new ApplySchema(
                    graphs,
                    new Operations(store, environment),
                    EraseTest.erase(store, graphs, environment),
                    failpoints);
        }

        /** Runs a process until the operation has ended or the process was killed. */
        void live(OperationId operation, int death, boolean afterCommit) {
            var mortal = new CrashingStore(store);
            var operations = new Operations(mortal, environment);
            var runner =
                    new OperationsRunner(
                            operations, List.of(type(graphs(mortal))), 1, Failpoints.none());
            mortal.dieAt(death, afterCommit);
            runner.start(instance, ++incarnation);
            var watching = new Operations(store, environment);
            var deadline = environment.clock().deadline(LONG);
            while (!mortal.isDead() && !watching.require(operation).state().ended()) {
                assertThat(deadline.passed(environment.clock())).isFalse();
                watching.await(operation, Duration.ofMillis(5));
            }
            // the process is harmless: the test does not wait for its threads
            environment.threads().start("bury", () -> runner.stop(Duration.ZERO));
        }

        /** Runs the operation, and cancels it after this step. */
        void cancelAt(OperationId id, ApplyStep at) {
            var operations = new Operations(store, environment);
            Failpoints<ApplyStep> cancel =
                    step -> {
                        if (step == at) {
                            var _ = operations.cancel(id, "bob");
                        }
                    };
            var runner =
                    new OperationsRunner(
                            operations, List.of(type(graphs(store), cancel)), 1, Failpoints.none());
            runner.start(instance, ++incarnation);
            var _ = operations.await(id, LONG);
            var _ = runner.stop(Duration.ofSeconds(5));
        }

        @Override
        public void close() {
            store.close();
        }
    }

    private static Row person(Map<String, Object> values) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                RowOperation.DEFAULT,
                "Person",
                Optional.empty(),
                Optional.empty(),
                new LinkedHashMap<>(values));
    }

    private static List<Node> aged(Graph graph, int age) {
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            NodeType type = view.schema().node("Person").orElseThrow();
            String property = view.schema().version() == 1 ? "age" : "years";
            return view.find(type, Map.of(property, age), Optional.empty(), 10);
        }
    }

    @Test
    @Timeout(300)
    void G5_killedAtEachOfItsWritesItEndsCompletedAndNothingIsDoneTwice() {
        int deaths = 0;
        for (int write = 0; ; write++) {
            boolean died = false;
            for (boolean after : new boolean[] {false, true}) {
                died |= dies(write, after);
            }
            if (!died) {
                break;
            }
            deaths++;
        }
        assertThat(deaths).as("writes of an apply").isGreaterThan(10);
    }

    @Test
    @Timeout(300)
    void conversionKilledAtEachOfItsWritesKeepsTheRowsOfAnotherWriter() {
        int write = 0;
        while (convertsAfterACrash(write / 2, write % 2 == 1) || write % 2 == 0) {
            write++;
        }
        assertThat(write / 2).as("writes of a conversion").isGreaterThan(9);
    }

    /** Returns whether the process was killed before the end of the operation. */
    private boolean convertsAfterACrash(int write, boolean after) {
        // two pages
        int people = PAGE + 2;
        try (var site = new Site(people)) {
            OperationId id = site.begin(CONVERTED);
            site.live(id, write, after);
            site.reopen();
            var operations = new Operations(site.store, environment);
            boolean died = !operations.require(id).state().ended();
            site.write(
                            person(Map.of("name", "p0", "age", "7000")),
                            person(Map.of("name", "z", "age", "0")))
                    .orThrow();
            site.live(id, Integer.MAX_VALUE, false);

            assertThat(operations.require(id).state())
                    .as("killed at %d", write)
                    .isEqualTo(State.SUCCEEDED);
            try (GraphView view = site.graph.view(ViewAddress.MAIN)) {
                assertThat(view.nodes(view.schema().node("Person").orElseThrow()))
                        .hasSize(people + 1)
                        .allMatch(node -> {
                            String name = node.key().getFirst().toString();
                            return Map.of("p0", "7000", "z", "0")
                                    .getOrDefault(name, name.substring(1))
                                    .equals(node.properties().get("age"));
                        });
            }
            assertThat(site.graph.log(Branch.MAIN, Optional.empty(), 100))
                    .filteredOn(commit -> commit.message().startsWith("schema"))
                    .hasSize(1);
            for (String taken : List.of("0", "1", "11", "7000")) {
                assertThat(site.write(person(Map.of("name", "twin", "age", taken))))
                        .isInstanceOf(WriteOutcome.Rejected.class);
            }
            return died;
        }
    }

    @Test
    @Timeout(300)
    void cancelledConversionChangesNothingAndFreesTheWriters() {
        try (var site = new Site()) {
            var head = site.graph.head(Branch.MAIN);
            OperationId id = site.begin(CONVERTED);
            site.cancelAt(id, ApplyStep.CHANGED);

            assertThat(new Operations(site.store, environment).require(id).state())
                    .isEqualTo(State.CANCELLED);
            assertThat(site.graph.head(Branch.MAIN)).isEqualTo(head);
            assertThat(site.write(person(Map.of("name", "ageless"))))
                    .isInstanceOf(WriteOutcome.Committed.class);
        }
    }

    @Test
    void addedTypesAndPropertiesAreOneCommitOfTheRequest() {
        try (var site = new Site(3)) {
            Operation operation = site.start(Branch.MAIN, GROWN);

            assertThat(operation.state()).isEqualTo(State.SUCCEEDED);
            assertThat(
                            Operations.output(operation, ApplySchema.AppliedSchema.class)
                                    .orElseThrow()
                                    .steps())
                    .hasSize(4);
            assertThat(
                            new Operations(site.store, environment)
                                    .inFlight(operation.targets().getFirst()))
                    .isFalse();
            assertThat(site.write(person(Map.of("name", "new", "level", 1))))
                    .isInstanceOf(WriteOutcome.Committed.class);
        }
    }

    @Test
    void additionWaitsForAnEarlierChange() {
        try (var site = new Site(3)) {
            var head = site.graph.head(Branch.MAIN);
            assertThat(site.start(Branch.MAIN, NARROW.replace("I32?", "I32? @index")).state())
                    .isEqualTo(State.READY);

            assertThat(site.start(Branch.MAIN, GROWN).state()).isEqualTo(State.WAITING);
            assertThat(site.graph.head(Branch.MAIN)).isEqualTo(head);
        }
    }

    @Test
    void waitingChangeDoesNotReachALaterBranchOfTheSameName() {
        try (var site = new Site(3)) {
            site.graph.createBranch(CreateBranch.of("task", "mallory"));
            Operation waiting = site.start("task", NARROW.replace("I32?", "I32? @index"));
            site.graph.deleteBranch("task");
            site.graph.createBranch(CreateBranch.of("task", "ann"));

            site.live(waiting.id(), Integer.MAX_VALUE, false);

            assertThat(site.graph.schema("task")).isEqualTo(site.graph.schema(Branch.MAIN));
        }
    }

    @Test
    void additionLeavesTheRestOfACancelledChangeToAWorker() {
        try (var site = new Site(3)) {
            site.live(site.begin(NARROW.replace("I32?", "I32? @index")), Integer.MAX_VALUE, false);
            site.cancelAt(site.begin(NARROW), ApplyStep.CHANGED);

            assertThat(site.start(Branch.MAIN, GROWN).state()).isEqualTo(State.READY);
        }
    }

    @Test
    void concurrentAdditionsOnManyBranchesAllSucceed() throws Exception {
        try (var site = new Site(3);
                var threads = Executors.newFixedThreadPool(32)) {
            var started = new ArrayList<Future<Operation>>();
            for (int i = 0; i < 200; i++) {
                String name = "b" + i;
                site.graph.createBranch(CreateBranch.of(name, "ann"));
            }
            for (int i = 0; i < 200; i++) {
                String name = "b" + i;
                started.add(
                        threads.submit(
                                () -> site.start(name, NARROW.replace("}", name + ": I64? }"))));
            }
            var versions = new HashSet<Integer>();
            for (Future<Operation> each : started) {
                versions.add(
                        Operations.output(each.get(), ApplySchema.AppliedSchema.class)
                                .orElseThrow()
                                .version());
            }
            assertThat(versions).hasSize(200);
        }
    }

    /** Whether the process was killed before the end of the operation. */
    private boolean dies(int write, boolean after) {
        try (var site = new Site()) {
            OperationId id = site.begin(WIDE);
            site.live(id, write, after);
            var operations = new Operations(site.store, environment);
            boolean died = !operations.require(id).state().ended();

            assertBegunOrNot(site, write);
            site.live(id, Integer.MAX_VALUE, false);

            Operation ended = operations.require(id);
            assertThat(ended.state())
                    .as("killed at %d: %s", write, ended)
                    .isEqualTo(State.SUCCEEDED);
            assertDone(site, write);
            return died;
        }
    }

    /** Whatever the state after the crash, the graph can be opened, read and written. */
    private static void assertBegunOrNot(Site site, int write) {
        int version = site.graph.branch(Branch.MAIN).schemaVersion();
        assertThat(version).isBetween(1, 2);
        assertThat(aged(site.graph, PEOPLE - 1)).as("killed at %d", write).hasSize(1);
        String property = version == 1 ? "age" : "years";
        WriteOutcome written =
                site.graph.write(
                        TRUSTED,
                        WriteRequest.of(
                                Branch.MAIN,
                                List.of(
                                        person(Map.of("name", "new", property, 7_000)),
                                        person(Map.of("name", "p9", property, 7_001))),
                                "ann"));
        assertThat(written).isInstanceOf(WriteOutcome.Committed.class);
    }

    private static void assertDone(Site site, int write) {
        Graph graph = site.graph;
        assertThat(graph.branch(Branch.MAIN).schemaVersion()).isEqualTo(2);
        assertThat(graph.planSchema(Branch.MAIN, Schemas.parse("wide", WIDE), 0).steps()).isEmpty();
        assertThat(graph.log(Branch.MAIN, Optional.empty(), 100))
                .as("killed at %d", write)
                .filteredOn(commit -> commit.message().startsWith("schema version 2: "))
                .extracting(Commit::schemaVersion)
                .containsExactly(2);
        assertThat(aged(graph, 7_000)).hasSize(1);
        assertThat(aged(graph, 7_001)).hasSize(1);
        assertThat(aged(graph, 9)).isEmpty();
        assertThat(aged(graph, PEOPLE - 1)).hasSize(1);
    }

    @Test
    @Timeout(300)
    void cancelledChangeIsCompletedByTheNext() {
        ApplyStep[] steps = ApplyStep.values();
        // after the last step there is nothing to cancel
        for (int i = 0; i < steps.length - 1; i++) {
            ApplyStep at = steps[i];
            try (var site = new Site()) {
                OperationId cancelled = site.begin(WIDE);
                site.cancelAt(cancelled, at);
                var operations = new Operations(site.store, environment);
                assertThat(operations.require(cancelled).state()).isEqualTo(State.CANCELLED);
                assertBegunOrNot(site, i);

                OperationId again = site.begin(WIDE);
                site.live(again, Integer.MAX_VALUE, false);

                assertThat(operations.require(again).state()).isEqualTo(State.SUCCEEDED);
                assertDone(site, i);
            }
        }
    }

    @Test
    @Timeout(300)
    void applyingAgainChangesNothing() {
        try (var site = new Site()) {
            site.live(site.begin(WIDE), Integer.MAX_VALUE, false);
            var head = site.graph.head(Branch.MAIN);
            OperationId again = site.begin(WIDE);
            site.live(again, Integer.MAX_VALUE, false);

            assertThat(new Operations(site.store, environment).require(again).state())
                    .isEqualTo(State.SUCCEEDED);
            assertThat(site.graph.head(Branch.MAIN)).isEqualTo(head);
        }
    }

    @Test
    @Timeout(300)
    void impossibleOperationFailsWithAReasonAndIsNotRetried() {
        try (var site = new Site()) {
            OperationId id =
                    site.begin("node Person { name: String @key  age: I32? @range(0..20) }");
            site.live(id, Integer.MAX_VALUE, false);

            Operation ended = new Operations(site.store, environment).require(id);
            assertThat(ended.state()).isEqualTo(State.FAILED);
            assertThat(ended.fault().orElseThrow().code()).isEqualTo(Failure.SCHEMA_INVALID);
            assertThat(ended.fault().orElseThrow().sentence()).contains("Person[p21]");
            assertThat(
                            site.graph.write(
                                    TRUSTED,
                                    WriteRequest.of(
                                            Branch.MAIN,
                                            List.of(person(Map.of("name", "old", "age", 3_000))),
                                            "ann")))
                    .isInstanceOf(WriteOutcome.Committed.class);
            assertThat(site.graph.branch(Branch.MAIN).schemaVersion()).isEqualTo(1);
        }
    }
}
