package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.files.Times;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.EntityIndex;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads and imports into an open graph, with an {@link EntityIndex} and with a scan. */
@AlsoReplicated
final class IndexedLoadTest {
    private static final int FILLERS = 3_000;
    private static final List<String> JSON_KEYS =
            List.of(
                    "#",
                    "#",
                    "#.0",
                    "#.5",
                    "\"#\"",
                    "\"k#\"",
                    "-0.0",
                    "true",
                    "[#, 1]",
                    "\"2020-01-0#\"",
                    "900719925474099#");
    private static final List<String> CSV_KEYS =
            List.of("#", "#", "#.0", "#.5", "k#", "0#", "true", "2020-01-0#");
    private static final List<String> CYPHER_KEYS =
            List.of(
                    "#",
                    "#.0",
                    "'#'",
                    "'k#'",
                    "'0#'",
                    "0",
                    "date('2020-01-0#')",
                    "[#, 1]",
                    "900719925474099#.0");

    private final Environment environment = Environment.system();
    private final MemoryDisk disk = new MemoryDisk(environment.clock());
    private CountedRows store = new CountedRows(TestStores.open(disk, environment));

    @TempDir private Path folder;

    /** Counts the rows that snapshots return. */
    private static final class CountedRows extends ForwardingStore {
        private final AtomicLong rows = new AtomicLong();

