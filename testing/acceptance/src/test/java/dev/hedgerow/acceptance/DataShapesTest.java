package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Query;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.QueryRows;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.packagedserver.PackagedCommand.Result;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Data of many shapes goes through every path of a server whose heap is smaller than the data. The
 * server ends when its heap is full, so the test detects memory that is counted in rows.
 */
@LongTier
@Timeout(1_800)
final class DataShapesTest {
    private static final String HEAP = "128m";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final List<String> LIMITS = List.of("limit_exceeded", "request_too_large");

    /** Statements that can need more memory than a query has. */
    private static final List<String> GREEDY =
            List.of(
                    "MATCH (d:Doc) RETURN d",
                    "MATCH (d:Doc) WITH collect(d) AS docs RETURN size(docs), docs[0]",
                    "MATCH (d:Doc) WITH properties(d) AS p RETURN count(DISTINCT p)",
                    "MATCH (d:Doc) WITH collect(d) AS docs RETURN size(keys(apoc.map.groupBy(docs, 'text')))",
                    "MATCH (d:Doc) RETURN d.k ORDER BY d.text DESC LIMIT 3",
                    "MATCH (d:Doc) WHERE d.text > 1 OR d.text = 'none' RETURN count(d)",
                    "MATCH (d:Doc) UNWIND [d.text, properties(d)] AS value RETURN count(value)",
                    "MATCH (d:Doc {k: 0})-[r]->(o) RETURN o.k, collect(r) LIMIT 5",
                    "MATCH (d:Doc {k: 0}) SET d.k = 0 WITH d UNWIND range(1, 3000) AS i RETURN d",
                    "MATCH (d:Doc) WHERE d.k % 2 = 1 SET d.text = d.text + ' more'",
                    "MATCH (d:Doc) WHERE d.k > 9 SET d.text = 'short'");

    private final long seed = Seeds.next();
    private final List<String> faults = new ArrayList<>();
    @TempDir private Path folder;
    private PackagedServer server;
    private HedgerowClient client;
    private DataShape shape = DataShape.LONG_TEXTS;
    private boolean isTyped;

    @BeforeEach
    void start() throws IOException {
        Files.createDirectory(folder.resolve("archive"));
        server = AcceptanceFixture.server(folder, "--archive-location", file("archive"));
        server.set("HEDGEROW_HEAP", HEAP);
        client = server.startReady(TIMEOUT);
    }

    @AfterEach
    void stop() {
        server.kill();
    }

    @Test
    void longTexts() throws IOException {
        typedAndOpen(DataShape.LONG_TEXTS);
    }

    @Test
    void longLists() throws IOException {
        typedAndOpen(DataShape.LONG_LISTS);
    }

    @Test
    void embeddings() throws IOException {
        typedAndOpen(DataShape.EMBEDDINGS);
    }

    @Test
    void manyProperties() throws IOException {
        typedAndOpen(DataShape.MANY_PROPERTIES);
    }

    @Test
    void manyLabels() throws IOException {
        typedAndOpen(DataShape.MANY_LABELS);
    }

    @Test
    void supernode() throws IOException {
        typedAndOpen(DataShape.SUPERNODE);
    }

    private void typedAndOpen(DataShape next) throws IOException {
        shape = next;
        restart();
        Files.writeString(folder.resolve("schema.pg"), shape.schema());
        for (boolean typed : List.of(true, false)) {
            isTyped = typed;
            write();
            restart();
            read();
        }
        assertThat(faults).isEmpty();
    }

    private void write() {
        int third = shape.nodes() / 3;
        if (isTyped) {
            command("graph", "create", name(), file("schema.pg"));
        } else {
            command("graph", "create", name());
            query("CREATE FULLTEXT INDEX texts FOR (d:Doc) ON EACH [d.text]");
            query("CREATE INDEX keys FOR (d:Doc) ON (d.k)");
            query("CREATE INDEX sorted FOR (d:Doc) ON (d.text)");
        }
        step("load", false, () -> run("load", name(), jsonl(0, third)));
        step("CREATE", false, () -> create("main", third, 2 * third));
        var _ = graph().createBranch("agent", "main");
        step("load", false, () -> run("load", name() + "@agent", jsonl(2 * third, 3 * third)));
        step("diff", true, () -> graph().diff("main", "agent", Optional.of(1_000)));
        step("review", false, () -> review("agent"));
    }

    private void read() {
        long nodes = shape.nodes();
        Object text = row(2).get("text");
        expect("MATCH (d) RETURN count(d)", nodes);
        expect("MATCH ()-[r]->() RETURN count(r)", nodes * shape.relationshipsPerNode());
        expect("MATCH (d:Doc {k: 2}) RETURN d.text", text);
        expect("MATCH (d) WITH d.text AS t WHERE t CONTAINS 'word' RETURN count(t)", nodes);
        expect("MATCH (d:Doc {k: 2}) MATCH (o:Doc {text: d.text}) RETURN o.k", 2L);
        step("stream", false, () -> stream("MATCH (d) RETURN d", nodes));
        step("one row", true, () -> stream("MATCH (d) RETURN collect(d)[..50], count(d)", 1));
        query("CALL db.awaitIndexes(300)");
        command("search", name(), "word");
        var _ = graph().createBranch("editor", "main");
        step("CREATE", false, () -> create("editor", shape.nodes(), shape.nodes() + shape.batch()));
        for (String cypher : GREEDY) {
            step(cypher, true, () -> graph().query(request(cypher).at("editor").build()));
        }
        step("review", true, () -> review("editor"));
        step("feed", false, () -> graph().feed("main", Optional.empty(), Optional.empty()));
        command("export", name(), "--to", file(name() + ".jsonl"));
        command("export", name(), "--format", "parquet", "--to", file(name() + "-parquet"));
        command("backup", "create", "--graph", name());
        command("graph", "dump", name(), file(name() + ".dump"));
        command("graph", "load-dump", name() + "-copy", file(name() + ".dump"));
    }

