package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.WriteOutcome.Rejected;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads that use a bulk load. In this test even small ones do. */
class LargeLoadTest {
    private static final String SCHEMA =
            """
            node Person {
              name: String @key
              mail: String? @unique
              age: I32? @index
              city: String @default("Bonn")
            }
            node Dog { chip: I64 @key }
            edge Knows: Person -> Person { since: I32? @index }
            edge Owns: Person -> Dog @card(out: 0..2, in: 1..3)
            """;

    private static final List<RowOperation> OPS =
            List.of(
                    RowOperation.DEFAULT,
                    RowOperation.DEFAULT,
                    RowOperation.DEFAULT,
                    RowOperation.DEFAULT,
                    RowOperation.DEFAULT,
                    RowOperation.INSERT,
                    RowOperation.UPSERT,
                    RowOperation.MERGE,
                    RowOperation.UPDATE,
                    RowOperation.DELETE);

    /** Modes that a load in one transaction also has. */
    private static final List<LoadRequest.Mode> MODES =
            List.of(LoadRequest.Mode.MERGE, LoadRequest.Mode.REPLACE, LoadRequest.Mode.INSERT);

    @TempDir private Path folder;
    private final long seed = Seeds.next();

    /**
     * Limits with which every load of more than one row is a bulk load, with a small sort buffer.
     */
    private TestGraph large(StoreKind kind) {
        Path store = folder.resolve("large");
        return new TestGraph(kind, store, SCHEMA, new LoadRequest.Limits(folder, -1, 2_000, 2));
    }

    private TestGraph small(StoreKind kind) {
        return new TestGraph(kind, folder.resolve("small"), SCHEMA);
    }

    private static WriteOutcome load(TestGraph test, String branch, List<Row> rows) {
        return load(test, branch, rows, LoadRequest.Mode.MERGE);
    }

    private static WriteOutcome load(
            TestGraph test, String branch, List<Row> rows, LoadRequest.Mode mode) {
        var source = RowSource.of("ops", rows);
        return test.graph.load(TRUSTED, LoadRequest.of(branch, List.of(source), "ann").mode(mode));
    }

    /** The stored rows of a branch, without the graph's id and unnecessary tombstones. */
    private static SortedMap<Tuple, String> stored(TestGraph test, long branch) {
        var stored = new TreeMap<Tuple, String>();
        try (Store.Snapshot now = test.store.snapshot()) {
            for (Entry entry : now.stream(new BranchKeys(test.graph.id(), branch).all())) {
                Tuple key = GraphKeys.inBranch(entry.key());
                boolean history = List.of("h", "l", "k", "m").contains(key.string(0));
                boolean zero =
                        key.string(0).equals("c") && Arrays.equals(entry.value(), new byte[8]);
                if (!history && !zero && Layer.isRow(entry)) {
                    stored.put(key, Arrays.toString(entry.value()));
                }
            }
        }
        return stored;
    }

