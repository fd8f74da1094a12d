package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.Times;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.testsupport.TestStores;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Does the same work on two branches, with the paths for many rows forced on and off. */
@SystemTier
@AlsoReplicated
final class BulkPathsTest {

    private static final Pattern INCARNATION = Pattern.compile("#[0-9a-z]{8,13}\\b");
    private static final String TYPED =
            """
            node P { id: I64 @key  n: I64  s: String?  f: F64?  tags: [String]?  day: Date?
                     u: I64? @unique  k: I64? @index  r: I64?  @range(r, 0..50) }
            edge R: P -> P { w: I64? }
            """;
    private static final String OPEN =
            """
            open
            node P { n: I64  u: Any? @unique  k: Any? @index }
            node U { id: Any? @unique }
            node V { id: Any? @unique  a: Any? @unique }
            """;
    private static final String INCREMENT = "MATCH (p:P) SET p.n = p.n + 1";
    private static final List<String> ASSIGNMENTS =
            List.of(
                    "p.n = p.n + 1",
                    "p.n = p.id % 2",
                    "p.n = null",
                    "p.n = 'x'",
                    "p.s = 'é' + p.id",
                    "p.s = null",
                    "p.s = reduce(t = 'x', i IN range(1, 12) | t + t)",
                    "p.f = -0.0",
                    "p.f = p.id / 3.0",
                    "p.tags = ['a', toString(p.n)]",
                    "p.day = date('2027-01-02')",
                    "p.u = p.id",
                    "p.u = 1",
                    "p.k = p.n",
                    "p.r = p.id",
                    "p.r = 10 * p.id",
                    "p.id = p.id + 1",
                    "p:Q",
                    "p += {s: 'm', f: null}",
                    "r.w = p.n",
                    "r.w = null");
    private static final List<String> KEYS =
            List.of(
                    "#",
                    "-#",
                    "#.0",
                    "#.5",
                    "\"#\"",
                    "\"a\\\"\\u0000#\"",
                    "\"0189f7c2-0000-7000-8000-0000000000#\"",
                    "\"" + "long".repeat(80) + "#\"");

    private final Environment environment = Environment.system();
    private final MemoryDisk disk = new MemoryDisk(environment.clock());
    private final List<Side> sides = new ArrayList<>();

    @TempDir Path folder;
    private Store store = TestStores.open(disk, environment);
    private Queries.Settings settings = QueryFixture.SETTINGS;
    private int nodes = 12;

    /**
     * @param number of the branch in its keys
     */
    private record Side(String branch, int number, Graph graph, Queries queries) {
        QueryAnswer run(String at, String cypher) {
            return run(CommitPolicy.TRUSTED, at, cypher);
        }

        QueryAnswer run(CommitPolicy policy, String at, String cypher) {
            return QueryFixture.autoCommit(
                    queries,
                    graph,
                    new ViewAddress.Head(at),
                    new QueryRequest(
                            cypher, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE),
                    _ -> new WriteAccess.Author(policy, "ann", "", Optional.empty()));
        }

        Object write(String cypher) {
            return write(CommitPolicy.TRUSTED, cypher);
        }

        Object write(CommitPolicy policy, String cypher) {
            return run(policy, branch, cypher).committed().map(WriteOutcome.Committed::counts);
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Side side(GraphId id, int bulkRows, long transactionBytes, Queries.Settings limits) {
        var graphs =
                new Graphs(
                        store,
                        environment,
                        new LoadRequest.Limits(folder, transactionBytes, 4_000, bulkRows)
                                .withProgressRows(100));
        return new Side(
                "b" + sides.size(),
                sides.size() + 1,
                graphs.open(id),
                new Queries(
                        store, graphs, new Operations(store, environment), limits, environment));
    }

    private void create(String schema, long transactionBytes) {
        var id =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "g", schema, "g.pg", "ann"))
                        .id();
        for (int bulkRows : List.of(Integer.MAX_VALUE, 1)) {
            sides.add(side(id, bulkRows, transactionBytes, settings));
        }
        // Through a third server, so that both sides have their rows in the same order.
        Side third = side(id, 1, transactionBytes, QueryFixture.SETTINGS);
        for (int first = 1; first <= nodes; first += 4_000) {
            var _ =
                    third.run(
                            "main",
                            "UNWIND range(%d, %d) AS i MERGE (p:P {id: i}) ON CREATE SET p.n = 0 CREATE (p)-[:R]->(p)"
                                    .formatted(first, Math.min(nodes, first + 3_999)));
        }
        sides.forEach(side -> side.graph().createBranch(CreateBranch.of(side.branch(), "ann")));
    }

