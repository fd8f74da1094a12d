package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.offset;

import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.Models;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.search.Metric;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.EmbeddingServer;
import dev.hedgerow.testsupport.TestStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A computed vector is that of the row's text in every version, and no row stores it. */
@Timeout(240)
final class ComputedVectorsTest {
    private static final String SCHEMA =
            """
            node Note { id: I64 @key  title: String?  body: String?  views: I64?  v: Vector(6)? %s }
            edge Cites: Note -> Note { title: String?  body: String?  v: Vector(6)? %<s }
            """;
    private static final String OPEN =
            Schemas.OPEN + "node Note { v: Any? %s }\nedge Cites { v: Any? %<s }";
    private static final List<String> BRANCHES = List.of("main", "a", "b");

    private final Environment environment = Environment.system();
    private final MemoryDisk disk = new MemoryDisk(environment.clock());
    private final Store store = TestStores.open(disk, environment);
    private final EmbeddingServer server = new EmbeddingServer();
    private final Operations operations = new Operations(store, environment);
    @TempDir Path folder;
    @TempDir Path copies;
    private long budget = 16 << 20;
    private String prefix = "";
    private boolean isOpen;
    private Models models = Models.NONE;
    private @Nullable OperationsRunner runner;
    private Graphs graphs = new Graphs(store, environment);
    private Graph graph =
            graphs.create(
                    new CreateGraph(
                            "default", "g", SCHEMA.formatted("@embed(\"body\")"), "g.pg", "ann"));
    private Queries queries =
            new Queries(store, graphs, operations, QueryFixture.SETTINGS, environment);

    /** Like a new process: nothing is in memory. */
    private void restart() {
        stop();
        folder = copy(folder);
        models =
                Models.of(
                        ModelSettings.parse(
                                List.of(
                                        server.model("m")
                                                + (prefix.isEmpty()
                                                        ? ""
                                                        : ";text-prefix=" + prefix))),
                        URI.create("http://hub.invalid"),
                        folder,
                        environment);
        graphs = new Graphs(store, environment);
        graph = graphs.open(graph.id());
        queries =
                new Queries(
                        store,
                        graphs,
                        operations,
                        new Queries.Settings(
                                budget,
                                Optional.of(folder),
                                64 << 20,
                                2,
                                Duration.ofDays(1),
                                CsvSource.NONE,
                                models,
                                2,
                                LoadRequest.Limits.TRANSACTION_BYTES),
                        environment);
        runner = new OperationsRunner(operations, queries.operationTypes(), 2, Failpoints.none());
        runner.start(new Ids(environment).instance(), 1);
    }

