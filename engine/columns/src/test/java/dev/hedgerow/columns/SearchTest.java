package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.neo4j.RecordedAnswers;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Full-text and vector search through Cypher. {@link SearchModelTest} has the random histories. */
class SearchTest {
    private static final String RULES =
            """
            node Note {
                title: Any? @index(text, analyzer: english, name: "titles")
                v: Any? @index(metric: cosine, dimensions: 2, name: "near")
                w: Any? @index(metric: l2, name: "any")
            }
            edge CITES {
                why: Any? @index(text, name: "whys")
                v: Any? @index(metric: l2, name: "links")
            }
            """;
    private static final String NOTES =
            """
            CREATE (a:Note {id: 1, title: 'Red kites', body: 'A café by the lake', v: [1, 0], w: [1, 2, 3]}),
                (b:Note:Old {id: 2, title: 'The kite and the wren sing', v: [0.6, 0.8]}),
                (c:Note {id: 3, title: 'Terns', v: [-1.0, 0.0]}), (:Note {id: 4, v: [0.0, 0.0]}),
                (:Note {id: 5, v: [0.0 / 0.0, 1.0]}), (:Other {id: 6, title: 'kite', v: [1, 0]}),
                (a)-[:CITES {why: 'same bird', v: [1, 1]}]->(b), (b)-[:CITES {why: 'other bird', v: [5, 5]}]->(c)
            """;

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private final OpenStore open =
            OpenStore.create(store, new GraphVersions(environment.clock(), 64 << 20), "g", RULES);

