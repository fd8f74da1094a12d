package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.Times;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.testsupport.TestStores;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Loads the same files into two equal graphs, with the memory for a first load and without. Both
 * must give the same answer, stored bytes, feed and columns.
 */
@AlsoReplicated
final class FirstLoadTest {
    private static final long ENOUGH = 64 << 20;
    private static final Environment SYSTEM = Environment.system();

    /** Makes the same ids in each graph. */
    private static final Environment FIXED =
            new Environment(SYSTEM.clock(), SYSTEM.threads(), () -> 42L);

    private static final String TYPED =
            """
            node A { id: KEY @key  n: I64?  mail: String? @unique  k: I64? @index  city: String @default("Bonn") }
            node B { id: KEY @key }
            edge R: A -> A { w: I64? }
            edge One: A -> B @card(0..1)
            edge Keyed: B -> A @card(in: 0..9) { n: I64 @key }
            """;
    private static final String OPEN = "open node A { id: Any? @unique }";

    @TempDir Path folder;
    private final Random random = new Random(Seeds.next());

    enum Way {
        TYPED_CSV,
        TYPED_FRAMES,
        TYPED_IMPORT,
        OPEN_CSV,
        OPEN_FRAMES,
        OPEN_IMPORT;

        boolean isOpen() {
            return name().startsWith("OPEN");
        }

        boolean isImport() {
            return name().endsWith("IMPORT");
        }
    }

    private record Key(String type, IntFunction<String> text) {}

    private static final List<Key> KEYS =
            List.of(
                    new Key("I64", i -> Integer.toString(i - 20)),
                    new Key("I64", i -> Long.toString(i * 0x9e3779b97f4a7c15L)),
                    new Key("String", i -> "é" + "k".repeat(i % 12) + i),
                    new Key("String", i -> "a" + "\0".repeat(i % 3) + i / 3),
                    new Key(
                            "Uuid",
                            i -> "%08x-0000-7000-8000-000000000000".formatted(i * 0x9e3779b9)));

    /**
     * @param rows of cells; an empty one is null
     */
    private record Table(String name, List<String> columns, List<List<String>> rows) {
        boolean isOfEdges() {
            return name.contains(":");
        }
    }

    private record Files(Key key, List<Table> tables) {}

    private Files files(int nodes) {
        Key key = KEYS.get(random.nextInt(KEYS.size()));
        IntFunction<String> id = key.text();
        var tables =
                new ArrayList<>(
                        List.of(
                                table(
                                        "A",
                                        "id,n,mail,k",
                                        nodes,
                                        i ->
                                                List.of(
                                                        id.apply(i),
                                                        i % 5 == 0 ? "" : "" + i,
                                                        "m" + i,
                                                        "" + i % 3)),
                                table("B", "id", nodes / 2, i -> List.of(id.apply(i))),
                                table(
                                        "A:R:A",
                                        "from,to,w",
                                        2 * nodes,
                                        i ->
                                                List.of(
                                                        id.apply(i / 2),
                                                        id.apply((i * 7 + 1) % nodes),
                                                        "" + i)),
                                table(
                                        "A:One:B",
                                        "from,to",
                                        nodes,
                                        i -> List.of(id.apply(i), id.apply(i % 3))),
                                table(
                                        "B:Keyed:A",
                                        "from,to,n",
                                        nodes / 2,
                                        i ->
                                                List.of(
                                                        id.apply(i / 4),
                                                        id.apply(i / 8),
                                                        "" + (300 - i)))));
        Collections.shuffle(tables, random);
        return new Files(key, tables);
    }

    private Table table(String name, String columns, int count, IntFunction<List<String>> row) {
        List<List<String>> rows =
                IntStream.range(0, count)
                        .<List<String>>mapToObj(i -> new ArrayList<>(row.apply(i)))
                        .collect(Collectors.toList());
        Collections.shuffle(rows, random);
        return new Table(name, List.of(columns.split(",", -1)), rows);
    }

