package dev.hedgerow.neo4j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.offset;

import dev.hedgerow.cypher.neo4j.Neo4jProcess;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.Record;
import org.neo4j.driver.exceptions.Neo4jException;

/** Sends the same statements to a server and to OpenGDS, which runs in a process of its own. */
@Timeout(600)
@LongTier
final class OpenGdsTest {
    private static final String BY_NODE =
            " YIELD nodeId, %s AS value RETURN value ORDER BY gds.util.asNode(nodeId).k";

    /** Each has the weight {@code w}, and the nodes with the label {@code A}. */
    private static final List<String> PROJECTIONS =
            List.of(
                    "CALL gds.graph.project('g', '*', '*', {relationshipProperties: {w: {defaultValue: 2.0}}})",
                    "CALL gds.graph.project('g', 'A', {R: {orientation: 'REVERSE', properties: 'w'}})",
                    "CALL gds.graph.project('g', ['A', 'B'], {R: {orientation: 'UNDIRECTED', properties: ['w']}, X: {type: 'S', properties: {w: {property: 'v'}}}})",
                    "CALL gds.graph.project('g', {All: {label: '*'}}, {All: {type: '*', orientation: 'UNDIRECTED', properties: {w: {property: '*', aggregation: 'COUNT'}}}})",
                    "CALL gds.graph.project('g', '*', {R: {aggregation: 'SUM', properties: 'w'}, S: {orientation: 'UNDIRECTED', properties: {w: {property: 'v', aggregation: 'MAX'}}}})",
                    "CALL gds.graph.project('g', '*', {All: {type: '*', properties: {w: {aggregation: 'SUM'}}}})",
                    "CALL gds.graph.project('g', '*', {All: {type: '*', properties: {w: {aggregation: 'COUNT', defaultValue: 5.0}}}})",
                    "MATCH (a) OPTIONAL MATCH (a)-[r:R]->(b) RETURN gds.graph.project('g', a, b, {relationshipProperties: {w: coalesce(r.w, 0.0)}}, {undirectedRelationshipTypes: ['*']})",
                    "MATCH (a) OPTIONAL MATCH (a)-[r]->(b) RETURN gds.graph.project('g', a, b, {relationshipType: type(r), relationshipProperties: {w: coalesce(r.w, r.v, 0.0)}}, {undirectedRelationshipTypes: ['S']})");

