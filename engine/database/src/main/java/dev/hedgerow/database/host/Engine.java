package dev.hedgerow.database.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cells.Cells;
import dev.hedgerow.columns.CypherExpressions;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Graphs, queries and background work on one store. It authorizes nothing. Its host installs the
 * {@linkplain #parts parts} of its features, and then {@linkplain #start starts} it. Thread-safe.
 */
public final class Engine {
    /** Every merge reads the rows of all tags. */
    public static final Branch.Quota TAGS = new Branch.Quota(10_000, 5_000);

    private static final Duration OPERATIONS_GRACE = Duration.ofSeconds(5);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(30);

    private final Store store;
    private final Cells cells;
    private final Environment environment;
    private final Graphs graphs;
    private final Operations operations;
    private final Queries queries;
    private final GraphParts parts;
    private final Erase erase;
    private final RemoveGraph removeGraph;
    private final GraphDeletion deletion;
    private final GraphReplacement replacement;
    private final CompactGraph compaction;
    private final FillIndexes fillIndexes;
    private final ApplySchema applySchema;
    private final ChangeRule changeRule;
    private final Watchdog watchdog;
    private final Projections projections;
    private final CheckRunner checks;
    private final CheckedMerges merges;
    private final ReentrantLock closing = new ReentrantLock();

    @GuardedBy("closing")
    private @Nullable Shield<Boolean> closer;

    private volatile Optional<OperationsRunner> runner = Optional.empty();

    /**
     * @param uploads for the temporary files of large loads
     */
    public Engine(
            Store store,
            Cells cells,
            Path uploads,
            Queries.Settings settings,
            Environment machine) {
        this.store = store;
        this.cells = cells;
        environment = machine.withTime(store::time);
        operations = new Operations(store, cells.link().self(), machine);
        graphs =
                new Graphs(
                        store,
                        machine,
                        LoadRequest.Limits.in(uploads)
                                .withTransactionBytes(settings.transactionBytes())
                                .within(HeapBudget.heap())
                                .withBulkRows(settings.bulkRows()),
                        new CypherExpressions(machine));
        queries = new Queries(store, graphs, operations, settings, machine);
        parts = new GraphParts(store);
        replacement = new GraphReplacement(this, cells.link());
        erase =
                new Erase(
                        store,
                        graphs,
                        operations,
                        queries,
                        parts,
                        new Erase.Replaced(
                                replacement::purge,
                                replacement::restorable,
                                replacement::restorableHere));
        removeGraph = new RemoveGraph(this);
        deletion = new GraphDeletion(this, removeGraph, erase);
        compaction = new CompactGraph(store, graphs);
        fillIndexes = new FillIndexes(graphs, operations);
        graphs.onIncompleteIndex(fillIndexes);
        applySchema = new ApplySchema(graphs, operations, erase, Failpoints.none());
        changeRule = new ChangeRule(store, graphs, operations, applySchema);
        operations.onFailure(changeRule::cleanUpAfter);
        watchdog = new Watchdog(environment);
        projections = new Projections(queries, settings.workingBytes() / 2, environment);
        checks = new CheckRunner(queries);
        merges = new CheckedMerges(this);
    }

    /**
     * Starts to run operations: its own and those of the host. Those that remove data wait for a
     * process that has all parts.
     */
    public void start(Identity identity, List<OperationType<?>> ofHost, int workers) {
        queries.limitMemory(() -> cells.link().topology().tier().queryBytes());
        queries.dropDeletedGraphs();
        deletion.schedule();
        var types = new ArrayList<>(ofHost);
        types.addAll(queries.operationTypes());
        types.addAll(List.of(applySchema, changeRule, fillIndexes, compaction));
        if (parts.areComplete()) {
            types.addAll(List.of(erase, removeGraph, deletion));
        }
        var started = new OperationsRunner(operations, types, workers, Failpoints.none());
        started.chargeWith(queries::runCharged);
        runner = Optional.of(started);
        started.start(identity.instance(), identity.incarnation());
    }

    /** Releases the running operations, so that the next start continues them. */
    public void stop() {
        runner.ifPresent(started -> started.stop(OPERATIONS_GRACE));
        runner = Optional.empty();
        queries.endCheckpoints();
        projections.dropAll();
    }

    /**
     * Cancels open transactions, stops background work and closes the store, even on an interrupted
     * thread. Idempotent.
     *
     * @throws HedgerowException WRONG_STATE if the store is still being read after 30 seconds. It
     *     closes when that read ends.
     */
    public void close() {
        close(() -> {}, () -> {});
    }

    /**
     * @param drain waits for the cancelled calls to return
     * @param release runs after the store is closed
     */
    void close(Runnable drain, Runnable release) {
        Shield<Boolean> started;
        closing.lock();
        try {
            if (closer == null) {
                closer =
                        new Shield<>(environment, "database-close", () -> shutDown(drain, release));
            }
            started = closer;
        } finally {
            closing.unlock();
        }
        if (!started.await(CLOSE_MAX)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Timed out after 30 s waiting for a running read. The database closes when that read ends.");
        }
        var _ = started.result();
    }

    private boolean shutDown(Runnable drain, Runnable release) {
        try (var _ = store;
                var _ = queries.search()) {
            watchdog.endAll(closed());
            drain.run();
            stop();
        } finally {
            release.run();
        }
        return true;
    }

    static HedgerowException closed() {
        return HedgerowException.of(
                Failure.SHUTTING_DOWN, "The database is closed. Open it again.");
    }

    public Store store() {
        return store;
    }

    public Cells cells() {
        return cells;
    }

    /** With the time of the store. */
    public Environment environment() {
        return environment;
    }

    public Graphs graphs() {
        return graphs;
    }

    public Operations operations() {
        return operations;
    }

    public Queries queries() {
        return queries;
    }

    public GraphParts parts() {
        return parts;
    }

    public Erase erase() {
        return erase;
    }

    public GraphDeletion deletion() {
        return deletion;
    }

    public GraphReplacement replacement() {
        return replacement;
    }

    public CompactGraph compaction() {
        return compaction;
    }

    public ApplySchema applySchema() {
        return applySchema;
    }

    public ChangeRule changeRule() {
        return changeRule;
    }

    Projections projections() {
        return projections;
    }

    Watchdog watchdog() {
        return watchdog;
    }

    /**
     * Lets a tenant use all working memory only while the supplier says that it is the only one.
     */
    public void shareByTenant(BooleanSupplier hasOneTenant) {
        queries.shareByTenant(hasOneTenant);
    }

    /** Runs work whose rows count against the working memory of an account. */
    public <T> T charged(String account, Supplier<T> work) {
        return queries.withMemory(account, memory -> memory.bind(work));
    }

    /**
     * The same for the preview of a merge, load or revert, which is listed, can be cancelled, and
     * has a deadline.
     */
    public <T> T preview(Origin origin, String account, Graph graph, Supplier<T> work) {
        return queries.run(
                new Queries.Task(origin, account, graph.id(), "preview", true),
                CommitPolicy.READ_ONLY,
                _ -> work.get());
    }

    /**
     * Pins an address in the past whose meaning can still change: an ancestor, or a time that is
     * not over.
     */
    public ViewAddress past(Graph graph, ViewAddress address) {
        if (address instanceof ViewAddress.Ancestor) {
            return new ViewAddress.AtCommit(graph.commit(address));
        }
        if (address instanceof ViewAddress.AtTime(String _, Instant time)
                && !time.isBefore(environment.clock().instant())) {
            try (GraphView view = graph.view(address)) {
                return new ViewAddress.AtCommit(view.commit());
            }
        }
        return address;
    }

    public CheckRunner checks() {
        return checks;
    }

    public CheckedMerges merges() {
        return merges;
    }

    /**
     * Merges for a caller that has run the checks itself; others use {@link #merges}. A large merge
     * is an operation, which shows progress and can be cancelled.
     *
     * @param progress an exception from it ends a large merge, and nothing is written
     */
    public MergeOutcome mergeUnchecked(
            CommitPolicy policy,
            Origin origin,
            String account,
            Graph graph,
            MergeRequest request,
            MergeRequest.Progress progress) {
        MergeOutcome outcome =
                RequestOperation.runIfLarge(
                        operations,
                        origin,
                        request.source().verb(),
                        graph,
                        request.into(),
                        run ->
                                queries.run(
                                        new Queries.Task(
                                                origin,
                                                account,
                                                graph.id(),
                                                request.source().verb(),
                                                false),
                                        policy,
                                        listed -> graph.merge(listed, request, run.and(progress))));
        if (outcome instanceof MergeOutcome.Merged merged) {
            queries.merged(graph, request.into(), merged);
        }
        return outcome;
    }

    /** Deletes a branch. After the commit, the caller calls {@link #freeBranch}. */
    public void deleteBranch(Transaction tx, Graph graph, String branch, String actor) {
        graph.deleteBranch(tx, branch);
        parts.all().forEach(part -> part.branchDeleted(tx, graph.id(), branch, actor));
    }

    /** Frees the release, the memory and the rows of a deleted branch. */
    public void freeBranch(Graph graph, String branch) {
        queries.drop(graph.id(), branch);
        graph.purgeDeletedBranches();
    }

    /** Merges the duplicates of a branch with their counterparts in another one, as one commit. */
    public WriteOutcome.Committed unify(
            CommitPolicy policy, String account, Graph graph, String into, WriteRequest request) {
        return charged(account, () -> Unification.commit(policy, graph, into, request));
    }
}
