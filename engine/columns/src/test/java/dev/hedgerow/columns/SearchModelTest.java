package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories with branches, merges, schema changes, restarts and damaged files. Each search
 * is compared with a fresh Lucene index of its version, or with brute force.
 */
@SystemTier
class SearchModelTest {
    private static final String OPEN =
            """
            open
            node Doc {
                id: Any? @unique
                @index(title, body, kind: fulltext, name: "words", also: "Memo")
                v: Any? @index(metric: %s, name: "near", also: "Memo")
                %s
            }
            """;
    private static final String TYPED =
            """
            node Doc {
                id: I64 @key
                title: [String]?
                body: String?
                v: Vector(8)? @index(metric: %s, name: "near")
                @index(title, body, kind: fulltext, name: "words")
                %s
            }
            """;
    private static final List<String> QUERIES =
            List.of(
                    "A",
                    "A B C",
                    "A AND B",
                    "A -B",
                    "title:A body:B^2",
                    "\"A B\"~2",
                    "A*",
                    "A~1",
                    "A~ B",
                    "*A",
                    "body:[A TO B]",
                    "/A.?/ OR C");

    /** More than one chunk of rows. */
    private static final int IDS = 1_400;

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private final long seed = Seeds.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final String metric = any(List.of("cosine", "l2", "dot"));
    private final List<String> branches = new ArrayList<>(List.of("main"));
    private final List<ViewAddress> commits = new ArrayList<>();

    @TempDir private Path files;
    private SearchIndexes indexes = SearchIndexes.inMemory(0, environment.clock());
    private int extra;

    @AfterEach
    void close() {
        indexes.close();
        store.close();
    }

    @Test
    @LongTier
    void typedGraphIsSearchedAsAFreshIndexWouldBe() throws IOException {
        deleteSingleRows(check(TYPED), "Doc");
    }

    @Test
    void openGraphIsSearchedAsAFreshIndexWouldBe() throws IOException {
        deleteSingleRows(check(OPEN), "Doc|Memo");
    }

    /**
     * An index is derived from its last version only if a chunk is unchanged, which random steps
     * seldom leave.
     */
    private void deleteSingleRows(OpenStore node, String labels) throws IOException {
        for (int i = 0; i < 6; i++) {
            var _ = node.run("main", "MATCH (n:Doc) WITH n ORDER BY n.id LIMIT 1 DELETE n");
            var _ =
                    compare(
                            node.version("main"),
                            labels,
                            "seed %d, deletion %d".formatted(seed, i));
        }
    }

    private OpenStore check(String schema) throws IOException {
        Graph graph =
                new Graphs(store, environment)
                        .create(
                                new CreateGraph(
                                        "default",
                                        "g",
                                        schema.formatted(metric, ""),
                                        "g.pg",
                                        "ann"));
        OpenStore node = started(graph);
        write(node, "main", IDS);
        int found = 0;
        for (int step = 0; step < Scale.of(150, 50); step++) {
            String branch = any(branches);
            switch (random.nextInt(16)) {
                case 0, 1 -> fork(graph, branch);
                case 2, 3 -> merge(graph, any(branches), branch);
                case 4 -> node = started(graph);
                case 5 -> {
                    indexes.close();
                    damage();
                    node = started(graph);
                }
                case 6 ->
                        node.migrateTo(
                                "main",
                                schema.formatted(metric, "x%d: String?".formatted(++extra))
                                        .replace("}", earlier() + "}"));
                case 7, 8 ->
                        node.run(
                                branch,
                                "MATCH (n:Doc) WHERE n.id %% %d = 1 DELETE n"
                                        .formatted(random.nextInt(2, 60)));
                case 9 ->
                        node.run(
                                branch,
                                schema.equals(OPEN)
                                        ? "MATCH (n) WHERE n.id %% 17 = %d %s"
                                                .formatted(
                                                        random.nextInt(17),
                                                        any(
                                                                List.of(
                                                                        "SET n:Memo REMOVE n:Doc",
                                                                        "REMOVE n:Doc:Memo",
                                                                        "SET n.body = 7, n.v = [1]")))
                                        : "RETURN 1");
                default ->
                        write(
                                node,
                                branch,
                                random.nextInt(8) == 0 ? IDS / 2 : random.nextInt(1, 30));
            }
            commits.add(new ViewAddress.AtTimestamp(branch, graph.head(branch)));
            ViewAddress at =
                    random.nextInt(4) == 0 ? any(commits) : new ViewAddress.Head(any(branches));
            GraphVersion version =
                    node.versions()
                            .get(graph, at, environment.clock().deadline(Duration.ofMinutes(1)));
            found +=
                    compare(
                            version,
                            schema.equals(OPEN) ? "Doc|Memo" : "Doc",
                            "seed %d, step %d".formatted(seed, step));
        }
        assertThat(found).as("seed %d", seed).isGreaterThan(1_000);
        return node;
    }

