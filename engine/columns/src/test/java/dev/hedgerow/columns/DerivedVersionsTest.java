package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Old commits, branches and other schemas are derived from versions in memory or in files. */
@SystemTier
class DerivedVersionsTest {
    private static final String ITEMS =
            """
            node Item { id: U32 @key  text: String?  count: U32? }
            edge Link: Item -> Item
            """;

    private static final int ROWS = 20_000;

    /** A fifth of {@link VersionReader#CHANGES_MIN}. */
    private static final int CHANGES_MIN = 2_000;

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private GraphVersions versions = new GraphVersions(environment.clock(), 64 << 20);
    private Graph graph = create("items");
    @TempDir private Path files;

    @AfterEach
    void close() {
        store.close();
    }

    private Graph create(String name) {
        return new Graphs(store, environment)
                .create(new CreateGraph("default", name, ITEMS, "items.pg", "ann"));
    }

    private GraphVersion get(ViewAddress at) {
        return versions.get(graph, at, environment.clock().deadline(Duration.ofMinutes(1)));
    }

    private void assertEqualsTheStore(ViewAddress at) {
        try (var view = graph.view(at)) {
            GraphVersion version = get(at);
            assertThat(version.commit()).isEqualTo(view.commit());
            assertThat(version.schema().version()).isEqualTo(view.schema().version());
            assertThat(TestDump.of(version.data()))
                    .as("%s with %s", at, view.schema())
                    .isEqualTo(
                            TestDump.of(
                                    new TablesGraph(
                                            TableBuilder.build(view), SearchIndexes.OfGraph.NONE)));
        }
    }

