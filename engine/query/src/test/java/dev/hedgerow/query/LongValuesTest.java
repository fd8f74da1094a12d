package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.operations.Operations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Graphs whose values are much larger than the memory of their versions. */
@SystemTier
final class LongValuesTest {
    private static final long BUDGET = 1 << 20;
    private static final int STEPS = Scale.of(40, 15);
    private static final String SCHEMA =
            """
            node Doc { k: I64 @key  text: String? @index  numbers: [I64]?  notes: [Json]?  title: String? }
            edge TO: Doc -> Doc { }
            """;

    private final QueryFixture fixture = new QueryFixture();
    @TempDir private Path folder;
    private Graph graph = fixture.graph;
    private Queries queries = fixture.queries;

    /** A node of the model. */
    private record Doc(long k, String text, List<Long> numbers) {
        Map<String, Object> row() {
            return Map.of("k", k, "text", text, "numbers", numbers);
        }
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void create(boolean isTyped) {
        String schema = isTyped ? SCHEMA : "open\n";
        graph = fixture.graphs.create(new CreateGraph("default", "docs", schema, "docs.pg", "ann"));
        queries = server("first");
    }

    /** The queries of a new process, with the files that an earlier one of this name has left. */
    private Queries server(String name) {
        var settings =
                new Queries.Settings(
                        BUDGET,
                        Optional.of(folder.resolve(name)),
                        256 << 20,
                        2,
                        Duration.ofDays(1));
        var operations = new Operations(fixture.store, fixture.environment);
        return new Queries(
                fixture.store, fixture.graphs, operations, settings, fixture.environment);
    }

    private QueryAnswer run(Queries on, String branch, String cypher, Map<String, ?> parameters) {
        var request =
                new QueryRequest(
                        cypher,
                        new HashMap<String, @Nullable Object>(parameters),
                        Optional.empty(),
                        QueryRequest.Limits.INTERACTIVE);
        return QueryFixture.autoCommit(
                on,
                graph,
                new ViewAddress.Head(branch),
                request,
                _ -> new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty()));
    }

    private List<List<@Nullable Object>> rows(String cypher) {
        return run(queries, "main", cypher, Map.of()).rows();
    }

    /** Texts around every threshold, many with a long common prefix, and some with wide letters. */
    private static Doc doc(long k, Random random) {
        int[] lengths = {0, 5, 5, 5, 5, 120, 250, 256, 257, 400, 2_000, 40_000};
        String letter = List.of("a", "a", "é", "語", "😀").get(random.nextInt(5));
        int length = lengths[random.nextInt(lengths.length)] / letter.length();
        long count = random.nextInt(10) == 0 ? 500 : random.nextInt(3);
        return new Doc(
                k,
                letter.repeat(length) + random.nextInt(20),
                LongStream.range(k, k + count).boxed().toList());
    }

