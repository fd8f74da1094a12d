package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static dev.hedgerow.query.QueryFixture.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.GraphTransaction.Kind;
import dev.hedgerow.schema.Schemas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Transactions of several statements: locks, statement retries and validation. {@link
 * TransactionMutantsTest} removes each protection.
 */
@AlsoReplicated
@Timeout(120)
class GraphTransactionTest extends TransactionFixture {
    /** Starts work, and returns when it waits for a lock. */
    private <T> Future<T> blocked(Callable<T> work) {
        int before = queries.transactions().waiting();
        Future<T> future = threads.submit(work);
        while (queries.transactions().waiting() == before) {
            assertThat(future).as("waits for a lock").isNotDone();
            environment.clock().sleep(Duration.ofMillis(1));
        }
        return future;
    }

    final void concurrently(int clients, IntConsumer work) throws Exception {
        List<Future<?>> all =
                IntStream.range(0, clients)
                        .<Future<?>>mapToObj(client -> threads.submit(() -> work.accept(client)))
                        .toList();
        for (Future<?> each : all) {
            each.get();
        }
    }

    /**
     * Small writes of many clients form groups, with a contended row and a failing statement among
     * them.
     */
    @Test
    void eachStatementOfAGroupIsACommitOfItsOwnOrFailsAlone() throws Exception {
        auto("UNWIND range(0, 8) AS k CREATE (:Item {k: k, n: 0})");
        auto("CREATE (:User {mail: 'taken'})");
        Map<CommitTimestamp, String> authors = new ConcurrentHashMap<>();

        concurrently(
                8,
                client -> {
                    String actor = "client" + client;
                    WriteAccess access =
                            _ -> new WriteAccess.Author(TRUSTED, actor, "", Optional.empty());
                    for (int i = 0; i < 30; i++) {
                        try (var transaction = begin(queries, Kind.AUTO_COMMIT, client % 2 == 0)) {
                            if (i % 10 == client) {
                                assertThatThrownBy(() ->
                                                transaction.run(
                                                        request("CREATE (:User {mail: 'taken'})"),
                                                        access))
                                        .hasMessageContaining("must be unique");
                                continue;
                            }
                            String cypher =
                                    "MATCH (i:Item {k: %d}) SET i.n = i.n + 1"
                                            .formatted(i % 5 == 0 ? 8 : client);
                            var _ = transaction.run(request(cypher), access).run(_ -> {});
                            assertThat(authors.put(transaction.committed().orElseThrow(), actor))
                                    .isNull();
                        }
                        assertThat(auto("MATCH (i:Item) RETURN sum(i.n) > %d".formatted(i - 3)))
                                .isEqualTo("[[true]]");
                    }
                });

        assertThat(auto("MATCH (i:Item) RETURN sum(i.n)")).isEqualTo("[[216]]");
        assertThat(auto("MATCH (u:User) RETURN count(u)")).isEqualTo("[[1]]");
        List<Commit> log = graph.log("main", Optional.empty(), 216);
        assertThat(log)
                .allSatisfy(commit -> {
                    assertThat(commit.actor()).isEqualTo(authors.get(commit.id()));
                    assertThat(commit.counts().total()).isEqualTo(1);
                });
        for (int newer = 0; newer < log.size(); newer += 23) {
            var at = new ViewAddress.AtCommit(log.get(newer).id());
            assertThat(queries.run(graph, at, request("MATCH (i:Item) RETURN sum(i.n)")).rows())
                    .containsExactly(List.of(216L - newer));
        }
    }

