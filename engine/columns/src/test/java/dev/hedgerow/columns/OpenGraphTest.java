package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.MemorySpill;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.Writes;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Open graphs in columns: values, ids, read sets, and random statements against a graph of maps.
 */
class OpenGraphTest {
    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private final OpenStore open =
            OpenStore.create(store, new GraphVersions(environment.clock(), 64 << 20), "g", "");

    @TempDir private Path files;

    @AfterEach
    void close() {
        store.close();
    }

    private Object one(String branch, String cypher) {
        return Objects.requireNonNull(open.run(branch, cypher).getFirst().getFirst());
    }

    @Test
    void everyValueIsReadAsItWasWrittenAlsoFromTheStoreAFileAndAnExport() {
        String values =
                """
                {s: 'é😀', t: true, i: -9223372036854775807, f: 1.0, nan: 0.0 / 0.0, zero: -0.0, d: date('-0044-03-15'), lt: localtime('01:02:03.000000004'),
                 zt: time('01:02+05:45'), ldt: localdatetime('2024-02-29T23:59:59.999999999'), zdt: datetime('2024-10-27T02:30+01:00[Europe/Oslo]'),
                 p: duration('P-1M2DT-3.000000001S'), none: [], exact: [0.5, 1.0], wide: [0.1], ds: [duration('P1D')], ss: ['a', ''], v: vector([1, 2], 2, FLOAT32)}\
                """;
        Object expected = one("main", "RETURN " + values);
        var _ = open.run("main", "CREATE (:A %s)-[:R %1$s]->()".formatted(values));
        var export = new ByteArrayOutputStream();
        try (var view = open.graph().view(ViewAddress.MAIN);
                var writer = new RowWriter(export, "g.jsonl")) {
            var _ = view.export(writer);
        }
        var loaded = OpenStore.create(store, open.versions(), "loaded", "");
        var _ =
                loaded.graph()
                        .load(
                                TRUSTED,
                                LoadRequest.of(
                                        "main",
                                        List.of(
                                                JsonLines.of(
                                                        new ByteArrayInputStream(
                                                                export.toByteArray()),
                                                        "g.jsonl",
                                                        OptionalLong.empty())),
                                        "ann"))
                        .orThrow();

        for (OpenStore each :
                List.of(
                        open,
                        loaded,
                        new OpenStore(
                                store,
                                open.graph(),
                                new GraphVersions(environment, 2_000, files),
                                environment))) {
            assertThat(each.run("main", "MATCH (a:A)-[r]->() RETURN properties(a), properties(r)"))
                    .containsExactly(List.of(expected, expected));
            assertThat(TestDump.of(each.version("main").data()))
                    .isEqualTo(TestDump.of(open.version("main").data()));
        }
    }

    @Test
    void namesWithoutAColumnAreWrittenAndFoundAsOnMaps() {
        var model = new MemoryGraph();
        for (String text :
                List.of(
                        "UNWIND range(0, 5) AS u CREATE (n:A {u: u}) FOREACH (i IN range(0, 139) | SET n['p' + i] = u + i)",
                        "MATCH (n {u: 1}) SET n.p139 = 'a', n.p138 = [0.5], n.late = duration('P1D') REMOVE n.p137, n.p0",
                        "UNWIND [7, 7, 8] AS k MERGE (n:A {key: k}) ON CREATE SET n.u = k ON MATCH SET n.seen = true RETURN n.u",
                        "MATCH (n {u: 2}) SET n.p136 = 0 SET n.p136 = 138 WITH n MATCH (m {p136: 138}) RETURN m.u",
                        "MATCH (n {u: 3}) SET n.p136 = 0 WITH n MATCH (m) WHERE m.p136 < 138 RETURN m.u",
                        "MATCH (n {u: 4}) SET n = {u: 4, p135: 1}",
                        "MATCH (n {u: 0}) REMOVE n.p139 SET n.p134 = 'b'",
                        "MATCH (n {u: 4}) REMOVE n.p135 RETURN size(keys(n))")) {
            assertThat(sorted(open.run("main", text)))
                    .as(text)
                    .isEqualTo(sorted(TestEngine.rows(model, text)));
            if (text.contains("MERGE")) {
                // The index takes a name out of the shared maps, which keep its old values.
                open.migrate("main", "node A { p139: Any? @index }");
            }
            String all = "MATCH (n) RETURN [k IN coll.sort(keys(n)) | [k, n[k]]]";
            var fromStore =
                    new OpenStore(
                            store,
                            open.graph(),
                            new GraphVersions(environment.clock(), 64 << 20),
                            environment);
            assertThat(sorted(fromStore.run("main", all)))
                    .as(text)
                    .isEqualTo(sorted(TestEngine.rows(model, all)));
        }
    }