    private String name() {
        return isTyped ? "typed" : "open";
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private GraphClient graph() {
        return client.graph(name());
    }

    private void restart() {
        server.kill();
        client = server.startReady(TIMEOUT);
        client = server.client(Duration.ZERO);
    }

    private Map<String, Object> row(int k) {
        var row = new LinkedHashMap<String, Object>(Map.of("text", "word " + k));
        row.put("k", k);
        row.putAll(shape.properties(k, new SplittableRandom(seed + k)));
        return row;
    }

    private void create(String branch, int from, int to) {
        String cypher =
                """
                UNWIND $rows AS row
                CREATE (d:$(row.labels) {k: row.properties.k}) SET d += row.properties
                WITH d UNWIND range(1, $relationships) AS i
                MATCH (first:Doc {k: 0}), (last:Doc {k: d.k}) CREATE (first)-[:TO]->(last)
                """;
        int batch = Math.max(1, shape.batch() / Math.max(1, shape.relationshipsPerNode() / 10));
        for (int first = from; first < to; first += batch) {
            List<?> rows =
                    IntStream.range(first, Math.min(to, first + batch))
                            .mapToObj(k ->
                                    Map.of(
                                            "labels",
                                            shape.labels(k, isTyped),
                                            "properties",
                                            row(k)))
                            .toList();
            var parameters = new LinkedHashMap<String, @Nullable Object>();
            parameters.put("rows", rows);
            parameters.put("relationships", shape.relationshipsPerNode());
            var _ = graph().query(request(cypher).parameters(parameters).at(branch).build());
        }
    }

    private String jsonl(int from, int to) {
        Path file = folder.resolve("rows.jsonl");
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int k = from; k < to; k++) {
                out.append(JsonMapper.shared().writeValueAsString(nodeLine(k))).append('\n');
                for (int i = 0; i < shape.relationshipsPerNode(); i++) {
                    out.append(JsonMapper.shared().writeValueAsString(edgeLine(k, i))).append('\n');
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toString();
    }

    private Map<String, ?> nodeLine(int k) {
        List<String> labels = shape.labels(k, isTyped);
        return isTyped
                ? Map.of("type", labels.getFirst(), "data", row(k))
                : Map.of(
                        "type",
                        "Node",
                        "data",
                        Map.of("id", id(k, 0), "labels", labels, "properties", row(k)));
    }

    private Map<String, ?> edgeLine(int k, int number) {
        return isTyped
                ? Map.of("edge", "TO", "from", 0, "to", k)
                : Map.of(
                        "edge", "Relationship",
                        "from", id(0, 0),
                        "to", id(k, 0),
                        "data",
                                Map.of(
                                        "id",
                                        id(k, 1 + number),
                                        "type",
                                        "TO",
                                        "properties",
                                        Map.of()));
    }

    private static String id(int k, int number) {
        var random = new SplittableRandom((long) k << 32 | number);
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    private static Query.Builder request(String cypher) {
        return Query.builder(cypher).timeout(TIMEOUT);
    }

    private void query(String cypher) {
        step(cypher, false, () -> graph().query(request(cypher).build()));
    }

    private void expect(String cypher, @Nullable Object value) {
        step(
                cypher,
                false,
                () -> {
                    var rows = graph().query(request(cypher).build()).rows();
                    assertThat(rows.toString()).isEqualTo("[[" + value + "]]");
                });
    }

    private void stream(String cypher, long expected) {
        long count = 0;
        try (QueryRows rows = graph().rows(request(cypher).build())) {
            while (rows.row().isPresent()) {
                count++;
            }
        }
        assertThat(count).isEqualTo(expected);
    }

    private void command(String... words) {
        step(String.join(" ", words), false, () -> run(words));
    }

    private void review(String branch) {
        String id = graph().openReview(branch, "main", "").id();
        step("changes", true, () -> graph().reviewChanges(id, 1_000));
        run("review", "merge", name(), id);
    }

    private void run(String... words) {
        var all = new ArrayList<>(List.of("-o", "json"));
        all.addAll(List.of(words));
        Result result = AcceptanceFixture.command(folder).run(server, all.toArray(String[]::new));
        assertThat(result.code()).as("%s", result.err()).isZero();
    }

    /** Records a failure and goes on, so that one run shows all paths that end the server. */
    private void step(String name, boolean mayMeetLimit, Runnable work) {
        long begun = AcceptanceFixture.ENVIRONMENT.clock().nanos();
        String outcome = "ok";
        boolean isLimit = false;
        try {
            work.run();
        } catch (ClientException e) {
            outcome = e.code() + ": " + e.detail();
            isLimit = LIMITS.contains(e.code());
        } catch (AssertionError e) {
            outcome = String.valueOf(e.getMessage()).replace('\n', ' ');
            isLimit = LIMITS.stream().anyMatch(outcome::contains);
        }
        long millis = (AcceptanceFixture.ENVIRONMENT.clock().nanos() - begun) / 1_000_000;
        String line = "%s %s, %s (%,d ms): %.400s".formatted(shape, name(), name, millis, outcome);
        System.out.println(line);
        if (!server.isRunning()) {
            faults.add(line + "\n" + server.logTail());
            restart();
        } else if (!outcome.equals("ok") && !(mayMeetLimit && isLimit)) {
            faults.add(line);
        }
    }
}