    /** Compares a bulk load with a load in one transaction, on main and on a child branch. */
    @EveryStore
    void G10_largeLoadAcceptsAndWritesTheSameAsATransaction(StoreKind kind) {
        var random = new Random(seed);
        int accepted = 0;
        int refused = 0;
        try (var large = large(kind);
                var small = small(kind)) {
            // repeated until both outcomes have occurred often
            for (int round = 0;
                    round < 150 || (round < 1_000 && (accepted < 20 || refused < 10));
                    round++) {
                if (round == 60) {
                    large.graph.createBranch(CreateBranch.of("dev", "ann"));
                    small.graph.createBranch(CreateBranch.of("dev", "ann"));
                }
                String branch = round > 60 && random.nextInt(3) > 0 ? "dev" : Branch.MAIN;
                List<Row> rows = rows(large, random);

                LoadRequest.Mode mode = MODES.get(random.nextInt(MODES.size()));

                WriteOutcome one = load(large, branch, rows, mode);
                WriteOutcome other = load(small, branch, rows, mode);

                String context = "seed %d round %d: %s %s".formatted(seed, round, mode, rows);
                assertThat(one.getClass()).as(context + one + other).isEqualTo(other.getClass());
                if (one instanceof Committed(_, Counts counts, _)) {
                    accepted += counts.total() > 0 ? 1 : 0;
                    assertThat(counts).as(context).isEqualTo(other.orThrow().counts());
                } else if (one instanceof Rejected rejected) {
                    refused++;
                    assertThat(rejected.violations().getFirst().place()).startsWith("ops:");
                }
                assertThat(stored(large, 0)).as(context).isEqualTo(stored(small, 0));
                assertThat(stored(large, 1)).as(context).isEqualTo(stored(small, 1));
            }
        }
        assertThat(accepted).as("seed %d", seed).isGreaterThanOrEqualTo(20);
        assertThat(refused).as("seed %d", seed).isGreaterThanOrEqualTo(10);
    }

    private static List<Row> rows(TestGraph test, Random random) {
        var rows = new ArrayList<Row>();
        int count = 1 + random.nextInt(12);
        for (int i = 0; i < count; i++) {
            String name = "p" + random.nextInt(8);
            RowOperation rowOperation = OPS.get(random.nextInt(OPS.size()));
            switch (random.nextInt(7)) {
                case 0 -> rows.add(test.knows(name, "p" + random.nextInt(8), "since", i));
                case 1 -> {
                    int chip = random.nextInt(5);
                    rows.add(test.node(RowOperation.DEFAULT, "Dog", "chip", chip));
                    rows.add(test.edge(rowOperation, "Owns", name, chip));
                }
                case 2 -> rows.add(test.edge(rowOperation, "Owns", name, random.nextInt(5)));
                case 3 -> rows.add(test.node(rowOperation, "Person", "name", name, "age", i));
                default ->
                        rows.add(
                                test.node(
                                        rowOperation,
                                        "Person",
                                        "name",
                                        name,
                                        "mail",
                                        random.nextInt(3) == 0 ? "m" + random.nextInt(6) : null,
                                        "age",
                                        random.nextInt(3)));
            }
        }
        return random.nextInt(8) == 0 ? rows : distinct(rows);
    }

    private static List<Row> distinct(List<Row> rows) {
        var distinct = new LinkedHashMap<Object, Row>();
        for (Row row : rows) {
            Object identity =
                    switch (row) {
                        case Row.NodeRow node ->
                                List.of(node.type(), node.values().values().iterator().next());
                        case Row.EdgeRow edge -> List.of(edge.type(), edge.from(), edge.to());
                        case Row.BadRow bad -> bad;
                    };
            distinct.putIfAbsent(identity, row);
        }
        return List.copyOf(distinct.values());
    }

