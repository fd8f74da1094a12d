package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scan of the store gives the graph that the statements have made. */
@SystemTier
final class ScanTest {
    private final Environment environment = Environment.system();
    @TempDir private Path folder;
    private Store store;

    @BeforeEach
    void open() {
        store = Stores.open(folder.resolve("store"), environment);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private OpenStore restarted(OpenStore open, long budget, String files) {
        return new OpenStore(
                store,
                open.graph(),
                new GraphVersions(environment, budget, folder.resolve(files)),
                environment);
    }

    private static void assertEqual(OpenStore actual, OpenStore expected) {
        assertThat(TestDump.of(actual.version("main").data()))
                .isEqualTo(TestDump.of(expected.version("main").data()));
    }

    /**
     * Several batches end within the chunks of several clusters, and some names and types have
     * nothing of their own.
     */
    @Test
    void openGraphIsTheSameInMemoryAndInAFileAndCanBeChanged() {
        var open =
                OpenStore.create(store, new GraphVersions(environment.clock(), 256 << 20), "g", "");
        String wide =
                IntStream.range(0, 140)
                        .mapToObj(i -> "p%d: %1$d".formatted(i))
                        .collect(Collectors.joining(", "));
        var _ =
                open.run(
                        "main",
                        "UNWIND range(1, 1400) AS i CREATE (:A {i: i})-[:R {w: i / 2.0}]->(:B:C {i: CASE i % 500 WHEN 0 THEN 'x' ELSE -i END})");
        var _ =
                open.run(
                        "main",
                        "MATCH (a:A) WHERE a.i %% 20 = 0 SET a.text = a.i + '%s', a.v = [0.5, a.i]"
                                .formatted("é".repeat(60_000)));
        var _ = open.run("main", "MERGE (m:M {k: 1}) CREATE (m)-[:R]->(m), ({%s})".formatted(wide));
        var _ =
                open.run(
                        "main",
                        "MATCH (m:M), (a:A {i: 1}) SET m.k = 2 CREATE "
                                + IntStream.range(0, 40)
                                        .mapToObj("(m)-[:T%d]->(a)"::formatted)
                                        .collect(Collectors.joining(", ")));
        OpenStore inMemory = restarted(open, 256 << 20, "large");
        OpenStore inFile = restarted(open, 2 << 20, "small");
        assertThat(inFile.version("main").file()).isNotNull();
        OpenStore fromFile = restarted(open, 2 << 20, "small");
        List<OpenStore> all = List.of(inMemory, inFile, fromFile);
        all.forEach(each -> assertEqual(each, open));

        var _ =
                open.run(
                        "main",
                        "MATCH (a:A {i: 7})-[r]->() DELETE r MERGE (m:M {k: 1}) CREATE (a)-[:R]->(:A {i: 0})");
        for (OpenStore each : all) {
            assertEqual(each, open);
            assertThat(each.run("main", "MATCH (a:A) RETURN count(*)"))
                    .containsExactly(List.of(1_401L));
            each.versions().endCheckpoints();
        }
        assertThat(fromFile.versions().statistics().scanned()).isZero();
    }

    @Test
    void endsAreFoundWithConsecutiveSparseAndCollidingKeys() {
        Graph graph =
                OpenStore.withKeyZero(
                        store,
                        "g",
                        """
                        node Serial { k: I64 @key }
                        node Sparse { k: I64 @key }
                        node Text { k: String @key }
                        edge A: Serial -> Sparse { }
                        edge B: Sparse -> Text { }
                        """);
        var typed =
                new OpenStore(
                        store,
                        graph,
                        new GraphVersions(environment.clock(), 16 << 20),
                        environment);
        HashKey secret =
                graph.hashKey().derived(graph.schema("main").node("Text").orElseThrow().number());
        assertThat((int) Hashes.value(secret, "k119014"))
                .isEqualTo((int) Hashes.value(secret, "k52584"));
        var _ =
                typed.run(
                        "main",
                        "UNWIND [[-1, 5, 'k52584'], [0, 2, 'c'], [1, 3, 'k119014']] AS r CREATE (:Serial {k: r[0]})-[:A]->(:Sparse {k: r[1]})-[:B]->(:Text {k: r[2]})");
        assertThat(
                        restarted(typed, 16 << 20, "files")
                                .run(
                                        "main",
                                        "MATCH (a)-[:A]->(b)-[:B]->(c) RETURN a.k, b.k, c.k ORDER BY a.k"))
                .containsExactly(
                        List.of(-1L, 5L, "k52584"),
                        List.of(0L, 2L, "c"),
                        List.of(1L, 3L, "k119014"));
    }
}