    /**
     * The threads of the previous instance live on, and must not append to the files of the next.
     */
    private Path copy(Path from) {
        try {
            Path to = Files.createTempDirectory(copies, "files");
            for (String graphId : DurableFiles.names(from)) {
                if (GraphId.matches(graphId)) {
                    Path files = Files.createDirectory(to.resolve(graphId));
                    for (String name : DurableFiles.names(from.resolve(graphId))) {
                        try {
                            Files.copy(from.resolve(graphId, name), files.resolve(name));
                        } catch (NoSuchFileException _) {
                            // The previous instance has deleted it meanwhile.
                        }
                    }
                }
            }
            return to;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void stop() {
        if (runner != null) {
            assertThat(runner.stop(Duration.ofMinutes(1))).isTrue();
        }
        models.close();
    }

    @AfterEach
    void close() {
        stop();
        server.close();
        store.close();
    }

    private List<List<@Nullable Object>> run(ViewAddress at, String cypher) {
        var request =
                new QueryRequest(
                        cypher,
                        Map.of(),
                        Optional.empty(),
                        QueryRequest.Limits.INTERACTIVE.withTimeout(Duration.ofMinutes(1)));
        return QueryFixture.autoCommit(
                        queries,
                        graph,
                        at,
                        request,
                        _ -> new WriteAccess.Author(TRUSTED, "ann", "test", Optional.empty()))
                .rows();
    }

    private void useOpenGraph() {
        isOpen = true;
        graph =
                graphs.create(
                        new CreateGraph("default", "open", schema("body", ""), "g.pg", "ann"));
    }

    /**
     * @param source empty for no computed vectors
     */
    private String schema(String source, String model) {
        if (isOpen) {
            return OPEN.formatted(
                    source.isEmpty()
                            ? "@index(kind: vector)"
                            : "@index(kind: vector, embed: \"%s\"%s)".formatted(source, model));
        }
        return SCHEMA.formatted(
                source.isEmpty() ? "" : "@embed(\"%s\"%s)".formatted(source, model));
    }

    /** Only the index has the vectors, so the distances from two points stand for them. */
    private void checkOpen(ViewAddress at, boolean isComplete) {
        String source;
        try (GraphView view = graph.view(at)) {
            source =
                    view.schema().embedded().stream()
                            .map(each -> "x." + each.source())
                            .findFirst()
                            .orElse("null");
        }
        String query =
                """
                CALL () {
                  MATCH (x:Note) RETURN x, null AS distance UNION ALL MATCH ()-[x]->() RETURN x, null AS distance
                  UNION ALL
                  UNWIND [{labels: ['Note'], properties: ['v']}, {types: ['Cites'], properties: ['v']}] AS target
                  CALL hedgerow.search.vector(target, [1, 3, 7, 17, 41, 97], {limit: 5000, exact: true}) YIELD entity, distance
                  RETURN entity AS x, distance
                }
                WITH x, max(distance) AS distance
                RETURN DISTINCT %s, distance, x.v IS NOT NULL OR 'v' IN keys(x)
                """
                        .formatted(source);
        for (List<@Nullable Object> row : run(at, query)) {
            assertThat(row.get(2)).as("%s at %s", row, at).isEqualTo(false);
            if (!(row.get(0) instanceof String text) || text.isEmpty()) {
                assertThat(row.get(1)).as("%s at %s", row, at).isNull();
            } else if (isComplete || row.get(1) != null) {
                double expected =
                        Metric.COSINE.distance(
                                new float[] {1, 3, 7, 17, 41, 97},
                                EmbeddingServer.vector(prefix + text));
                assertThat((Double) row.get(1))
                        .as("%s at %s", text, at)
                        .isCloseTo(expected, offset(1e-6));
            }
        }
    }

    private ViewAddress await(ViewAddress at) {
        return queries.awaitVectors(graph, at, Duration.ofMinutes(1), true);
    }

    private void check(ViewAddress at, boolean isComplete) {
        if (isOpen) {
            checkOpen(at, isComplete);
            return;
        }
        String source;
        try (GraphView view = graph.view(at)) {
            NodeType note = view.schema().node("Note").orElseThrow();
            source =
                    note.property("v")
                            .orElseThrow()
                            .embedding()
                            .map(each -> "x." + each.source())
                            .orElse("null");
            int vector = note.property("v").orElseThrow().number();
            view.nodes(note).forEach(node -> assertThat(node.values()).doesNotContainKey(vector));
        }
        String query =
                "MATCH (x:Note) RETURN %s AS t, x.v AS v UNION ALL MATCH ()-[x]->() RETURN %<s AS t, x.v AS v"
                        .formatted(source);
        for (List<@Nullable Object> row : run(at, query)) {
            if (!(row.get(0) instanceof String text) || text.isEmpty()) {
                assertThat(row.get(1)).as("%s at %s", row, at).isNull();
            } else if (isComplete || row.get(1) != null) {
                assertThat(row.get(1))
                        .as("%s at %s", text, at)
                        .isEqualTo(new VectorValue(EmbeddingServer.vector(prefix + text)));
            }
        }
    }

    @ParameterizedTest
    @org.junit.jupiter.params.provider.CsvSource({
        "16000000, false",
        "150000, false",
        "16000000, true",
        "1000000, true"
    })
    void vectorsFollowTheirTextsThroughRandomHistories(long memory, boolean open) {
        if (open) {
            useOpenGraph();
        }
        var random = new Random(Seeds.next());
        budget = memory;
        restart();
        run(
                ViewAddress.MAIN,
                "UNWIND range(0, 1100) AS i CREATE (:Note {id: i, title: 'i', body: left('aeiouaeiou', i % 11)})");
        if (open) {
            // the rows move to a file at a budget that has room for the search index
            run(
                    ViewAddress.MAIN,
                    "MATCH (n) SET n.padding = n.id + '%s'".formatted("x".repeat(500)));
        }
        BRANCHES.subList(1, 3).forEach(name -> graph.createBranch(CreateBranch.of(name, "ann")));
        var states = new ArrayList<ViewAddress>();
        for (int step = 0; step < Scale.of(open ? 100 : 300); step++) {
            String branch = BRANCHES.get(random.nextInt(BRANCHES.size()));
            act(random, branch);
            states.add(new ViewAddress.AtTimestamp(branch, graph.head(branch)));
            ViewAddress at =
                    random.nextInt(4) == 0
                            ? states.get(random.nextInt(states.size()))
                            : new ViewAddress.Head(branch);
            check(at, false);
            if (random.nextInt(3) == 0) {
                var _ = await(at);
                check(at, true);
            }
        }
    }

    private void act(Random random, String branch) {
        var head = new ViewAddress.Head(branch);
        int id = random.nextInt(4) + (random.nextBoolean() ? 0 : 1099);
        String text =
                random.nextInt(8) == 0
                        ? "null"
                        : "'%s%s'"
                                .formatted(
                                        "a".repeat(random.nextInt(9)),
                                        "o".repeat(random.nextInt(9)));
        switch (random.nextInt(14)) {
            case 0 -> run(head, "MATCH (n:Note {id: %d}) DETACH DELETE n".formatted(id));
            case 1, 2 ->
                    run(
                            head,
                            "MATCH (n:Note {id: %d}) SET n.views = %d"
                                    .formatted(id, random.nextInt()));
            case 3 ->
                    run(
                            head,
                            "MATCH (n:Note {id: %d}), (m:Note {id: 7}) MERGE (n)-[c:Cites]->(m) SET c.body = %s"
                                    .formatted(id, text));
            case 4, 5 -> {
                String from = BRANCHES.get((BRANCHES.indexOf(branch) + 1) % BRANCHES.size());
                // conflicts of texts, and of schemas, leave the branch as it is
                ignoringRefusal(() -> graph.merge(TRUSTED, MergeRequest.of(from, branch, "ann")));
            }
            case 6 -> {
                List<Commit> log = graph.log(branch, Optional.empty(), 4);
                var earlier =
                        new ViewAddress.AtTimestamp(
                                branch, log.get(Math.max(0, log.size() - 2)).id());
                var _ =
                        graph.revertTo(
                                TRUSTED, MergeRequest.RevertTo.of(branch, earlier, "ann"), _ -> {});
            }
            case 7 -> {
                int choice = random.nextInt(4);
                String changed =
                        schema(
                                List.of("", "title", "body", "body").get(choice),
                                choice == 3 ? ", model: \"m\"" : "");
                var _ =
                        store.transact(tx ->
                                graph.changeSchema(
                                        TRUSTED,
                                        tx,
                                        branch,
                                        Schemas.parse("g.pg", changed),
                                        Optional.empty(),
                                        "ann"));
            }
            case 8 -> {
                prefix = List.of("", "u").get(random.nextInt(2));
                restart();
            }
            case 9 ->
                    run(
                            head,
                            (isOpen
                                            ? "MATCH (n {id: %d}) "
                                                    + (random.nextBoolean()
                                                            ? "SET n:Note"
                                                            : "REMOVE n:Note SET n.body = " + text)
                                            : "MATCH (n:Note {id: %d}) SET n.title = " + text)
                                    .formatted(id));
            default -> run(head, "MERGE (n:Note {id: %d}) SET n.body = %s".formatted(id, text));
        }
    }

    private static void ignoringRefusal(Runnable merge) {
        try {
            merge.run();
        } catch (HedgerowException e) {
            assertThat(e.failure()).isEqualTo(Failure.WRONG_STATE);
        }
    }

    @Test
    void statementSeesAVectorOnlyWhileItsTextStays() {
        restart();
        run(ViewAddress.MAIN, "CREATE (:Note {id: 1, body: 'a'})");
        var _ = await(ViewAddress.MAIN);
        var vector = new VectorValue(EmbeddingServer.vector("a"));
        assertThat(
                        run(
                                ViewAddress.MAIN,
                                "MATCH (n:Note) SET n.views = 1 WITH n, n.v AS v MATCH (m:Note) RETURN v, m.v"))
                .containsExactly(List.of(vector, vector));
        assertThat(run(ViewAddress.MAIN, "MATCH (n:Note) SET n.body = 'e' RETURN n.v IS NULL"))
                .containsExactly(List.of(true));
    }

    @Test
    void givenVectorIsStoredAlsoIfItEqualsTheComputedOne() {
        restart();
        run(ViewAddress.MAIN, "CREATE (:Note {id: 1, body: 'a'})");
        var _ = await(ViewAddress.MAIN);

        run(
                ViewAddress.MAIN,
                "MATCH (n:Note) SET n.v = " + Arrays.toString(EmbeddingServer.vector("a")));

        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            assertThat(view.node(EntityKey.NodeKey.of("Note", 1L)).orElseThrow().values())
                    .containsValue(new VectorValue(EmbeddingServer.vector("a")));
        }
    }

    @Test
    void givenVectorWinsUntilItsTextChanges() {
        restart();
        var given = new VectorValue(new float[] {9, 9, 9, 9, 9, 9});
        String nines = "[9, 9, 9, 9, 9, 9]";
        run(ViewAddress.MAIN, "CREATE (:Note {id: 1, body: 'a', v: %s})".formatted(nines));
        for (String change : List.of("n.views = 1", "n.body = 'e', n.v = " + nines)) {
            run(ViewAddress.MAIN, "MATCH (n:Note) SET " + change);
            restart();
            assertThat(run(await(ViewAddress.MAIN), "MATCH (n:Note) RETURN n.v"))
                    .as(change)
                    .containsExactly(List.of(given));
        }
        assertThat(server.texts()).isEmpty();
        run(ViewAddress.MAIN, "MATCH (n:Note) SET n.body = 'i'");
        check(await(ViewAddress.MAIN), true);
    }

    @Test
    void vectorsThatExceedTheMemoryAreFilledInPartsAndMoveToAFile() {
        budget = 60 << 20;
        restart();
        graph =
                graphs.create(
                        new CreateGraph(
                                "default",
                                "wide",
                                "node Note { id: I64 @key  body: String  v: Vector(4096)? @embed(\"body\") }",
                                "g.pg",
                                "ann"));
        var elements = new float[4096];
        Arrays.fill(elements, 1);
        graphs.storeVectors(graph.id(), 0, "m", Map.of("a", new VectorValue(elements)));
        run(ViewAddress.MAIN, "UNWIND range(1, 2100) AS i CREATE (:Note {id: i, body: 'a'})");
        assertThat(run(ViewAddress.MAIN, "MATCH (n:Note) RETURN count(n.v)"))
                .containsExactly(List.of(2100L));
        assertThat(folder).isNotEmptyDirectory();
        assertThat(queries.bytes()).isLessThan(8 << 20);
    }

    @Test
    void sweepKeepsTheVectorsOfOldCommitsKeysAndEdges() {
        graph =
                graphs.create(
                        new CreateGraph(
                                "default",
                                "keys",
                                "node N { name: String @key  v: Vector(6)? @embed(\"name\") } edge E: N -> N { why: String  v: Vector(6)? @embed(\"why\") }",
                                "g.pg",
                                "ann"));
        run(ViewAddress.MAIN, "CREATE (n:N {name: 'key'})-[:E {why: 'old'}]->(n)");
        run(ViewAddress.MAIN, "MATCH ()-[e]->() SET e.why = 'new'");
        List<String> texts = List.of("key", "old", "new", "garbage");
        texts.forEach(text ->
                graphs.storeVectors(
                        graph.id(),
                        0,
                        "m",
                        Map.of(text, new VectorValue(EmbeddingServer.vector(text)))));
        assertThat(graphs.sweepVectors(graph.id(), _ -> {}, _ -> {})).isOne();
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            assertThat(texts)
                    .filteredOn(text -> view.vector("m", text, 6).isPresent())
                    .containsExactly("key", "old", "new");
        }
    }