    @Test
    void statementsSeeTheirOwnChangesAndLaterCommitsAndAreOneCommit() {
        try (var transaction = begin()) {
            run(transaction, "UNWIND range(1, 5) AS k CREATE (:Item {k: k, n: 0})");
            auto("CREATE (:Item {k: 6, n: 0})");
            run(
                    transaction,
                    "MATCH (a:Item {k: 1}), (b:Item {k: 6}) CREATE (a)-[:LINK]->(b) SET b.n = 1");
            auto("UNWIND range(7, 30) AS k CREATE (:Item {k: k, n: 0})");
            run(transaction, "MATCH (a:Item {k: 2}) DELETE a");

            assertThat(
                            run(
                                    transaction,
                                    "MATCH (i:Item) RETURN count(i), sum(i.n), COUNT { ()-->() }"))
                    .isEqualTo("[[29, 1, 1]]");
            assertThat(auto("MATCH (i:Item) RETURN count(i), sum(i.n)")).isEqualTo("[[25, 0]]");
            commit(transaction);
        }

        assertThat(auto(otherServer, "MATCH (i:Item) RETURN count(i), sum(i.n), COUNT { ()-->() }"))
                .isEqualTo("[[29, 1, 1]]");
        assertThat(graph.log("main", Optional.empty(), 10)).hasSize(4);
    }

    @Test
    void clientsWithoutRetriesMergeAndIncrementOneNode() throws Exception {
        mergeAndIncrement();
    }

    final void mergeAndIncrement() throws Exception {
        concurrently(
                20,
                _ -> {
                    for (int i = 0; i < 5; i++) {
                        try (var transaction = begin()) {
                            run(
                                    transaction,
                                    "MERGE (i:Item {k: 1}) SET i.n = coalesce(i.n, 0) + 1");
                            commit(transaction);
                        }
                    }
                });

        assertThat(auto("MATCH (i:Item) RETURN count(i), sum(i.n)")).isEqualTo("[[1, 100]]");
    }

    @Test
    void secondMergeOfAPatternWaitsAndFindsIt() throws Exception {
        auto("CREATE (:Item {k: 1}), (:Item {k: 2})");
        for (List<String> merges :
                List.of(
                        List.of("MERGE (:Item {k: 3})", "MERGE (:Item {k: 3.0})"),
                        List.of(
                                "MATCH (a:Item {k: 1}), (b:Item {k: 2}) MERGE (a)-[:LINK]-(b)",
                                "MATCH (a:Item {k: 1}), (b:Item {k: 2}) MERGE (b)-[:LINK]-(a)"),
                        List.of(
                                "MATCH (a:Item {k: 1}) MERGE (a)-[:LINK]->(:Item {k: 4})",
                                "MATCH (a:Item {k: 1}) MERGE (a)-[:LINK]->(:Item {k: 4})"))) {
            try (var first = begin()) {
                run(first, merges.getFirst());
                Future<String> second = blocked(() -> auto(merges.getLast()));
                commit(first);
                second.get();
            }
        }

        assertThat(auto("MATCH (i:Item) RETURN count(i), COUNT { ()-->() }")).isEqualTo("[[4, 2]]");
    }

    @Test
    void writersThroughTwoServersLoseNoUpdate() throws Exception {
        auto("CREATE (:Item {k: 1, n: 0})");

        concurrently(
                8,
                client ->
                        IntStream.range(0, 10)
                                .forEach(_ ->
                                        auto(
                                                client % 2 == 0 ? queries : otherServer,
                                                "MATCH (i:Item {k: 1}) SET i.n = i.n + 1")));

        assertThat(auto("MATCH (i:Item) RETURN i.n")).isEqualTo("[[80]]");
    }

    @Test
    void writerWithoutLocksFailsATransactionAtItsNextStatementOrItsCommit() {
        auto("CREATE (:Item {k: 1, n: 0})");
        for (Consumer<GraphTransaction> next :
                List.<Consumer<GraphTransaction>>of(
                        each -> run(each, "RETURN 1"), GraphTransactionTest::commit)) {
            try (var transaction = begin()) {
                run(transaction, "MATCH (i:Item) SET i.n = i.n + 100");
                auto(otherServer, "MATCH (i:Item) SET i.n = i.n + 1");

                refused(Failure.TRANSACTION_CONFLICT, () -> next.accept(transaction));
            }
        }

        assertThat(auto("MATCH (i:Item) RETURN i.n")).isEqualTo("[[2]]");
    }

