package dev.hedgerow.database;

import static dev.hedgerow.database.Failures.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.offset;

import dev.hedgerow.database.host.Program;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.testsupport.SkippingClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code OpenGdsTest} compares random graphs with the original. */
@Timeout(300)
final class GraphDataScienceTest {
    private static final String SCHEMA =
            "node P { k: I64 @key  n: I64?  c: [I64]?  rank: F64? }\nedge R: P -> P @multi { w: F64? }";
    private static final String PROJECT =
            "CALL gds.graph.project('g', 'P', {R: {orientation: 'UNDIRECTED', properties: 'w'}}) YIELD nodeCount ";
    private static final String LEIDEN =
            "CALL gds.leiden.write('g', {writeProperty: 'c', includeIntermediateCommunities: true, relationshipWeightProperty: 'w'}) YIELD modularities ";
    private static final String DROP = "CALL gds.graph.drop('g') YIELD graphName ";

    @TempDir Path folder;
    private final AtomicLong skipped = new AtomicLong();
    private Database db;

    /** The thread whose random numbers are 0. */
    private volatile @Nullable Thread predictable;

    @BeforeEach
    void open() {
        open(DatabaseOptions.DEFAULT);
    }

    private void open(DatabaseOptions options) {
        Environment machine = Environment.system();
        db =
                new Database(
                        Program.open(
                                folder,
                                options,
                                new Environment(
                                        new SkippingClock(machine.clock(), skipped::get),
                                        machine.threads(),
                                        () ->
                                                Thread.currentThread().equals(predictable)
                                                        ? 0
                                                        : machine.random().nextLong())));
    }

    @AfterEach
    void close() {
        db.close();
    }

    private Session reopened(DatabaseOptions options) {
        db.close();
        open(options);
        return db.session("g");
    }

    /**
     * @param edges each a source, a target and a weight
     */
    private Session graph(boolean isOpen, int nodes, List<List<Integer>> edges) {
        Session session = isOpen ? db.createGraph("g") : db.createGraph("g", SCHEMA);
        session.run(
                "UNWIND range(0, $nodes - 1) AS k CREATE (p:P {k: k}) WITH collect(p) AS ps UNWIND $edges AS e WITH ps[e[0]] AS a, ps[e[1]] AS b, e CREATE (a)-[:R {w: toFloat(e[2])}]->(b)",
                Map.of("nodes", nodes, "edges", edges));
        return session;
    }

    /** With parallel relationships, a loop, a dead end and an island. */
    private Session small(boolean isOpen) {
        return graph(
                isOpen,
                6,
                Stream.of("01", "01", "12", "20", "23", "33", "34")
                        .map(ends -> List.of(ends.charAt(0) - '0', ends.charAt(1) - '0', 1))
                        .toList());
    }

    private static String rows(Session session, String cypher) {
        return session.run(cypher).rows().stream().map(Row::values).toList().toString();
    }

