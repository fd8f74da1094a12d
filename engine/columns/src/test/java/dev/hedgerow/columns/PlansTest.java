package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.IdleCpus;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans are judged by the rows that their steps return, which does not depend on the machine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
class PlansTest {
    private static final int MEMBERS = 10_000;
    private static final int TOWNS = 1_000;
    private static final String SCHEMA =
            """
            node Member { id: I64 @key  mail: String @unique  joined: I64 @index  phone: I64  serial: I64 }
            node Town { id: I64 @key  name: String @index }
            edge FOLLOWS: Member -> Member { since: I64 @index }
            edge LIVES_IN: Member -> Town
            """;
    private static final Map<String, @Nullable Object> PARAMETERS =
            new HashMap<>(
                    Map.of(
                            "mail",
                            "m77",
                            "ids",
                            List.of(77L),
                            "rows",
                            LongStream.range(0, 200).boxed().toList()));

    static {
        PARAMETERS.put("none", null);
    }

    private final Environment environment = Environment.system();
    private final Cypher cypher = new Cypher(environment);
    private Store store;
    private GraphVersion version;
    private GraphData data;

    /** Each member follows the next one, the one after that, and two far ones. */
    @BeforeAll
    void load(@TempDir Path folder) {
        var lines = new StringBuilder();
        for (int i = 0; i < TOWNS; i++) {
            lines.append("{'type':'Town','data':{'id':%d,'name':'t%d'}}\n".formatted(i, i));
        }
        for (int i = 0; i < MEMBERS; i++) {
            int scattered = i * 7_919 % MEMBERS;
            lines.append(
                    "{'type':'Member','data':{'id':%d,'mail':'m%d','joined':%d,'phone':%d,'serial':%d}}\n"
                            .formatted(i, i, scattered, scattered, i));
            lines.append("{'edge':'LIVES_IN','from':%d,'to':%d}\n".formatted(i, i % TOWNS));
            for (int step : List.of(1, 2, 1_234, 4_321)) {
                lines.append(
                        "{'edge':'FOLLOWS','from':%d,'to':%d,'data':{'since':%d}}\n"
                                .formatted(i, (i + step) % MEMBERS, i * 10_000 + step));
            }
        }
        store = Stores.open(folder, environment);
        Graph graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "plans", SCHEMA, "plans.pg", "ann"));
        byte[] bytes = lines.toString().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        var rows =
                JsonLines.of(new ByteArrayInputStream(bytes), "plans.jsonl", OptionalLong.empty());
        graph.load(TRUSTED, LoadRequest.of("main", List.of(rows), "ann")).orThrow();
        version =
                new GraphVersions(environment.clock(), 64 << 20)
                        .get(
                                graph,
                                ViewAddress.MAIN,
                                environment.clock().deadline(Duration.ofMinutes(1)));
        data = version.data();
    }

    @AfterAll
    void close() {
        store.close();
    }

    private List<List<@Nullable Object>> rows(String query) {
        var deadline = environment.clock().deadline(Duration.ofMinutes(1));
        return TestEngine.run(
                        cypher.prepare(
                                query,
                                Cypher.Language.CYPHER,
                                data,
                                Set.of("none"),
                                deadline,
                                ResourceAccount.UNLIMITED),
                        data,
                        PARAMETERS)
                .rows();
    }

    /** The rows of the step that returns most. */
    private long widest(String query) {
        return rows("PROFILE " + query).stream()
                .mapToLong(step -> step.get(3) instanceof Long rows ? rows : 0)
                .max()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MATCH (a:Member {mail: 'm77'})-[:FOLLOWS]->(b)-[:LIVES_IN]->(t)",
                "MATCH (t:Town)<-[:LIVES_IN]-(b)<-[:FOLLOWS]-(a) WHERE $mail = a.mail",
                "MATCH (t)<-[:LIVES_IN]-(b), (a)-[:FOLLOWS]->(b) WHERE a:Member AND a['id'] = 77",
                "MATCH (t:Town) MATCH (b)-[:LIVES_IN]->(t) MATCH (a:Member {id: 70 + 7})-[:FOLLOWS]->(b)",
                "MATCH (b)-[:LIVES_IN]->(t) WITH b, t MATCH (a)-[:FOLLOWS]->(b) WHERE a.id IN $ids",
                "MATCH (a)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WITH a.mail AS mail, t WHERE mail = $mail",
                "MATCH (a)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WITH a AS x, t, count(*) AS n WITH x, t WHERE x.id = 77",
                "MATCH (a)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) FILTER a.id = 77",
                "MATCH (a:Member) OPTIONAL MATCH (a)-[:FOLLOWS]->()-[:LIVES_IN]->(t) WITH a, t WHERE a.id = 77",
                "MATCH (b)-[:LIVES_IN]->(t) OPTIONAL MATCH (a)-[:FOLLOWS]->(b) WITH a, t WHERE a.id = 77",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE a.id = 77 OR a.mail = 'none'",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE 76 < a.id < 78",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE NOT a.id <> 77",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE any(x IN $ids WHERE a.id = x)",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE a.mail STARTS WITH 'm77' AND a.mail < 'm770'",
                "MATCH ()-[f:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE f.since >= 770000 AND f.since < 780000",
                "MATCH (b:Member)-[:LIVES_IN]->(t) WHERE EXISTS { (:Member {mail: $mail})-[:FOLLOWS]->(b) }",
                "MATCH (b:Member)-[:LIVES_IN]->(t), (a:Member {id: 77}) WHERE (a)-[:FOLLOWS]->(b)",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE $mail IS NULL OR a.mail = $mail",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE ($none IS NULL OR a.id IN $none) AND (a.id IN $ids OR size($ids) = 0) AND ($none IS NULL OR a.joined = $none)",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE a.mail = coalesce($mail, a.mail)",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE CASE WHEN $mail IS NULL THEN true ELSE a.mail = $mail END",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE CASE a.id WHEN 77 THEN true ELSE false END",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE coalesce(a.id = 77, false)",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE (a.id = 77) = true",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE NOT (a.id <> 77 AND a.mail <> 'none')",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE [a.id] IN [[77]]",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE [a.mail, a.serial] = [$mail, 77]",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE elementId(a) = 'Member[77]'",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE elementId(a) IN ['Member[77]', 'Member[077]', 'Town[77]', 'Member[', 77]",
                "MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE a.id = 77 OR b.id = -1 OR t.id = -1",
                "MATCH (x:Member {id: 77}) MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE a = x",
                "MATCH (x:Member {id: 77}) WITH collect(x) AS xs MATCH (a:Member)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WHERE a IN xs",
                "MATCH (x:Member {id: 77}) WITH elementId(x) AS e MATCH (a)-[:FOLLOWS]->(b)-[:LIVES_IN]->(t) WITH a, t, e WHERE elementId(a) = e",
                "MATCH (:Member {id: 77})-[x:FOLLOWS]->() WITH collect(x) AS xs MATCH ()-[f]->(b)-[:LIVES_IN]->(t) WHERE f IN xs",
                "MATCH (:Member {id: 77})-[x:FOLLOWS]->() WITH elementId(x) AS e MATCH ()-[f]->(b)-[:LIVES_IN]->(t) WHERE elementId(f) = e",
                "MATCH (t:Town)<-[:LIVES_IN]-(b)<-[:FOLLOWS]-(a) WHERE ($none IS NULL OR t.id = $none) AND ($mail IS NULL OR a.mail = $mail)",
                "UNWIND $ids AS id MATCH (t:Town)<-[:LIVES_IN]-(b)<-[:FOLLOWS]-(a:Member {id: id})"
            })
    void selectivePredicateStartsThePlanHoweverItIsWritten(String match) {
        String query = match + " RETURN t.id ORDER BY t.id";
        assertThat(rows(query))
                .containsExactly(List.of(78L), List.of(79L), List.of(311L), List.of(398L));
        assertThat(widest(query)).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    zone maps skip chunks | MATCH (m:Member) WHERE 4999.5 < m.serial < 5000.5 RETURN m.id | 1024
                    a scan compares integers | MATCH (m:Member {phone: 5000}) RETURN m.id | 1
                    an index gives the order | MATCH (m:Member) RETURN m.id ORDER BY m.joined DESC LIMIT 5 | 64
                    and keeps it through a hop | MATCH (m:Member)-[:LIVES_IN]->(t) RETURN t.name, m.joined AS j ORDER BY j LIMIT 5 | 64
                    of several types too | MATCH (n) RETURN n.id ORDER BY n.id DESC LIMIT 5 | 64
                    and through an outer join | MATCH (m:Member) OPTIONAL MATCH (m)-[:LIVES_IN]->(t) RETURN t.id ORDER BY m.joined LIMIT 5 | 64
                    from a key on | MATCH (m:Member) WHERE m.joined < 5000 OR (m.joined = 5000 AND m.phone < 5) RETURN m.id ORDER BY m.joined DESC LIMIT 5 | 64
                    a path stops at a relationship that fails | MATCH p = (:Member {id: 1})-[:FOLLOWS*]->(m) WHERE all(r IN relationships(p) WHERE r.since < 200000) RETURN count(DISTINCT m) | 100
                    each side of an OR is sought | MATCH (a:Member)-[:FOLLOWS]->(b:Member) WHERE a.id = 77 OR b.id = 77 RETURN a.id, b.id | 20
                    and only its own matches are read | MATCH (a:Member)-[:LIVES_IN]->(t)<-[:LIVES_IN]-(b) WHERE a.id = 77 OR b.id = 78 RETURN a.id, b.id | 20
                    a join on a value scans once | UNWIND $rows AS p MATCH (m:Member {phone: p}) RETURN m.id | 10000
                    also between patterns | MATCH (a:Member), (b:Member) WHERE a.phone = b.serial RETURN a.id, b.id | 10000
                    a collected list is sought | MATCH (:Town {id: 7})<--(a) WITH collect(a.id) AS ids MATCH (m:Member) WHERE m.id IN ids RETURN m.id | 10
                    degrees are counted | MATCH (:Member)-[:FOLLOWS]->(m:Member) RETURN m.id, m.mail, count(*) | 10000
                    also pairs of them | MATCH ()-[:FOLLOWS]->(m:Member)-[:FOLLOWS]->() RETURN count(*) | 10000
                    counts are merged on the way | MATCH (a:Member)-[:LIVES_IN]->(:Town) MATCH (a)-[:FOLLOWS]->(b) MATCH (b)-[:FOLLOWS]->(c) MATCH (c)-[:FOLLOWS]->(d) MATCH (d)-[:FOLLOWS]->(e) RETURN count(*) | 40000
                    triangles are intersected | MATCH (a:Member)-[:FOLLOWS]->(b)-[:FOLLOWS]->(c), (a)-[:FOLLOWS]->(c) RETURN count(*) | 40000
                    distinct ends need no paths | MATCH (:Member {id: 1})-[:FOLLOWS*1..9]->(m) RETURN count(DISTINCT m) | 1000
                    """)
    void noStepReturnsMoreRowsThanNecessary(String rule, String query, long rows) {
        assertThat(widest(query)).as(rule).isLessThanOrEqualTo(rows);
    }

    @Test
    void explainEstimatesTheRowsOfEachStep() {
        var plan =
                rows(
                        "EXPLAIN MATCH (:Town {name: 't7'})<-[:LIVES_IN]-(m)-[:FOLLOWS]->(f) RETURN f");
        assertThat(plan)
                .extracting(step -> step.getFirst() + " " + step.get(2))
                .containsExactly("NodeSeek 1", "Filter 1", "Expand 10", "Expand 40");
    }

    /** Member 0 is the only one with the serial 0, and none of these queries lets it pass. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "MATCH (m:Member)-[:LIVES_IN]->(:Town {id: 7}) MATCH (m)-[:FOLLOWS]->() WHERE 1 / m.serial < 0 AND m.id < 5 RETURN m",
                "MATCH (m:Member {id: 0})-[:LIVES_IN]->(t) WHERE t.id > 0 MATCH (m)-[:FOLLOWS]->() WHERE 1 / m.serial < 0 RETURN m",
                "MATCH (m:Member {id: 0})-[:LIVES_IN]->(t) WHERE t.id > 0 WITH m WHERE 1 / m.serial < 0 RETURN m",
                "MATCH (m:Member) WHERE m.phone < 0 AND m.joined > 1 / 0 RETURN m",
                "UNWIND range(1, 200) AS i MATCH (m:Member) WHERE m.serial >= i AND -100 / m.serial = i RETURN m",
                "MATCH (a:Member) WHERE a.id < 50 AND (a)-[:LIVES_IN]->(:Town {id: 7}) OR a.id < 0 WITH a MATCH (m:Member) WHERE m.phone = -100 / a.serial RETURN m",
                "MATCH (m:Member) WITH m WHERE $mail = '' WITH m WHERE m.phone = date($mail).day RETURN m",
                "MATCH (m:Member) WITH m WHERE $mail = '' WITH m WHERE m.phone IN $mail RETURN m"
            })
    void predicateThatCanFailStaysBehindItsGuard(String query) {
        assertThat(rows(query)).isEmpty();
    }

    @Test
    void predicateDoesNotMoveToADeletedNode() {
        String query =
                """
                MATCH (a:Member) WHERE a.id IN [70, 71] FOREACH (_ IN CASE WHEN a.id = 70 THEN [1] ELSE [] END | DETACH DELETE a)
                WITH a MATCH (a)-[:LIVES_IN]->(t) WITH a, t WHERE a.phone > 0 RETURN count(*)
                """;
        GraphData writable = new WritableVersion(version, environment).data();
        assertThat(TestEngine.run(cypher.prepare(query, data), writable, Map.of()).rows())
                .containsExactly(List.of(1L));
    }

    @Test
    void deletedEntityIsNotFoundByItsIdentity() {
        String query =
                """
                MATCH (a:Member {id: 70})-[f:LIVES_IN]->() WITH a, f, elementId(f) AS id DETACH DELETE a
                RETURN COUNT { MATCH (m) WHERE m = a }, COUNT { MATCH ()-[r]->() WHERE elementId(r) = id }
                """;
        GraphData writable = new WritableVersion(version, environment).data();

        assertThat(TestEngine.run(cypher.prepare(query, data), writable, Map.of()).rows())
                .containsExactly(List.of(0L, 0L));
    }

    @Test
    void hashJoinKeepsNoKeys() {
        var query =
                cypher.prepare(
                        "UNWIND $rows AS p MATCH (m:Member) WHERE m.mail + '%s' = toString(p) RETURN m.id"
                                .formatted("x".repeat(8_000)),
                        data);

        assertThat(query.plan()).extracting(List::getFirst).contains("HashJoin");
        assertThat(TestEngine.run(query, data, PARAMETERS).rows()).isEmpty();
    }

    private List<List<@Nullable Object>> inParallel(String query, IdleCpus cpus, int limit) {
        var rows = new ArrayList<List<@Nullable Object>>();
        var limits = new QueryLimits(Duration.ofMinutes(1), 64 << 20, new Cancellation(), cpus);
        cypher.prepare(query, data)
                .run(data, PARAMETERS, limits, row -> rows.add(row) && rows.size() < limit);
        return rows;
    }

    private static final String TWO_HOPS = "MATCH (a:Member)-[:FOLLOWS]->(b)-[:FOLLOWS]->(c) ";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RETURN a.id, c.mail",
                "RETURN c.id % 7, avg(1.0 / (1 + a.id)), sum(b.id), min(a.mail), count(*)",
                "RETURN a.id, collect(c.id)"
            })
    void helpersChangeNeitherTheRowsNorTheirOrder(String result) {
        var cpus = new IdleCpus(3);
        assertThat(inParallel(TWO_HOPS + result, cpus, Integer.MAX_VALUE))
                .isEqualTo(rows(TWO_HOPS + result));
        assertThat(cpus.started()).isPositive();
    }

    @Test
    void helpersEndWithAQueryThatFailsOrIsNotReadToItsEnd() {
        String query = TWO_HOPS + "RETURN 1 / (a.serial + c.serial - 10000)";
        var cpus = new IdleCpus(3);
        assertThat(inParallel(query, cpus, 5)).hasSize(5);
        assertThatThrownBy(() -> inParallel(query, cpus, Integer.MAX_VALUE))
                .hasMessageContaining("zero");
        while (cpus.idle() < 3) {
            Thread.onSpinWait();
        }
        assertThat(cpus.started()).isPositive();
    }

    /** An account whose helpers fail in their first morsel, and end as their threads would. */
    private static final class FailingHelpers implements ResourceAccount {
        private final boolean isHelper;

        FailingHelpers(boolean isHelper) {
            this.isHelper = isHelper;
        }

        @Override
        public void reserve(long bytes) {}

        @Override
        public void release(long bytes) {}

        @Override
        public void checkpoint() {
            assert !isHelper : "on purpose";
        }

        @Override
        public boolean fork(Consumer<ResourceAccount> helper) {
            var _ = catchThrowable(() -> helper.accept(new FailingHelpers(true)));
            return true;
        }
    }

    @Test
    void failedAssertionOfAHelperEndsTheQueryBeforeItsDeadline() {
        var limits =
                new QueryLimits(
                        Duration.ofSeconds(20),
                        64 << 20,
                        new Cancellation(),
                        new FailingHelpers(false));
        var query = cypher.prepare(TWO_HOPS + "RETURN a.id, c.mail", data);
        assertThatThrownBy(() -> query.run(data, PARAMETERS, limits, _ -> true))
                .hasRootCauseMessage("on purpose");
    }

    private List<Long> estimates(String query) {
        return rows("EXPLAIN " + query).stream()
                .map(step -> step.get(2))
                .filter(Long.class::isInstance)
                .map(Long.class::cast)
                .toList();
    }

    @Test
    void nodeOfAnEarlierClauseKeepsItsLabelInEstimates() {
        String query =
                "MATCH (m:Member)-[:LIVES_IN]->(t:Town) WITH DISTINCT m, t MATCH (m%s)-[:FOLLOWS]->(o)-[:LIVES_IN]->(t%s) RETURN m, o";

        assertThat(estimates(query.formatted("", "")))
                .containsAll(estimates(query.formatted(":Member", ":Town")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MATCH (m:Member {id: 7})-[:LIVES_IN]->(t) WITH DISTINCT m, t MATCH (m)-[:FOLLOWS]->(o)-[:LIVES_IN]->(t) RETURN o",
                "MATCH (m:Member {id: 7})-[:FOLLOWS]->(o {phone: 3})-[:FOLLOWS]->(m) RETURN o",
                "MATCH (m:Member {id: 7}) WHERE m.mail CONTAINS 'x' RETURN m"
            })
    void noEstimateFallsToZero(String query) {
        assertThat(estimates(query)).isNotEmpty().doesNotContain(0L);
    }
}
