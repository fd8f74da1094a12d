package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static dev.hedgerow.query.QueryFixture.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Erasure;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.GraphTransaction.Kind;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code CALL { … } IN TRANSACTIONS} on a store. One query slot shows that no part waits for
 * another.
 */
@Timeout(60)
final class BatchesTest {
    private static final String TYPED =
            "node Item { k: I64 @key  n: I64? }\nedge NEXT: Item -> Item";
    private static final WriteAccess ANN =
            _ -> new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty());

    private final Environment environment = Environment.system();
    private final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
    private final Graphs graphs = new Graphs(store, environment);
    private final Queries queries =
            new Queries(
                    store,
                    graphs,
                    new Operations(store, environment),
                    new Queries.Settings(
                            16 << 20, Optional.empty(), 16 << 20, 1, Duration.ofDays(1)),
                    environment);

    @AfterEach
    void close() {
        long bytes = queries.load().bytes();
        int open = queries.transactions().open();
        store.close();
        assertThat(bytes).isZero();
        assertThat(open).isZero();
    }

    private Graph graph(String schema) {
        return graphs.create(new CreateGraph("default", "g", schema, "g.pg", "ann"));
    }

    private static QueryRequest request(String cypher) {
        return new QueryRequest(
                cypher,
                Map.of(),
                Optional.empty(),
                QueryRequest.Limits.INTERACTIVE.withTimeout(Duration.ofMinutes(1)));
    }

    private QueryAnswer run(Graph graph, String cypher) {
        return QueryFixture.autoCommit(queries, graph, ViewAddress.MAIN, request(cypher), ANN);
    }

    private String keys(Graph graph) {
        return run(graph, "MATCH (n:Item) WITH n.k AS k ORDER BY k RETURN collect(k)")
                        .rows()
                        .getFirst()
                        .getFirst()
                + "";
    }

    private static int commits(Graph graph) {
        return graph.log("main", Optional.empty(), 1_000).size() - 1;
    }

    @ParameterizedTest
    @ValueSource(strings = {TYPED, Schemas.OPEN})
    void eachBatchIsACommitAndEntitiesOutliveIt(String schema) {
        Graph graph = graph(schema);
        QueryAnswer created =
                run(
                        graph,
                        "UNWIND range(1, 5) AS k CALL (k) { CREATE (n:Item {k: k}) RETURN n } IN TRANSACTIONS OF 2 ROWS RETURN collect(n.k)");

        assertThat(created.rows()).hasToString("[[[1, 2, 3, 4, 5]]]");
        assertThat(created.committed().orElseThrow().counts().total()).isEqualTo(5);
        assertThat(created.commit()).isEqualTo(graph.head("main"));
        assertThat(commits(graph)).isEqualTo(3);

        run(
                graph,
                "MATCH (a:Item), (b:Item {k: a.k + 1}) CALL (a, b) { CREATE (a)-[r:NEXT]->(b) RETURN r } IN TRANSACTIONS OF 3 ROWS WITH endNode(r) AS n SET n.n = 1");
        assertThat(
                        run(
                                        graph,
                                        "MATCH (n:Item {n: 1})--() CALL (n) { DETACH DELETE n } IN TRANSACTIONS OF 1 ROW RETURN count(n)")
                                .rows())
                .hasToString("[[7]]");
        assertThat(keys(graph)).isEqualTo("[1]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"CONTINUE | [1, 2, 5]", "BREAK | [1, 2]"})
    void batchThatViolatesAConstraintIsRolledBack(String onError, String expected) {
        Graph graph = graph(TYPED);
        QueryAnswer answer =
                run(
                        graph,
                        "UNWIND [1, 2, 3, 1, 5] AS k CALL (k) { CREATE (:Item {k: k}) } IN TRANSACTIONS OF 2 ROWS ON ERROR "
                                + onError
                                + " REPORT STATUS AS s WITH k, s WHERE s.errorMessage IS NOT NULL RETURN k");

        assertThat(answer.rows()).hasToString("[[3], [1]]");
        assertThat(keys(graph)).isEqualTo(expected);
    }

    @Test
    void failureKeepsEarlierBatches() {
        Graph graph = graph(Schemas.OPEN);

        assertThatThrownBy(() ->
                        run(
                                graph,
                                "UNWIND [1, 0, 2] AS k CALL (k) { CREATE (:Item {k: 2 / k}) } IN TRANSACTIONS OF 1 ROW"))
                .hasMessageContaining("Division by zero")
                .hasMessageEndingWith("(Transactions committed: 1)");
        assertThat(keys(graph)).isEqualTo("[2]");
    }

    @Test
    void inputIsStreamedAndDoesNotSeeTheBatches() {
        Graph graph = graph(Schemas.OPEN);
        // 20 MB of rows, and a token can use 8 MiB
        run(
                graph,
                "UNWIND range(1, 20000) AS k WITH k, apoc.text.lpad('', 1000 + k % 2) AS text CALL (k) { FILTER k % 10 = 0 CREATE (:Item {k: k}) } IN TRANSACTIONS OF 500 ROWS");
        run(
                graph,
                "MATCH (n:Item) CALL (n) { CREATE (:Item {k: -n.k}) } IN TRANSACTIONS OF 500 ROWS");

        assertThat(run(graph, "MATCH (n:Item) RETURN count(*)").rows()).hasToString("[[4000]]");
    }

    @Test
    void rightIsCheckedForEachBatchEvenIfErrorsAreSkipped() {
        Graph graph = graph(Schemas.OPEN);
        WriteAccess revoked =
                branch -> (commits(graph) == 0 ? ANN : WriteAccess.NONE).allow(branch);

        refused(
                Failure.FORBIDDEN,
                () ->
                        QueryFixture.autoCommit(
                                queries,
                                graph,
                                ViewAddress.MAIN,
                                request(
                                        "UNWIND [1, 2] AS k CALL (k) { CREATE (:Item {k: k}) } IN TRANSACTIONS OF 1 ROW ON ERROR CONTINUE"),
                                revoked));
        assertThat(keys(graph)).isEqualTo("[1]");
    }

    @Test
    void repeatedRequestChangesNothing() {
        Graph graph = graph(Schemas.OPEN);
        WriteAccess keyed =
                _ ->
                        new WriteAccess.Author(
                                TRUSTED,
                                "ann",
                                "",
                                Optional.of(new IdempotencyKey("key", store.time())));
        QueryRequest request =
                request(
                        "UNWIND [1, 2] AS k CALL (k) { CREATE (:Item {k: k}) } IN TRANSACTIONS OF 1 ROW ON ERROR CONTINUE");
        var _ = QueryFixture.autoCommit(queries, graph, ViewAddress.MAIN, request, keyed);

        refused(
                Failure.TOKEN_REUSED,
                () -> QueryFixture.autoCommit(queries, graph, ViewAddress.MAIN, request, keyed));
        assertThat(keys(graph)).isEqualTo("[1, 2]");
    }

    @Test
    void sessionGetsAllCountersButOnlyInAutoCommit() {
        Graph graph = graph(Schemas.OPEN);
        QueryRequest request =
                request(
                        "UNWIND [1, 2, 3] AS k CALL (k) { CREATE (:Item {k: k}) } IN TRANSACTIONS OF 2 ROWS");
        try (GraphTransaction explicit = begin(graph, Kind.EXPLICIT)) {
            assertThatThrownBy(() -> explicit.run(request, ANN))
                    .hasMessageContaining("inside of another transaction");
        }
        try (GraphTransaction own = begin(graph, Kind.AUTO_COMMIT)) {
            assertThat(own.run(request, ANN).run(_ -> {}).counters().nodesCreated()).isEqualTo(3);
            assertThat(own.committed()).contains(graph.head("main"));
        }
    }

    private GraphTransaction begin(Graph graph, Kind kind) {
        return queries.begin(
                graph,
                ViewAddress.MAIN,
                new GraphTransaction.Options(kind, false, "token", new Cancellation(), Dbms.NONE));
    }

    @Test
    void erasureEndsAQueryWhoseLaterBatchesHaveItsRows() {
        Graph graph = graph(TYPED);
        run(graph, "CREATE (:Item {k: 1, n: 7}), (:Item {k: 2, n: 7})");
        var isDue = new AtomicBoolean(true);
        WriteAccess erasing =
                branch -> {
                    if (commits(graph) == 2 && isDue.getAndSet(false)) {
                        Erasure erasure = graphs.erasure(graph.id(), "e");
                        var _ =
                                store.transact(tx ->
                                        erasure.plan(
                                                tx,
                                                RowSelection.of(
                                                        new EntityKey.NodeKey(
                                                                "Item", List.of(2L)))));
                        var _ = erasure.run("ann", _ -> {}, _ -> {});
                        var _ = store.transact(tx -> erasure.finish(tx, "ann", graph.head(branch)));
                    }
                    return ANN.allow(branch);
                };
        QueryRequest copy =
                request(
                        "MATCH (i:Item) WITH i.k AS k ORDER BY k CALL (k) { CREATE (:Item {k: k + 10}) } IN TRANSACTIONS OF 1 ROW");

        QueryFixture.refused(
                Failure.WRONG_STATE,
                () -> QueryFixture.autoCommit(queries, graph, ViewAddress.MAIN, copy, erasing));

        assertThat(keys(graph)).isEqualTo("[1, 11]");
    }
}
