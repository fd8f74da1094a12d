package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A store with one graph of numbered marks, and the queries on it. */
final class QueryFixture implements AutoCloseable {
    static final Queries.Settings SETTINGS =
            new Queries.Settings(16 << 20, Optional.empty(), 64 << 20, 2, Duration.ofSeconds(1));

    final TestClock clock = new TestClock();
    final Environment environment =
            new Environment(clock, Environment.system().threads(), Environment.system().random());
    final MemoryDisk disk = new MemoryDisk(clock);
    Store store;
    Graphs graphs;
    Queries queries;
    Graph graph;

    QueryFixture() {
        open();
        graph =
                graphs.create(
                        new CreateGraph(
                                "default",
                                "marks",
                                "node Mark { number: I64 @key }",
                                "marks.pg",
                                "ann"));
    }

    private void open() {
        store = TestStores.open(disk, environment);
        graphs = new Graphs(store, environment);
        queries =
                new Queries(
                        store, graphs, new Operations(store, environment), SETTINGS, environment);
    }

    /** Another process on the same disk. */
    void restart() {
        store.close();
        open();
        graph = graphs.open(graph.id());
    }

    CommitTimestamp mark(String branch, long number) {
        Row row =
                new Row.NodeRow(
                        new SourceLocation("test", 1),
                        RowOperation.INSERT,
                        "Mark",
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("number", number));
        return graph.write(TRUSTED, WriteRequest.of(branch, List.of(row), "ann"))
                .orThrow()
                .commit();
    }

    QueryAnswer ask(ViewAddress at) {
        return ask(at, Optional.empty());
    }

    QueryAnswer ask(ViewAddress at, Optional<CommitTimestamp> minCommit) {
        return queries.run(
                graph,
                at,
                new QueryRequest(
                        "MATCH (m:Mark) RETURN m.number ORDER BY m.number",
                        Map.of(),
                        minCommit,
                        QueryRequest.Limits.INTERACTIVE));
    }

    /** The marks that readers of main see. */
    String seen() {
        return ask(ViewAddress.MAIN).rows().toString();
    }

    LockClaim lock(String holder) {
        return queries.locks().acquire(graph.id(), holder, MaterializationLocks.LEASE);
    }

    Release promote(String branch, Optional<CommitTimestamp> commit) {
        return promote(branch, commit, takenOver());
    }

    /** The lock, from whoever has it. */
    LockClaim takenOver() {
        queries.locks().breakLock(graph.id());
        return lock("test");
    }

    Release promote(String branch, Optional<CommitTimestamp> commit, LockClaim claim) {
        var version = queries.releases().prepare(graph, branch, commit, deadline());
        return store.transact(
                tx -> queries.releases().promote(tx, graph, branch, version, claim, "ann"));
    }

    Release rollback(LockClaim claim) {
        return store.transact(tx -> queries.releases().rollback(tx, graph, "main", claim, "bob"));
    }

    void follow(LockClaim claim) {
        store.transact(tx -> {
            queries.releases().follow(tx, graph.id(), "main", claim);
            return claim;
        });
    }

    Deadline deadline() {
        return clock.deadline(Duration.ofMinutes(1));
    }

    static HedgerowException refused(Failure failure, ThrowingCallable call) {
        HedgerowException thrown = catchThrowableOfType(HedgerowException.class, call);
        assertThat(thrown).isNotNull();
        assertThat(thrown.failure()).isEqualTo(failure);
        return thrown;
    }

    @Override
    public void close() {
        store.close();
    }

    /** Runs a statement as a request over HTTP does. */
    static QueryAnswer autoCommit(
            Queries queries,
            Graph graph,
            ViewAddress at,
            QueryRequest request,
            WriteAccess access) {
        try (var transaction = queries.begin(graph, at, GraphTransaction.Options.of(request))) {
            return transaction.answer(request, access);
        }
    }
}