    private long held() {
        return db.program().engine().queries().load().bytes();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pageRankEqualsTheRecordedAnswersOfOpenGds(boolean isOpen) {
        Session session = small(isOpen);
        session.run("CALL gds.graph.project('g', '*', '*')");
        Map.of(
                        "",
                        new double[] {
                            0.386524127, 0.478500086, 0.556634231, 0.672084229, 0.435560103, 0.15
                        },
                        "tolerance: 0.1",
                        new double[] {0.313996875, 0.2775, 0.385875, 0.47799375, 0.313996875, 0.15},
                        "maxIterations: 2, sourceNodes: [[a, 2], [id(d), 0.5]]",
                        new double[] {0.3, 0.255, 0, 0.106875, 0.031875, 0})
                .forEach((options, expected) ->
                        assertThat(
                                        session
                                                .run(
                                                        "MATCH (a:P {k: 0}), (d:P {k: 3}) CALL gds.pageRank.stream('g', {%s}) YIELD nodeId, score RETURN score ORDER BY gds.util.asNode(nodeId).k"
                                                                .formatted(options))
                                                .rows()
                                                .stream()
                                                .mapToDouble(row -> row.number("score"))
                                                .toArray())
                                .as(options)
                                .containsExactly(expected, offset(1e-8)));
    }

    @Test
    void betweennessCountsParallelRelationshipsOnce() {
        Session session = small(false);
        session.run("CALL gds.graph.project('g', '*', '*')");
        session.run("CALL gds.betweenness.write('g', {writeProperty: 'rank'})");

        assertThat(rows(session, "MATCH (p:P) RETURN p.rank ORDER BY p.k"))
                .isEqualTo("[[1.0], [3.0], [5.0], [3.0], [0.0], [0.0]]");
    }

    private static List<List<Integer>> clusters(int nodes, Random random) {
        return IntStream.range(0, 3 * nodes)
                .mapToObj(_ -> {
                    int source = random.nextInt(nodes);
                    return List.of(
                            source,
                            random.nextInt(8) == 0
                                    ? random.nextInt(nodes)
                                    : source / 25 * 25 + random.nextInt(25),
                            random.nextInt(4));
                })
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void levelsOfLeidenNestAndHaveConnectedCommunitiesWithTheirModularity(boolean isOpen) {
        List<List<Integer>> edges = clusters(500, new Random(Seeds.next()));
        Session session = graph(isOpen, 500, edges);
        List<?> modularities =
                session.run(PROJECT + LEIDEN + "RETURN modularities").single().list("modularities");
        List<Row> nodes = session.run("MATCH (p:P) RETURN p.c AS c ORDER BY p.k").rows();

        assertThat(modularities).hasSizeGreaterThan(1);
        assertThat((Double) modularities.getLast()).isGreaterThan(0.75);
        for (int level = 0; level < modularities.size(); level++) {
            int own = level;
            List<?> communities = nodes.stream().map(row -> row.list("c").get(own)).toList();
            assertThat(
                            nodes.stream()
                                    .map(row -> row.list("c").subList(own, modularities.size()))
                                    .distinct()
                                    .count())
                    .isEqualTo(communities.stream().distinct().count())
                    .isEqualTo(connectedParts(communities, edges));
            assertThat((Double) modularities.get(level))
                    .isCloseTo(modularity(communities, edges), offset(1e-9));
        }
        assertThat(
                        rows(
                                session,
                                "MATCH (p:P) UNWIND range(0, size(p.c) - 1) AS i RETURN count(DISTINCT p.c[i]) = count(DISTINCT [i, p.c[i]])"))
                .as("no id is on two levels")
                .isEqualTo("[[true]]");
        assertThat(
                        rows(
                                session,
                                "CALL hedgerow.algo.leiden({weight: 'w'}) YIELD node, levels WHERE node.c = levels RETURN count(*)"))
                .isEqualTo("[[500]]");
        assertThat(
                        rows(
                                session,
                                "CALL gds.leiden.stream('g', {relationshipWeightProperty: 'w', includeIntermediateCommunities: true, maxLevels: 1}) YIELD nodeId, intermediateCommunityIds AS c WHERE c = gds.util.asNode(nodeId).c[-1..] RETURN count(*)"))
                .isEqualTo("[[500]]");
    }

    private static long connectedParts(List<?> communities, List<List<Integer>> edges) {
        int[] parts = IntStream.range(0, communities.size()).toArray();
        for (List<Integer> edge : edges) {
            int one = parts[edge.get(0)];
            int other = parts[edge.get(1)];
            if (edge.get(2) > 0
                    && communities.get(edge.get(0)).equals(communities.get(edge.get(1)))) {
                Arrays.setAll(parts, node -> parts[node] == one ? other : parts[node]);
            }
        }
        return Arrays.stream(parts).distinct().count();
    }

    private static double modularity(List<?> communities, List<List<Integer>> edges) {
        double total = edges.stream().mapToDouble(edge -> edge.get(2)).sum();
        var shares = new HashMap<Object, Double>();
        double inside = 0;
        for (List<Integer> edge : edges) {
            edge.subList(0, 2)
                    .forEach(end ->
                            shares.merge(
                                    communities.get(end), edge.get(2) / total / 2, Double::sum));
            inside +=
                    communities.get(edge.get(0)).equals(communities.get(edge.get(1)))
                            ? edge.get(2) / total
                            : 0;
        }
        return inside - shares.values().stream().mapToDouble(share -> share * share).sum();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsInAnyOrderGiveTheSameValuesSoThatASecondWriteCommitsNothing(boolean isOpen) {
        Session session = graph(isOpen, 200, clusters(200, new Random(Seeds.next())));
        String writes =
                LEIDEN
                        + "CALL gds.pageRank.write('g', {writeProperty: 'rank'}) YIELD ranIterations "
                        + DROP
                        + "RETURN 1";
        session.run(PROJECT + writes);
        List<?> log = session.log(10);

        session.run(
                "MATCH (a:P) OPTIONAL MATCH (a)-[r]->(b) WITH * ORDER BY rand() WITH gds.graph.project('g', a, id(b), {relationshipProperties: r {.w}}, {undirectedRelationshipTypes: ['*']}) AS g "
                        + writes);

        assertThat(session.log(10)).hasSize(3).isEqualTo(log);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failuresSayWhatToDoAndWriteNothing(boolean isOpen) {
        Session session = small(isOpen);
        session.run("MATCH (:P {k: 1})-[r]->() SET r.w = -1.0");
        session.run(
                PROJECT + "CALL gds.graph.project('directed', '*', '*') YIELD graphName RETURN 1");
        session.run("MATCH (p:P {k: 5}) DELETE p");
        List<?> log = session.log(10);

        Map.of(
                        LEIDEN,
                        "is -1.0; expected a number from 0 to 1e100. Correct it",
                        "CALL gds.wcc.write('g', {writeProperty: 'n', seed: 1})",
                        "'seed' is not supported. The options are",
                        "CALL gds.wcc.write('g', {writeProperty: 'n', nodeLabels: ['P']})",
                        "Project only the labels",
                        "CALL gds.wcc.write('other', {writeProperty: 'n'})",
                        "Create it with gds.graph.project",
                        "CALL gds.wcc.write('g', {writeProperty: 'n'})",
                        "no longer exists",
                        "CALL gds.wcc.write('g')",
                        "'writeProperty' is required",
                        "CALL gds.leiden.write('directed', {writeProperty: 'n'})",
                        "orientation: 'UNDIRECTED'",
                        "CALL gds.pageRank.write('directed', {writeProperty: 'rank', relationshipWeightProperty: 'w'})",
                        "is not projected",
                        "CALL gds.knn.write('g', {})",
                        "use a vector index",
                        PROJECT,
                        "already exists")
                .forEach((cypher, advice) ->
                        assertThatThrownBy(() -> session.run(cypher)).hasMessageContaining(advice));

        assertThat(session.log(10)).isEqualTo(log);
        assertThat(
                        rows(
                                session,
                                "CALL gds.wcc.stream('g') YIELD nodeId RETURN count(*), count(gds.util.asNode(nodeId))"))
                .isEqualTo("[[6, 5]]");
    }

    @Test
    void projectionIsOfOneCommitAndEndsWithItsBranch() {
        Session main = small(true);
        Session branch = main.createBranch("b");
        branch.run("CREATE (:P)");
        String listed = "CALL gds.graph.list() YIELD nodeCount, database, commit RETURN *";
        for (Session each : List.of(main, branch)) {
            each.run(PROJECT);
        }
        String commit = branch.log(1).getFirst().id();
        branch.run("CREATE (:P)");

        assertThat(rows(branch, listed)).isEqualTo("[[%s, g@b, 7]]", commit);
        assertThat(rows(main, listed)).endsWith("g, 6]]");
        main.deleteBranch("b");
        assertThat(rows(main.createBranch("b"), listed)).isEqualTo("[]");
        main.run(DROP);
        assertThat(held()).isZero();
    }

    @Test
    void erasureAndAnIdleHourEndAProjectionAndFreeItsMemory() {
        Session session = small(false);
        session.run(PROJECT);
        assertThat(held()).isPositive();
        var _ = db.eraseNode("g", "P", 5L);
        assertThat(rows(session, "RETURN gds.graph.exists('g')")).isEqualTo("[[false]]");

        session.run(PROJECT);
        for (int use = 0; use < 2; use++) {
            skipped.addAndGet(Duration.ofMinutes(50).toNanos());
            session.run("CALL gds.wcc.stats('g')");
        }
        skipped.addAndGet(Duration.ofMinutes(61).toNanos());
        Eventually.holds(() -> assertThat(held()).isZero());
    }

    @Test
    void projectionsGetOnlyAPartOfTheWorkingMemory() {
        var _ = small(true);
        Session session = reopened(DatabaseOptions.DEFAULT.withWorkingBytes(16 << 20));

        assertFails(
                ErrorCode.LIMIT_EXCEEDED,
                () ->
                        IntStream.range(0, 200)
                                .forEach(i ->
                                        session.run(
                                                "CALL gds.graph.project('g%d', '*', '*')"
                                                        .formatted(i))));

        assertThat(held()).isBetween(7L << 20, 8L << 20);
        session.run(
                "CALL gds.graph.list() YIELD graphName AS name CALL gds.graph.drop(name) YIELD graphName RETURN 1");
        assertThat(held()).isZero();
        assertFails(
                ErrorCode.LIMIT_EXCEEDED,
                () ->
                        session.run(
                                "UNWIND range(1, 3000000) AS i RETURN gds.graph.project('g', 1, 2)"));
    }

    @Test
    void callsForManyRowsDoNotAddUpTheirMemory() {
        var _ = small(true);
        Session session = reopened(DatabaseOptions.DEFAULT.withWorkingBytes(16 << 20));
        session.run("UNWIND range(1, 20000) AS i RETURN gds.graph.project('g', i)");

        assertThat(
                        rows(
                                session,
                                "UNWIND range(1, 50) AS i CALL gds.pageRank.stats('g', {sourceNodes: i}) YIELD didConverge RETURN count(*)"))
                .isEqualTo("[[50]]");
    }

    @Test
    void subqueryUsesOneNameForEachRow() {
        assertThat(
                        rows(
                                small(true),
                                "UNWIND [1, 2] AS i CALL (i) { %s CALL gds.wcc.stats('g') YIELD componentCount %s RETURN componentCount } RETURN componentCount"
                                        .formatted(PROJECT, DROP)))
                .isEqualTo("[[2], [2]]");
    }

    @Test
    void endlessAlgorithmEndsAtItsDeadline() {
        var _ = graph(true, 2, List.of(List.of(0, 1, 1)));
        Session session = db.session("g");
        session.run(PROJECT);
        CompletableFuture<?> endless =
                CompletableFuture.runAsync(
                        () ->
                                session.run(
                                        "CALL gds.pageRank.stats('g', {dampingFactor: 0.999999999999999, maxIterations: 9000000000000000000, tolerance: 0, jobId: 'j'})"),
                        Thread::startVirtualThread);
        Eventually.holds(() ->
                assertThat(rows(session, "CALL gds.listProgress() YIELD jobId, taskName"))
                        .isEqualTo("[[j, gds.pageRank.stats]]"));
        session.run(DROP);
        assertThat(held()).as("a running algorithm keeps its projection").isPositive();

        skipped.addAndGet(Duration.ofDays(2).toNanos());

        assertThatThrownBy(endless::join).hasMessageContaining("deadline");
        assertThat(held()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void statementThatRunsAgainFindsTheCatalogAsItWas(boolean drops) {
        Session session = small(true);
        if (drops) {
            session.run(PROJECT);
        }
        CompletableFuture<?> waiter;
        try (Transaction holder = session.begin()) {
            holder.run("MATCH (p:P) SET p.n = 1");
            waiter =
                    CompletableFuture.runAsync(
                            () ->
                                    session.run(
                                            (drops ? LEIDEN + DROP : PROJECT + LEIDEN)
                                                    + "RETURN 1"),
                            Thread::startVirtualThread);
            Eventually.holds(() ->
                    assertThat(db.program().engine().queries().transactions().waiting()).isOne());
            holder.commit();
        }
        waiter.join();

        assertThat(rows(session, "MATCH (p:P) RETURN count(p.n + p.c[0]), gds.graph.exists('g')"))
                .isEqualTo("[[6, %s]]", !drops);
        session.run("CALL gds.graph.drop('g', false)");
        assertThat(held()).isZero();
    }

    /** The last two keys have one hash if the graph's secret key is 0. */
    @Test
    void writeRefusesAnIdThatAnotherNodeHasTakenByChance() {
        predictable = Thread.currentThread();
        Session session = db.createGraph("g", SCHEMA);
        predictable = null;
        session.run("CREATE (:P {k: 1})-[:R {w: 1.0}]->(:P {k: 781176599571054})");
        session.run(PROJECT + "RETURN 1");
        session.run("CREATE (:P {k: 1868216422166261})");

        assertThatThrownBy(() -> session.run(LEIDEN + "RETURN 1"))
                .hasMessageContainingAll("177521669268802", "ambiguous", "Nothing was written");
    }
}