    @Test
    void branchesShareTheVectorsOfAForkPointThatNobodyHasRead() {
        useOpenGraph();
        run(ViewAddress.MAIN, "UNWIND range(1, 2310) AS i CREATE (:Note {id: i, body: 'a'})");
        for (int i = 0; i < 5; i++) {
            var _ = graph.createBranch(CreateBranch.of("b" + i, "ann"));
            run(new ViewAddress.Head("b" + i), "CREATE (:Note {id: 0, body: 'a'})");
        }
        budget = 256 << 20;
        restart();
        stop();
        run(ViewAddress.MAIN, "RETURN 1");
        graphs.storeVectors(graph.id(), 0, "m", Map.of("a", new VectorValue(new float[256])));
        long before = queries.bytes();
        for (int i = 0; i < 5; i++) {
            run(new ViewAddress.Head("b" + i), "RETURN 1");
        }
        long vectors = 2310L * 256 * Float.BYTES;
        assertThat(queries.bytes() - before).isLessThan(3 * vectors / 2);
    }

    @Test
    void openGraphKeepsItsComputedVectorsOutOfRows() {
        useOpenGraph();
        restart();
        run(
                ViewAddress.MAIN,
                "CREATE (:Note {id: 1, body: 'a'}), (:Note {id: 2, body: 'e', v: [0, 0, 1, 0, 0, 1]})");
        var _ = await(ViewAddress.MAIN);
        String nearest =
                " CALL hedgerow.search.vector({labels: ['Note'], properties: ['v']}, [0, 0, 1, 0, 0, 1]) YIELD entity RETURN collect(entity.id)";
        assertThat(server.texts()).containsExactly("a");
        assertThat(
                        run(
                                ViewAddress.MAIN,
                                "MATCH (n {id: 1}) SET n += {views: 1} CREATE (m:Copy) SET m = n RETURN keys(n), keys(m)"))
                .containsExactly(Collections.nCopies(2, List.of("body", "id", "views")));
        assertThat(run(ViewAddress.MAIN, nearest)).containsExactly(List.of(List.of(2L, 1L)));
        assertThat(
                        run(
                                ViewAddress.MAIN,
                                "MATCH (n:Note) SET n.body = 'o' WITH count(*) AS changed"
                                        + nearest))
                .containsExactly(List.of(List.of(2L)));
        run(ViewAddress.MAIN, "MATCH (n:Note) REMOVE n.v");
        check(await(ViewAddress.MAIN), true);
        graphs.storeVectors(graph.id(), 0, "m", Map.of("garbage", new VectorValue(new float[6])));
        assertThat(graphs.sweepVectors(graph.id(), _ -> {}, _ -> {})).isOne();
    }

    @Test
    void vectorFromBeforeAnErasureIsNotStored() {
        assertThatThrownBy(() ->
                        graphs.storeVectors(
                                graph.id(), -1, "m", Map.of("a", new VectorValue(new float[] {1}))))
                .hasMessageContaining("erasure");
    }
}
