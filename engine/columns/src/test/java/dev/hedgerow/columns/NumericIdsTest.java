package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Tuple;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code id()} is a hash under the secret key of its graph. */
class NumericIdsTest {
    private static final String TYPED = "node N { k: I64 @key  text: String? }\nedge R: N -> N";
    private static final String IDS =
            "MATCH (a)-[r]->(b) UNWIND [id(a), id(r), id(b)] AS id RETURN id";
    private static final String SOUGHT =
            "MATCH (n) WITH n, id(n) AS i MATCH (m) WHERE id(m) = i RETURN sum(CASE WHEN m = n THEN 1 ELSE 100000 END)";

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private final Graphs graphs = new Graphs(store, environment);

    @TempDir private Path files;

    @AfterEach
    void close() {
        store.close();
    }

    private OpenStore create(boolean isOpen) {
        return started(
                OpenStore.withKeyZero(
                        store, isOpen ? "open" : "typed", isOpen ? Schemas.OPEN : TYPED),
                16 << 20);
    }

    private OpenStore started(Graph graph, long budget) {
        return new OpenStore(
                store, graph, new GraphVersions(environment, budget, files), environment);
    }

    private static void insert(OpenStore open, Stream<UUID> ids) {
        List<Row> rows =
                ids.<Row>map(id ->
                                new Row.NodeRow(
                                        new SourceLocation("test", 1),
                                        RowOperation.INSERT,
                                        OpenRow.NODE,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Map.of("id", id.toString())))
                        .toList();
        var _ = open.graph().write(TRUSTED, WriteRequest.of("main", rows, "ann")).orThrow();
    }

    @Test
    void idsWithEqualHalvesDoNotCollide() {
        OpenStore open = create(true);
        insert(open, LongStream.range(0, 300).mapToObj(i -> new UUID(i, i)));

        assertThat(open.run("main", "MATCH (n) WHERE id(n) < 2 ^ 52 RETURN count(DISTINCT id(n))"))
                .containsExactly(List.of(300L));
    }

    /** Pollard's rho method has found these pairs for the key 0. */
    @Test
    void nodesWithOneHashHaveDifferentButAmbiguousIds() {
        OpenStore open = create(true);
        insert(open, Stream.of(1L, 4091255481291836L, 1583892868944858L).map(i -> new UUID(0, i)));
        OpenStore typed = create(false);
        var _ =
                typed.run(
                        "main",
                        "UNWIND [1, 1868216422166261, 781176599571054] AS k CREATE (:N {k: k})");

        assertTwoOfThreeCollide(open);
        assertTwoOfThreeCollide(typed);
    }

    private static void assertTwoOfThreeCollide(OpenStore open) {

        for (String write : List.of("", "SET n.text = 'x'")) {
            assertThat(
                            open.run(
                                    "main",
                                    "MATCH (n) %s RETURN hedgerow.hasAmbiguousId(n) AS a, toInteger(id(n) / 2 ^ 52) AS b ORDER BY a, b"
                                            .formatted(write)))
                    .containsExactly(List.of(false, 0L), List.of(true, 0L), List.of(true, 1L));
        }
        assertThat(open.run("main", SOUGHT)).containsExactly(List.of(3L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dumpKeepsTheIdsAndForkHasOthers(boolean isOpen) {
        OpenStore open = create(isOpen);
        var _ = open.run("main", "CREATE (:N {k: 1})-[:R]->(:N {k: 2})");
        List<List<@Nullable Object>> ids = open.run("main", IDS);

        assertThat(
                        published(graphs.stageDump(dump(open.graph()), List.of()), "loaded")
                                .run("main", IDS))
                .isEqualTo(ids);
        assertThat(
                        published(graphs.stageFork(open.graph(), ViewAddress.MAIN, _ -> {}), "fork")
                                .run("main", IDS))
                .hasSize(3)
                .doesNotContainAnyElementsOf(ids);
    }

    private ByteArrayInputStream dump(Graph graph) {
        var dump = new ByteArrayOutputStream();
        graphs.dump(
                graph,
                List.of(),
                line -> {
                    dump.writeBytes(line);
                    dump.write('\n');
                });
        return new ByteArrayInputStream(dump.toByteArray());
    }

    private OpenStore published(Graphs.Staged staged, String name) {
        try (staged) {
            GraphId id =
                    store.transact(tx ->
                            graphs.publish(tx, staged, "default", name, "ann", Branch.Rules.NONE));
            return started(graphs.open(id), 16 << 20);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fileIsUsedOnlyWithItsKey(boolean isOpen) {
        OpenStore open = create(isOpen);
        Graph graph = open.graph();
        var _ =
                open.run(
                        "main",
                        "UNWIND range(1, 500) AS k CREATE (:N {k: k, text: apoc.text.lpad(toString(k), 900, 'x')})");
        String sum = "MATCH (n) RETURN sum(id(n))";
        List<List<@Nullable Object>> ids = started(graph, 300_000).run("main", sum);

        OpenStore restarted = started(graph, 300_000);
        assertThat(restarted.run("main", sum)).isEqualTo(ids);
        assertThat(restarted.versions().statistics().scanned()).isZero();

        store.transact(tx -> {
            tx.put(GraphKeys.hashKey(graph.id()), Tuple.of(1, 2));
            return graph;
        });
        assertThat(started(graph, 300_000).run("main", SOUGHT)).containsExactly(List.of(500L));
    }

    @Test
    void graphWithoutAKeyIsRefusedButCanBeForked() {
        OpenStore open = create(false);
        store.transact(tx -> {
            tx.delete(GraphKeys.hashKey(open.graph().id()));
            return open;
        });

        assertThatThrownBy(() -> open.run("main", IDS)).hasMessageContaining("no key for id()");

        assertThat(
                        published(graphs.stageFork(open.graph(), ViewAddress.MAIN, _ -> {}), "fork")
                                .run("main", IDS))
                .isEmpty();
    }
}