    @Test
    void waitersReturnTheirSlotsAndOtherRowsStayWritable() throws Exception {
        auto("CREATE (:Item {k: 1, n: 0}), (:Item {k: 2, n: 0})");
        var waiters = new ArrayList<Future<String>>();
        try (var holder = begin()) {
            run(holder, "MATCH (i:Item {k: 1}) SET i.n = 100");
            for (int i = 0; i < 3 * QueryFixture.SETTINGS.parallel(); i++) {
                waiters.add(blocked(() -> auto("MATCH (i:Item {k: 1}) SET i.n = i.n + 1")));
            }

            auto("MATCH (i:Item {k: 2}) SET i.n = 1");
            run(holder, "MATCH (i:Item {k: 2}) SET i.n = i.n + 1");
            commit(holder);
        }
        for (Future<String> each : waiters) {
            each.get();
        }

        assertThat(auto("MATCH (i:Item) RETURN i.n ORDER BY i.k")).isEqualTo("[[106], [2]]");
    }

    @Test
    void clientsThatLinkToAHubAndThenUpdateItDoNotDeadlock() throws Exception {
        auto("CREATE (:Item {k: 0, n: 0})");
        var linked = new CyclicBarrier(8);

        concurrently(
                8,
                _ -> {
                    try (var transaction = begin()) {
                        run(transaction, "MATCH (hub:Item {k: 0}) CREATE (:Item)-[:LINK]->(hub)");
                        await(linked);
                        run(transaction, "MATCH (hub:Item {k: 0}) SET hub.n = hub.n + 1");
                        commit(transaction);
                    }
                });

        assertThat(auto("MATCH (hub:Item {k: 0}) RETURN hub.n, COUNT { (hub)<--() }"))
                .isEqualTo("[[8, 8]]");
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await(10, TimeUnit.SECONDS);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new AssertionError("another client is blocked", e);
        }
    }

    @Test
    void statementsThatWriteShuffledKeysDoNotDeadlock() throws Exception {
        auto("UNWIND range(1, 10) AS k CREATE (:Item {k: k, n: 0})");

        concurrently(
                8,
                _ -> {
                    for (int i = 0; i < 5; i++) {
                        try (var transaction = begin()) {
                            // with a lock from an earlier statement, a deadlock would fail it
                            run(transaction, "CREATE (:Log)");
                            run(
                                    transaction,
                                    "UNWIND range(1, 10) AS k WITH k ORDER BY rand() MATCH (i:Item {k: k}) SET i.n = i.n + 1");
                            commit(transaction);
                        }
                    }
                });

        assertThat(auto("MATCH (i:Item) RETURN min(i.n), max(i.n)")).isEqualTo("[[40, 40]]");
    }

    @Test
    void lockOrderIsThatOfTheHashes() {
        auto("UNWIND range(1, 10) AS k CREATE (:Item {k: k, n: 0})");
        List<Integer> held =
                IntStream.rangeClosed(1, 10).mapToObj(k -> locksWhileWaitingFor(k, "ASC")).toList();

        // The rows are in the table in the order of their keys.
        assertThat(held).doesNotHaveDuplicates().isNotEqualTo(held.stream().sorted().toList());
        assertThat(locksWhileWaitingFor(3, "DESC")).isEqualTo(held.get(2));
    }

    private int locksWhileWaitingFor(int key, String order) {
        Future<String> waiter;
        int held;
        try (var holder = begin()) {
            run(holder, "MATCH (i:Item {k: %d}) SET i.n = 1".formatted(key));
            waiter =
                    blocked(() ->
                            auto(
                                    "MATCH (i:Item) WITH i ORDER BY i.k %s SET i.x = 1"
                                            .formatted(order)));
            held = queries.transactions().locks();
        }
        assertThat(waiter).succeedsWithin(Duration.ofSeconds(30));
        return held;
    }

    @Test
    void deadlockFailsTheYoungestTransaction() throws Exception {
        auto("CREATE (:Item {k: 1, n: 0}), (:Item {k: 2, n: 0})");
        try (var older = begin();
                var younger = begin()) {
            run(older, "MATCH (i:Item {k: 1}) SET i.n = 1");
            run(younger, "MATCH (i:Item {k: 2}) SET i.n = 2");
            Future<HedgerowException> victim =
                    blocked(() -> {
                        try (younger) {
                            return refused(
                                    Failure.TRANSACTION_CONFLICT,
                                    () -> run(younger, "MATCH (i:Item {k: 1}) SET i.n = 2"));
                        }
                    });

            run(older, "MATCH (i:Item {k: 2}) SET i.n = 1");
            commit(older);

            assertThat(victim.get()).hasMessageStartingWith("Deadlock");
        }
        assertThat(auto("MATCH (i:Item) RETURN sum(i.n)")).isEqualTo("[[2]]");
    }

    /**
     * In one of the two rounds, the statement holds the lock that the transaction asks for next.
     */
    @Test
    void deadlockRestartsATransactionOfOneStatement() throws Exception {
        auto("CREATE (:Item {k: 1, n: 0}), (:Item {k: 2, n: 0})");
        for (int first = 1; first <= 2; first++) {
            try (var transaction = begin()) {
                run(transaction, "MATCH (i:Item {k: %d}) SET i.n = i.n + 1".formatted(first));
                Future<String> single = blocked(() -> auto("MATCH (i:Item) SET i.n = i.n + 10"));

                run(transaction, "MATCH (i:Item {k: %d}) SET i.n = i.n + 1".formatted(3 - first));
                commit(transaction);
                single.get();
            }
        }

        assertThat(auto("MATCH (i:Item) RETURN i.n")).isEqualTo("[[22], [22]]");
    }

    @Test
    void deletionWaitsForANewRelationshipAndThenFails() throws Exception {
        auto("CREATE (:Item {k: 1}), (:Item {k: 2})");
        try (var linker = begin()) {
            run(linker, "MATCH (a:Item {k: 1}), (b:Item {k: 2}) CREATE (a)-[:LINK]->(b)");
            Future<HedgerowException> deleter =
                    blocked(() ->
                            refused(
                                    Failure.CYPHER_INVALID,
                                    () -> auto("MATCH (b:Item {k: 2}) DELETE b")));
            commit(linker);

            assertThat(deleter.get()).hasMessageContaining("has relationships");
        }
    }

    @Test
    void relationshipThroughAnotherServerFailsTheDeletionOfItsEnd() {
        auto("CREATE (:Item {k: 1}), (:Item {k: 2})");
        try (var deleter = begin()) {
            run(deleter, "MATCH (b:Item {k: 2}) DELETE b");
            auto(otherServer, "MATCH (a:Item {k: 1}), (b:Item {k: 2}) CREATE (a)-[:LINK]->(b)");

            refused(Failure.TRANSACTION_CONFLICT, () -> commit(deleter));
        }

        assertThat(auto("RETURN COUNT { ()-->() }")).isEqualTo("[[1]]");
    }

    /** The relationship commits between the last execution of the statement and its commit. */
    @Test
    void commitChecksTheRelationshipsOfADeletedNode() throws Exception {
        auto("CREATE (:Item {k: 1}), (:Item {k: 2})");
        Future<HedgerowException> deleter;
        try (var holder = begin()) {
            run(holder, "MATCH (b:Item {k: 2}) SET b.n = 1");
            deleter =
                    blocked(() ->
                            refused(
                                    Failure.CYPHER_INVALID,
                                    () -> auto("MATCH (b:Item {k: 2}) DELETE b")));
            auto(otherServer, "MATCH (a:Item {k: 1}), (b:Item {k: 2}) CREATE (a)-[:LINK]->(b)");
        }

        assertThat(deleter.get()).hasMessageContaining("has relationships");
    }

    @Test
    void writeWithoutEffectBlocksAnotherWriterUntilTheTransactionIsClosed() throws Exception {
        auto("CREATE (:Item {k: 1, n: 0})");
        Future<String> writer;
        try (var holder = begin()) {
            run(holder, "MATCH (i:Item) SET i.x = 1 REMOVE i.x");
            writer = blocked(() -> auto("MATCH (i:Item) SET i.n = 1 RETURN i.n"));
        }

        assertThat(writer.get()).isEqualTo("[[1]]");
    }

    @Test
    void queryOverRestWaitsForLocksUntilItsDeadline() {
        auto("CREATE (:Item {k: 1, n: 0})");
        var limits = QueryRequest.Limits.INTERACTIVE.withTimeout(Duration.ofSeconds(1));
        try (var holder = begin()) {
            run(holder, "MATCH (i:Item) SET i.n = 1");

            assertThat(
                            refused(
                                    Failure.DEADLINE_EXCEEDED,
                                    () ->
                                            QueryFixture.autoCommit(
                                                    queries,
                                                    graph,
                                                    ViewAddress.MAIN,
                                                    new QueryRequest(
                                                            "MATCH (i:Item) SET i.n = 2",
                                                            Map.of(),
                                                            Optional.empty(),
                                                            limits),
                                                    ANN)))
                    .hasMessageContaining("another transaction has locked");
        }
    }

    @Test
    void duplicateFailsItsStatementAlsoIfTheFirstIsNotCommittedYet() throws Exception {
        auto("CREATE (:User {mail: 'a'}), (:User {mail: 'b'})");
        try (var first = begin();
                var second = begin()) {
            run(first, "MATCH (u:User {mail: 'a'}) SET u.mail = 'c'");
            run(first, "MATCH (u:User {mail: 'b'}) SET u.mail = 'a'");
            Future<HedgerowException> duplicate =
                    blocked(() ->
                            refused(
                                    Failure.ROWS_INVALID,
                                    () -> run(second, "CREATE (:User {mail: 'c'})")));
            commit(first);

            assertThat(duplicate.get()).hasMessageContaining("must be unique");
        }
        try (var own = begin()) {
            run(own, "CREATE (:User {mail: 'b'})");
            refused(Failure.ROWS_INVALID, () -> run(own, "CREATE (:User {mail: 'b'})"));
        }
    }

    @Test
    void serializableScansThatAddToEachOtherConflictAndAThirdLabelDoesNot() {
        try (var one = serializable();
                var other = serializable()) {
            run(one, "MATCH (i:Item) RETURN count(i)");
            run(other, "MATCH (l:Log) RETURN count(l)");
            run(one, "CREATE (:Log)");
            run(other, "CREATE (:Item)");
            auto("CREATE (:User)");

            assertThat(run(one, "MATCH (n:Log|Item) RETURN count(n)")).isEqualTo("[[1]]");
            commit(one);
            refused(Failure.TRANSACTION_CONFLICT, () -> commit(other));
        }
    }

    @Test
    void commitWithAnUnknownOutcomeIsLookedUpAndAppliedOnce() {
        // the second commit is a bulk load
        for (int rows : List.of(1, 2_000)) {
            var key = new IdempotencyKey("key" + rows, environment.clock().instant());
            try (var transaction = begin()) {
                run(transaction, "UNWIND range(1, %d) AS n CREATE (:Log {n: n})".formatted(rows));
                losesOutcome.set(true);
                transaction.commit(
                        _ -> new WriteAccess.Author(TRUSTED, "ann", "", Optional.of(key)),
                        Duration.ofSeconds(30));

                assertThat(losesOutcome).isFalse();
                assertThat(transaction.committed()).contains(graph.head("main"));
            }
        }
        assertThat(auto("MATCH (l:Log) RETURN count(l)")).isEqualTo("[[2001]]");
    }

    @Test
    void mergesBesideWritersLoseNoUpdate() throws Exception {
        auto("CREATE (:Item {k: 1, n: 0, x: 0})");
        var _ = graph.createBranch(CreateBranch.of("dev", "bob"));

        concurrently(
                4,
                client -> {
                    for (int i = 0; i < 5; i++) {
                        if (client > 0) {
                            auto("MATCH (i:Item) SET i.n = i.n + 1");
                            continue;
                        }
                        var _ =
                                QueryFixture.autoCommit(
                                        queries,
                                        graph,
                                        new ViewAddress.Head("dev"),
                                        request("MATCH (i:Item) SET i.x = i.x + 1"),
                                        ANN);
                        var _ = graph.merge(TRUSTED, MergeRequest.of("dev", "main", "bob"));
                    }
                });

        assertThat(auto("MATCH (i:Item) RETURN i.n, i.x")).isEqualTo("[[15, 5]]");
    }

    @Test
    void transactionOutlastsTheDropOfATypeThatItHasWrittenWithoutEffect() {
        auto("CREATE (:User)");
        try (var transaction = begin()) {
            run(
                    transaction,
                    "MATCH (u:User) SET u.mail = 'x' SET u.mail = null CREATE (:Log {n: 1})");
            var without = Schemas.parse("g.pg", schema("").replaceAll("node User .*", ""));
            var _ =
                    store.transact(tx ->
                            graph.changeSchema(
                                    TRUSTED, tx, "main", without, Optional.empty(), "bob"));
            commit(transaction);
        }

        assertThat(auto("MATCH (l:Log) RETURN l.n")).isEqualTo("[[1]]");
    }

    @Test
    void transactionOutlastsANewIndexOnWhatItDoesNotWrite() {
        try (var transaction = begin()) {
            run(transaction, "CREATE (:Log {n: 1})");
            var _ =
                    store.transact(tx ->
                            graph.changeSchema(
                                    TRUSTED,
                                    tx,
                                    "main",
                                    Schemas.parse("g.pg", schema("@index")),
                                    Optional.empty(),
                                    "bob"));
            commit(transaction);
        }

        assertThat(auto("MATCH (l:Log) RETURN l.n")).isEqualTo("[[1]]");
    }

    /**
     * The commit does not read the relationships of a deleted node. Another server shares no locks.
     */
    @Test
    void detachDeleteAlsoDeletesARelationshipThatIsCreatedDuringItsCommit() {
        for (var race : List.of(beforeCommit, afterChecks)) {
            for (String arrow : List.of("-[:LINK]->", "<-[:LINK]-")) {
                auto("MERGE (:Item {k: 1}) CREATE (:Item {k: 2})");
                race.set(() ->
                        auto(
                                otherServer,
                                "MATCH (a:Item {k: 1}), (b:Item {k: 2}) CREATE (a)%s(b)"
                                        .formatted(arrow)));

                auto("MATCH (b:Item {k: 2}) DETACH DELETE b");

                assertThat(graph.log("main", Optional.empty(), 1).getFirst().counts().total())
                        .isEqualTo(2);
                assertThat(auto(server(), "RETURN COUNT { () }, COUNT { ()-->() }"))
                        .isEqualTo("[[1, 0]]");
            }
        }
    }

    @Test
    void rowsThatSeveralStatementsHaveChangedAreNotCopiedAndCountAsVersions() {
        auto(
                "UNWIND range(1, 40) AS n CREATE (:Log {n: n, text: toString(n) + '%s'})"
                        .formatted("x".repeat(50_000)));
        try (var transaction = begin()) {
            run(transaction, "MATCH (l:Log) SET l.n = 0");
            run(transaction, "MATCH (l:Log) SET l.text = l.text + 'y'");
            long written = queries.load().bytes();
            run(transaction, "MATCH (l:Log) SET l.n = 1");
            queries.unload(graph.id());

            assertThat(queries.load().bytes() - written).isLessThan(40 * 50_000 / 10);
            assertThat(queries.bytes())
                    .as("the old and the new texts")
                    .isGreaterThan(2 * 40 * 50_000);
        }
    }

    /** The private version appends the rows of others after its own, so their numbers differ. */
    @Test
    void laterStatementsChangeRowsThatOthersHaveCommittedMeanwhile() {
        auto("UNWIND range(1, 3) AS k CREATE (:Item {k: k, n: 0})");
        try (var transaction = begin()) {
            run(transaction, "UNWIND range(10, 19) AS k CREATE (:Item {k: k})");
            run(transaction, "MATCH (i:Item) WHERE i.k <= 2 SET i.n = 1");
            auto(otherServer, "CREATE (:Item {k: 4, x: 7})-[:LINK]->(:Item {k: 5, x: 8})");
            run(
                    transaction,
                    "MATCH (a:Item {k: 4})-[l]->(b) DELETE l REMOVE a.x CREATE (b)-[:LINK]->(a)");
            run(transaction, "MATCH (i:Item {k: 2}) SET i.n = 0");
            run(transaction, "MATCH (i:Item) WHERE i.k > 10 DELETE i");
            commit(transaction);
        }

        assertThat(graph.log("main", Optional.empty(), 1).getFirst().counts().total())
                .as("the items 1, 4 and 10, and two links")
                .isEqualTo(5);
        assertThat(
                        auto(
                                server(),
                                "MATCH (i:Item) OPTIONAL MATCH (i)-->(o) RETURN i.k, i.n, i.x, o.k ORDER BY i.k"))
                .isEqualTo(
                        "[[1, 1, null, null], [2, 0, null, null], [3, 0, null, null], [4, null, null, null], [5, null, 8, 4], [10, null, null, null]]");
    }

    @Test
    void changesOfOpenTransactionsCountAgainstTheMemoryOfTheirToken() {
        String large = "UNWIND range(1, 10000) AS k CREATE (:Log {n: k})";
        try (var first = begin();
                var second = begin()) {
            for (int i = 0; i < 3; i++) {
                run(first, large);
            }

            assertThat(
                            refused(
                                    Failure.OVERLOADED,
                                    () -> IntStream.range(0, 3).forEach(_ -> run(second, large))))
                    .hasMessageContaining("of this token");
        }
    }

    @Test
    void transactionThatCanNeverFitIsNoOverload() {
        try (var transaction = begin()) {
            run(transaction, "UNWIND range(1, 30000) AS k CREATE (:Log {n: k})");
            String sort = "WITH toString(k) AS s ORDER BY s RETURN count(s)";

            // the first that fails would fit without the changes
            refused(
                    Failure.LIMIT_EXCEEDED,
                    () ->
                            IntStream.range(10, 24)
                                    .forEach(power ->
                                            run(
                                                    transaction,
                                                    "UNWIND range(1, %d) AS k %s"
                                                            .formatted(1 << power, sort))));
        }
    }

    @Test
    void uniqueValueThatAnotherNodeTakesMeanwhileIsAConflict() {
        try (var early = serializable();
                var late = begin()) {
            run(early, "RETURN 1");
            run(late, "MERGE (:User {mail: 'late'})");
            auto(otherServer, "CREATE (:User {mail: 'early'}), (:User {mail: 'late'})");

            assertThat(
                            List.<ThrowingCallable>of(
                                    () -> run(early, "MERGE (:User {mail: 'early'})"),
                                    () -> commit(late)))
                    .allSatisfy(step -> refused(Failure.TRANSACTION_CONFLICT, step));
        }
    }

    @Test
    void statementRunsAgainEachTimeThatAnEndOfItsRelationshipIsDeleted() {
        auto("UNWIND range(0, 3) AS k CREATE (:Item {k: k})");
        beforeCommit.set(() -> {
            auto(otherServer, "MATCH (i:Item {k: 1}) DELETE i");
            beforeCommit.set(() -> auto(otherServer, "MATCH (i:Item {k: 2}) DELETE i"));
        });

        assertThat(
                        auto(
                                """
                                MATCH (a:Item {k: 0}), (b:Item) WHERE b.k > 0
                                WITH a, b ORDER BY b.k LIMIT 1 CREATE (a)-[:LINK]->(b) RETURN b.k
                                """))
                .isEqualTo("[[3]]");
    }

    @Test
    void statementRunsAgainIfItsBranchIsReplacedBeforeItsCommit() {
        var dev = new ViewAddress.Head("dev");
        auto("CREATE (:Item {n: 1})");
        var _ = graph.createBranch(CreateBranch.of("dev", "bob"));
        var _ =
                QueryFixture.autoCommit(
                        queries, graph, dev, request("MATCH (i:Item) SET i.n = 100"), ANN);
        beforeCommit.set(() -> {
            graph.deleteBranch("dev");
            var _ = graph.createBranch(CreateBranch.of("dev", "bob"));
        });

        var _ =
                QueryFixture.autoCommit(
                        queries, graph, dev, request("MATCH (i:Item) CREATE (:Log {n: i.n})"), ANN);

        assertThat(queries.run(graph, dev, request("MATCH (l:Log) RETURN l.n")).rows())
                .hasToString("[[1]]");
    }

    private static final String INCREMENT_ALL = "MATCH (i:Item) SET i.n = i.n + 1";
    private static final String ITEMS = "MATCH (i:Item) RETURN i.n, i.x ORDER BY i.k";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void batchLosesNoUpdateOfAWriterWithoutItsLock(boolean isInTheLog) {
        auto("UNWIND [1, 2] AS k CREATE (:Item {k: k, n: 0})");
        (isInTheLog ? beforeCommit : afterChecks)
                .set(() -> {
                    assertThat(queries.transactions().locks()).as("row locks").isZero();
                    auto(otherServer, "MATCH (i:Item {k: 1}) SET i.n = 10, i.x = 7");
                });

        auto(INCREMENT_ALL);

        assertThat(auto(ITEMS)).isEqualTo("[[11, 7], [1, null]]");
    }

    @Test
    void bulkUpdateWaitsOnlyForTheRowsOfAnOpenTransaction() throws Exception {
        auto("UNWIND [1, 2, 3] AS k CREATE (:Item {k: k, n: 0})");
        try (var transaction = begin()) {
            run(transaction, "MATCH (i:Item {k: 1}) SET i.n = 10");
            auto("MATCH (i:Item) WHERE i.k > 1 SET i.x = 5");
            Future<String> all = blocked(() -> auto(INCREMENT_ALL));
            commit(transaction);
            all.get();
        }

        assertThat(auto(ITEMS)).isEqualTo("[[11, null], [1, 5], [1, 5]]");
    }

    @Test
    void transactionWaitsForABatchAndSeesItsValues() throws Exception {
        auto("UNWIND [1, 2] AS k CREATE (:Item {k: k, n: 0})");
        try (var transaction = begin()) {
            var waiting = new AtomicReference<Future<String>>();
            beforeCommit.set(() ->
                    waiting.set(
                            blocked(() ->
                                    run(
                                            transaction,
                                            "MATCH (i:Item {k: 1}) SET i.n = 10 * i.n RETURN i.n"))));

            auto(INCREMENT_ALL);

            assertThat(Objects.requireNonNull(waiting.get()).get()).isEqualTo("[[10]]");
            commit(transaction);
        }
    }
}
