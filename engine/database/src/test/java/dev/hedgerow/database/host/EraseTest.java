package dev.hedgerow.database.host;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Erasures whose process is killed at each of its writes, next to a second writer. */
@SystemTier
@Timeout(300)
final class EraseTest {
    private static final String SECRET = "Zq8secret";
    private static final String KEPT = "node Person { name: String @key  age: I64? }";
    private static final String SCHEMA =
            """
            node Person { name: String @key  age: String?  mail: String? @unique  note: String? @index }
            node Pet { name: String @key }
            edge Owns: Person -> Pet
            """;

    private final Environment environment = Environment.system();

    /** What is erased. The drop has three steps that erase, and one that converts. */
    enum Subject {
        NODE,
        HARD_DROP
    }

    static Erase erase(Store store, Graphs graphs, Environment environment) {
        var operations = new Operations(store, environment);
        var settings =
                new Queries.Settings(1 << 20, Optional.empty(), 1 << 20, 1, Duration.ofDays(1));
        return new Erase(
                store,
                graphs,
                operations,
                new Queries(store, graphs, operations, settings, environment),
                new GraphParts(store),
                new Erase.Replaced(
                        (_, _) -> new GraphReplacement.Purged(0, List.of()),
                        _ -> List.of(),
                        (_, _) -> List.of()));
    }

    /** Processes on one disk, one after another. Each opens the store again. */
    private final class Site implements AutoCloseable {
        final MemoryDisk disk = new MemoryDisk(environment.clock());
        final InstanceId instance = new Ids(environment).instance();
        Store store = TestStores.open(disk, environment);
        final GraphId id =
                new Graphs(store, environment)
                        .create(new CreateGraph("t", "g", SCHEMA, "g.pg", "ann"))
                        .id();
        long incarnation;

        Graph graph() {
            return new Graphs(store, environment).open(id);
        }

        CommitTimestamp write(String branch, Map<String, Object> person) {
            var row =
                    new Row.NodeRow(
                            new SourceLocation("test", 1),
                            RowOperation.MERGE,
                            "Person",
                            Optional.empty(),
                            Optional.empty(),
                            new LinkedHashMap<>(person));
            return graph().write(TRUSTED, WriteRequest.of(branch, List.of(row), "bob"))
                    .orThrow()
                    .commit();
        }

        List<OperationType<?>> types(Store seen) {
            var graphs = new Graphs(seen, environment);
            Erase erase = erase(seen, graphs, environment);
            return List.of(
                    erase,
                    new ApplySchema(
                            graphs, new Operations(seen, environment), erase, Failpoints.none()));
        }

        void begin(Subject subject) {
            var operations = new Operations(store, environment);
            List<OperationType<?>> types = types(store);
            var origin = Origin.of("ann", "t");
            store.transact(tx ->
                    subject == Subject.HARD_DROP
                            ? operations.enqueue(
                                    tx,
                                    (ApplySchema) types.getLast(),
                                    new ApplySchema.Request(
                                            id.value(),
                                            Branch.MAIN,
                                            KEPT,
                                            0,
                                            ApplySchema.notAdditive(
                                                    new Graphs(store, environment)
                                                            .open(id)
                                                            .planSchema(
                                                                    Branch.MAIN,
                                                                    Schemas.parse("s.pg", KEPT),
                                                                    0)
                                                            .steps()),
                                            true),
                                    origin)
                            : operations.enqueue(
                                    tx,
                                    (Erase) types.getFirst(),
                                    new Erase.Request(
                                            id.value(),
                                            "g",
                                            "e",
                                            new Graphs(store, environment)
                                                    .erasure(id, "e")
                                                    .plan(
                                                            tx,
                                                            RowSelection.of(
                                                                    EntityKey.NodeKey.of(
                                                                            "Person", SECRET)))),
                                    origin));
        }

        /** Runs a process, and opens the store again. Returns whether it was killed. */
        boolean live(int death, boolean afterCommit) {
            var mortal = new CrashingStore(store);
            var runner =
                    new OperationsRunner(
                            new Operations(mortal, environment),
                            types(mortal),
                            1,
                            Failpoints.none());
            mortal.dieAt(death, afterCommit);
            runner.start(instance, ++incarnation);
            var operations = new Operations(store, environment);
            Target target = Target.shared("graph", id.value());
            try (Store.Watch changes = operations.watch()) {
                while (!mortal.isDead() && operations.inFlight(target)) {
                    changes.await(Duration.ofMillis(2));
                }
            }
            boolean wasKilled = operations.inFlight(target);
            environment.threads().start("bury", () -> runner.stop(Duration.ZERO));
            store.close();
            store = TestStores.open(disk, environment);
            return wasKilled;
        }

        @Override
        public void close() {
            store.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void G12_killedAtEachOfItsWritesItEndsWithTheDataGone(Subject subject) {
        int write = 0;
        for (boolean hasDied = true; hasDied; write++) {
            hasDied = dies(subject, write, false);
            hasDied |= dies(subject, write, true);
        }
        assertThat(write).as("writes of an erasure").isGreaterThan(16);
    }

    private boolean dies(Subject subject, int write, boolean afterCommit) {
        try (var site = new Site()) {
            String name = subject == Subject.NODE ? SECRET : "bea";
            site.write(Branch.MAIN, Map.of("name", "ann", "age", "1"));
            CommitTimestamp first =
                    site.write(
                            Branch.MAIN,
                            Map.of("name", name, "mail", SECRET + 1, "note", SECRET + 2));
            site.graph().createBranch(CreateBranch.of("dev", "ann"));
            site.write("dev", Map.of("name", name, "mail", SECRET + 3));
            if (subject == Subject.HARD_DROP) {
                site.graph().deleteBranch("dev");
            }
            site.begin(subject);

            boolean died = site.live(write, afterCommit);
            site.write(Branch.MAIN, Map.of("name", "ann", "age", "2"));
            var _ = site.live(Integer.MAX_VALUE, false);

            String context = "killed at write " + write;
            assertThat(new Operations(site.store, environment).list(Page.Request.first(9)).items())
                    .as(context)
                    .allMatch(each -> each.state() == State.SUCCEEDED);
            assertThat(site.disk.contains(SECRET)).as(context).isFalse();
            assertThat(site.graph().log(Branch.MAIN, Optional.empty(), 20))
                    .as(context)
                    .filteredOn(commit -> commit.message().startsWith("erased"))
                    .hasSize(1);
            for (ViewAddress at : List.of(ViewAddress.MAIN, new ViewAddress.AtCommit(first))) {
                try (GraphView view = site.graph().view(at)) {
                    NodeType person = view.schema().node("Person").orElseThrow();
                    assertThat(view.count(person))
                            .as(context)
                            .isEqualTo(subject == Subject.NODE ? 1 : 2);
                    assertThat(
                                    view.node(EntityKey.NodeKey.of("Person", "ann"))
                                            .orElseThrow()
                                            .properties()
                                            .get("age"))
                            .hasToString(at.equals(ViewAddress.MAIN) ? "2" : "1");
                }
            }
            return died;
        }
    }
}