    private void put(Queries on, String branch, List<Doc> docs) {
        var _ =
                run(
                        on,
                        branch,
                        """
                        UNWIND $rows AS row MERGE (d:Doc {k: row.k})
                        SET d.text = row.text, d.numbers = row.numbers
                        MERGE (d)-[:TO]->(d)
                        """,
                        Map.of("rows", docs.stream().map(Doc::row).toList()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void versionsEqualTheModelAndStayWithinTheirMemory(boolean isTyped) {
        var random = new Random(Seeds.next());
        create(isTyped);
        Queries other = server("second");
        var models = new HashMap<String, NavigableMap<Long, Doc>>(Map.of("main", new TreeMap<>()));
        for (int step = 0; step < STEPS; step++) {
            if (step == STEPS / 2) {
                graph.createBranch(CreateBranch.of("agent", "ann"));
                models.put("agent", new TreeMap<>(models.get("main")));
            }
            String branch = models.size() > 1 && random.nextInt(3) == 0 ? "agent" : "main";
            NavigableMap<Long, Doc> model = models.getOrDefault(branch, new TreeMap<>());
            // the commits of another server are derived from the log, and own ones are adopted
            change(random.nextBoolean() ? queries : other, branch, model, random);
            if (random.nextInt(8) == 0) {
                queries = server("first");
            }
            if (random.nextInt(3) == 0 || step == STEPS - 1) {
                check(branch, model, random);
            }
            assertThat(queries.bytes()).isLessThanOrEqualTo(BUDGET);
        }
    }

    private void change(Queries on, String branch, Map<Long, Doc> model, Random random) {
        if (random.nextInt(6) == 0) {
            long rest = random.nextInt(9);
            var _ =
                    run(
                            on,
                            branch,
                            "MATCH (d:Doc) WHERE d.k % 9 = $rest DETACH DELETE d",
                            Map.of("rest", rest));
            model.keySet().removeIf(k -> k % 9 == rest);
            return;
        }
        List<Doc> docs =
                random.longs(random.nextBoolean() ? 2 : 150, 0, 2_500)
                        .mapToObj(k -> doc(k, random))
                        .toList();
        put(on, branch, docs);
        docs.forEach(doc -> model.put(doc.k(), doc));
    }

    private void check(String branch, NavigableMap<Long, Doc> model, Random random) {
        String all = "MATCH (d:Doc)-[:TO]->(d) RETURN d.k, d.text, d.numbers ORDER BY d.k";
        var expected = model.values().stream().map(d -> List.of(d.k(), d.text(), d.numbers()));
        assertThat(run(queries, branch, all, Map.of()).rows().equals(expected.toList())).isTrue();

        // in UTF-16 these letters have the order of their code points
        String text = doc(0, random).text();
        var later = new ArrayList<>(model.values());
        later.removeIf(doc -> doc.text().compareTo(text) < 0);
        later.sort(Comparator.comparing(Doc::text));
        String sought =
                "MATCH (d:Doc) WHERE d.text >= $text RETURN d.text ORDER BY d.text LIMIT 40";
        List<?> first = later.stream().limit(40).map(doc -> List.of(doc.text())).toList();
        assertThat(run(queries, branch, sought, Map.of("text", text)).rows().equals(first))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void changesAllOverAFileNeedMemoryOnlyForTheirValues(boolean isTyped) {
        create(isTyped);
        var _ =
                rows(
                        "UNWIND range(1, 12000) AS k CREATE (:Doc {k: k, text: k + '%s'})"
                                .formatted("a".repeat(200)));
        queries = server("first");
        var _ = rows("MATCH (d:Doc) RETURN count(d)");

        QueryAnswer answer =
                run(
                        queries,
                        "main",
                        "MATCH (d:Doc) WHERE d.k % 500 = 0 SET d.text = 'b'",
                        Map.of());

        assertThat(answer.version().bytes()).isLessThan(BUDGET / 2);
        assertThat(rows("MATCH (d:Doc) WHERE size(d.text) = 1 RETURN count(d)"))
                .hasToString("[[24]]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fileThatIsDamagedWhileItIsInUseCostsNoAnswer(boolean isTyped) throws IOException {
        create(isTyped);
        var _ =
                rows(
                        "UNWIND range(1, 300) AS k CREATE (:Doc {k: k, text: '%s'})"
                                .formatted("a".repeat(10_000)));
        try (var all = Files.walk(folder)) {
            Path path = all.filter(Files::isRegularFile).findFirst().orElseThrow();
            try (var file = FileChannel.open(path, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(8), file.size() / 2);
            }
        }

        assertThat(rows("MATCH (d:Doc) RETURN sum(size(d.text))")).hasToString("[[3000000]]");
        assertThat(queries.versionStatistics().scanned()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void resultOfAWriterIsCutByThePropertiesOfItsNodes(boolean isTyped) {
        create(isTyped);

        QueryAnswer answer =
                run(
                        queries,
                        "main",
                        "CREATE (d:Doc {k: 1, text: $text}) WITH d UNWIND range(1, 3000) AS i RETURN d",
                        Map.of("text", "a".repeat(900_000)));

        assertThat(answer.committed()).isPresent();
        assertThat(answer.truncated()).isTrue();
        assertThat(answer.rows()).hasSize(37);
    }

    @Test
    void projectionOfLongValuesNeedsMemoryForFewOfThem() {
        create(true);
        // a full batch of them has three times the memory of a query
        String text = "a".repeat(200_000);
        var _ = run(queries, "main", "CREATE (:Doc {k: 1, text: $text})", Map.of("text", text));

        assertThat(
                        rows(
                                "MATCH (d:Doc) UNWIND range(1, 1100) AS i WITH d.text AS t RETURN sum(size(t))"))
                .hasToString("[[220000000]]");
    }

    @Test
    void listOfJsonKeepsItsElementsWhenAnotherPropertyChanges() {
        create(true);
        var _ =
                rows(
                        "CREATE (:Doc {k: 1, notes: [{role: 'user', at: [1, null]}, 2.5, true, [1]]})");
        // the texts move the graph to a file
        var _ =
                rows(
                        "UNWIND range(2, 99) AS k CREATE (:Doc {k: k, text: '%s'})"
                                .formatted("a".repeat(10_000)));
        queries = server("first");

        assertThat(
                        rows(
                                "MATCH (d:Doc {k: 1}) SET d.title = 'chat' RETURN d.notes, d.notes[0].role"))
                .hasToString("[[[{at=[1, null], role=user}, 2.5, true, [1]], user]]");
    }
}