        CountedRows(Store store) {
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
                                Object result = method.invoke(snapshot, arguments);
                                rows.addAndGet(
                                        switch (result) {
                                            case Reader.Slice slice -> slice.entries().size();
                                            case List<?> entries -> entries.size();
                                            case Optional<?> _ -> 1;
                                            case null, default -> 0;
                                        });
                                return result;
                            });
        }

        long readBy(Runnable work) {
            long before = rows.get();
            work.run();
            return rows.get() - before;
        }
    }

    /** A server with its own graph. */
    private record Side(Graphs graphs, Graph graph, Queries queries) {
        QueryAnswer run(String branch, String cypher) {
            return QueryFixture.autoCommit(
                    queries,
                    graph,
                    new ViewAddress.Head(branch),
                    new QueryRequest(
                            cypher, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE),
                    _ -> new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty()));
        }

        /** The counts, or the violations. */
        Object load(
                String branch,
                LoadRequest.Mode mode,
                String label,
                List<String> keys,
                boolean isText,
                boolean ofEdges) {
            return load(branch, mode, label, keys, isText, ofEdges, (_, _) -> {});
        }

        Object load(
                String branch,
                LoadRequest.Mode mode,
                String label,
                List<String> keys,
                boolean isText,
                boolean ofEdges,
                LoadRequest.Progress progress) {
            String text =
                    isText
                            ? keys.stream()
                                    .map(key ->
                                            key + "," + (ofEdges ? keys.getFirst() : keys.size()))
                                    .collect(
                                            Collectors.joining(
                                                    "\n", ofEdges ? "from,to\n" : "id,a\n", "\n"))
                            : (ofEdges
                                            ? "{\"edge\": \"%s:R:%1$s\", \"rows\": %d, \"columns\": {}, \"from\": [%s], \"to\": [%3$s]}"
                                            : "{\"type\": \"%s\", \"rows\": %d, \"columns\": {\"id\": %s, \"a\": %3$s}}")
                                    .formatted(label, keys.size(), keys);
            var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
            RowSource source =
                    isText
                            ? Csv.of(
                                    ofEdges
                                            ? CsvLayout.edge("%s:R:%1$s=f.csv".formatted(label))
                                            : CsvLayout.node(label + "=f.csv"),
                                    in,
                                    OptionalLong.empty())
                            : JsonLines.ofColumns(in, "frame", OptionalLong.empty(), Times.OBJECTS);
            var tables = new LoadRequest.Tables(Map.of(), List.of("f.csv"));
            WriteOutcome outcome =
                    graph.load(
                            TRUSTED,
                            new LoadRequest(
                                            branch,
                                            List.of(source),
                                            "",
                                            "ann",
                                            Optional.empty(),
                                            progress)
                                    .mode(mode)
                                    .ofTables(Optional.of(tables)));
            return outcome instanceof WriteOutcome.Committed done ? done.counts() : outcome;
        }

        Counts importChain(String branch, List<Long> keys) {
            var rows = new ArrayList<Row>();
            for (long key : keys) {
                var place = new SourceLocation("f", rows.size() + 1);
                rows.add(
                        new Row.NodeRow(
                                place,
                                RowOperation.DEFAULT,
                                OpenRow.NODE,
                                Optional.empty(),
                                Optional.empty(),
                                Map.of(
                                        "id",
                                        "n" + key,
                                        "labels",
                                        List.of("D"),
                                        "properties",
                                        Map.of("id", key))));
                rows.add(
                        new Row.EdgeRow(
                                place,
                                RowOperation.DEFAULT,
                                OpenRow.RELATIONSHIP,
                                Optional.empty(),
                                List.of("n" + keys.getFirst()),
                                List.of("n" + key),
                                Optional.empty(),
                                Map.of("type", "S", "properties", Map.of())));
            }
            var table =
                    new ImportRequest.Table(
                            ImportRequest.Kind.ROWS,
                            List.of(),
                            ImportRequest.Identity.RELIABLE,
                            false,
                            Set.of());
            var mapping =
                    new Dataset(
                            "d",
                            List.of(
                                    new Dataset.Table(
                                            true,
                                            Dataset.GRAPH_FILES,
                                            List.of(),
                                            List.of(),
                                            "",
                                            "")));
            var files =
                    new ImportRequest.Files(
                            () -> List.of(RowSource.of("f", rows)),
                            new ImportRequest.Format.GraphFiles(Map.of("D", "id"), Map.of()),
                            Map.of(Dataset.GRAPH_FILES, table),
                            true,
                            new Dataset("d", List.of()),
                            mapping);
            var request =
                    new ImportRequest(
                            files,
                            true,
                            Map.of(),
                            Optional.empty(),
                            ImportRequest.LimitChanges.NONE,
                            false);
            return ((ImportRequest.Imported)
                            graph.importFiles(
                                    TRUSTED, LoadRequest.of(branch, List.of(), "ann"), request))
                    .effect()
                    .counts();
        }

        /** Without ids and commits, which differ between graphs. */
        List<List<String>> state(String branch) {
            return Stream.of(
                            "MATCH (n) WHERE NOT n:Filler RETURN labels(n), properties(n)",
                            "MATCH (a)-[r:R|S]->(b) RETURN properties(a), type(r), properties(b)")
                    .map(cypher ->
                            run(branch, cypher).rows().stream()
                                    .map(Object::toString)
                                    .sorted()
                                    .toList())
                    .toList();
        }

        List<List<String>> feed(String branch) {
            Feed feed = graph.feed(branch, Feed.Position.START, 1_000, 10_000);
            assertThat(feed.next().commit()).isEqualTo(feed.head());
            return feed.parts().stream()
                    .map(part ->
                            part.changes().stream()
                                    .map(change ->
                                            change.kind()
                                                    + Stream.of(
                                                                    change.oldValues(),
                                                                    change.newValues())
                                                            .flatMap(Optional::stream)
                                                            .map(values ->
                                                                    values.get(OpenRow.LABELS)
                                                                            + " "
                                                                            + values.get(
                                                                                    OpenRow
                                                                                            .PROPERTIES))
                                                            .toList()
                                                            .toString())
                                    .sorted()
                                    .toList())
                    .toList();
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Side open(GraphId id, long transactionBytes, long graphBytes) {
        var graphs =
                new Graphs(
                        store,
                        environment,
                        new LoadRequest.Limits(folder, transactionBytes, 4_000, 2)
                                .withProgressRows(16));
        var settings =
                new Queries.Settings(graphBytes, Optional.empty(), 64 << 20, 2, Duration.ofDays(1));
        return new Side(
                graphs,
                graphs.open(id),
                new Queries(
                        store, graphs, new Operations(store, environment), settings, environment));
    }

    private Side side(String name, String unique, long transactionBytes, long graphBytes) {
        String schema = "open\nnode %s { id: Any? @unique }".formatted(unique);
        Graph graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", name, schema, "g.pg", "ann"));
        Side side = open(graph.id(), transactionBytes, graphBytes);
        assertThat(
                        side.load(
                                "main",
                                LoadRequest.Mode.MERGE,
                                "Filler",
                                numbers(0, FILLERS),
                                true,
                                false))
                .isInstanceOf(Counts.class);
        return side;
    }

    private static List<String> numbers(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(Integer::toString).toList();
    }

    private static String key(List<String> forms, Random random) {
        return forms.get(random.nextInt(forms.size())).replace("#", "" + random.nextInt(1, 5));
    }

    /** Refuses the memory to sort a column. */
    private static <T> T withoutMemory(Supplier<T> work) {
        return ResourceAccount.upTo(20L * FILLERS).bind(work);
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "15000000, false", "15000000, true"})
    void indexFindsWhatAScanFinds(long transactionBytes, boolean lacksMemory) {
        List<Side> sides =
                List.of(
                        side("on", "U", transactionBytes, 16 << 20),
                        side("off", "U", transactionBytes, 16 << 20));
        sides.getLast().graphs().useIndexes(EntityIndex.Source.NONE);
        var random = new Random(Seeds.next());
        for (int step = 0; step < 120; step++) {
            if (step == 40) {
                sides.forEach(side -> side.graph().createBranch(CreateBranch.of("b", "ann")));
            }
            String branch = step >= 40 && random.nextBoolean() ? "b" : "main";
            Function<Side, Object> work = step(random, branch, lacksMemory);
            assertThat(work.apply(sides.getFirst()))
                    .as("step %d", step)
                    .isEqualTo(work.apply(sides.getLast()));
            assertThat(sides.getFirst().state(branch))
                    .as("step %d", step)
                    .isEqualTo(sides.getLast().state(branch));
        }
        for (String branch : List.of("main", "b")) {
            assertThat(sides.getFirst().feed(branch)).isEqualTo(sides.getLast().feed(branch));
        }
    }

    private static Function<Side, Object> step(Random random, String branch, boolean lacksMemory) {
        String label = List.of("P", "P", "Q", "U").get(random.nextInt(4));
        int kind = random.nextInt(10);
        if (kind == 0) {
            List<Long> keys = random.longs(3, 1, 6).distinct().boxed().toList();
            return side -> side.importChain(branch, keys);
        }
        if (kind < 4) {
            String cypher =
                    List.of(
                                    "CREATE (:P {id: %s})",
                                    "CREATE (:P:Q {id: %s})",
                                    "MATCH (n:P|Q {id: %s}) DETACH DELETE n",
                                    "MATCH (n:D) WITH n ORDER BY n.id LIMIT 1 WITH n, n.id AS id DETACH DELETE n CREATE (m:D {id: id})-[:S]->(m)")
                            .get(random.nextInt(4))
                            .replace("%s", key(CYPHER_KEYS, random));
            return side -> side.run(branch, cypher).committed().map(WriteOutcome.Committed::counts);
        }
        boolean isText = random.nextBoolean();
        List<String> keys =
                Stream.generate(() -> key(isText ? CSV_KEYS : JSON_KEYS, random))
                        .limit(random.nextInt(1, 4))
                        .toList();
        LoadRequest.Mode mode =
                random.nextBoolean()
                        ? LoadRequest.Mode.MERGE
                        : List.of(LoadRequest.Mode.values()).get(random.nextInt(4));
        return side -> {
            Supplier<Object> load = () -> side.load(branch, mode, label, keys, isText, kind > 7);
            return lacksMemory && mode != LoadRequest.Mode.SYNC ? withoutMemory(load) : load.get();
        };
    }

    /** Stops a load at each of its reports in turn, until it ends before that report. */
    private List<Object> interruptedLoads(boolean hasIndex, boolean crashes, Random random) {
        Side side = side(hasIndex ? "on" : "off", "U", -1, 16 << 20);
        var effects = new ArrayList<Object>();
        var _ = side.load("main", LoadRequest.Mode.MERGE, "P", numbers(0, 40), true, false);
        List<Object> before = List.of(side.state("main"), side.feed("main"));
        for (int last = 1; effects.isEmpty(); last++) {
            if (!hasIndex) {
                side.graphs().useIndexes(EntityIndex.Source.NONE);
            }
            var remaining = new AtomicLong(last);
            LoadRequest.Progress stop =
                    (_, _) -> {
                        if (remaining.decrementAndGet() == 0) {
                            if (crashes) {
                                disk.crash(random);
                            }
                            throw HedgerowException.of(Failure.CANCELLED);
                        }
                    };
            try {
                effects.add(
                        side.load(
                                "main",
                                LoadRequest.Mode.MERGE,
                                "P",
                                numbers(20, 50),
                                true,
                                false,
                                stop));
                assertThat(last).isGreaterThan(4);
            } catch (HedgerowException e) {
                assertThat(remaining).as(e.toString()).hasValue(0);
                if (crashes) {
                    store.close();
                    store = new CountedRows(TestStores.open(disk, environment));
                    side = open(side.graph().id(), -1, 16 << 20);
                }
                assertThat(List.<Object>of(side.state("main"), side.feed("main")))
                        .isEqualTo(before);
            }
        }
        return List.of(effects, side.state("main"), side.feed("main"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadThatIsCancelledOrCrashesLeavesNothing(boolean crashes) {
        var random = new Random(Seeds.next());

        assertThat(interruptedLoads(true, crashes, random))
                .isEqualTo(interruptedLoads(false, crashes, random));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void smallLoadsAndImportsReadFewRows(boolean isUnique) {
        Side side = side("g", isUnique ? "Filler" : "U", 15 << 20, 16 << 20);
        var _ = side.run("main", "MATCH (f:Filler) CREATE (f)-[:F]->(f)");
        var _ = side.importChain("main", List.of(1L, 2L));
        List<Supplier<Object>> loads =
                List.of(
                        () ->
                                side.load(
                                        "main",
                                        LoadRequest.Mode.MERGE,
                                        "Filler",
                                        numbers(FILLERS - 5, 10),
                                        true,
                                        false),
                        () ->
                                side.load(
                                        "main",
                                        LoadRequest.Mode.MERGE,
                                        "Filler",
                                        numbers(7, 10),
                                        true,
                                        true),
                        () ->
                                side.load(
                                        "main",
                                        LoadRequest.Mode.SYNC,
                                        "Tag",
                                        numbers(0, 10),
                                        true,
                                        false),
                        () -> side.importChain("main", List.of(2L, 3L)));

        for (Supplier<Object> load : loads) {
            assertThat(store.readBy(() -> assertThat(load.get()).isInstanceOf(Counts.class)))
                    .isLessThan(FILLERS / 4);
        }
        side.graphs().useIndexes(EntityIndex.Source.NONE);
        assertThat(store.readBy(() -> side.importChain("main", List.of(3L))))
                .isGreaterThan(FILLERS);
        assertThat(
                        store.readBy(() ->
                                assertThat(loads.getFirst().get()).isEqualTo(Counts.NONE))
                                > FILLERS)
                .isNotEqualTo(isUnique);
    }

    @Test
    void graphThatDoesNotFitIsScanned() {
        Side side = side("g", "U", -1, 1);

        assertThat(
                        side.load(
                                        "main",
                                        LoadRequest.Mode.INSERT,
                                        "Filler",
                                        numbers(5, 1),
                                        true,
                                        false)
                                .toString())
                .contains("already exists");
    }

    @Test
    void indexAnswersForItsCommitAfterTheHeadHasMoved() {
        Side side = side("g", "U", -1, 16 << 20);
        var versions = new GraphVersions(environment.clock(), 16 << 20);
        CommitTimestamp locked = side.graph().head("main");
        var _ = side.run("main", "CREATE (:Filler {id: -1})");

        try (EntityIndex index = versions.index(side.graph(), "main", locked).orElseThrow()) {
            assertThat(index.count(true, Set.of("Filler"))).isEqualTo(FILLERS);
        }
    }
}
