package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.columns.chunk.ChunkCache;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Graphs that need more memory than there is, and what is left of them after a restart. */
@SystemTier
class SnapshotTest {
    private static final String SCHEMA =
            """
            node Person { name: String @key  age: I32?  score: F64?  tags: [String]?  price: Decimal(8, 2)? }
            edge Knows: Person -> Person { since: I64? }
            """;

    /** Three chunks. */
    private static final int PERSONS = 2_100;

    /** Less than the graph needs, which has about 500 KiB. */
    private static final long SMALL = 160_000;

    private final Environment environment = Environment.system();
    @TempDir private Path folder;
    private Store store;
    private Graph graph;
    private GraphVersions versions;

    @BeforeEach
    void open() {
        store = Stores.open(folder.resolve("store"), environment);
        graph = create("people");
        restart();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Graph create(String name) {
        Graph created =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", name, SCHEMA, "people.pg", "ann"));
        var rows = new ArrayList<Row>();
        for (int i = 0; i < PERSONS; i++) {
            rows.add(person(i, i % 90));
        }
        for (int i = 0; i < PERSONS; i++) {
            rows.add(knows(i, i * 7 % PERSONS));
        }
        created.write(TRUSTED, WriteRequest.of("main", rows, "ann")).orThrow();
        return created;
    }

    private static Row person(int number, int age) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                RowOperation.UPSERT,
                "Person",
                Optional.empty(),
                Optional.empty(),
                Map.of(
                        "name",
                        "person " + number,
                        "age",
                        age,
                        "score",
                        number / 4.0,
                        "tags",
                        List.of("t" + number % 3),
                        "price",
                        number + ".25"));
    }

    private static Row knows(int from, int to) {
        return new Row.EdgeRow(
                new SourceLocation("test", 1),
                RowOperation.UPSERT,
                "Knows",
                Optional.empty(),
                List.of("person " + from),
                List.of("person " + to),
                Optional.empty(),
                Map.of("since", 2000L + from));
    }

    /** Another process on the same disk. */
    private void restart() {
        versions = new GraphVersions(environment, SMALL, folder.resolve("graphs"));
    }

    private GraphVersion head() {
        return versions.get(
                graph, ViewAddress.MAIN, environment.clock().deadline(Duration.ofMinutes(1)));
    }

    private void assertThatHeadEqualsTheStore() {
        try (var view = graph.view(ViewAddress.MAIN)) {
            assertThat(TestDump.of(head().data()))
                    .isEqualTo(
                            TestDump.of(
                                    new TablesGraph(
                                            TableBuilder.build(view), SearchIndexes.OfGraph.NONE)));
        }
    }

    private static Path file(GraphVersion version) {
        return Objects.requireNonNull(version.file()).path();
    }

    @Test
    void graphLargerThanTheMemoryIsInAFile() {
        assertThatHeadEqualsTheStore();
        assertThat(file(head())).isNotEmptyFile();
        assertThat(versions.bytes()).isLessThan(SMALL);
    }

    @Test
    void fileIsUsedAfterARestartWithTheCommitsSinceThen() {
        Path file = file(head());
        graph.write(TRUSTED, WriteRequest.of("main", List.of(person(3, 91)), "ann")).orThrow();
        restart();
        assertThat(file(head())).isEqualTo(file);
        assertThatHeadEqualsTheStore();
    }

    @Test
    void filesDoNotGrowWithoutLimit() throws IOException {
        long first = Files.size(file(head()));
        for (int i = 0; i < 30; i++) {
            var rows = new ArrayList<Row>();
            for (int person = i; person < PERSONS; person += 300) {
                rows.add(person(person, i));
            }
            graph.write(TRUSTED, WriteRequest.of("main", rows, "ann")).orThrow();
            var _ = head();
        }
        assertThatHeadEqualsTheStore();
        assertThat(Files.size(file(head()))).isLessThan(5 * first);
        try (var files = Files.list(file(head()).resolveSibling(""))) {
            assertThat(files.count()).isLessThanOrEqualTo(3);
        }
    }

    @Test
    void fileOfACommitThatTheLogDoesNotHaveIsNotUsed() throws IOException {
        Path file = file(head());
        Graph other = create("others");
        Path copy = file.resolveSibling("../" + other.id()).resolve("1");
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        Files.copy(file, copy);
        graph = other;
        assertThat(file(head())).hasFileName("2");
        assertThatHeadEqualsTheStore();
    }

    @Test
    void damagedFileIsReplaced() throws IOException {
        Path file = file(head());
        byte[] content = Files.readAllBytes(file);
        for (int at = 100; at < content.length; at += content.length / Scale.of(20)) {
            restart();
            byte[] damaged = content.clone();
            damaged[at] ^= 4;
            Files.write(file, damaged);
            assertThatHeadEqualsTheStore();
        }
    }

    @Test
    void unfinishedFileIsNotUsed() throws IOException {
        Path file = file(head());
        byte[] content = Files.readAllBytes(file);
        Files.write(file, java.util.Arrays.copyOf(content, content.length - 1));
        restart();
        assertThat(file).doesNotExist();
        assertThatHeadEqualsTheStore();
    }

    @Test
    void graphWithoutRoomForItsFileFailsAloneAndLeavesNothing() {
        var free = new AtomicLong(DiskBudget.FLOOR);
        try (var _ = DiskBudget.open(folder, free::get)) {
            assertThatThrownBy(this::head)
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.DISK_FULL))
                    .hasMessageContaining("1 MiB of disk");
            assertThat(folder.resolve("graphs").resolve(graph.id().value())).isEmptyDirectory();

            free.addAndGet(8 << 20);
            assertThatHeadEqualsTheStore();
        }
    }

    @Test
    void fileInUseIsDeletedBeforeTheStoreRefusesAWrite() {
        try (var budget = DiskBudget.open(folder)) {
            restart();
            GraphVersion version = head();

            // an open file keeps its space until it is truncated
            assertThat(budget.admitsStore(() -> version.isDamaged() ? DiskBudget.RESERVE : 0))
                    .isTrue();
            assertThat(file(version)).doesNotExist();
            assertThatHeadEqualsTheStore();
        }
    }

    @Test
    void fileInAnotherFormatIsNotUsed() {
        ChunkFile written = Objects.requireNonNull(head().file());
        Path file = written.path();
        ChunkFile opened = ChunkFile.open(file, new ChunkCache(SMALL));
        ByteBuffer directory = opened.readDirectory();
        var changed = new byte[directory.remaining()];
        directory.get(changed);
        changed[Integer.BYTES - 1]++;
        written.writeDirectory(changed);
        restart();
        assertThat(file(head())).isNotEqualTo(file);
        assertThatHeadEqualsTheStore();
    }

    @Test
    void otherFilesInTheFoldersAreIgnored() throws IOException {
        Path file = file(head());
        Files.createFile(file.resolveSibling(".DS_Store"));
        Files.createFile(folder.resolve("graphs/.DS_Store"));
        restart();
        assertThat(file(head())).isEqualTo(file);
        versions.dropAllBut(graph.id()::equals);
        assertThat(file).exists();
    }

    @Test
    void filesOfDeletedGraphsAreDeleted() {
        Path file = file(head());
        versions.dropAllBut(graph.id()::equals);
        assertThat(file).exists();
        versions.drop(graph.id());
        assertThat(file).doesNotExist();
        var _ = head();
        versions.dropAllBut(_ -> false);
        assertThat(folder.resolve("graphs")).isEmptyDirectory();
    }

    @Test
    void graphWhoseIndexDoesNotFitIsRefused() {
        versions = new GraphVersions(environment, 20_000, folder.resolve("graphs"));
        assertThatThrownBy(this::head)
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED));
    }

    @Test
    void fullDiskIsReported() throws IOException {
        Files.write(folder.resolve("graphs"), new byte[1]);
        assertThatThrownBy(this::head).hasMessageContaining("Cannot access the snapshot");
    }

    @Test
    void forkOfADeletedBranchSpillsLikeAnyOther() {
        graph.createBranch(CreateBranch.of("parent", "ann"));
        List<Row> rows = IntStream.range(0, PERSONS).mapToObj(i -> person(i, 99)).toList();
        graph.write(TRUSTED, WriteRequest.of("parent", rows, "ann")).orThrow();
        graph.createBranch(CreateBranch.of("fork", "ann").from(new ViewAddress.Head("parent")));
        graph.deleteBranch("parent");
        var fork = new OpenStore(store, graph, versions, environment);
        String count = "MATCH (p:Person {age: 99}) RETURN count(p)";

        assertThat(fork.run("fork", count)).containsExactly(List.of((long) PERSONS));
        graph.write(TRUSTED, WriteRequest.of("fork", List.of(person(0, 1)), "ann")).orThrow();
        assertThat(fork.run("fork", count)).containsExactly(List.of(PERSONS - 1L));
    }
}
