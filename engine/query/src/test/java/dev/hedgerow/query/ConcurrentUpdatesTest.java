package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which commits make a query that changes a graph run again, and that it ends nevertheless. */
@AlsoReplicated
@Timeout(120)
final class ConcurrentUpdatesTest {
    private static final String SCHEMA =
            """
            node Member {
                id: I64 @key
                mail: String? @unique
                joined: I32? @index
                town: String? @index
                age: I32?
                karma: I64?
            }
            node Log { id: I64 @key  count: I64? }
            """;

    private final Environment environment = Environment.system();
    private final Store stored = TestStores.open(new MemoryDisk(environment.clock()), environment);
    private final AtomicReference<@Nullable Runnable> beforeTransaction = new AtomicReference<>();
    private final AtomicReference<@Nullable Runnable> beforeCommit = new AtomicReference<>();
    private final Store store =
            new ForwardingStore(stored) {
                @Override
                public <T extends @Nullable Object> Outcome<T> transact(
                        TransactionOptions options, Function<Transaction, T> function) {
                    runOnce(beforeTransaction);
                    return super.transact(
                            options,
                            tx -> {
                                T result = function.apply(tx);
                                runOnce(beforeCommit);
                                return result;
                            });
                }
            };
    private final Graphs graphs = new Graphs(store, environment);
    private final Graph graph =
            graphs.create(new CreateGraph("default", "club", SCHEMA, "club.pg", "ann"));
    private final Queries queries = server();
    private final Queries otherServer = server();

    private Queries server() {
        return new Queries(
                store,
                graphs,
                new Operations(store, environment),
                QueryFixture.SETTINGS,
                environment);
    }

    private static void runOnce(AtomicReference<@Nullable Runnable> hook) {
        Optional.ofNullable(hook.getAndSet(null)).ifPresent(Runnable::run);
    }

    @BeforeEach
    void fill() {
        var _ =
                attempts(
                        otherServer,
                        """
                        UNWIND range(0, 99) AS i
                        CREATE (:Member {id: i, mail: 'm' + i, joined: 10 * i, town: 'town' + i / 10, age: i, karma: 0})
                        """);
    }

    @AfterEach
    void close() {
        stored.close();
    }

    private static QueryRequest request(String cypher) {
        return new QueryRequest(
                cypher, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE);
    }