    private String earlier() {
        return IntStream.range(1, extra)
                .mapToObj("x%d: String?\n"::formatted)
                .collect(Collectors.joining());
    }

    /** Segments of 64 KiB, so that a small graph has several, and merges them. */
    private OpenStore started(Graph graph) {
        indexes.close();
        indexes =
                new SearchIndexes(
                        new SearchIndexes.Settings(
                                32 << 20, Optional.of(files.resolve("search")), 64 << 10),
                        environment.clock(),
                        random.nextBoolean()
                                ? SearchIndexes.Workers.CALLER
                                : (_, work) ->
                                        environment
                                                .threads()
                                                .start(
                                                        "index",
                                                        () ->
                                                                work.accept(
                                                                        ResourceAccount
                                                                                .UNLIMITED)));
        return new OpenStore(
                store,
                graph,
                new GraphVersions(environment.clock(), 64 << 20, indexes),
                environment);
    }

    private void damage() throws IOException {
        List<Path> all;
        try (Stream<Path> walk = Files.walk(files)) {
            all = walk.filter(Files::isRegularFile).sorted().toList();
        }
        // the number of files depends on the background indexer, and must not change the history
        var faults = random.split();
        for (Path file : all) {
            int fault = faults.nextInt(12);
            byte[] bytes = Files.readAllBytes(file);
            if (fault == 0 || bytes.length == 0) {
                Files.delete(file);
            } else if (fault == 1) {
                Files.write(file, Arrays.copyOf(bytes, faults.nextInt(bytes.length)));
            } else if (fault == 2) {
                bytes[faults.nextInt(bytes.length)] ^= 0x10;
                Files.write(file, bytes);
            }
        }
    }

    private void fork(Graph graph, String from) {
        String name = "b" + branches.size();
        graph.createBranch(CreateBranch.of(name, "ann").from(new ViewAddress.Head(from)));
        branches.add(name);
    }

    private static void merge(Graph graph, String from, String into) {
        if (!from.equals(into)) {
            var _ =
                    graph.merge(
                            TRUSTED,
                            MergeRequest.of(from, into, "ann").otherwise(new Resolution.Theirs()));
        }
    }

