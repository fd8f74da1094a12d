package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GraphVersionsTest {
    private static final String SCHEMA =
            """
            node Person { name: String @key  age: I32?  city: String?  born: Date?  tags: [String]? }
            node Place { country: String  number: I64  open: Bool  @key(country, number) }
            node Note { text: String  at: DateTime? }
            edge Knows: Person -> Person { since: I32? }
            edge Lives: Person -> Place
            edge Wrote: Person -> Note @multi { at: I32? }
            """;

    private final Environment environment = Environment.system();
    @TempDir private Path files;
    private GraphVersions versions = new GraphVersions(environment.clock(), 64 << 20);
    private Store store;
    private Graph graph;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = Stores.open(folder, environment);
        graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "people", SCHEMA, "people.pg", "ann"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Deadline deadline() {
        return environment.clock().deadline(Duration.ofMinutes(1));
    }

    private GraphVersion head(String branch) {
        return versions.get(graph, new ViewAddress.Head(branch), deadline());
    }

    /** What the columns show when they are built from the stored rows. */
    private List<String> stored(ViewAddress address) {
        try (var view = graph.view(address)) {
            return TestDump.of(
                    new TablesGraph(TableBuilder.build(view), SearchIndexes.OfGraph.NONE));
        }
    }

    @Test
    void P7_versionDerivedFromRandomCommitsEqualsOneBuiltFromTheStore() {
        compareRandomCommits();
    }

    @Test
    void P7_versionInAFileEqualsOneBuiltFromTheStore() {
        // the graph grows from a few KiB in memory to several times the memory
        versions = new GraphVersions(environment, 40_000, files);
        compareRandomCommits();
        assertThat(files.resolve(graph.id().value())).isNotEmptyDirectory();
    }

    private void compareRandomCommits() {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        var random = new Random(seed);
        for (int commit = 0; commit < 150; commit++) {
            var rows = new ArrayList<Row>(commit % 10 == 0 ? everybody() : List.of());
            int count = 1 + random.nextInt(commit % 10 == 0 ? 200 : 4);
            for (int i = 0; i < count; i++) {
                rows.add(row(random, commit % 10 > 0 && random.nextInt(12) == 0));
            }
            WriteOutcome outcome = graph.write(TRUSTED, WriteRequest.of("main", rows, "ann"));
            if (outcome instanceof WriteOutcome.Committed && random.nextInt(3) > 0) {
                GraphVersion version = head("main");
                assertThat(version.commit()).isEqualTo(graph.head("main"));
                assertThat(TestDump.of(version.data())).isEqualTo(stored(ViewAddress.MAIN));
            }
        }
        assertThat(head("main").count()).isGreaterThan(100);
    }

    /** All nodes that relationships name, so that few commits are refused. */
    private static List<Row> everybody() {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < 60; i++) {
            rows.add(node(RowOperation.UPSERT, "Person", Map.of("name", "p" + i)));
        }
        for (int i = 0; i < 20; i++) {
            rows.add(
                    node(
                            RowOperation.UPSERT,
                            "Place",
                            Map.of("country", "DE", "number", i, "open", true)));
        }
        return rows;
    }

    private Row row(Random random, boolean delete) {
        String name = "p" + random.nextInt(60);
        String other = "p" + random.nextInt(60);
        RowOperation operation = delete ? RowOperation.DELETE : RowOperation.UPSERT;
        var values = new HashMap<String, @Nullable Object>();
        return switch (random.nextInt(delete ? 3 : 6)) {
            case 0 -> {
                values.put("name", name);
                if (!delete) {
                    values.put("age", random.nextInt(4) == 0 ? null : random.nextInt(100));
                    values.put("city", "c" + random.nextInt(5));
                    values.put("born", "2001-02-0" + (1 + random.nextInt(9)));
                    values.put("tags", List.of("a", "b" + random.nextInt(3)));
                }
                yield node(operation, "Person", values);
            }
            case 1 -> edge(operation, "Knows", List.of(name), List.of(other), values);
            case 2 -> {
                values.put("country", "DE");
                values.put("number", random.nextInt(20));
                if (!delete) {
                    values.put("open", random.nextBoolean());
                }
                yield node(operation, "Place", values);
            }
            case 3 -> {
                values.put("text", "note ".repeat(9) + random.nextInt(1000));
                yield node(RowOperation.INSERT, "Note", values);
            }
            case 4 ->
                    edge(
                            operation,
                            "Lives",
                            List.of(name),
                            List.of("DE", random.nextInt(20)),
                            values);
            default -> {
                values.put("since", random.nextInt(10));
                yield edge(operation, "Knows", List.of(name), List.of(other), values);
            }
        };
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

    private static Row edge(
            RowOperation operation,
            String type,
            List<Object> from,
            List<Object> to,
            Map<String, @Nullable Object> values) {
        return new Row.EdgeRow(
                new SourceLocation("test", 1),
                operation,
                type,
                Optional.empty(),
                from,
                to,
                Optional.empty(),
                values);
    }

    private CommitTimestamp person(String branch, String name, int age) {
        Row row = node(RowOperation.UPSERT, "Person", Map.of("name", name, "age", age));
        graph.write(TRUSTED, WriteRequest.of(branch, List.of(row), "ann")).orThrow();
        return graph.head(branch);
    }

    @Test
    void branchAndOldCommitHaveTheirOwnContent() {
        CommitTimestamp first = person("main", "ann", 30);
        var _ = head("main");
        graph.createBranch(CreateBranch.of("draft", "ann"));
        person("draft", "ben", 40);
        person("main", "cem", 50);
        ViewAddress draft = new ViewAddress.Head("draft");
        ViewAddress old = new ViewAddress.AtCommit(first);
        assertThat(TestDump.of(head("draft").data())).isEqualTo(stored(draft)).hasSize(6);
        assertThat(TestDump.of(head("main").data())).isEqualTo(stored(ViewAddress.MAIN));
        assertThat(TestDump.of(versions.get(graph, old, deadline()).data())).isEqualTo(stored(old));
    }

    @Test
    void branchThatWasCreatedAgainHasNothingOfTheOldOne() {
        graph.createBranch(CreateBranch.of("draft", "ann"));
        person("draft", "ben", 40);
        assertThat(head("draft").count()).isEqualTo(1);
        graph.deleteBranch("draft");
        graph.createBranch(CreateBranch.of("draft", "ann"));
        assertThat(head("draft").count()).isZero();
    }

    @Test
    void versionWithoutChangesIsNotBuiltAgain() {
        person("main", "ann", 30);
        assertThat(head("main")).isSameAs(head("main"));
    }

    @Test
    void P6_graphThatDoesNotFitIsRefusedWithTheMemoryThatItNeeds() {
        for (int i = 0; i < 20; i++) {
            person("main", "p" + i, i);
        }
        var small = new GraphVersions(environment.clock(), 1_000);
        assertThatThrownBy(() -> small.get(graph, ViewAddress.MAIN, deadline()))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> {
                            assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED);
                            assertThat(e).hasMessageContaining("graph-cache-memory");
                        });
    }

    @Test
    void leastRecentlyUsedVersionIsDroppedWhenTheMemoryIsFull() {
        person("main", "ann", 30);
        var _ = head("main");
        long budget = 3 * versions.bytes();
        var small = new GraphVersions(environment.clock(), budget);
        var heads = new ArrayList<GraphVersion>();
        for (int i = 0; i < 20; i++) {
            graph.createBranch(CreateBranch.of("b" + i, "ann"));
            person("b" + i, "ann", i);
            heads.add(small.get(graph, new ViewAddress.Head("b" + i), deadline()));
            assertThat(small.bytes()).isLessThanOrEqualTo(budget);
        }

        assertThat(small.get(graph, new ViewAddress.Head("b19"), deadline()))
                .isSameAs(heads.getLast());
        assertThat(small.get(graph, new ViewAddress.Head("b1"), deadline()))
                .isNotSameAs(heads.get(1));
        small.drop(graph.id());
        assertThat(small.bytes()).isZero();
    }

    @Test
    void mainIsNotScannedForABranchThatIsFarFromIt() {
        graph.createBranch(CreateBranch.of("early", "ann"));
        person("early", "ann", 30);
        List<Row> many =
                IntStream.rangeClosed(0, VersionReader.CHANGES_MIN)
                        .mapToObj(i -> node(RowOperation.UPSERT, "Person", Map.of("name", "p" + i)))
                        .toList();
        graph.write(TRUSTED, WriteRequest.of("main", many, "ann")).orThrow();

        assertThat(head("early").count()).isOne();
        assertThat(versions.statistics().scanned()).isOne();
    }

    @Test
    void cachedVersionCountsItsSchema() {
        var schema =
                new StringBuilder(
                        "interface I { id: I64 @key @description(\"%s\") }"
                                .formatted("x".repeat(10_000)));
        for (int i = 0; i < 50; i++) {
            schema.append(" node N%d implements I {}".formatted(i));
        }
        graph =
                new Graphs(store, environment)
                        .create(
                                new CreateGraph(
                                        "default", "wide", schema.toString(), "wide.pg", "ann"));
        var _ = head("main");
        assertThat(versions.bytes()).isGreaterThan(500_000);
    }

    @Test
    void firstLoadsTogetherBorrowAThirdOfTheBudget() {
        var lender = new GraphVersions(Environment.system().clock(), 3 << 20);

        assertThat(lender.lend(1 << 20)).isTrue();
        assertThat(lender.lend(1)).isFalse();
        assertThat(lender.lend(-100)).isTrue();
        assertThat(lender.lend(100)).isTrue();
    }
}