    /** Each load draws a random incarnation. */
    private static String masked(Object value) {
        String text = value.toString();
        return text.contains("#") ? INCARNATION.matcher(text).replaceAll("#") : text;
    }

    private List<String> stored(Side side, String kinds) {
        var entries = new ArrayList<String>();
        for (String kind : kinds.split("", -1)) {
            store.versions()
                    .scan(
                            KeyRange.below(
                                    side.graph().keys().from().with(Tuple.of(side.number(), kind))),
                            CommitTimestamp.MAX)
                    .forEach(each ->
                            entries.add(
                                    masked(
                                            each.key().tuple(2)
                                                    + " "
                                                    + each.value()
                                                            .map(bytes ->
                                                                    new String(
                                                                            bytes,
                                                                            StandardCharsets
                                                                                    .ISO_8859_1)))));
        }
        return entries;
    }

    private List<Object> effects(Side side, Function<Side, Object> work) {
        var before = new Feed.Position(side.graph().head(side.branch()), Optional.empty());
        Object outcome;
        try {
            outcome = work.apply(side);
        } catch (HedgerowException e) {
            outcome =
                    (e.failure() + " " + e.getMessage()).replace("g@" + side.branch(), "g@BRANCH");
        }
        return List.of(
                outcome,
                stored(side, "ceinux"),
                side.graph().feed(side.branch(), before, 10, 1_000).parts().stream()
                        .map(part -> masked(part.rows()))
                        .toList());
    }

    private void compare(String what, Function<Side, Object> work) {
        assertThat(effects(sides.getLast(), work))
                .as(what)
                .isEqualTo(effects(sides.getFirst(), work));
    }