    /** Runs a change, and returns how often it was executed. */
    private int attempts(Queries server, String cypher) {
        var attempts = new AtomicInteger();
        var _ =
                QueryFixture.autoCommit(
                        server,
                        graph,
                        ViewAddress.MAIN,
                        request(cypher),
                        _ -> {
                            attempts.incrementAndGet();
                            return new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty());
                        });
        return attempts.get();
    }

    private String rows(String cypher) {
        return queries.run(graph, ViewAddress.MAIN, request(cypher)).rows().toString();
    }

    /** Each line: a search, another commit, and whether they conflict. */
    private static final String SEARCHES =
            """
            {mail: 'm1'}; MATCH (m:Member {id: 2}) SET m.karma = 1; false
            {mail: 'm1'}; MATCH (m:Member {id: 2}) SET m.mail = 'other'; false
            {mail: 'm1'}; MATCH (m:Member {id: 1}) SET m.mail = 'other'; true
            {mail: 'm1'}; MATCH (m:Member {id: 1}) DELETE m; true
            {mail: 'new'}; CREATE (:Member {id: 200, mail: 'other'}); false
            {mail: 'new'}; CREATE (:Member {id: 200, mail: 'new'}); true
            {mail: 'new'}; MATCH (m:Member {id: 2}) SET m.mail = 'new'; true
            {town: 'town1'}; MATCH (m:Member {id: 20}) SET m.town = 'town3'; false
            {town: 'town1'}; MATCH (m:Member {id: 20}) SET m.town = 'town1'; true
            {town: 'town1'}; MATCH (m:Member {id: 10}) REMOVE m.town; true
            {town: 'town1', joined: 5}; MATCH (m:Member {id: 10}) SET m.joined = 5; true
            {town: 'town1', joined: 0}; MATCH (m:Member {id: 0}) SET m.town = 'town1'; true
            {town: 'town1', age: 200}; MATCH (m:Member {id: 10}) SET m.age = 200; true
            {joined: 5.0}; CREATE (:Member {id: 200, joined: 5}); true
            {joined: 5.5}; CREATE (:Member {id: 200, joined: 5}); false
            {age: 200}; CREATE (:Member {id: 200, age: 200}); true
            WHERE m.joined > 2000; MATCH (m:Member {id: 2}) SET m.joined = 2001; true
            WHERE m.joined > 980; MATCH (m:Member {id: 2}) SET m.joined = 21; false
            WHERE m.mail IN ['m1', 'new']; MATCH (m:Member {id: 2}) SET m.mail = 'other'; false
            WHERE m.mail IN ['m1', 'new']; MATCH (m:Member {id: 2}) SET m.mail = 'new'; true
            WHERE m.mail STARTS WITH 'x'; MATCH (m:Member {id: 2}) SET m.mail = 'y'; false
            WHERE m.mail STARTS WITH 'x'; MATCH (m:Member {id: 2}) SET m.mail = 'xy'; true
            """;

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = SEARCHES)
    void K6_searchConflictsOnlyWithAnEarlierCommitThatChangesItsResult(
            String search, String other, boolean conflicts) {
        assertConflict(beforeTransaction, search, other, conflicts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = SEARCHES)
    void K6_searchConflictsOnlyWithAConcurrentCommitThatChangesItsResult(
            String search, String other, boolean conflicts) {
        assertConflict(beforeCommit, search, other, conflicts);
    }

    private void assertConflict(
            AtomicReference<@Nullable Runnable> hook,
            String search,
            String other,
            boolean conflicts) {
        String match = "MATCH (m:Member %s) ".formatted(search);
        hook.set(() -> attempts(otherServer, other));

        int attempts =
                attempts(
                        queries,
                        match + "WITH count(m) AS found CREATE (:Log {id: 1, count: found})");

        assertThat(attempts).isEqualTo(conflicts ? 2 : 1);
        assertThat(rows("MATCH (l:Log) RETURN l.count")).isEqualTo(rows(match + "RETURN count(m)"));
    }

    /**
     * Each line: a change of a member, and whether it conflicts with a seek from 100 to before 200.
     */
    @ParameterizedTest
    @CsvSource({
        "joined, 50, 200, false",
        "joined, 50, 199, true",
        "joined, 50, 100, true",
        "joined, 19, 900, true",
        "joined, 20, 900, false",
        "age, 50, 200, false",
        "age, 50, 150, true"
    })
    void K6_rangeConflictsOnlyWithNodesThatEnterOrLeaveIt(
            String property, int id, int value, boolean conflicts) {
        var versions = new GraphVersions(environment.clock(), 16 << 20);
        var version =
                versions.get(
                        graph,
                        ViewAddress.MAIN,
                        environment.clock().deadline(Duration.ofMinutes(1)));
        var writable = new WritableVersion(version, environment);
        var range = Map.of(property, new ValueRange(100L, true, 200L, false));
        long found =
                writable.data()
                        .nodes(_ -> true)
                        .seek(range, ResourceAccount.UNLIMITED)
                        .next(new long[100]);
        var _ =
                writable.data()
                        .writer()
                        .orElseThrow()
                        .createNode(Set.of("Log"), Map.of("id", found));
        WritableVersion.Changes changes = writable.finish();
        String other = "MATCH (m:Member {id: %d}) SET m.%s = %d".formatted(id, property, value);
        beforeCommit.set(() -> attempts(otherServer, other));

        WriteOutcome outcome =
                graph.commit(
                        TRUSTED,
                        new Statement.Write(
                                new Statement("", changes.reads()),
                                "main",
                                version.schema().version(),
                                version.epoch(),
                                changes.rows(),
                                changes.unchanged(),
                                "",
                                "ann",
                                Optional.empty()),
                        Runnable::run);

        assertThat(outcome instanceof WriteOutcome.Conflict).isEqualTo(conflicts);
    }

    @Test
    void seekSeesTheChangesOfItsOwnStatement() {
        var _ =
                attempts(
                        queries,
                        """
                        UNWIND [[1, 'm1', 'a'], [2, 'a', 'b'], [3, 'm1', 'c'], [4, 'm2', 'm1'], [5, 'm1', 'd'], [6, 'a', 'e']] AS step
                        CALL (step) { MATCH (m:Member {mail: step[1]}) SET m.mail = step[2], m.karma = m.karma * 10 + step[0] }
                        """);

        assertThat(
                        rows(
                                "MATCH (m:Member) WHERE m.karma > 0 RETURN m.id, m.mail, m.karma ORDER BY m.id"))
                .isEqualTo("[[1, b, 12], [2, d, 45]]");
    }

    @Test
    void valueThatIsTooLongForAKeyCanBeSought() {
        String text = "x".repeat(100_000);
        assertThat(
                        attempts(
                                queries,
                                "OPTIONAL MATCH (a:Member {mail: '%s'}), (b:Member {town: '%1$s'}) CREATE (:Log {id: 1})"
                                        .formatted(text)))
                .isEqualTo(1);
    }

    @Test
    void commitBetweenIsInTheNextVersion() {
        beforeTransaction.set(() -> attempts(otherServer, "CREATE (:Log {id: 1})"));
        assertThat(attempts(queries, "CREATE (:Log {id: 2})")).isEqualTo(1);
        assertThat(rows("MATCH (l:Log) RETURN count(l)")).isEqualTo("[[2]]");
    }

    @Test
    void statementRunsAgainAfterASchemaChange() {
        var schema =
                Schemas.parse(
                        "club.pg",
                        SCHEMA.replace("count: I64?", "count: I64?  level: I32 @default(3)"));
        beforeTransaction.set(() ->
                stored.transact(tx ->
                        graph.changeSchema(TRUSTED, tx, "main", schema, Optional.empty(), "bob")));

        assertThat(attempts(queries, "CREATE (:Log {id: 1})")).isEqualTo(2);
        assertThat(rows("MATCH (l:Log) RETURN l.level")).isEqualTo("[[3]]");
    }

    /** Runs each change five times on its own thread. Returns the most attempts of one. */
    private int concurrently(int writers, IntFunction<String> change) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var tasks = new ArrayList<Callable<Integer>>();
            for (int writer = 0; writer < writers; writer++) {
                String cypher = change.apply(writer);
                tasks.add(() ->
                        IntStream.range(0, 5)
                                .map(_ -> attempts(queries, cypher))
                                .max()
                                .orElseThrow());
            }
            int most = 0;
            for (var done : threads.invokeAll(tasks)) {
                most = Math.max(most, done.get());
            }
            return most;
        }
    }

    @Test
    void writersThatFindDifferentNodesByAUniquePropertyDoNotConflict() throws Exception {
        assertThat(
                        concurrently(
                                16,
                                "MATCH (m:Member {mail: 'm%d'}) SET m.karma = m.karma + 1"
                                        ::formatted))
                .isEqualTo(1);
        assertThat(rows("MATCH (m:Member) RETURN sum(m.karma)")).isEqualTo("[[80]]");
    }

    @Test
    void writersOfOneNodeEndInTheirFirstTurn() throws Exception {
        assertThat(concurrently(16, _ -> "MATCH (m:Member {id: 1}) SET m.karma = m.karma + 1"))
                .isLessThanOrEqualTo(3);
        assertThat(rows("MATCH (m:Member) RETURN sum(m.karma)")).isEqualTo("[[80]]");
    }

    @Test
    void slowStatementIsNotStarvedByFastOnes() throws Exception {
        var done = new AtomicBoolean();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var fast =
                    threads.submit(() -> {
                        while (!done.get()) {
                            var _ =
                                    attempts(
                                            queries,
                                            "MATCH (m:Member {id: 1}) SET m.karma = m.karma + 1");
                        }
                    });
            try {
                String slow =
                        "MATCH (m:Member) UNWIND range(1, 5000) AS i WITH sum(m.karma * i) AS sum CREATE (:Log {id: 1, count: sum})";
                assertThat(attempts(queries, slow)).isLessThanOrEqualTo(3);
            } finally {
                done.set(true);
            }
            fast.get();
        }
    }
}