    private void write(OpenStore node, String branch, int count) {
        var rows = new ArrayList<Map<String, @Nullable Object>>();
        for (int i = 0; i < count; i++) {
            var row = new HashMap<String, @Nullable Object>();
            row.put("id", (long) (count == IDS ? i : random.nextInt(IDS + 200)));
            row.put("title", random.nextInt(3) == 0 ? null : List.of(words(2), words(2)));
            row.put("body", random.nextInt(9) == 0 ? null : words(12));
            row.put("v", random.nextInt(9) == 0 ? null : vector());
            rows.add(row);
        }
        var query =
                new Cypher(environment)
                        .prepare(
                                "UNWIND $rows AS row MERGE (n:Doc {id: row.id}) SET n += row",
                                node.version(branch).data());
        var _ = node.run(branch, query, Map.of("rows", rows));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Zipf's law: the rare words come and go with their documents. */
    private String word() {
        return "w" + (int) Math.pow(3_000, random.nextDouble());
    }

    private String words(int max) {
        return Stream.generate(this::word)
                .limit(random.nextInt(max + 1))
                .collect(Collectors.joining(" "));
    }

    /** Few values, so that scores tie. */
    private List<Double> vector() {
        return IntStream.range(0, 8)
                .mapToObj(i -> i == 0 ? 1.0 : random.nextInt(-2, 3) / 2.0)
                .toList();
    }

    private List<List<@Nullable Object>> ask(
            GraphVersion version, String cypher, Map<String, @Nullable Object> parameters) {
        return TestEngine.run(
                        new Cypher(environment).prepare(cypher, version.data()),
                        version.data(),
                        parameters)
                .rows();
    }

    /** Returns the number of hits. */
    private int compare(GraphVersion version, String labels, String place) throws IOException {
        String key = version.schema().isOpen() ? "elementId(%s)" : "%s.id";
        List<List<@Nullable Object>> rows =
                ask(
                        version,
                        "MATCH (n:%s) RETURN %s AS key, n.title, n.body, n.v, n.id ORDER BY key"
                                .formatted(labels, key.formatted("n")),
                        Map.of());
        String result = " YIELD node, score RETURN %s, score".formatted(key.formatted("node"));
        int found = 0;
        try (var fresh = new FreshIndex(List.of("title", "body"), rows)) {
            for (int i = 0; i < 6; i++) {
                String text =
                        any(QUERIES)
                                .replace("AND", "&&")
                                .replace("A", word())
                                .replace("B", word())
                                .replace("C", word());
                long limit = any(List.of(1L, 10L, 100_000L));
                String options = limit > IDS ? "" : ", {limit: %d}".formatted(limit);
                List<List<@Nullable Object>> hits =
                        ask(
                                version,
                                "CALL db.index.fulltext.queryNodes('words', $text%s)"
                                                .formatted(options)
                                        + result,
                                Map.of("text", text));
                assertThat(hits)
                        .as("%s: %s", place, text)
                        .isEqualTo(fresh.search(text, (int) limit));
                found += hits.size();
            }
        }
        List<Double> target = vector();
        long divisor = any(List.of(1L, 1L, 2L, 50L));
        assertThat(
                        ask(
                                version,
                                "MATCH (node) SEARCH node IN (VECTOR INDEX near FOR $target %s LIMIT 20) SCORE AS score RETURN %s, score"
                                        .formatted(
                                                divisor == 1
                                                        ? ""
                                                        : "WHERE node.id %% %d = 0"
                                                                .formatted(divisor),
                                                key.formatted("node")),
                                Map.of("target", target)))
                .as("%s: %s", place, metric)
                .isEqualTo(
                        nearest(
                                rows.stream()
                                        .filter(row ->
                                                (Long) Objects.requireNonNull(row.get(4)) % divisor
                                                        == 0),
                                target,
                                metric));
        return found;
    }

    private static List<List<Object>> nearest(
            Stream<List<@Nullable Object>> rows, List<Double> target, String metric) {
        return rows.flatMap(row ->
                        Stream.ofNullable(ValueTypes.coordinates(row.get(3)))
                                .filter(vector -> vector.length == target.size())
                                .map(vector ->
                                        List.of(
                                                Objects.requireNonNull(row.getFirst()),
                                                (double) score(vector, target, metric))))
                .sorted(Comparator.comparingDouble(row -> -(Double) row.get(1)))
                .limit(20)
                .toList();
    }

    private static float score(float[] vector, List<Double> target, String metric) {
        double product =
                IntStream.range(0, vector.length).mapToDouble(i -> vector[i] * target.get(i)).sum();
        double own =
                IntStream.range(0, vector.length).mapToDouble(i -> vector[i] * vector[i]).sum();
        double other = target.stream().mapToDouble(each -> each * each).sum();
        return (float)
                switch (metric) {
                    case "cosine" -> (1 + product / Math.sqrt(own * other)) / 2;
                    case "dot" -> (1 + product) / 2;
                    default -> 1 / (1 + own + other - 2 * product);
                };
    }
}