    @Test
    void namesWithoutAColumnAreCharged() {
        GraphData data = new WritableVersion(open.version("main"), environment).data();
        String text =
                "CREATE (n) FOREACH (i IN range(1, 1128) | SET n['%s' + i] = true)"
                        .formatted("a".repeat(100));

        Writes writes =
                new Cypher(environment)
                        .prepare(text, data)
                        .execute(
                                data,
                                Map.of(),
                                TestEngine.LIMITS,
                                Dbms.NONE,
                                GraphHistory.NONE,
                                _ -> true)
                        .writes();

        assertThat(writes.bytes()).isGreaterThan(1000 * 150);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{a: 1}", "[1, 'a']", "[1, null]", "[[1]]"})
    void mapsAndMixedListsAreRefused(String value) {
        assertThatThrownBy(() -> open.run("main", "CREATE ({p: %s})".formatted(value)))
                .hasMessageContaining("The property 'p' cannot be");
    }

    @Test
    void branchesDeriveTheSameIdUntilItIsRetired() {
        open.migrate("main", "node U { mail: Any? @unique }");
        open.graph().createBranch(CreateBranch.of("b", "ann"));
        String merge = "MERGE (n:K {k: %s}) RETURN elementId(n)";
        Object id = one("main", merge.formatted("1"));
        assertThat(one("b", merge.formatted("1.0"))).isEqualTo(id);
        assertThat(one("main", "CREATE (n:X) SET n:U, n.mail = 'a' RETURN elementId(n)"))
                .isEqualTo(one("b", "MERGE (n:U {mail: 'a', other: 1}) RETURN elementId(n)"));

        var _ = open.run("main", "MATCH (n:K) DELETE n");
        assertThat(one("main", merge.formatted("1"))).isEqualTo(id);

        var ids = new HashSet<>(Set.of(id));
        for (int renamed = 0; renamed < 6; renamed++) {
            var _ = open.run("main", "MATCH (n:K) SET n.k = 2");
            var _ = open.run("main", "MATCH (n:K) DELETE n");
            assertThat(ids.add(one("main", merge.formatted("1")))).isTrue();
        }
    }

    @Test
    void cachedPlanFindsALabelAndAPropertyThatWereCreatedLater() {
        PreparedQuery plan =
                new Cypher(environment)
                        .prepare(
                                "MATCH (:A)-[:R]->(b:B {x: 1}) RETURN count(*)",
                                open.version("main").data());
        var _ = open.run("main", "CREATE (a:A)-[:R]->(:B {x: 1}), (a)-[:R]->(:C {x: 1})");

        assertThat(open.run("main", plan, Map.of()).rows()).containsExactly(List.of(1L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "MATCH (n:A) WITH count(n) AS c CREATE (:B {c: c}); CREATE (:A); true",
                "MATCH (n:A) WITH count(n) AS c CREATE (:B {c: c}); MATCH (n:A) REMOVE n:A; true",
                "MATCH (n:A) WITH count(n) AS c CREATE (:B {c: c}); MATCH (n:C) SET n:A; true",
                "MATCH (n:A) WITH count(n) AS c CREATE (:B {c: c}); CREATE (:C); false",
                "MATCH (n:!C) WITH count(n) AS c CREATE (:B {c: c}); CREATE (:D); true",
                "MERGE (:A {k: 2}); CREATE (:A {k: 2.0}); true",
                "MERGE (:A {k: 2}); CREATE (:A {k: 3}), (:C {k: 2}); false",
                "MATCH (:A {k: 1})-->(n:C) CREATE (:B); MATCH (n:C) REMOVE n:C; true",
                "MATCH (a:A {k: 1}) CREATE (:B {c: COUNT { (a)-->() }}); MATCH (a:A) CREATE (a)-[:S]->(); true"
            })
    void statementConflictsOnlyWithCommitsThatChangeWhatItRead(
            String first, String second, boolean conflicts) {
        var _ =
                open.run(
                        "main",
                        "CREATE (:A {k: 1})-[:R]->(:C) FOREACH (k IN range(10, 99) | CREATE (:A {k: k}))");
        var writable = new WritableVersion(open.version("main"), environment);
        // planned as a node does, because the planner's samples would count as reads
        PreparedQuery query = new Cypher(environment).prepare(first, open.version("main").data());
        var _ = TestEngine.run(query, writable.data(), Map.of());
        var _ = open.run("main", second);

        assertThat(open.commit("main", writable.finish()))
                .isInstanceOf(
                        conflicts ? WriteOutcome.Conflict.class : WriteOutcome.Committed.class);
    }

    @Test
    void scanOfALabelConflictsWithANodeThatIsCreatedDuringItsCommit() {
        var isFirst = new AtomicBoolean(true);
        // the log has been searched by then, so only the conflict keys can see the other commit
        var racing =
                new ForwardingStore(store) {
                    @Override
                    public <T extends @Nullable Object> Outcome<T> transact(
                            TransactionOptions options, Function<Transaction, T> function) {
                        return super.transact(
                                options,
                                tx -> {
                                    T value = function.apply(tx);
                                    if (isFirst.getAndSet(false)) {
                                        var _ = open.run("main", "CREATE (:D)");
                                    }
                                    return value;
                                });
                    }
                };
        var writable = new WritableVersion(open.version("main"), environment);
        PreparedQuery query =
                new Cypher(environment)
                        .prepare(
                                "MATCH (n:D) WITH count(n) AS c CREATE (:B {c: c})",
                                open.version("main").data());
        var _ = TestEngine.run(query, writable.data(), Map.of());
        var graph = new Graphs(racing, environment).open(open.graph().id());

        assertThat(
                        new OpenStore(racing, graph, open.versions(), environment)
                                .commit("main", writable.finish()))
                .isInstanceOf(WriteOutcome.Conflict.class);
    }

    /**
     * More names than have columns, more types than have adjacency lists, and labels that get
     * clusters.
     */
    @Test
    void randomStatementsGiveTheSameGraphAsOnMaps() {
        for (int run = 0; run < Scale.of(20); run++) {
            long seed = Seeds.next();
            System.out.println("seed " + seed);
            var versions =
                    run % 2 == 0
                            ? new GraphVersions(environment.clock(), 64 << 20)
                            : new GraphVersions(environment, 400_000, files);
            var graph = OpenStore.create(store, versions, "run" + run, "");
            // every other graph compacts its changes after a few entities
            ScopedValue.where(
                            TestEngine.SPILL,
                            run % 2 == 0 ? new MemorySpill(20_000) : SpillSpace.NONE)
                    .run(() -> play(new Random(seed), graph));
        }
    }

    private static void play(Random random, OpenStore graph) {
        var model = new MemoryGraph();
        for (int step = 0; step < 60; step++) {
            String write =
                    step == 0
                            ? "UNWIND range(0, 1399) AS i CREATE (n:$('L' + (i % 3)) {u: i, k: i % 97}) SET n['p' + (i % 150)] = i"
                            : write(random, 2_000 + 100 * step);
            assertThat(sorted(graph.run("main", write)))
                    .as(write)
                    .isEqualTo(sorted(TestEngine.rows(model, write)));
            if (random.nextInt(8) == 0) {
                graph.migrate(
                        "main",
                        "node L0 { u: Any? @index  %s p%d: Any? @index }  edge T1 { w: Any? @index }"
                                .formatted(
                                        random.nextBoolean() ? "k: Any? @index" : "",
                                        random.nextInt(150)));
            }
            if (random.nextInt(15) == 0) {
                graph.versions().drop(graph.graph().id());
            }
            for (int i = 0; i < 4; i++) {
                String read = read(random);
                assertThat(sorted(graph.run("main", read)))
                        .as("%s after %s", read, write)
                        .isEqualTo(sorted(TestEngine.rows(model, read)));
            }
        }
        try (var view = graph.graph().view(ViewAddress.MAIN)) {
            assertThat(TestDump.of(graph.version("main").data()))
                    .isEqualTo(
                            TestDump.of(
                                    Layouts.readable(
                                            Layouts.build(view, ChunkTarget.memory(), _ -> {}),
                                            SearchIndexes.OfGraph.NONE)));
        }
    }

    private static List<String> sorted(List<List<@Nullable Object>> rows) {
        return rows.stream().map(Object::toString).sorted().toList();
    }

    private static String value(Random random) {
        int number = random.nextInt(97);
        return List.of(
                        "" + number,
                        "" + number,
                        number + ".5",
                        "'t" + number + "'",
                        "[" + number + "]",
                        "true",
                        "duration('P1D')")
                .get(random.nextInt(7));
    }

    private static String write(Random random, int fresh) {
        String label = "L" + random.nextInt(4);
        String some = "MATCH (n:%s) WHERE n.u %% %d = 1 ".formatted(label, 5 + random.nextInt(40));
        return switch (random.nextInt(10)) {
            case 0 ->
                    some
                            + "SET n.k = %s, n.p%d = %s"
                                    .formatted(value(random), random.nextInt(150), value(random));
            case 1 ->
                    some
                            + "REMOVE n.k, n.p%d, n:%s SET n:L%d"
                                    .formatted(random.nextInt(150), label, random.nextInt(4));
            case 2 ->
                    some
                            + "DETACH DELETE n WITH count(*) AS gone MATCH (a)-->() RETURN gone, count(a)";
            case 3, 4 ->
                    some
                            + "MATCH (m {u: (n.u * 7) %% 50}) CREATE (n)-[:$('T' + (n.u %% %d)) {w: n.u}]->(m) WITH m RETURN DISTINCT m.u, COUNT { (m)--() }"
                                    .formatted(2 + random.nextInt(45));
            case 5 ->
                    "MATCH (a)-[r]->() WHERE r.w %% 7 = %d DELETE r WITH DISTINCT a RETURN a.u, COUNT { (a)-->() }"
                            .formatted(random.nextInt(7));
            case 6 ->
                    "UNWIND range(0, 59) AS i MERGE (n:%s {k: 70 + i %% 40}) ON CREATE SET n.u = %d + i ON MATCH SET n.seen = true RETURN i, n.u"
                            .formatted(label, fresh);
            case 7 ->
                    some
                            + "MERGE (n)-[r:T1]->(n) ON CREATE SET r.w = 0 ON MATCH SET r.w = r.w + 1 RETURN r.w";
            case 8 ->
                    "UNWIND range(0, 9) AS i CREATE (n:%s {u: %d + i})-[:T0]->(m) WITH n, m WHERE n.u %% 2 = 0 DETACH DELETE m"
                            .formatted(label, fresh);
            default ->
                    some
                            + "SET n = {u: n.u, k: 't' + (n.u % 9)} WITH count(*) AS c MATCH (m {k: 't1'}) RETURN m.u";
        };
    }

    private static String read(Random random) {
        String label = "L" + random.nextInt(4);
        String name = random.nextBoolean() ? "k" : "p" + random.nextInt(150);
        return switch (random.nextInt(8)) {
            case 0 ->
                    "MATCH (n:%s) RETURN n.u, labels(n), [k IN coll.sort(keys(n)) | [k, n[k]]]"
                            .formatted(label);
            case 1 ->
                    "MATCH (n:%s) WHERE n.%s %s %s RETURN n.u"
                            .formatted(
                                    label,
                                    name,
                                    List.of("=", ">", "<=").get(random.nextInt(3)),
                                    value(random));
            case 2 ->
                    "MATCH (n:L0) WITH n ORDER BY n.%s %s LIMIT 30 RETURN n.%1$s"
                            .formatted(name, random.nextBoolean() ? "DESC" : "");
            case 3 -> "MATCH (n:%s) RETURN n.%s, count(*), sum(n.u)".formatted(label, name);
            case 4 ->
                    "MATCH (a)-[r:T%d|T%d]-(b:%s) RETURN a.u, r.w, b.u"
                            .formatted(random.nextInt(3), random.nextInt(45), label);
            case 5 -> "MATCH (a)-->(:%s)<--(c) RETURN count(*)".formatted(label);
            case 6 -> "MATCH ()-[r:T1]->() WHERE r.w < 500 RETURN r.w";
            default -> "MATCH (n) WHERE n.k STARTS WITH 't1' RETURN n.u";
        };
    }
}
