package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries that change a graph. */
@AlsoReplicated
final class UpdateTest {
    private static final String SCHEMA =
            """
            interface Named { name: String }
            node Person implements Named {
                id: I64 @key
                name: String @default("?")
                email: String? @unique
                age: I32? @range(0..150)
                score: F64?
                tags: [String]?
                born: Date?
                seen: DateTime?
                data: Json?
            }
            node Note { text: String }
            edge Knows: Person -> Person { since: I32? }
            edge Wrote: Person -> Note
            edge Called: Person -> Person @multi { minutes: I32 }
            """;

    private final Environment environment = Environment.system();
    private final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
    private Queries queries;
    private Graph graph;
    private Graphs graphs;

    @BeforeEach
    void open(@TempDir Path folder) {
        // more than 20,000 bytes of rows do not fit into one transaction
        graphs = new Graphs(store, environment, new LoadRequest.Limits(folder, 20_000, 1 << 20, 2));
        var operations = new Operations(store, environment);
        queries = new Queries(store, graphs, operations, QueryFixture.SETTINGS, environment);
        graph = graphs.create(new CreateGraph("default", "people", SCHEMA, "people.pg", "ann"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private QueryAnswer run(ViewAddress at, String cypher, Optional<String> key) {
        var request =
                new QueryRequest(
                        cypher, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE);
        return QueryFixture.autoCommit(
                queries,
                graph,
                at,
                request,
                _ ->
                        new WriteAccess.Author(
                                TRUSTED,
                                "ann",
                                "by test",
                                key.map(text ->
                                        new IdempotencyKey(text, environment.clock().instant()))));
    }

    private QueryAnswer run(String cypher) {
        return run(ViewAddress.MAIN, cypher, Optional.empty());
    }

    private String rows(String cypher) {
        return run(cypher).rows().toString();
    }

    private Counts.OfType counts(QueryAnswer answer, String type) {
        return answer.committed().map(Committed::counts).orElseThrow().of(type);
    }

    private String refusal(Failure failure, String cypher) {
        HedgerowException thrown = QueryFixture.refused(failure, () -> run(cypher));
        return String.valueOf(thrown.getMessage());
    }

    @Test
    void createdNodesAndRelationshipsAreOneCommit() {
        QueryAnswer answer =
                run(
                        """
                        CREATE (a:Person {id: 1, name: 'Ada'})-[k:Knows {since: 1990}]->(b:Person {id: 2}),
                               (a)-[:Wrote]->(n:Note {text: 'hello'})
                        RETURN a.name, b.name, k.since, n.text
                        """);

        assertThat(answer.rows()).hasToString("[[Ada, ?, 1990, hello]]");
        assertThat(counts(answer, "Person")).isEqualTo(new Counts.OfType(2, 0, 0));
        assertThat(counts(answer, "Knows")).isEqualTo(new Counts.OfType(1, 0, 0));
        assertThat(answer.commit()).isEqualTo(graph.head("main"));
        assertThat(graph.log("main", Optional.empty(), 10)).hasSize(2);
        assertThat(rows("MATCH (a)-[:Wrote]->(n) RETURN a.id, n.text")).isEqualTo("[[1, hello]]");
    }

    @Test
    void presentTimeCanBeStored() {
        run(
                "CREATE (:Person {id: 1, seen: datetime()}), (:Person {id: 2, seen: datetime.realtime()})");

        assertThat(rows("MATCH (p:Person) WHERE p.seen.year > 2000 RETURN count(p)"))
                .isEqualTo("[[2]]");
    }

    @Test
    void mergeFindsATimeThatWasWrittenWithAnOffset() {
        String merge =
                "MERGE (p:Person {id: 1, seen: datetime('2024-01-01T10:00+01:00')}) RETURN toString(p.seen)";
        run(merge);

        assertThat(rows(merge)).isEqualTo("[[2024-01-01T09:00:00Z]]");
    }

    @Test
    void unknownNamesPointToTheSchema() {
        run("CREATE (:Person {id: 1})");

        for (String write : List.of("CREATE (:Robot)", "MATCH (p:Person) SET p:Robot")) {

            assertThat(refusal(Failure.CYPHER_INVALID, write)).contains("hedgerow schema apply");
        }
        assertThat(advised("CREATE (:Note {size: 1})"))
                .contains("hedgerow schema add-property g Note size I64");
        assertThat(advised("MATCH (p:Person) SET p += {size: 1}"))
                .contains("hedgerow schema add-property g Person size I64");
    }

    private String advised(String cypher) {
        HedgerowException thrown = QueryFixture.refused(Failure.CYPHER_INVALID, () -> run(cypher));
        return String.valueOf(SchemaAdvice.addressed(thrown, "g", "main").getMessage());
    }

    @Test
    void deletedNodeIsInTheResult() {
        run("CREATE (:Person {id: 1, name: 'Ada'})");
        QueryAnswer answer = run("MATCH (p:Person) DELETE p RETURN p");

        Object node = answer.rows().getFirst().getFirst();
        assertThat(((dev.hedgerow.cypher.NodeValue) node).properties())
                .containsEntry("name", "Ada");
        assertThat(counts(answer, "Person")).isEqualTo(new Counts.OfType(0, 0, 1));
    }

    @Test
    void changeWithoutEffectMakesNoCommit() {
        run("CREATE (:Person {id: 1, age: 5})");
        var head = graph.head("main");
        QueryAnswer answer = run("MATCH (p:Person) SET p.age = 5 RETURN p.age");

        assertThat(answer.rows()).hasToString("[[5]]");
        assertThat(answer.committed().map(Committed::counts)).contains(Counts.NONE);
        assertThat(graph.head("main")).isEqualTo(head);
    }

    @Test
    void changeOfAnyBranchLeavesTheOthers() {
        run("CREATE (:Person {id: 1})");
        var _ = graph.createBranch(CreateBranch.of("dev", "ann"));
        run(new ViewAddress.Head("dev"), "MATCH (p:Person) DELETE p", Optional.empty());

        assertThat(rows("MATCH (p:Person) RETURN count(p)")).isEqualTo("[[1]]");
        var past = new ViewAddress.AtCommit(graph.head("main"));
        HedgerowException thrown =
                QueryFixture.refused(
                        Failure.INVALID_REQUEST,
                        () -> run(past, "CREATE (:Person {id: 2})", Optional.empty()));
        assertThat(thrown).hasMessageContaining("is not a branch");
    }

    @Test
    void readerCannotChangeAGraph() {
        var request =
                new QueryRequest(
                        "CREATE (:Person {id: 1})",
                        Map.of(),
                        Optional.empty(),
                        QueryRequest.Limits.INTERACTIVE);
        var _ =
                QueryFixture.refused(
                        Failure.FORBIDDEN, () -> queries.run(graph, ViewAddress.MAIN, request));
    }

    @Test
    void repeatedRequestIsExecutedOnce() {
        String change = "CREATE (n:Note {text: 'a'}) RETURN n.text";
        QueryAnswer first = run(ViewAddress.MAIN, change, Optional.of("key"));
        QueryAnswer second = run(ViewAddress.MAIN, change, Optional.of("key"));

        assertThat(second.commit()).isEqualTo(first.commit());
        assertThat(second.committed().map(Committed::replayed)).contains(true);
        assertThat(rows("MATCH (n:Note) RETURN count(n)")).isEqualTo("[[1]]");
        var _ =
                QueryFixture.refused(
                        Failure.TOKEN_REUSED,
                        () ->
                                run(
                                        ViewAddress.MAIN,
                                        "CREATE (:Person {id: 4})",
                                        Optional.of("key")));
    }

    @Test
    void keyIsNotReplayedForParametersThatOnlyPrintAlike() {
        var pairs =
                List.<List<Object>>of(
                        List.of(1L, "1"),
                        List.of(List.of("a", "b"), List.of("a, b")),
                        List.of(LocalDate.EPOCH, LocalDate.EPOCH.toString()),
                        List.of(
                                Map.of("b", new Blob(new byte[] {1})),
                                Map.of("b", new Blob(new byte[] {2}))));
        for (List<Object> pair : pairs) {
            var key =
                    new IdempotencyKey("key" + pairs.indexOf(pair), environment.clock().instant());
            Function<Object, QueryAnswer> send =
                    value ->
                            QueryFixture.autoCommit(
                                    queries,
                                    graph,
                                    ViewAddress.MAIN,
                                    new QueryRequest(
                                            "CREATE (:Note {text: toString($p IS NULL)})",
                                            Map.of("p", value),
                                            Optional.empty(),
                                            QueryRequest.Limits.INTERACTIVE),
                                    _ ->
                                            new WriteAccess.Author(
                                                    TRUSTED, "ann", "", Optional.of(key)));

            assertThat(send.apply(pair.getFirst()).commit())
                    .isEqualTo(send.apply(pair.getFirst()).commit());
            var _ = QueryFixture.refused(Failure.TOKEN_REUSED, () -> send.apply(pair.getLast()));
        }
    }

    /** Ten thousand nodes are more than one transaction can hold here. */
    @Test
    void largeChangeIsOneCommit() {
        QueryAnswer created =
                run(
                        """
                        UNWIND range(1, 10000) AS i CREATE (p:Person {id: i, name: 'Person ' + i})
                        WITH p WHERE p.id > 1 MATCH (q:Person {id: p.id - 1}) CREATE (q)-[:Knows]->(p)
                        RETURN count(*)
                        """);
        assertThat(created.rows()).hasToString("[[9999]]");
        QueryAnswer changed =
                run(
                        """
                        MATCH (p:Person) WHERE p.id % 2 = 0 DETACH DELETE p
                        WITH DISTINCT 1 AS one MATCH (q:Person) SET q.age = 1
                        """);

        assertThat(counts(changed, "Person")).isEqualTo(new Counts.OfType(0, 5_000, 5_000));
        assertThat(counts(changed, "Knows")).isEqualTo(new Counts.OfType(0, 0, 9_999));
        assertThat(rows("MATCH (p:Person) RETURN count(p), sum(p.age), COUNT { ()-->() }"))
                .isEqualTo("[[5000, 5000, 0]]");
        assertThat(graph.log("main", Optional.empty(), 10)).hasSize(3);
    }

    /** Each of the first attempts reads a row that another commit changes before its end. */
    @Test
    void changeSucceedsAfterManyConflicts() {
        run("CREATE (:Person {id: 1, age: 0})");
        var attempts = new AtomicInteger();
        List<Object> ones =
                new AbstractList<>() {
                    @Override
                    public Object get(int index) {
                        if (attempts.get() <= 20) {
                            writeAge(attempts.get());
                        }
                        return 1L;
                    }

                    @Override
                    public int size() {
                        return 1;
                    }
                };
        var request =
                new QueryRequest(
                        "MATCH (p:Person {id: 1}) UNWIND $ones AS one SET p.age = p.age + one",
                        Map.of("ones", ones),
                        Optional.empty(),
                        QueryRequest.Limits.INTERACTIVE);

        var _ =
                QueryFixture.autoCommit(
                        queries,
                        graph,
                        ViewAddress.MAIN,
                        request,
                        _ -> {
                            attempts.incrementAndGet();
                            return new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty());
                        });

        assertThat(attempts).hasValue(21);
        assertThat(rows("MATCH (p:Person {id: 1}) RETURN p.age")).isEqualTo("[[21]]");
    }

    private void writeAge(int age) {
        var row =
                new Row.NodeRow(
                        new SourceLocation("test", 1),
                        RowOperation.MERGE,
                        "Person",
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("id", 1, "age", age));
        var _ = graph.write(TRUSTED, WriteRequest.of("main", List.of(row), "bob")).orThrow();
    }

    @Test
    void concurrentChangesLoseNothing() throws Exception {
        run("CREATE (:Person {id: 1, age: 0}), (:Person {id: 2, age: 0})");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<@Nullable Void>> writers =
                    IntStream.range(0, 4)
                            .<Callable<@Nullable Void>>mapToObj(writer ->
                                    () -> {
                                        for (int i = 0; i < 10; i++) {
                                            run(
                                                    """
                                                    MATCH (p:Person {id: 1}) SET p.age = p.age + 1
                                                    MERGE (q:Person {id: %d}) SET q.age = coalesce(q.age, 0) + 1
                                                    """
                                                            .formatted(100 + i));
                                        }
                                        return null;
                                    })
                            .toList();
            for (var done : threads.invokeAll(writers)) {
                done.get();
            }
        }
        assertThat(rows("MATCH (p:Person {id: 1}) RETURN p.age")).isEqualTo("[[40]]");
        assertThat(
                        rows(
                                "MATCH (p:Person) WHERE p.id >= 100 RETURN count(p), min(p.age), max(p.age)"))
                .isEqualTo("[[10, 4, 4]]");
    }
}