    private static List<Row> people(TestGraph test, int count) {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < count; i++) {
            rows.add(test.person("p" + i, "age", i));
        }
        return rows;
    }

    @EveryStore
    void G10_firstBadLinesAreReportedInTheirOrderAndNothingIsWritten(StoreKind kind) {
        try (var test = large(kind)) {
            test.commit(test.person("taken", "mail", "m"));
            CommitTimestamp head = test.graph.head(Branch.MAIN);
            List<Row> rows = people(test, 400);
            for (int i = 0; i < 40; i++) {
                rows.add(10 * i, test.knows("p" + i, "nobody" + (90 - i)));
            }
            rows.add(test.person("late", "mail", "m"));

            var rejected = (Rejected) load(test, Branch.MAIN, rows);

            assertThat(rejected.total()).isEqualTo(2);
            assertThat(rejected.violations())
                    .extracting(Violation::toString)
                    .satisfiesExactly(
                            first ->
                                    assertThat(first)
                                            .contains("Knows[p0]->[nobody90]", "39 more rows"),
                            second -> assertThat(second).contains("Person[late]"));
            assertThat(test.graph.head(Branch.MAIN)).isEqualTo(head);
            assertThat(test.write(test.person("next"))).isInstanceOf(Committed.class);
            assertThat(test.find("p1")).isEmpty();
        }
    }

    @EveryStore
    @LongTier
    void G10_cancelledLoadWritesNothingAndReleasesItsLock(StoreKind kind) {
        try (var test = large(kind)) {
            int cancelled =
                    test.cancelEverywhere(report ->
                            test.graph.load(
                                    TRUSTED,
                                    new LoadRequest(
                                            Branch.MAIN,
                                            List.of(RowSource.of("ops", people(test, 21_000))),
                                            "",
                                            "ann",
                                            Optional.empty(),
                                            (_, _) -> report.run())));
            assertThat(cancelled).isGreaterThan(22);
            assertThat(test.find("p1")).isPresent();
        }
    }

    @EveryStore
    void G10_inputThatBreaksOffFarInLeavesNothingAndIsNotTouchedAnyMore(StoreKind kind) {
        try (var test = large(kind)) {
            var text = new StringBuilder();
            for (int i = 0; i < 20_000; i++) {
                text.append("{\"type\": \"Person\", \"data\": {\"name\": \"p%d\"}}%n".formatted(i));
            }
            var touched = new AtomicInteger();
            var cut =
                    new InputStream() {
                        @Override
                        public int read() throws IOException {
                            touched.incrementAndGet();
                            throw new IOException("cable cut");
                        }

                        @Override
                        public int read(byte[] into, int from, int length) throws IOException {
                            return read();
                        }
                    };
            var bytes = new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8));
            var broken =
                    JsonLines.of(
                            new SequenceInputStream(bytes, cut), "people", OptionalLong.empty());
            var request = LoadRequest.of(Branch.MAIN, List.of(broken), "ann");

            assertThatThrownBy(() -> test.graph.load(TRUSTED, request))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.INPUT_OUTPUT))
                    .hasMessage("Cannot read people: cable cut");

            assertThat(touched).hasValue(1);
            assertThat(test.find("p1")).isEmpty();
            assertThat(test.write(test.person("next"))).isInstanceOf(Committed.class);
        }
    }

    @EveryStore
    void G10_writersAreRefusedDuringALoadAndReadersAreNot(StoreKind kind) {
        try (var test = large(kind)) {
            test.commit(test.person("ann"));
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            var failure = new AtomicReference<@Nullable Failure>();
            test.store.beforeNextCommit(() -> {
                try {
                    test.commit(test.person("bob"));
                } catch (HedgerowException e) {
                    failure.set(e.failure());
                }
                assertThat(test.find("p1")).isEmpty();
                assertThat(test.find("ann")).isPresent();
                test.commitTo("dev", test.person("bob"));
            });

            assertThat(load(test, Branch.MAIN, people(test, 50))).isInstanceOf(Committed.class);

            assertThat(failure.get()).isEqualTo(Failure.LOCKED);
            assertThat(test.find("p1")).isPresent();
            assertThat(test.find("bob")).isEmpty();
            assertThat(test.write(test.person("bob"))).isInstanceOf(Committed.class);
        }
    }

    @EveryStore
    void schemaThatChangesDuringTheLoadRefusesIt(StoreKind kind) {
        try (var test = large(kind)) {
            Schema requested = Schemas.parse("s", SCHEMA + "node Cat { chip: I64 @key }");
            test.store.beforeNextCommit(() ->
                    test.store.transact(tx ->
                            test.graph.changeSchema(
                                    TRUSTED, tx, Branch.MAIN, requested, Optional.empty(), "ann")));
            assertThatThrownBy(() -> load(test, Branch.MAIN, people(test, 5)))
                    .hasMessageContaining("schema changed");
            assertThat(test.find("p1")).isEmpty();
        }
    }

    @EveryStore
    void G11_lostReplyAndARepetitionAreOneLoad(StoreKind kind) {
        try (var test = large(kind)) {
            var key = new IdempotencyKey("load-1", Environment.system().clock().instant());
            List<Row> rows = people(test, 30);
            test.store.loseNextReply();
            assertThatThrownBy(() -> load(test, rows, key)).isInstanceOf(HedgerowException.class);

            Committed repeated = load(test, rows, key).orThrow();

            assertThat(repeated.replayed()).isTrue();
            assertThat(repeated.counts().total()).isEqualTo(30);
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 9)).hasSize(2);
        }
    }

    @Test
    void G11_repeatedInsertIsReplayedAlthoughItsRowsExist() {
        try (var test = large(StoreKind.MEMORY)) {
            var key = new IdempotencyKey("load-1", Environment.system().clock().instant());
            List<Row> rows = people(test, 30);
            Supplier<WriteOutcome> insert =
                    () ->
                            test.graph.load(
                                    TRUSTED,
                                    new LoadRequest(
                                                    Branch.MAIN,
                                                    List.of(RowSource.of("ops", rows)),
                                                    "",
                                                    "ann",
                                                    Optional.of(key),
                                                    (_, _) -> {})
                                            .mode(LoadRequest.Mode.INSERT));
            Committed first = insert.get().orThrow();

            assertThat(insert.get()).isEqualTo(new Committed(first.commit(), first.counts(), true));
        }
    }

    private static WriteOutcome load(TestGraph test, List<Row> rows, IdempotencyKey key) {
        return test.graph.load(
                TRUSTED,
                new LoadRequest(
                        Branch.MAIN,
                        List.of(RowSource.of("ops", rows)),
                        "",
                        "ann",
                        Optional.of(key),
                        (_, _) -> {}));
    }

    /** One more than the number of keys that are compared at a time. */
    private static final int TOO_MANY = 250_001;

    @Test
    @LongTier
    void G8_diffOfMoreThanCanBeComparedListsAndCountsTheFirst() {
        try (var test = large(StoreKind.MEMORY)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            load(test, "dev", people(test, TOO_MANY)).orThrow();
            var dev = new ViewAddress.Head("dev");
            Difference first =
                    test.graph.diff(ViewAddress.MAIN, dev, Difference.Selection.first(10));
            assertThat(first.changes()).hasSize(10);
            assertThat(first.truncated()).isTrue();
            assertThat(first.counts().of("Person").inserted()).isEqualTo(TOO_MANY - 1);
            assertThat(first.counted()).isFalse();
            assertThatThrownBy(() ->
                            test.graph.diff(
                                    ViewAddress.MAIN, dev, Difference.Selection.first(TOO_MANY)))
                    .hasMessageContaining("more than 250,000 changed rows");
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 10)).hasSize(1);
        }
    }

    @EveryStore
    void loadIsInTheFeedComparedAndMergedLikeAnyCommit(StoreKind kind) {
        try (var test = large(kind)) {
            test.commit(test.person("p3", "age", 30), test.person("old"));
            CommitTimestamp before = test.graph.head(Branch.MAIN);
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            load(test, "dev", people(test, 40)).orThrow();

            assertThat(TestGraph.feed(test.graph, "dev", before, 5))
                    .singleElement()
                    .satisfies(commit -> assertThat(commit.changes()).hasSize(40));
            Difference difference =
                    test.graph.diff(
                            ViewAddress.MAIN,
                            new ViewAddress.Head("dev"),
                            Difference.Selection.first(100));
            assertThat(difference.changes()).hasSize(40);
            assertThat(difference.changes())
                    .filteredOn(change -> change.kind() == Change.Kind.UPDATED)
                    .extracting(change -> change.key().toString())
                    .containsExactly("Person[p3]");
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);
            assertThat(test.state(Branch.MAIN)).isEqualTo(test.state("dev"));
        }
    }
}