    /** Repeats a row or a cell, or replaces a cell. */
    private void damage(Files files) {
        List<List<String>> rows = files.tables().get(random.nextInt(files.tables().size())).rows();
        List<String> row = rows.get(random.nextInt(rows.size()));
        int column = random.nextInt(row.size());
        String cell = row.get(column);
        switch (random.nextInt(7)) {
            case 0 -> rows.add(new ArrayList<>(row));
            case 1, 2 -> row.set(column, rows.getFirst().get(column));
            case 3 -> row.set(column, "");
            case 4 -> row.set(column, files.key().text().apply(1_000_000));
            case 5 -> row.set(column, cell + ".0");
            default -> row.set(column, "0" + cell);
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    private static RowSource source(Table table, Way way) {
        String name =
                (way.isOpen() && !way.isImport()) || !table.isOfEdges()
                        ? table.name()
                        : table.name().split(":", -1)[1];
        if (!way.name().endsWith("FRAMES")) {
            String layout = name + "=" + table.name().replace(':', '_') + ".csv";
            String csv =
                    table.rows().stream()
                            .map(row -> String.join(",", row) + "\n")
                            .collect(
                                    Collectors.joining(
                                            "", String.join(",", table.columns()) + "\n", ""));
            return Csv.of(
                    table.isOfEdges() ? CsvLayout.edge(layout) : CsvLayout.node(layout),
                    stream(csv),
                    OptionalLong.empty());
        }
        IntFunction<String> column =
                i -> table.rows().stream().map(row -> json(row.get(i))).toList().toString();
        String columns =
                IntStream.range(table.isOfEdges() ? 2 : 0, table.columns().size())
                        .mapToObj(i ->
                                "\"%s\": %s".formatted(table.columns().get(i), column.apply(i)))
                        .collect(Collectors.joining(", "));
        String head =
                table.isOfEdges()
                        ? "\"edge\": \"%s\", \"from\": [%s], \"to\": [%s]"
                                .formatted(name, column.apply(0), column.apply(1))
                        : "\"type\": \"%s\"".formatted(name);
        return JsonLines.ofColumns(
                stream(
                        "{%s, \"rows\": %d, \"columns\": {%s}}"
                                .formatted(head, table.rows().size(), columns)),
                table.name(),
                OptionalLong.empty(),
                Times.OBJECTS);
    }

    private static String json(String cell) {
        return cell.isEmpty()
                ? "null"
                : cell.matches("-?(0|[1-9]\\d*)(\\.0)?")
                        ? cell
                        : "\"" + cell.replace("\0", "\\u0000") + "\"";
    }

    /** A graph in a store of its own. */
    private final class Side implements FirstLoad.Host, AutoCloseable {
        private final MemoryDisk disk = new MemoryDisk(SYSTEM.clock());
        private final GraphVersions versions = new GraphVersions(SYSTEM.clock(), ENOUGH);
        private final Way way;
        private final Schema typed;
        private final long bytes;
        private Store store = TestStores.open(disk, SYSTEM);
        private Graph graph;
        private int firstLoads;
        private long lent;

        Side(Way way, Files files, long bytes) {
            this.way = way;
            this.bytes = bytes;
            String text = TYPED.replace("KEY", files.key().type());
            typed = Schemas.parse("g.pg", text);
            // The seed of derived ids has the time.
            Store stopped =
                    new ForwardingStore(store) {
                        @Override
                        public Instant time() {
                            return Instant.EPOCH;
                        }
                    };
            graph =
                    graphs().open(
                                    new Graphs(stopped, FIXED)
                                            .create(
                                                    new CreateGraph(
                                                            "default",
                                                            "g",
                                                            way.isOpen() ? OPEN : text,
                                                            "g.pg",
                                                            "ann"))
                                            .id());
        }

        private Graphs graphs() {
            var graphs =
                    new Graphs(
                            store,
                            FIXED,
                            new LoadRequest.Limits(folder, -1, 1 << 20, 2).withProgressRows(16));
            graphs.hostFirstLoads(this);
            return graphs;
        }

        @Override
        public boolean take(long more) {
            boolean isFree = more < 0 || lent + more <= bytes;
            lent += isFree ? more : 0;
            return isFree;
        }

        @Override
        public void committed(FirstLoad load) {
            // A version that is derived from that of a small load has another order of rows.
            if (load.count() > 10) {
                firstLoads++;
                var _ = versions.get(graph, load, deadline(), ResourceAccount.UNLIMITED);
            }
        }

        private static Deadline deadline() {
            return SYSTEM.clock().deadline(Duration.ofMinutes(1));
        }

        void crash() {
            disk.crash(random);
        }

        void restart() {
            store.close();
            store = TestStores.open(disk, SYSTEM);
            graph = graphs().open(graph.id());
        }

        /** The counts, or the failure with all its violations. */
        Object load(Files files, LoadRequest.Mode mode, LoadRequest.Progress progress) {
            List<RowSource> sources =
                    files.tables().stream().map(table -> source(table, way)).toList();
            var request =
                    new LoadRequest(
                                    Branch.MAIN,
                                    way.isImport() ? List.of() : sources,
                                    "",
                                    "ann",
                                    Optional.empty(),
                                    progress)
                            .mode(mode);
            List<String> texts =
                    way == Way.OPEN_CSV
                            ? sources.stream().map(RowSource::name).toList()
                            : List.of();
            try {
                if (way.isImport()) {
                    return switch (graph.importFiles(
                            TRUSTED, request.mode(LoadRequest.Mode.MERGE), imported(files))) {
                        case ImportRequest.Imported done -> done.effect().counts();
                        case ImportRequest.Conflicted(var conflicts) ->
                                conflicts.total() + " conflicts";
                    };
                }
                return graph.load(
                                TRUSTED,
                                request.ofTables(
                                        Optional.of(
                                                        new LoadRequest.Tables(
                                                                Map.of("Keyed", "n"), texts))
                                                .filter(_ -> way.isOpen())))
                        .orThrow()
                        .counts();
            } catch (HedgerowException e) {
                return e.failure() + " " + e.getMessage() + e.violations();
            }
        }

        private ImportRequest imported(Files files) {
            var rules = new HashMap<String, ImportRequest.Table>();
            var mapping = new ArrayList<Dataset.Table>();
            for (Table table : files.tables()) {
                List<String> key =
                        !table.isOfEdges()
                                ? List.of("id")
                                : table.name().contains("Keyed") ? List.of("n") : List.of();
                rules.put(
                        table.name(),
                        new ImportRequest.Table(
                                table.name().contains("One")
                                        ? ImportRequest.Kind.REFERENCE
                                        : ImportRequest.Kind.ROWS,
                                key,
                                ImportRequest.Identity.RELIABLE));
                mapping.add(
                        new Dataset.Table(
                                !table.isOfEdges(),
                                table.name(),
                                key,
                                List.of(table.name()),
                                "",
                                ""));
            }
            return new ImportRequest(
                    new ImportRequest.Files(
                            () -> files.tables().stream().map(table -> source(table, way)).toList(),
                            way.isOpen()
                                    ? new ImportRequest.Format.Tables(typed)
                                    : new ImportRequest.Format.Stored(),
                            rules,
                            true,
                            new Dataset("d", List.of()),
                            new Dataset("d", mapping)),
                    false,
                    Map.of(),
                    Optional.empty(),
                    ImportRequest.LimitChanges.WITHDRAW_AND_DECLARE,
                    false);
        }

        /** Nodes, relationships in both directions, counters, indexes and the changed keys. */
        List<String> stored() {
            var entries = new ArrayList<String>();
            for (String kind : "ceiknux".split("", -1)) {
                try (var now = store.snapshot()) {
                    now.stream(KeyRange.below(graph.keys().from().with(Tuple.of(0, kind))))
                            .forEach(each ->
                                    entries.add(
                                            (kind.equals("k") ? kind : each.key().tuple(2))
                                                    + new String(each.value(), ISO_8859_1)));
                }
            }
            return entries;
        }

        List<Object> effects(Function<Side, Object> work) {
            CommitTimestamp before = graph.head(Branch.MAIN);
            Object outcome = work.apply(this);
            GraphData data = versions.get(graph, ViewAddress.MAIN, deadline()).data();
            var nodes = new long[2_000];
            var relationships = new long[4_000];
            return List.of(
                    outcome,
                    stored(),
                    graph
                            .feed(
                                    Branch.MAIN,
                                    new Feed.Position(before, Optional.empty()),
                                    10,
                                    10_000)
                            .parts()
                            .stream()
                            .map(part -> part.rows().toString().replaceAll("co_\\w+", ""))
                            .toList(),
                    TestDump.of(data),
                    Arrays.stream(nodes, 0, data.nodes(_ -> true).scan().next(nodes))
                            .mapToObj(row -> row + data.nodeId(row))
                            .toList(),
                    Arrays.stream(
                                    relationships,
                                    0,
                                    data.relationships(_ -> true).scan().next(relationships))
                            .mapToObj(row -> row + data.relationshipId(row))
                            .toList());
        }

        @Override
        public void close() {
            store.close();
        }
    }

    /** Returns the number of first loads. */
    private int compare(Way way, Files files, long bytes, Function<Side, Object> work) {
        try (var with = new Side(way, files, bytes);
                var without = new Side(way, files, 0)) {
            List<Object> expected = without.effects(work);
            List<Object> actual = with.effects(work);
            for (int i = 0; i < expected.size(); i++) {
                assertThat(actual.get(i)).as("effect %d", i).isEqualTo(expected.get(i));
            }
            assertThat(without.firstLoads).isZero();
            assertThat(with.lent).as("memory that was not returned").isZero();
            return with.firstLoads;
        }
    }

    private static Object load(Side side, Files files) {
        return side.load(files, LoadRequest.Mode.MERGE, (_, _) -> {});
    }

    /**
     * A member ends the loads of its earlier process in the background, because it needs a leader.
     */
    private static Object loadWhenUnlocked(Side side, Files files) {
        var deadline = SYSTEM.clock().deadline(Duration.ofSeconds(30));
        Object outcome;
        do {
            outcome = load(side, files);
        } while (outcome.toString().startsWith("LOCKED") && !deadline.passed(SYSTEM.clock()));
        return outcome;
    }

    /** Only an import of 1,000 rows is written without a baseline. */
    private Files files(Way way) {
        return files(way.isImport() ? 208 : 32);
    }

    @ParameterizedTest
    @EnumSource
    void validFilesGiveTheSameGraphAlsoTheSecondTime(Way way) {
        for (LoadRequest.Mode mode : LoadRequest.Mode.values()) {
            Files files = files(way);
            // A relationship without a key would get a random id.
            LoadRequest.Mode used =
                    mode == LoadRequest.Mode.INSERT && way.isOpen() ? LoadRequest.Mode.MERGE : mode;
            assertThat(
                            compare(
                                    way,
                                    files,
                                    ENOUGH,
                                    side -> {
                                        Object first = side.load(files, used, (_, _) -> {});
                                        assertThat(first).isNotInstanceOf(String.class);
                                        assertThat(side.stored()).hasSizeGreaterThan(200);
                                        return List.of(first, side.load(files, used, (_, _) -> {}));
                                    }))
                    .isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void damagedFilesGiveTheSameErrors(Way way) {
        for (int round = 0; round < Scale.of(way.isImport() ? 60 : 300); round++) {
            Files files = files(way);
            random.ints(random.nextInt(1, 3)).forEach(_ -> damage(files));
            var _ = compare(way, files, ENOUGH, side -> load(side, files));
        }
    }

    @ParameterizedTest
    @EnumSource
    void refusedMemoryChangesNothing(Way way) {
        Files files = files(way);
        int firstLoads = 0;
        for (long bytes = way.isImport() ? 16_000 : 2_000; firstLoads == 0; bytes = bytes * 3 / 2) {
            firstLoads = compare(way, files, bytes, side -> load(side, files));
        }
    }

    @ParameterizedTest
    @EnumSource
    void loadThatIsCancelledOrCrashesLeavesNothing(Way way) {
        Files files = files(way);
        int report = random.nextInt(2, 12);
        for (boolean crashes : List.of(false, true)) {
            assertThat(
                            compare(
                                    way,
                                    files,
                                    ENOUGH,
                                    side -> {
                                        var reports = new int[1];
                                        Object stopped =
                                                side.load(
                                                        files,
                                                        LoadRequest.Mode.MERGE,
                                                        (_, _) -> {
                                                            if (++reports[0] == report) {
                                                                if (crashes) {
                                                                    side.crash();
                                                                }
                                                                throw HedgerowException.of(
                                                                        Failure.CANCELLED);
                                                            }
                                                        });
                                        if (crashes) {
                                            side.restart();
                                        }
                                        assertThat(stopped).isInstanceOf(String.class);
                                        assertThat(side.stored()).isEmpty();
                                        return crashes && TestStores.isReplicated()
                                                ? loadWhenUnlocked(side, files)
                                                : load(side, files);
                                    }))
                    .isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void loadThatIsOvertakenGivesTheSameGraph(Way way) {
        Files files = files(way);
        var _ =
                compare(
                        way,
                        files,
                        ENOUGH,
                        side -> {
                            var reports = new int[1];
                            return side.load(
                                    files,
                                    LoadRequest.Mode.MERGE,
                                    (_, _) -> {
                                        if (++reports[0] == 3) {
                                            var nodes =
                                                    files.tables().stream()
                                                            .filter(table -> !table.isOfEdges())
                                                            .map(table ->
                                                                    source(
                                                                            new Table(
                                                                                    table.name(),
                                                                                    table.columns(),
                                                                                    table.rows()
                                                                                            .subList(
                                                                                                    0,
                                                                                                    3)),
                                                                            way))
                                                            .toList();
                                            var _ =
                                                    side.graph
                                                            .load(
                                                                    TRUSTED,
                                                                    LoadRequest.of(
                                                                                    Branch.MAIN,
                                                                                    nodes,
                                                                                    "bob")
                                                                            .ofTables(
                                                                                    Optional.of(
                                                                                                    new LoadRequest
                                                                                                            .Tables(
                                                                                                            Map
                                                                                                                    .of(),
                                                                                                            List
                                                                                                                    .of()))
                                                                                            .filter(
                                                                                                    _ ->
                                                                                                            way
                                                                                                                    .isOpen())))
                                                            .orThrow();
                                        }
                                    });
                        });
    }
}
