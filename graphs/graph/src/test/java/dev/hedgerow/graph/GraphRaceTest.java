package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.WriteOutcome.Conflict;
import dev.hedgerow.graph.WriteOutcome.Rejected;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two writers of one graph. The second one always writes between the reads and the commit of the
 * first one.
 */
@AlsoReplicated
class GraphRaceTest {
    @TempDir private Path folder;

    @EveryStore
    void G2_edgeThatWouldExceedTheMaximumIsRefused(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann"));
            for (int chip = 1; chip <= 3; chip++) {
                test.commit(test.node(RowOperation.DEFAULT, "Dog", "chip", chip));
            }
            test.commit(test.edge(RowOperation.DEFAULT, "Owns", "ann", 1));
            test.store.beforeNextCommit(
                    () -> test.commit(test.edge(RowOperation.DEFAULT, "Owns", "ann", 2)));

            assertThat(test.write(test.edge(RowOperation.DEFAULT, "Owns", "ann", 3)))
                    .isInstanceOf(Rejected.class);
            assertThat(test.state(Branch.MAIN)).doesNotContainKey("Owns[ann]->[3]");
        }
    }

    @EveryStore
    void G2_valueThatMustBeUniqueIsTakenByOneOfTwoWriters(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.store.beforeNextCommit(() -> test.commit(test.person("ann", "mail", "x")));

            assertThat(test.write(test.person("bob", "mail", "x"))).isInstanceOf(Rejected.class);
            assertThat(test.find("bob")).isEmpty();
        }
    }

    @EveryStore
    void G2_manyUniqueValuesConflictOnlyWithWritersOfTheSameOnes(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            Function<String, Row[]> batch =
                    prefix ->
                            IntStream.range(10, 60)
                                    .mapToObj(i -> test.person(prefix + i, "mail", prefix + i))
                                    .toArray(Row[]::new);
            test.store.beforeNextCommit(() -> test.commit(test.person("ann", "mail", "a30x")));
            assertThat(test.write(batch.apply("a"))).isInstanceOf(Committed.class);
            assertThat(test.store.runs()).isEqualTo(1);

            test.store.beforeNextCommit(() -> test.commit(test.person("bob", "mail", "b30")));
            assertThat(test.write(batch.apply("b"))).isInstanceOf(Rejected.class);
            assertThat(test.find("b30")).isEmpty();
        }
    }

    /**
     * The other writer adds the missing node before the first snapshot, then before the second, and
     * so on.
     */
    @Test
    void loadOfATableCommitsOrFailsWheneverItsMissingNodeArrives() {
        var outcomes = new HashSet<Class<?>>();
        for (int snapshots = 0; snapshots < 12; snapshots++) {
            try (var test = new TestGraph(StoreKind.MEMORY, folder, Schemas.OPEN)) {
                var _ = loadTable(test, CsvLayout.node("P=p.csv"), "id\n1\n").orThrow();
                var left = new AtomicInteger(snapshots);
                test.store.beforeSnapshots(() -> {
                    if (left.getAndDecrement() == 0) {
                        var _ = loadTable(test, CsvLayout.node("P=p.csv"), "id\n2\n").orThrow();
                    }
                });

                WriteOutcome outcome =
                        loadTable(test, CsvLayout.edge("P:R:P=r.csv"), "from,to\n1,2\n");

                outcomes.add(outcome.getClass());
                assertThat(
                                test.state(Branch.MAIN).keySet().stream()
                                        .filter(key -> key.startsWith("Relationship")))
                        .as("after %d snapshots", snapshots)
                        .hasSize(outcome instanceof Committed ? 1 : 0);
            }
        }
        assertThat(outcomes).containsOnly(Committed.class, Rejected.class);
    }

    private static WriteOutcome loadTable(TestGraph test, CsvLayout layout, String csv) {
        RowSource source =
                Csv.of(
                        layout,
                        new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8)),
                        OptionalLong.empty());
        var tables = new LoadRequest.Tables(Map.of(), List.of(source.name()));
        return test.graph.load(
                TRUSTED,
                LoadRequest.of(Branch.MAIN, List.of(source), "ann").ofTables(Optional.of(tables)));
    }

    @Test
    void largeUpdateOfAStatementConflictsOnlyWithWritersOfItsType() {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            List<EntityKey> people =
                    IntStream.rangeClosed(0, TargetBranch.POINT_READS_MAX)
                            .<EntityKey>mapToObj(i -> EntityKey.NodeKey.of("Person", "p" + i))
                            .toList();
            test.commit(test.person("p7"));
            Schema schema = test.graph.schema(Branch.MAIN);
            Map<Integer, Object> row = test.find("p7").orElseThrow().values();
            var older = new HashMap<>(row);
            older.put(
                    schema.node("Person").orElseThrow().property("age").orElseThrow().number(), 9L);
            Supplier<WriteOutcome> update =
                    () ->
                            test.graph.commit(
                                    TRUSTED,
                                    new Statement.Write(
                                            new Statement(
                                                    "",
                                                    new Statement.ReadSet(
                                                            test.graph.head(Branch.MAIN),
                                                            Set.of(),
                                                            List.of(),
                                                            List.of(),
                                                            List.of())),
                                            Branch.MAIN,
                                            schema.version(),
                                            0,
                                            List.of(
                                                    Change.of(
                                                            schema,
                                                            people.get(7),
                                                            Optional.of(row),
                                                            Optional.of(older))),
                                            people,
                                            "",
                                            "ann",
                                            Optional.empty()),
                                    Runnable::run);

            test.store.beforeNextCommit(() -> test.commit(test.person("p8")));
            assertThat(update.get()).isInstanceOf(WriteOutcome.Conflict.class);

            test.store.beforeNextCommit(
                    () -> test.commit(test.node(RowOperation.DEFAULT, "Dog", "chip", 1)));
            assertThat(update.get()).isInstanceOf(Committed.class);
            assertThat(test.store.runs()).isEqualTo(1);
        }
    }

    @EveryStore
    void G2_keyIsInsertedByOneOfTwoWriters(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.store.beforeNextCommit(() -> test.commit(test.person("ann", "age", 1)));

            assertThat(test.write(test.node(RowOperation.INSERT, "Person", "name", "ann")))
                    .isInstanceOf(Rejected.class);
            assertThat(test.property(Branch.MAIN, "ann", "age")).isEqualTo(1L);
        }
    }

    @EveryStore
    void G2_edgeToAServerThatIsBeingDeletedIsRefused(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann"), test.person("bob"));
            test.store.beforeNextCommit(() -> test.commit(test.noPerson("bob")));

            assertThat(test.write(test.knows("ann", "bob"))).isInstanceOf(Rejected.class);
            assertThat(test.state(Branch.MAIN).keySet()).containsExactly("Person[ann]");
        }
    }

    @EveryStore
    void G2_deletingANodeTakesAnEdgeAlongThatIsBeingAdded(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann"), test.person("bob"));
            test.store.beforeNextCommit(() -> test.commit(test.knows("ann", "bob")));

            Committed done = test.commit(test.noPerson("bob"));

            assertThat(done.counts().of("Knows").deleted()).isEqualTo(1);
            assertThat(test.state(Branch.MAIN).keySet()).containsExactly("Person[ann]");
        }
    }

    @EveryStore
    void G3_maintenanceNeverFailsAUsersWriteButALogicalChangeDoes(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp head = test.commit(test.person("ann")).commit();
            test.store.beforeNextCommit(() -> {
                test.store.compact();
                if (kind == StoreKind.ROCKS) {
                    test.store.backup(folder.resolve("backup"));
                }
                test.graph.purgeDeletedBranches();
            });
            WriteOutcome strict = test.graph.write(TRUSTED, strict(test, head, "age", 1));
            assertThat(strict).isInstanceOf(Committed.class);
            assertThat(test.store.runs()).isEqualTo(1);

            CommitTimestamp next = strict.orThrow().commit();
            test.store.beforeNextCommit(() -> test.commit(test.person("bob")));
            var conflict = (Conflict) test.graph.write(TRUSTED, strict(test, next, "age", 2));
            assertThat(conflict.keys()).containsExactly("Person[bob]");
            assertThat(test.property(Branch.MAIN, "ann", "age")).isEqualTo(1L);
        }
    }

    private static WriteRequest strict(
            TestGraph test, CommitTimestamp head, String property, int value) {
        List<Row> rows = List.of(test.person("ann", property, value));
        return WriteRequest.of(Branch.MAIN, rows, "ann").ifHead(head);
    }

    @EveryStore
    void G4_writersOfDifferentKeysOfOneBranchDoNotConflict(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("hub"), test.person("ann"), test.person("bob"));
            test.store.beforeNextCommit(
                    () -> test.commit(test.person("bob", "age", 2), test.knows("bob", "hub")));

            test.commit(test.person("ann", "age", 1), test.knows("ann", "hub"));

            assertThat(test.store.runs()).isEqualTo(1);
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 10)).hasSize(4);
            try (GraphView view = test.graph.view(ViewAddress.MAIN)) {
                assertThat(view.count(view.schema().edge("Knows").orElseThrow())).isEqualTo(2);
            }
        }
    }

    @EveryStore
    void G4_manyWritersOfDifferentKeysAllSucceedInOneRunEach(StoreKind kind) throws Exception {
        int writers = 8;
        int commits = 25;
        try (var test = new TestGraph(kind, folder)) {
            var threads = new ArrayList<Thread>();
            test.store.beforeNextCommit(() -> {});
            test.commit(test.person("first"));
            int before = test.store.runs();
            for (int writer = 0; writer < writers; writer++) {
                String name = "w" + writer;
                List<Row> rows =
                        IntStream.range(0, commits)
                                .mapToObj(i -> test.person(name + "-" + i))
                                .toList();
                threads.add(
                        Environment.system()
                                .threads()
                                .start(name, () -> rows.forEach(row -> test.commit(row))));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            assertThat(test.store.runs() - before).isEqualTo(writers * commits);
            assertThat(test.state(Branch.MAIN)).hasSize(writers * commits + 1);
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 1_000))
                    .hasSize(writers * commits + 2);
        }
    }

    @EveryStore
    void G11_lostReplyAndARetryAreOneCommit(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            var key = new IdempotencyKey("k1", Environment.system().clock().instant());
            Row row = test.node(RowOperation.INSERT, "Note", "text", "once");
            var request = WriteRequest.of(Branch.MAIN, List.of(row), "ann").idempotent(key);
            test.store.loseNextReply();
            assertThatThrownBy(() -> test.graph.write(TRUSTED, request))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.OUTCOME_UNKNOWN));

            Committed again = test.graph.write(TRUSTED, request).orThrow();

            assertThat(again.replayed()).isTrue();
            assertThat(again.counts().of("Note").inserted()).isEqualTo(1);
            assertThat(again.commit()).isEqualTo(test.graph.head(Branch.MAIN));
            assertThat(test.state(Branch.MAIN)).hasSize(1);

            var other =
                    WriteRequest.of(Branch.MAIN, List.of(test.person("bob")), "ann")
                            .idempotent(key);
            assertThatThrownBy(() -> test.graph.write(TRUSTED, other))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.TOKEN_REUSED));
        }
    }

    @EveryStore
    void writeToABranchThatIsBeingDeletedFails(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            test.store.beforeNextCommit(() -> test.graph.deleteBranch("dev"));

            assertThatThrownBy(() -> test.writeTo("dev", test.person("ann")))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.BRANCH_NOT_FOUND));
        }
    }

    @EveryStore
    void writeToAGraphThatIsBeingDeletedFails(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.store.beforeNextCommit(
                    () -> new DeletedGraphs(test.store, test.graphs).delete(test.graph.id()));

            assertThatThrownBy(() -> test.write(test.person("ann")))
                    .isInstanceOf(HedgerowException.class);
            assertThat(test.graphs.find("default", "people")).isEmpty();
        }
    }
}