    private void deleteBoth() {
        for (Side side : sides) {
            assertThat(stored(side, "n")).isNotEmpty();
            side.graph().deleteBranch(side.branch());
            side.graph().purgeDeletedBranches();
            assertThat(store.versions().scan(side.graph().keys(), CommitTimestamp.MAX))
                    .filteredOn(Store.Version::isRangeTombstone)
                    .matches(found -> found.iterator().hasNext() == (side.number() == 2));
            var _ = store.collect();
            assertThat(stored(side, "cehiklnux")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 15000000", "false, 15000000", "true, -1", "false, -1"})
    void batchesStoreAndRejectWhatRowsDo(boolean isTyped, long transactionBytes) {
        create(isTyped ? TYPED : OPEN, transactionBytes);
        var random = new Random(Seeds.next());
        var withoutLocks = new HashSet<String>();
        for (int step = 0; step < 120; step++) {
            String cypher =
                    "MATCH (p:P)-[r]->() WHERE p.id %% %d = 0 SET %s"
                            .formatted(
                                    random.nextInt(1, 4),
                                    random.ints(random.nextInt(1, 3), 0, ASSIGNMENTS.size())
                                            .mapToObj(ASSIGNMENTS::get)
                                            .collect(Collectors.joining(", ")));
            compare(
                    cypher,
                    side ->
                            side.write(
                                    CommitPolicy.of(_ -> {
                                        if (side.queries().transactions().locks() == 0) {
                                            withoutLocks.add(side.branch());
                                        }
                                    }),
                                    cypher));
            assertThat(columns(sides.getLast())).as(cypher).isEqualTo(columns(sides.getFirst()));
        }
        assertThat(withoutLocks).containsExactly("b1");
        deleteBoth();
    }

    private static Object columns(Side side) {
        return side.run(
                        side.branch(),
                        "MATCH (p:P)-[r]->() RETURN properties(p), labels(p), properties(r)")
                .rows()
                .toString();
    }

    private static Object sum(Side side) {
        return side.run(side.branch(), "MATCH (p:P) RETURN sum(p.n)").rows().getFirst().getFirst();
    }

    /**
     * Increments all nodes at read committed, and passes on the number of each checkpoint of the
     * commit, from 0.
     */
    private static Object increment(Side side, IntConsumer atCheckpoint) {
        var account =
                new ResourceAccount() {
                    private int checkpoints;

                    @Override
                    public void reserve(long bytes) {}

                    @Override
                    public void release(long bytes) {}

                    @Override
                    public void checkpoint() {
                        atCheckpoint.accept(checkpoints++);
                    }
                };
        var options =
                new GraphTransaction.Options(
                        GraphTransaction.Kind.AUTO_COMMIT,
                        false,
                        "",
                        new Cancellation(),
                        Dbms.NONE);
        var request =
                new QueryRequest(
                        INCREMENT, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE);
        var author = new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty());
        try (var transaction =
                side.queries().begin(side.graph(), new ViewAddress.Head(side.branch()), options)) {
            return account.bind(() -> transaction.answer(request, _ -> author));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void largeBatchFitsWhereRowsAreRefusedMemory(boolean isTyped) {
        settings =
                new Queries.Settings(16 << 20, Optional.empty(), 2 << 20, 2, Duration.ofMinutes(1));
        nodes = 8_000;
        create(isTyped ? TYPED : OPEN, 10_000);

        QueryFixture.refused(Failure.LIMIT_EXCEEDED, () -> sides.getFirst().write(INCREMENT));
        QueryFixture.refused(
                Failure.LIMIT_EXCEEDED, () -> sides.getFirst().write("MATCH (p:P) SET p.k = 1"));
        for (Side side : sides) {
            QueryFixture.refused(
                    Failure.LIMIT_EXCEEDED,
                    () -> side.write("MATCH (p:P)-[r]->() SET p.k = 1, r.w = 1"));
            assertThat(stored(side, "ceinux")).isEmpty();
        }

        var _ = sides.getLast().write(INCREMENT);

        assertThat(stored(sides.getLast(), "n")).hasSize(nodes);
        assertThat(sum(sides.getLast())).isEqualTo((long) nodes);

        var _ = sides.getLast().write("MATCH (p:P) SET p.u = p.id");
        assertThat(stored(sides.getLast(), "u")).hasSize(nodes);
    }

    @Test
    void cancelledLargeBatchLeavesNeitherRowsNorLocks() {
        nodes = 300;
        create(OPEN, -1);
        Side side = sides.getLast();
        var cancelled = HedgerowException.of(Failure.DEADLINE_EXCEEDED, "cancelled");
        Runnable cancel =
                () -> {
                    throw cancelled;
                };

        // One checkpoint while it sorts, and three while it writes.
        for (int last : List.of(0, 1, 2, 3)) {
            QueryFixture.refused(
                    cancelled.failure(),
                    () ->
                            increment(
                                    side,
                                    at -> {
                                        if (at == last) {
                                            cancel.run();
                                        }
                                    }));
        }
        QueryFixture.refused(
                cancelled.failure(),
                () -> side.write(CommitPolicy.of(_ -> cancel.run()), INCREMENT));

        assertThat(sum(side)).isEqualTo(0L);
        compare("afterwards", each -> each.write(INCREMENT));
    }

    /** Starts the servers of both sides again. */
    private void restart() {
        GraphId id = sides.getFirst().graph().id();
        store.close();
        store = TestStores.open(disk, environment);
        sides.clear();
        for (int bulkRows : List.of(Integer.MAX_VALUE, 1)) {
            sides.add(side(id, bulkRows, -1, settings));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void largeBatchSurvivesACrashWhollyOrNotAtAll(boolean isTyped) {
        nodes = 300;
        create(isTyped ? TYPED : OPEN, -1);
        var random = new Random(Seeds.next());
        Runnable crash =
                () -> {
                    disk.crash(random);
                    throw HedgerowException.of(Failure.CANCELLED);
                };

        for (int last : List.of(0, 1, 2, 3)) {
            QueryFixture.refused(
                    Failure.CANCELLED,
                    () ->
                            increment(
                                    sides.getLast(),
                                    at -> {
                                        if (at == last) {
                                            crash.run();
                                        }
                                    }));
            restart();
            assertThat(sum(sides.getLast())).isEqualTo(0L);
        }
        QueryFixture.refused(
                Failure.CANCELLED,
                () -> sides.getLast().write(CommitPolicy.of(_ -> crash.run()), INCREMENT));
        restart();
        compare("after the crashes", each -> each.write(INCREMENT));
        disk.crash(random);
        restart();

        assertThat(sum(sides.getLast())).isEqualTo((long) nodes);
        assertThat(columns(sides.getLast())).isEqualTo(columns(sides.getFirst()));
    }

    @Test
    void largeBatchLosesNoUpdateOfAnotherServer() {
        nodes = 300;
        create(OPEN, -1);
        Side side = sides.getLast();
        Side other = sides.getFirst();

        var _ =
                increment(
                        side,
                        at -> {
                            if (at == 0) {
                                var _ =
                                        other.run(
                                                side.branch(),
                                                "MATCH (p:P {id: 7}) SET p.n = 1000");
                            }
                        });

        assertThat(sum(side)).isEqualTo(1_300L);
    }

    private static Object load(Side side, String json) {
        RowSource source =
                JsonLines.ofColumns(
                        new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)),
                        "frame",
                        OptionalLong.empty(),
                        Times.OBJECTS);
        return side.graph()
                .load(
                        TRUSTED,
                        LoadRequest.of(side.branch(), List.of(source), "ann")
                                .ofTables(Optional.of(new LoadRequest.Tables(Map.of(), List.of()))))
                .orThrow()
                .counts();
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 15 << 20})
    void encodedFramesStoreAndRejectWhatDecodedOnesDo(long transactionBytes) {
        create(OPEN, transactionBytes);
        var random = new Random(Seeds.next());
        for (int step = 0; step < 60; step++) {
            String label = List.of("U", "U", "V", "P", "Free").get(random.nextInt(5));
            List<String> keys =
                    random.ints(4, 10, 16)
                            .mapToObj(
                                    i -> KEYS.get(random.nextInt(KEYS.size())).replace("#", "" + i))
                            .toList();
            String json =
                    """
                    {"type": "%1$s", "rows": 4, "columns": {"id": %2$s, "a": [%3$d, null, [%3$d.5], "é%3$d"]}}
                    {"edge": "%1$s:R:%1$s", "rows": 4, "columns": {"w": [1, null, true, "x"]}, "from": [%2$s], "to": [%4$s]}
                    """
                            .formatted(label, keys, step, keys.reversed());
            compare(json, side -> load(side, json));
            if (step == 20) {
                compare("retired ids", side -> side.write("MATCH (u:U) REMOVE u.id"));
            }
        }

        deleteBoth();
    }

    @Test
    void derivedIdIsTheHmacOfItsIdentity() throws Exception {
        create(OPEN, -1);
        Schema schema = sides.getFirst().graph().schema("main");
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(
                new SecretKeySpec(
                        ("id " + schema.seed()).getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        byte[] expected = mac.doFinal("0[]\".id\"7,\":U\"true,".getBytes(StandardCharsets.UTF_8));

        UUID id = new OpenRow.DerivedIds(schema).ofNodes("U", "id").apply("7");

        assertThat(id.toString().replace("-", ""))
                .startsWith(HexFormat.of().formatHex(expected, 0, 6));

        var ids = new OpenRow.DerivedIds(schema);
        List<UUID> ends = List.of(id, UUID.fromString("01234567-89ab-cdef-fedc-ba9876543210"));
        for (String type : List.of("R", "R", "S")) {
            var row = new OpenRow(id, List.of(type), List.of(":" + type), OpenValues.ByName.EMPTY);
            expected =
                    mac.doFinal(
                            "2%s\"%s\"\":%2$s\"true,"
                                    .formatted(ends, type)
                                    .getBytes(StandardCharsets.UTF_8));
            assertThat(ids.of(row, ends, 2).toString().replace("-", ""))
                    .startsWith(HexFormat.of().formatHex(expected, 0, 6));
            ends = ends.reversed();
        }
    }
}