    private static Row node(
            RowOperation operation, String type, Map<String, @Nullable Object> values) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                operation,
                type,
                Optional.empty(),
                Optional.empty(),
                values);
    }

    private static Row edge(RowOperation operation, String type, int from, int to) {
        return new Row.EdgeRow(
                new SourceLocation("test", 1),
                operation,
                type,
                Optional.empty(),
                List.of(from),
                List.of(to),
                Optional.empty(),
                Map.of());
    }

    private static Row item(int id, String text) {
        return node(RowOperation.MERGE, "Item", Map.of("id", id, "text", text));
    }

    private CommitTimestamp write(String branch, List<Row> rows) {
        return graph.write(TRUSTED, WriteRequest.of(branch, rows, "ann")).orThrow().commit();
    }

    /** More rows than are ever derived, in many chunks. */
    private void fill() {
        fill(ROWS);
    }

    private void fill(int count) {
        var rows = new ArrayList<Row>();
        for (int id = 0; id < count; id++) {
            rows.add(item(id, "the text of the item with the number " + id));
        }
        write("main", rows);
    }

    private void branch(String name, ViewAddress from) {
        graph.createBranch(CreateBranch.of(name, "ann").from(from));
    }

    /** Returns the new version, which is pending if rows must be read. */
    private int migrate(String branch, String text) {
        Schema schema = Schemas.parse("items.pg", text);
        return store.transact(tx ->
                        graph.changeSchema(TRUSTED, tx, branch, schema, Optional.empty(), "ann"))
                .version();
    }

    /**
     * Rewrites a number of items in a line of branches, each of which also deletes one and adds
     * links.
     */
    private ViewAddress line(String prefix, int depth, int rows) {
        ViewAddress at = ViewAddress.MAIN;
        for (int level = 0; level < depth; level++) {
            String name = prefix + level;
            branch(name, at);
            var changes = new ArrayList<Row>();
            for (int id = rows - level; id > 0; id--) {
                changes.add(item(id, name));
            }
            for (int id = 0; id < 100; id++) {
                changes.add(edge(RowOperation.DEFAULT, "Link", id, level));
            }
            changes.add(node(RowOperation.DELETE, "Item", Map.of("id", rows + 1 + level)));
            write(name, changes);
            at = new ViewAddress.Head(name);
        }
        return at;
    }

    @Test
    void coldBranchesShareOneScanOfMain() {
        versions = new GraphVersions(environment.clock(), 64 << 20, CHANGES_MIN);
        fill(2 * CHANGES_MIN);
        ViewAddress first = line("a", 2, 600);
        ViewAddress second = line("b", 2, 600);

        assertEqualsTheStore(first);
        assertEqualsTheStore(second);
        assertEqualsTheStore(ViewAddress.MAIN);
        assertThat(versions.statistics().scanned()).isOne();
    }

    @Test
    void branchThatChangedAThirdOfTheRowsIsDerivedInOneStep() {
        versions = new GraphVersions(environment.clock(), 64 << 20, CHANGES_MIN);
        write("main", IntStream.range(0, 6 * CHANGES_MIN).mapToObj(id -> item(id, "")).toList());
        var _ = get(ViewAddress.MAIN);

        assertEqualsTheStore(line("a", 2, CHANGES_MIN + 200));
        assertThat(versions.statistics().scanned()).isOne();
        assertThat(versions.statistics().derived()).isOne();
    }

    @Test
    void changedRowsOfABranchAreReadInPages() {
        fill();
        ViewAddress tip = line("a", 3, 3_000);
        var _ = get(ViewAddress.MAIN);
        var counted = new CountedReads(store);
        graph = new Graphs(counted, environment).open(graph.id());

        var _ = get(tip);
        assertThat(counted.calls.get()).isLessThan(300);
        assertEqualsTheStore(tip);
    }

    /** Counts the point reads and scans of snapshots. */
    private static final class CountedReads extends ForwardingStore {
        final AtomicInteger calls = new AtomicInteger();

        CountedReads(Store store) {
            super(store);
        }

        @Override
        public Snapshot snapshot() {
            return counted(super.snapshot());
        }

        @Override
        public Snapshot snapshot(KeyRange keys, CommitTimestamp at) {
            return counted(super.snapshot(keys, at));
        }

        private Snapshot counted(Snapshot snapshot) {
            return (Snapshot)
                    Proxy.newProxyInstance(
                            Snapshot.class.getClassLoader(),
                            new Class<?>[] {Snapshot.class},
                            (_, method, arguments) -> {
                                calls.addAndGet(arguments == null ? 0 : 1);
                                return method.invoke(snapshot, arguments);
                            });
        }
    }

    @Test
    void addedPropertiesShareTheColumnsAndTheirOwnChunks() {
        fill();
        var _ = get(ViewAddress.MAIN);
        long before = versions.bytes();
        branch("a", ViewAddress.MAIN);
        migrate(
                "a",
                ITEMS.replace(
                        "count: U32?", "count: U32?  weight: F64 @default(1.5)  note: String?"));

        assertEqualsTheStore(new ViewAddress.Head("a"));
        assertThat(versions.bytes() - before).isLessThan(2L * ROWS);
        write(
                "a",
                List.of(
                        node(
                                RowOperation.MERGE,
                                "Item",
                                Map.of("id", 5_000, "weight", 2.5, "note", "only here"))));
        assertEqualsTheStore(new ViewAddress.Head("a"));
        assertThat(versions.statistics().scanned()).isOne();
    }

    @Test
    void conversionOfASmallTypeDoesNotReadTheOthersAgain() {
        fill();
        migrate("main", ITEMS + "node Tag { id: I64 @key  size: I32? }");
        write("main", List.of(node(RowOperation.MERGE, "Tag", Map.of("id", 1, "size", 7))));
        var _ = get(ViewAddress.MAIN);

        int version = migrate("main", ITEMS + "node Tag { id: I64 @key  size: String? }");
        graph.completeSchema(TRUSTED, "main", version, "ann", (_, _) -> {});

        assertEqualsTheStore(ViewAddress.MAIN);
        assertThat(versions.statistics().scanned()).isOne();
    }

    @Test
    void P7_anyCommitOfARandomHistoryEqualsTheStore() {
        for (int run = 0; run < Scale.of(60); run++) {
            long seed = Seeds.next();
            System.out.println("seed " + seed);
            graph = create("run" + run);
            // all versions stay; few do; they are in files
            versions =
                    switch (run % 3) {
                        case 0 -> new GraphVersions(environment.clock(), 64 << 20);
                        case 1 -> new GraphVersions(environment.clock(), 20_000);
                        default -> new GraphVersions(environment, 8_000, files);
                    };
            new RandomHistory(new Random(seed)).play();
            if (run % 3 == 0) {
                assertThat(versions.statistics().scanned()).isEqualTo(1);
            }
            versions.drop(graph.id());
            assertThat(versions.bytes()).isZero();
        }
    }

    /**
     * Writes, forks, merges, restores, migrations and deletions, with reads of any commit between.
     */
    private final class RandomHistory {
        private static final List<String> PROPERTIES =
                List.of(
                        "text: String?",
                        "rank: I32 @default(7)",
                        "flag: Bool?",
                        "sizes: [U32]?",
                        "share: F32?",
                        "count: U32?");

        private final Random random;
        private final List<String> branches = new ArrayList<>(List.of("main"));

        RandomHistory(Random random) {
            this.random = random;
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private ViewAddress anyCommit(String branch) {
            return new ViewAddress.AtCommit(any(graph.log(branch, Optional.empty(), 1_000)).id());
        }

        void play() {
            assertEqualsTheStore(ViewAddress.MAIN);
            for (int step = 0; step < 150; step++) {
                try {
                    change(any(branches), "b" + step);
                } catch (HedgerowException e) {
                    assertThat(e.failure())
                            .isIn(
                                    Failure.SCHEMA_INVALID,
                                    Failure.WRONG_STATE,
                                    Failure.LIMIT_EXCEEDED);
                }
                String branch = any(branches);
                if (random.nextBoolean()) {
                    assertEqualsTheStore(
                            random.nextBoolean()
                                    ? new ViewAddress.Head(branch)
                                    : anyCommit(branch));
                }
            }
        }

        private void change(String branch, String newName) {
            switch (random.nextInt(16)) {
                case 0, 1 -> {
                    branch(
                            newName,
                            random.nextBoolean()
                                    ? new ViewAddress.Head(branch)
                                    : anyCommit(branch));
                    branches.add(newName);
                }
                case 2 -> {
                    graph.deleteBranch(branch);
                    branches.remove(branch);
                }
                case 3, 4 -> migrate(branch, schema(graph.schema(branch)));
                case 7 -> convert(branch);
                case 5, 6 -> {
                    String from = any(branches);
                    if (!from.equals(branch)) {
                        var _ =
                                graph.merge(
                                        TRUSTED,
                                        MergeRequest.of(from, branch, "ann")
                                                .otherwise(new MergeRequest.Resolution.Theirs()));
                    }
                }
                default -> {
                    for (int i = random.nextInt(6); i >= 0; i--) {
                        var _ =
                                graph.write(
                                        TRUSTED,
                                        WriteRequest.of(
                                                branch, List.of(row(graph.schema(branch))), "ann"));
                    }
                }
            }
        }

        /** Converts a property between text and number, and can drop types with their rows. */
        private void convert(String branch) {
            String text = schema(graph.schema(branch));
            text =
                    text.contains("count: String?")
                            ? text.replace("count: String?", "count: U64?")
                            : text.replaceAll("count: U..\\?", "count: String?");
            int version =
                    migrate(
                            branch,
                            random.nextInt(3) == 0
                                    ? text.replaceAll("(node Tag|edge Tagged).*", "")
                                    : text);
            graph.completeSchema(TRUSTED, branch, version, "ann", (_, _) -> {});
        }

        /** Adds and widens types and properties, and seldom drops one. */
        private String schema(Schema now) {
            NodeType item = now.node("Item").orElseThrow();
            var properties = new ArrayList<String>();
            properties.add(widened(item.key().getFirst().toString()) + " @key");
            for (String declaration : PROPERTIES) {
                Optional<Property> present =
                        item.property(declaration.substring(0, declaration.indexOf(':')));
                if (present.isPresent() ? random.nextInt(40) > 0 : random.nextInt(4) == 0) {
                    properties.add(
                            present.filter(Property::nullable)
                                    .map(each -> widened(each.toString()))
                                    .orElse(
                                            declaration.replace(
                                                    "7", Integer.toString(random.nextInt(7, 9)))));
                }
            }
            boolean tags =
                    now.node("Tag").isPresent() ? random.nextInt(40) > 0 : random.nextInt(3) == 0;
            return "node Item { %s }%nedge Link: Item -> Item%n%s"
                    .formatted(
                            String.join("  ", properties),
                            tags ? "node Tag { id: I64 @key }\nedge Tagged: Item -> Tag" : "");
        }

        private String widened(String declaration) {
            return random.nextInt(5) == 0
                    ? declaration.replace("U32", "U64").replace("F32", "F64")
                    : declaration;
        }

        private Row row(Schema schema) {
            RowOperation operation =
                    random.nextInt(6) == 0 ? RowOperation.DELETE : RowOperation.MERGE;
            int id = random.nextInt(12);
            var values = new HashMap<String, @Nullable Object>(Map.of("id", id));
            return switch (random.nextInt(6)) {
                case 0, 1 -> edge(operation, "Link", id, random.nextInt(12));
                case 2 ->
                        random.nextBoolean()
                                ? node(operation, "Tag", values)
                                : edge(operation, "Tagged", id, random.nextInt(12));
                default -> {
                    for (Property property : schema.node("Item").orElseThrow().properties()) {
                        if (operation != RowOperation.DELETE && random.nextBoolean()) {
                            values.putIfAbsent(property.name(), value(property));
                        }
                    }
                    yield node(operation, "Item", values);
                }
            };
        }

        private Object value(Property property) {
            Object number =
                    property.toString().contains("U64") && random.nextBoolean()
                            ? "18446744073709551615"
                            : random.nextInt(100);
            return switch (property.name()) {
                case "text" -> "t" + number;
                case "flag" -> random.nextBoolean();
                case "sizes" -> List.of(number, 1);
                case "share" -> random.nextDouble();
                default -> number;
            };
        }
    }

    @Test
    void oldCommitsAndOtherSchemasOfALargeGraphNeedNoScan() {
        fill();
        CommitTimestamp old = graph.head("main");
        for (int i = 0; i < 100; i++) {
            write("main", List.of(item(i * 17, "changed")));
        }
        var _ = get(ViewAddress.MAIN);
        branch("draft", new ViewAddress.AtCommit(old));
        migrate("draft", ITEMS.replace("count: U32?", "count: U32?  rank: I32 @default(7)"));
        migrate("main", ITEMS + "node Tag { id: I64 @key }");

        assertThat(get(new ViewAddress.AtCommit(old)).commit()).isEqualTo(old);
        assertThat(get(new ViewAddress.Head("draft")).data().nodeProperties(0))
                .containsEntry("rank", 7L)
                .containsEntry("text", "the text of the item with the number 0");
        assertThat(get(ViewAddress.MAIN).schema().node("Tag")).isPresent();
        assertThat(versions.statistics().scanned()).isEqualTo(1);
    }

    @Test
    void oldCommitAndBranchAreDerivedFromTheFileOfALaterCommit() {
        write("main", List.of(item(1, "old"), item(2, "old")));
        CommitTimestamp old = graph.head("main");
        branch("draft", ViewAddress.MAIN);
        write("draft", List.of(item(1, "draft")));
        var rows = new ArrayList<Row>();
        for (int id = 2; id < 1_500; id++) {
            rows.add(item(id, "new text ".repeat(10) + id));
        }
        write("main", rows);
        versions = new GraphVersions(environment, 100_000, files);
        assertThat(get(ViewAddress.MAIN).file()).isNotNull();

        for (ViewAddress at :
                List.of(new ViewAddress.AtCommit(old), new ViewAddress.Head("draft"))) {
            versions = new GraphVersions(environment, 100_000, files);
            assertEqualsTheStore(at);
            assertThat(versions.statistics().scanned()).isZero();
        }
    }

    @Test
    void branchesShareTheMemoryOfTheirParentAndStayWarmWhenItMoves() {
        fill();
        versions = new GraphVersions(environment.clock(), 8 << 20);
        var _ = get(ViewAddress.MAIN);
        long once = versions.bytes();
        var heads = new ArrayList<GraphVersion>();
        for (int i = 0; i < 100; i++) {
            branch("b" + i, ViewAddress.MAIN);
            write(
                    "b" + i,
                    List.of(node(RowOperation.MERGE, "Item", Map.of("id", 7 * i, "count", i))));
        }
        write("main", List.of(item(1, "moved")));
        var _ = get(ViewAddress.MAIN);
        for (int i = 0; i < 100; i++) {
            heads.add(get(new ViewAddress.Head("b" + i)));
        }
        write("main", List.of(item(1, "moved again")));
        var _ = get(ViewAddress.MAIN);

        for (int i = 0; i < 100; i++) {
            assertThat(get(new ViewAddress.Head("b" + i))).isSameAs(heads.get(i));
        }
        // each has its own chunk of 4 KiB
        assertThat(versions.bytes() - once).isBetween(100 * 4_096L, 100 * 8_192L);
        assertThat(versions.statistics().scanned()).isEqualTo(1);
    }

    @Test
    void branchesWithLargeChunksStayBelowTwiceTheGraphWithoutAScan() {
        fill();
        var _ = get(ViewAddress.MAIN);
        long once = versions.bytes();
        for (int i = 0; i < 100; i++) {
            branch("b" + i, ViewAddress.MAIN);
            write("b" + i, List.of(item(i, "b" + i), item(ROWS / 2 + i, "b" + i)));
        }
        for (int round = 0; round < 200; round++) {
            int i = round % 100;
            assertThat(get(new ViewAddress.Head("b" + i)).data().nodeProperties(i))
                    .containsEntry("text", "b" + i);
            assertThat(versions.bytes()).isLessThan(2 * once);
        }
        assertThat(versions.statistics().scanned()).isEqualTo(1);
    }

    @Test
    void earlierHeadsAreNotKept() {
        for (int i = 0; i < 20; i++) {
            write("main", List.of(item(1, "t" + i)));
            var _ = get(ViewAddress.MAIN);
        }
        assertThat(versions.statistics().cached()).isEqualTo(1);
    }

    @Test
    void evictedVersionCountsWhileAQueryHoldsIt() {
        write("main", List.of(item(1, "a")));
        GraphVersion version = get(ViewAddress.MAIN);
        long bytes = versions.bytes();

        Runnable release = versions.hold(graph.id(), version, GraphVersions.Holder.NODE);
        versions.drop(graph.id());
        long held = versions.bytes();
        release.run();

        assertThat(held).isEqualTo(bytes).isPositive();
        assertThat(versions.bytes()).isZero();
    }

    @Test
    void holdersOfOldVersionsAreEndedByTenantWhenTheBudgetIsExhausted() {
        versions = new GraphVersions(environment.clock(), 2 << 20);
        var ended = new ArrayList<String>();
        var releases = new HashMap<String, Runnable>();
        for (int round = 0; round < 40; round++) {
            String text = "%04d".formatted(round).repeat(125);
            write("main", IntStream.range(0, 200).mapToObj(id -> item(id, text + id)).toList());
            String account = round == 0 ? "quiet/app" : "greedy/t" + round;
            releases.put(
                    account,
                    versions.hold(
                            graph.id(),
                            get(ViewAddress.MAIN),
                            new GraphVersions.Holder(
                                    account, Optional.of(() -> ended.add(account)))));
            ended.stream().map(releases::remove).filter(Objects::nonNull).forEach(Runnable::run);
            assertThat(versions.bytes()).isLessThan(9 << 18);
        }

        assertThat(ended).hasSizeBetween(15, 35).allMatch(account -> account.startsWith("greedy/"));
        releases.values().forEach(Runnable::run);
        versions.drop(graph.id());
        assertThat(versions.bytes()).isZero();
    }

    @Test
    void indexCountsWhenAQueryHasBuiltIt() {
        write("main", IntStream.range(0, 2_000).mapToObj(id -> item(id, "a")).toList());
        GraphVersion version = get(ViewAddress.MAIN);
        long bytes = versions.bytes();

        Runnable release = versions.hold(graph.id(), version, GraphVersions.Holder.NODE);
        var _ =
                version.data()
                        .nodes(_ -> true)
                        .ordered("id", ValueRange.ALL, false, ResourceAccount.UNLIMITED);
        release.run();

        assertThat(versions.bytes() - bytes).isBetween(8_000L, 10_000L);
    }

    @Test
    void timeThatIsNotOverShowsLaterCommits() {
        var soon = new ViewAddress.AtTime("main", environment.clock().instant().plusSeconds(50));
        assertThat(get(soon).count()).isZero();
        write("main", List.of(item(1, "a")));
        assertThat(get(soon).count()).isEqualTo(1);
    }
}