    @TempDir private Path files;

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            textBlock =
                    """
                    MATCH (n) SEARCH n IN (FULLTEXT INDEX titles FOR 'KITE' LIMIT 5) RETURN n.id => [[1], [2]]
                    MATCH (n) SEARCH n IN (FULLTEXT INDEX titles FOR 'kite' SKIP 1 LIMIT 5) RETURN n.id => [[2]]
                    MATCH (n) SEARCH n IN (FULLTEXT INDEX titles FOR 'kites' WITH ANALYZER 'keyword' LIMIT 5) RETURN n.id => []
                    MATCH (n) SEARCH n IN (VECTOR INDEX near FOR [1, 0] LIMIT 9) SCORE AS s RETURN n.id, round(s, 2) => [[1, 1.0], [2, 0.8], [3, 0.0]]
                    MATCH (n) SEARCH n IN (VECTOR INDEX near FOR [1, 0] WHERE n.id > 1 LIMIT 1) RETURN n.id => [[2]]
                    MATCH (n) SEARCH n IN (VECTOR INDEX near FOR [1, 0] LIMIT 1) WHERE n.id > 1 RETURN n.id => []
                    MATCH (n:Old)-->(m) SEARCH n IN (VECTOR INDEX near FOR [1, 0] LIMIT 2) RETURN m.id => [[3]]
                    MATCH (n) SEARCH n IN (VECTOR INDEX near FOR null LIMIT 2) RETURN n.id => []
                    UNWIND [[1, 0], [0, 1]] AS q OPTIONAL MATCH (n:Old) SEARCH n IN (VECTOR INDEX near FOR q LIMIT 1) SCORE AS s RETURN n.id, s > 0 => [[null, null], [2, true]]
                    MATCH (a)-[r]->(b) SEARCH r IN (VECTOR INDEX links FOR [1, 1] WHERE r.why <> 'same bird' LIMIT 1) RETURN a.id, b.id => [[2, 3]]
                    RETURN COUNT { MATCH (n) SEARCH n IN (FULLTEXT INDEX titles FOR 'kite' LIMIT 5) RETURN n } => [[2]]
                    CALL db.index.fulltext.queryRelationships('whys', 'same') YIELD relationship RETURN startNode(relationship).id => [[1]]
                    CALL db.index.vector.queryNodes('any', 2.0, [1, 2, 4]) YIELD node, score RETURN node.id, score => [[1, 0.5]]
                    CALL hedgerow.search.text('titles', 'kite AND (wren', {mode: 'all'}) YIELD entity, rank RETURN entity.id, rank => [[2, 1]]
                    CALL hedgerow.search.text('titles', 'the') YIELD entity RETURN entity.id => []
                    CALL hedgerow.search.text('titles', 'tren', {maxEdits: 1}) YIELD entity RETURN entity.id => [[2]]
                    CALL hedgerow.search.text('titles', 'tren', {maxEdits: 2}) YIELD entity RETURN entity.id ORDER BY entity.id => [[1], [2], [3]]
                    MATCH (n:Old) CALL hedgerow.search.text('titles', 'kite', {among: [n, null], limit: 1}) YIELD entity RETURN entity.id => [[2]]
                    CALL hedgerow.search.text({labels: ['Note'], properties: ['body'], analyzer: 'english_v1'}, 'Cafes') YIELD entity RETURN entity.id => [[1]]
                    CALL hedgerow.search.vector({labels: ['Other'], properties: ['v'], metric: 'dot'}, [3, 1]) YIELD entity, distance RETURN entity.id, distance => [[6, -2.0]]
                    MATCH (n:Old) CALL hedgerow.search.highlight('titles', 'singing kites', n) YIELD property, passage, matches RETURN property, passage, matches => [[title, The kite and the wren sing, [[4, 8], [22, 26]]]]
                    MATCH (n:Old) CALL hedgerow.search.highlight('titles', 'wran', n, {maxEdits: 1}) YIELD matches RETURN matches => [[[[17, 21]]]]
                    MATCH (n:Old) CALL hedgerow.search.highlight('titles', 'tern', n) YIELD matches RETURN matches => []
                    MATCH (a {id: 1}), (b {id: 2}) CALL hedgerow.search.fuse([[a, b], [b]], {k: 0, weights: [4, 1]}) YIELD entity, score RETURN entity.id, score => [[1, 4.0], [2, 3.0]]
                    CREATE (:Note {id: 7, title: 'kite'}) WITH 1 AS one MATCH (n:Old) DETACH DELETE n WITH 1 AS one CALL db.index.fulltext.queryNodes('titles', 'kite') YIELD node RETURN node.id => [[7], [1]]
                    MATCH (n {id: 3}) SET n.v = [0, 1] WITH n CALL db.index.vector.queryNodes('near', 1, [0, 2]) YIELD node RETURN node.id => [[3]]
                    """)
    void queryHasItsRows(String query, String rows) {
        open.run("main", NOTES);

        assertThat(open.run("main", query)).hasToString(rows);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            textBlock =
                    """
                    CALL db.index.vector.queryNodes('near', 1, [1, 2, 3]) => have 2 dimensions, but the query vector has 3
                    CALL db.index.vector.queryNodes('any', 1, [1, 2]) => have 3 dimensions, but the query vector has 2
                    CALL db.index.vector.queryNodes('near', 1, [0.0 / 0.0, 1]) => must be finite
                    CALL db.index.vector.queryNodes('near', 1, [1e39, 1]) => must be finite
                    CALL db.index.vector.queryNodes('near', 1, [0, 0]) => not all zero
                    CALL db.index.vector.queryNodes('near', 1, ['a', 1]) => list of numbers
                    CALL db.index.vector.queryNodes('near', -1, [1, 1]) => non-negative integer
                    CALL db.index.vector.queryNodes('titles', 1, [1, 1]) => no such vector schema index
                    CALL db.index.vector.queryNodes('links', 1, [1, 1]) => does not cover nodes
                    CALL db.index.fulltext.queryNodes('titles', 'kite AND (') => The search text 'kite AND (' is invalid
                    CALL db.index.fulltext.queryNodes('titles', '(kite^99999999999999999999999999999999999)^99999999999999') => boosts are too large
                    CALL db.index.vector.queryNodes('near', 1, 'kite') => hedgerow.embed
                    CALL db.index.fulltext.queryNodes('titles', '/[a/') => is invalid
                    CALL db.index.fulltext.queryNodes('titles', '/(a{1000}){1000000}/') => longer than 500
                    CALL db.index.fulltext.queryNodes('titles', '/[ab]*a[ab]{40}/') => too complex
                    CALL db.index.fulltext.queryNodes('titles', reduce(s = '', i IN range(1, 2000) | s + ' w' + i)) => more than 1,024 terms
                    CALL db.index.fulltext.queryNodes('titles', reduce(s = '(', i IN range(1, 15) | s + s)) => is invalid
                    CALL db.index.fulltext.queryNodes('titles', 'a', {analyzer: 'elvish'}) => unknown analyzer 'elvish'
                    CALL db.index.fulltext.queryNodes('titles', 'a', {top: 1}) => is not supported
                    CALL hedgerow.search.text('titles', 'a', {syntax: 'lucene', maxEdits: 1}) => allowed only with 'words'
                    CALL hedgerow.search.text({labels: ['Note']}, 'a') => needs a list
                    MATCH (n) SEARCH m IN (VECTOR INDEX near FOR [1, 0] LIMIT 1) RETURN n => of its pattern, got 'm'
                    """)
    void wrongSearchSaysWhy(String query, String message) {
        open.run("main", NOTES);

        assertThatThrownBy(() -> open.run("main", query))
                .isInstanceOf(HedgerowException.class)
                .hasMessageContaining(message);
    }

    @Test
    void searchClauseHasTheAnswersOfNeo4j() {
        List<String> setup = RecordedAnswers.searchSetup();
        open.run("main", setup.getFirst());
        var index =
                (SchemaRule.Command.Create)
                        new Cypher(environment)
                                .prepare(setup.getLast(), open.version("main").data())
                                .command(Map.of())
                                .orElseThrow();
        open.migrateTo(
                "main", Schemas.print(Schemas.open(List.of(SchemaRules.labelRule(index.rule())))));

        assertThat(RecordedAnswers.ofSearches())
                .isNotEmpty()
                .allSatisfy((query, row) ->
                        assertThat(open.run("main", query))
                                .as(query)
                                .singleElement()
                                .hasToString(row));
    }

    @Test
    void shownStatementsCreateTheSameIndexes() {
        open.migrate(
                "main",
                RULES + "node A { x: Any? @index(kind: vector, m: 8, also: \"B`\", with: \"y\") }");
        var graph = open.version("main").data();

        assertThat(open.run("main", "SHOW INDEXES YIELD createStatement"))
                .map(row ->
                        new Cypher(environment)
                                .prepare((String) Objects.requireNonNull(row.getFirst()), graph)
                                .command(Map.of())
                                .orElseThrow())
                .map(command -> ((SchemaRule.Command.Create) command).rule())
                .containsExactlyInAnyOrderElementsOf(graph.vocabulary().rules())
                .hasSize(6);
    }

    @Test
    void searchOfAWriterConflictsWithANewMatch() {
        var writable = new WritableVersion(open.version("main"), environment);
        var query =
                new Cypher(environment)
                        .prepare(
                                "CALL db.index.fulltext.queryNodes('titles', 'kite') YIELD node WITH count(node) AS n CREATE (:Total {n: n})",
                                writable.data());
        var _ = TestEngine.run(query, writable.data(), Map.of());
        open.run("main", NOTES);

        assertThat(open.commit("main", writable.finish()))
                .isInstanceOf(WriteOutcome.Conflict.class);
    }

    @Test
    void termThatLuceneRefusesDoesNotBreakItsIndex() {
        open.migrate("main", "node A { x: Any? @index(text, analyzer: keyword, name: \"whole\") }");
        open.run(
                "main",
                "CREATE (:A {x: reduce(s = 'é', i IN range(1, 15) | s + s)}), (:A {x: 'a b'})");

        assertThat(
                        open.run(
                                "main",
                                "CALL db.index.fulltext.queryNodes('whole', 'a*') YIELD node RETURN node.x"))
                .hasToString("[[a b]]");
    }

    @Test
    void fuzzyWordFindsAllItsSpellings() {
        open.run("main", "UNWIND range(100, 999) AS i CREATE (:Note {title: 'x' + i})");

        assertThat(
                        open.run(
                                "main",
                                "CALL hedgerow.search.text('titles', 'x555', {maxEdits: 2}) YIELD entity WITH collect(entity.title) AS found RETURN found[0], size(found) >= 252"))
                .hasToString("[[x555, true]]");
    }

    private SearchIndexes inFiles(long bytes, long segmentBytes, SearchIndexes.Workers workers) {
        return new SearchIndexes(
                new SearchIndexes.Settings(bytes, Optional.of(files), segmentBytes),
                environment.clock(),
                workers);
    }

    private OpenStore with(SearchIndexes indexes) {
        return new OpenStore(
                store,
                open.graph(),
                new GraphVersions(environment.clock(), 256 << 20, indexes),
                environment);
    }

    private static final String KITES =
            "CALL db.index.fulltext.queryNodes('titles', 'kite') YIELD node RETURN count(node)";
    private static final String MANY =
            "UNWIND range(1, 3000) AS i CREATE (:Note {id: i, title: 'kite ' + i, v: [1, i]})";

    @Test
    void branchesCommitsAndRestartsIndexOnlyWhatHasChanged() {
        open.run("main", MANY);
        try (SearchIndexes indexes = inFiles(32 << 20, 128 << 10, SearchIndexes.Workers.CALLER)) {
            OpenStore node = with(indexes);
            node.run("main", KITES);
            open.graph().createBranch(CreateBranch.of("dev", "ann"));
            node.run("dev", "MATCH (n {id: 7}) SET n.title = 'wren'");
            node.run("main", "MATCH (n:Note) SET n.other = 1");

            assertThat(List.of(node.run("dev", KITES), node.run("main", KITES)))
                    .hasToString("[[[2999]], [[3000]]]");
            assertThat(indexes.statistics().indexed()).isEqualTo(3_001);
        }
        try (SearchIndexes indexes = inFiles(32 << 20, 128 << 10, SearchIndexes.Workers.CALLER)) {
            assertThat(with(indexes).run("main", KITES)).hasToString("[[3000]]");
            assertThat(indexes.statistics().indexed()).isZero();
        }
    }

    @Test
    @LongTier
    void replacedSegmentsAreMergedAndDeleted() throws IOException {
        open.run("main", MANY.replace("3000", "375"));
        try (SearchIndexes indexes = inFiles(32 << 20, 16 << 10, SearchIndexes.Workers.CALLER)) {
            OpenStore node = with(indexes);
            for (int round = 0; round < 60; round++) {
                node.run(
                        "main",
                        "MATCH (n:Note) WHERE n.id %% 5 = %d SET n.title = 'kite %d'"
                                .formatted(round % 5, round));
                assertThat(node.run("main", KITES)).hasToString("[[375]]");
            }

            try (Stream<Path> all = Files.walk(files)) {
                assertThat(all.filter(file -> file.toString().endsWith(".cfs")).count())
                        .as("of more than 60")
                        .isBetween(1L, 40L);
            }
        }
    }

    @Test
    void vectorSearchAndCommitsWaitForNoIndexAndAnErasureCancelsItsWork() throws IOException {
        open.run("main", MANY);
        Queue<Consumer<ResourceAccount>> started = new ArrayDeque<>();
        SearchIndexes indexes = inFiles(32 << 20, 128 << 10, (_, work) -> started.add(work));
        OpenStore node = with(indexes);
        String nearest =
                "CALL db.index.vector.queryNodes('near', 1, [1, 0]) YIELD node RETURN node.id";
        String graph = open.graph().id().value();

        assertThat(node.run("main", nearest)).hasToString("[[1]]");
        node.run("main", "CREATE (:Note {id: 0, v: [1, 0]})");
        assertThat(node.run("main", nearest)).hasToString("[[0]]");
        assertThatThrownBy(() -> node.run("main", "CALL db.awaitIndex('near', 0)"))
                .hasMessageContaining("still being built");
        assertThat(indexes.purge(graph, 1)).isFalse();
        started.remove().accept(ResourceAccount.UNLIMITED);
        assertThat(indexes.purge(graph, 1)).isTrue();
        node.run("main", nearest);
        started.remove().accept(ResourceAccount.UNLIMITED);
        assertThat(indexes.statistics().indexed()).isPositive();
        assertThat(files).isEmptyDirectory();
    }

    @Test
    @LongTier
    void indexesShareTheirMemoryAndOneThatIsTooLargeIsRefused() {
        open.run("main", MANY);
        try (SearchIndexes indexes = inFiles(300_000, 128 << 10, SearchIndexes.Workers.CALLER)) {
            OpenStore node = with(indexes);
            node.run("main", "CALL db.awaitIndexes()");

            assertThat(node.run("main", KITES)).hasToString("[[3000]]");
            assertThat(indexes.bytes()).isBetween(100_000L, 300_000L);
            node.run("main", MANY);
            assertThatThrownBy(() -> node.run("main", KITES))
                    .hasMessageContaining("graph-cache-memory");
        }
    }

    @Test
    @LongTier
    void approximateSearchSaysSoAndKeepsItsRecallWithFiltersAndReplacedRows() {
        long seed = Seeds.next();
        var random = new SplittableRandom(seed);
        Supplier<List<Double>> vectors = () -> random.doubles(12, -1, 1).boxed().toList();
        try (SearchIndexes indexes = inFiles(64 << 20, 4 << 20, SearchIndexes.Workers.CALLER)) {
            OpenStore node = with(indexes);
            open.migrate(
                    "main",
                    "node A { v: Any? @index(metric: cosine, ef_construction: 32, name: \"near\") }");
            String search =
                    "CALL hedgerow.search.vector('near', $q, {exact: $exact, among: COLLECT { MATCH (n:A) WHERE n.id %% %d = 0 RETURN n }}) YIELD entity RETURN entity.id";
            for (String write :
                    List.of(
                            "UNWIND range(0, 20999) AS i CREATE (:A {id: i, v: $all[i]})",
                            "MATCH (n:A) WHERE n.id % 4 < 2 SET n.v = $all[n.id]")) {
                run(node, write, Map.of("all", Stream.generate(vectors).limit(21_000).toList()));
                for (int divisor : List.of(1, 2, 100)) {
                    long found =
                            Stream.generate(vectors)
                                    .limit(10)
                                    .mapToLong(target -> {
                                        var exact =
                                                run(
                                                        node,
                                                        search.formatted(divisor),
                                                        Map.of("q", target, "exact", true));
                                        return run(
                                                        node,
                                                        search.formatted(divisor),
                                                        Map.of("q", target, "exact", false))
                                                .stream()
                                                .filter(exact::contains)
                                                .count();
                                    })
                                    .sum();
                    assertThat(found)
                            .as("seed %d, 1 of %d", seed, divisor)
                            .isGreaterThanOrEqualTo(95);
                    assertThat(
                                    run(
                                                    node,
                                                    "PROFILE " + search.formatted(divisor),
                                                    Map.of("q", vectors.get(), "exact", false))
                                            .toString())
                            .contains(
                                    "approximate above 10,000 candidates; was "
                                            + (divisor < 100 ? "approximate" : "exact"));
                }
            }
        }
    }

    private List<List<@Nullable Object>> run(
            OpenStore node, String cypher, Map<String, @Nullable Object> parameters) {
        return node.run(
                        "main",
                        new Cypher(environment).prepare(cypher, node.version("main").data()),
                        parameters)
                .rows();
    }

    @Test
    void typedIndexCoversTheTypesThatShareItsNameAndFollowsARename() {
        String schema =
                """
                interface Named { name: String @index(text, name: "names") }
                node A implements Named { id: I64 @key }
                node %s implements Named %s { id: I64 @key  text: String? @index @index(text) }
                edge R: A -> A { v: Vector(2) @index }
                """;
        var typed =
                new OpenStore(
                        store,
                        new Graphs(store, environment)
                                .create(
                                        new CreateGraph(
                                                "default",
                                                "t",
                                                schema.formatted("B", ""),
                                                "t.pg",
                                                "ann")),
                        open.versions(),
                        environment);
        typed.run(
                "main",
                "CREATE (:B {id: 1, name: 'x', text: 'y'}), (:A {id: 10, name: 'x'})-[:R {v: [1, 0]}]->(:A {id: 9, name: 'x'})");
        String search = "CALL hedgerow.search.text(%s, 'x') YIELD entity RETURN elementId(entity)";
        String ofInterface = search.formatted("{labels: ['Named'], properties: ['name']}");

        assertThat(typed.run("main", "SHOW FULLTEXT INDEXES YIELD name, labelsOrTypes"))
                .hasToString("[[B_text, [B]], [names, [A, B]]]");
        assertThat(typed.run("main", search.formatted("'names'")))
                .isEqualTo(typed.run("main", ofInterface))
                .hasToString("[[A[9]], [A[10]], [B[1]]]");
        assertThat(
                        typed.run(
                                "main",
                                "CALL db.index.vector.queryRelationships('R_v', 1, [0, 1]) YIELD score RETURN score"))
                .hasToString("[[0.5]]");
        typed.migrateTo("main", schema.formatted("C", "@rename_from(\"B\")"));
        assertThat(typed.run("main", ofInterface)).hasToString("[[A[9]], [A[10]], [C[1]]]");
    }
}