    @TempDir static Path folder;
    private static BoltFixture server;
    private static Neo4jProcess oracle;
    private static Driver ours;
    private static Driver theirs;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = new BoltFixture(folder);
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        oracle = Neo4jProcess.withOpenGds(Files.createDirectory(folder.resolve("oracle")), port);
        ours = server.driver(server.graph("compared"));
        theirs = GraphDatabase.driver("bolt://127.0.0.1:" + port);
    }

    @AfterAll
    static void stop() {
        ours.close();
        theirs.close();
        oracle.close();
        server.close();
    }

    private static List<Record> run(Driver driver, String cypher) {
        try (var session = driver.session()) {
            return session.run(cypher).list();
        }
    }

    private static void both(String cypher) {
        List.of(ours, theirs).forEach(driver -> run(driver, cypher));
    }

    private static void compare(String cypher, Function<List<Record>, Object> content) {
        assertThat(content.apply(run(ours, cypher)))
                .as(cypher)
                .isEqualTo(content.apply(run(theirs, cypher)));
    }

    private static void compare(String cypher) {
        compare(cypher, rows -> rows.stream().map(Record::asMap).toList());
    }

    private static void load(Random random, int nodes) {
        both("CALL gds.graph.drop('g', false)");
        both("MATCH (n) DETACH DELETE n");
        both(
                "UNWIND range(0, %d) AS k CREATE (:$(CASE WHEN k %% 3 = 2 THEN 'B' WHEN k %% 7 = 6 THEN 'C' ELSE 'A' END) {k: k})"
                        .formatted(nodes - 1));
        for (String type : List.of("R {w: e[2] / 4.0}", "S {v: e[2] / 4.0}")) {
            var edges =
                    IntStream.range(0, 1 + random.nextInt(2 * nodes))
                            .mapToObj(_ ->
                                    List.of(
                                            random.nextInt(nodes),
                                            random.nextInt(nodes),
                                            random.nextInt(9)))
                            .toList();
            both(
                    "MATCH (n) WITH n ORDER BY n.k WITH collect(n) AS ns UNWIND %s AS e WITH ns[e[0]] AS a, ns[e[1]] AS b, e CREATE (a)-[:%s]->(b)"
                            .formatted(edges, type));
        }
    }

    @Test
    void ranksAndComponentsOfRandomGraphsAreEqual() {
        var random = new Random(Seeds.next());
        for (int nodes : new int[] {4, 12, 60, 300, 2_000}) {
            load(random, nodes);
            for (String projection : PROJECTIONS) {
                both(projection);
                compare(
                        "CALL gds.graph.list('g') YIELD nodeCount, relationshipCount, density, degreeDistribution AS d RETURN nodeCount, relationshipCount, round(density, 9), d.min, d.max");
                for (String options :
                        List.of(
                                "",
                                "relationshipWeightProperty: 'w'",
                                "sourceNodes: [a, b], dampingFactor: 0.5, maxIterations: 100",
                                "sourceNodes: [[a, 3.0], [b, 0.25]], relationshipWeightProperty: 'w', tolerance: 0.001")) {
                    comparePageRank(projection, options);
                }
                compare(
                        "CALL gds.wcc.stream('g')" + BY_NODE.formatted("componentId"),
                        OpenGdsTest::partition);
                compare(
                        "CALL gds.wcc.stream('g', {minComponentSize: 2, consecutiveIds: true}) YIELD nodeId RETURN gds.util.asNode(nodeId).k AS k ORDER BY k");
                compare(
                        "CALL gds.wcc.write('g', {writeProperty: 'c'}) YIELD componentCount, nodePropertiesWritten, componentDistribution AS d RETURN componentCount, nodePropertiesWritten, d.min, d.max");
                both("CALL gds.graph.drop('g')");
            }
        }
    }

    /** OpenGDS counts a path for each parallel relationship, so these projections have none. */
    @Test
    void betweennessOfRandomGraphsIsEqual() {
        load(new Random(Seeds.next()), 60);
        both("MATCH ()-[r:R]->() SET r.w = r.w + 1");
        for (String orientation : List.of("NATURAL", "UNDIRECTED")) {
            both(
                    "CALL gds.graph.project('g', '*', {R: {orientation: '%s', aggregation: 'MIN', properties: 'w'}})"
                            .formatted(orientation));
            for (String options : List.of("", "relationshipWeightProperty: 'w'")) {
                String cypher =
                        "CALL gds.betweenness.stream('g', {%s})".formatted(options)
                                + BY_NODE.formatted("score");
                Function<Driver, double[]> scores =
                        driver ->
                                run(driver, cypher).stream()
                                        .mapToDouble(row -> row.get(0).asDouble())
                                        .toArray();
                assertThat(scores.apply(ours))
                        .as("%s %s", orientation, options)
                        .containsExactly(scores.apply(theirs), offset(1e-6));
            }
            both("CALL gds.graph.drop('g')");
        }
    }

    private static void comparePageRank(String projection, String options) {
        String call = "MATCH (a {k: 0}), (b {k: 1}) CALL gds.pageRank.%s('g', {" + options + "})";
        Function<Driver, double[]> scores =
                driver ->
                        run(driver, call.formatted("stream") + BY_NODE.formatted("score")).stream()
                                .mapToDouble(row -> row.get(0).asDouble())
                                .toArray();
        assertThat(scores.apply(ours))
                .as("%s after %s", options, projection)
                .containsExactly(scores.apply(theirs), offset(1e-6));
        compare(
                call.formatted("stats")
                        + " YIELD ranIterations, didConverge RETURN ranIterations, didConverge");
    }

    /** For each node, the first one of its group. */
    private static Object partition(List<Record> rows) {
        var firsts = new HashMap<Long, Integer>();
        return IntStream.range(0, rows.size())
                .mapToObj(i -> firsts.computeIfAbsent(rows.get(i).get(0).asLong(), _ -> i))
                .toList();
    }

    @Test
    void resultsHaveTheSameColumnsAndFailuresTheSameCodes() {
        load(new Random(Seeds.next()), 60);
        both("CALL gds.graph.project('directed', '*', '*')");
        Function<List<Record>, Object> columns =
                rows ->
                        rows.getFirst().keys().stream()
                                .filter(each -> !each.equals("commit"))
                                .sorted()
                                .toList();
        compare(PROJECTIONS.get(3), columns);
        for (String algorithm : List.of("pageRank", "betweenness", "wcc", "leiden", "louvain")) {
            for (String mode :
                    List.of("stream('g')", "stats('g')", "write('g', {writeProperty: 'c'})")) {
                compare("CALL gds.%s.%s".formatted(algorithm, mode), columns);
            }
        }
        for (String failing :
                List.of(
                        "leiden.stats('directed')",
                        "wcc.stats('missing')",
                        "wcc.stats('g', {unknown: 1})",
                        "wcc.write('g')",
                        "graph.drop('missing')",
                        "graph.project('g', '*', '*')",
                        "graph.project('other', 'Missing', '*')",
                        "pageRank.stats('g', {dampingFactor: 1})",
                        "pageRank.stats('g', {relationshipWeightProperty: 'missing'})",
                        "listProgress('missing')",
                        "graph.project('other', '*', {R: {properties: 'missing'}})",
                        "leiden.stream('g', {consecutiveIds: true, includeIntermediateCommunities: true})")) {
            Function<Driver, String> code =
                    driver ->
                            catchThrowableOfType(
                                            Neo4jException.class,
                                            () -> run(driver, "CALL gds." + failing))
                                    .code();
            assertThat(code.apply(ours)).as(failing).isEqualTo(code.apply(theirs));
        }
        Stream.of(
                        "version()",
                        "list('wcc')",
                        "graph.list('g')",
                        "graph.exists('g')",
                        "graph.drop('g')")
                .forEach(each -> compare("CALL gds." + each, columns));
    }
}
