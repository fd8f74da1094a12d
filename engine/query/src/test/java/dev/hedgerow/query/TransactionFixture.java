package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.GraphTransaction.Kind;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** A graph with two servers, on a store with hooks around its commits. */
abstract class TransactionFixture {
    static final WriteAccess ANN =
            _ -> new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty());

    final Environment environment = Environment.system();
    final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
    final AtomicBoolean losesOutcome = new AtomicBoolean();
    final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});
    final AtomicReference<Runnable> afterChecks = new AtomicReference<>(() -> {});
    final Store unreliable =
            new ForwardingStore(store) {
                @Override
                public <T extends @Nullable Object> Outcome<T> transact(
                        TransactionOptions options, Function<Transaction, T> function) {
                    beforeCommit.getAndSet(() -> {}).run();
                    Outcome<T> outcome =
                            super.transact(
                                    options,
                                    tx -> {
                                        T value = function.apply(tx);
                                        afterChecks.getAndSet(() -> {}).run();
                                        return value;
                                    });
                    if (options.token().isPresent() && losesOutcome.getAndSet(false)) {
                        throw HedgerowException.of(Failure.OUTCOME_UNKNOWN);
                    }
                    return outcome;
                }
            };
    final Graphs graphs =
            new Graphs(
                    unreliable,
                    environment,
                    new LoadRequest.Limits(
                            LoadRequest.Limits.temporary().folder(), 100_000, 1 << 20, 2));
    final Graph graph = graphs.create(new CreateGraph("default", "g", schema(""), "g.pg", "ann"));
    final Queries queries = server();
    final Queries otherServer = server();
    final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** No type has a key, so nothing but a lock prevents a duplicate. */
    String schema(String rule) {
        return """
        node Item { k: I64? @index  n: I64? %s  x: I64? }
        node User { mail: String? @unique }
        node Log { n: I64? text: String? }
        edge LINK: Item -> Item @multi
        """
                .formatted(rule);
    }

    final Queries server() {
        return new Queries(
                store,
                graphs,
                new Operations(store, environment),
                QueryFixture.SETTINGS,
                environment);
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        Queries.Transactions left = queries.transactions();
        long bytes = queries.load().bytes();
        store.close();
        assertThat(List.of(left.open(), left.locks(), left.waiting())).containsOnly(0);
        assertThat(bytes).isZero();
    }

    GraphTransaction begin(Queries server, Kind kind, boolean isSerializable) {
        return server.begin(
                graph,
                ViewAddress.MAIN,
                new GraphTransaction.Options(
                        kind, isSerializable, "token", new Cancellation(), Dbms.NONE));
    }

    final GraphTransaction begin() {
        return begin(queries, Kind.EXPLICIT, false);
    }

    final GraphTransaction serializable() {
        return begin(queries, Kind.EXPLICIT, true);
    }

    static QueryRequest request(String cypher) {
        return new QueryRequest(
                cypher,
                Map.of(),
                Optional.empty(),
                QueryRequest.Limits.INTERACTIVE.withTimeout(Duration.ofSeconds(30)));
    }

    static String run(GraphTransaction transaction, String cypher) {
        var all = new ArrayList<List<@Nullable Object>>();
        var _ = transaction.run(request(cypher), ANN).run(all::addAll);
        return all.toString();
    }

    static void commit(GraphTransaction transaction) {
        transaction.commit(ANN, Duration.ofSeconds(30));
    }

    final String auto(Queries server, String cypher) {
        try (var transaction = begin(server, Kind.AUTO_COMMIT, false)) {
            return run(transaction, cypher);
        }
    }

    final String auto(String cypher) {
        return auto(queries, cypher);
    }
}
