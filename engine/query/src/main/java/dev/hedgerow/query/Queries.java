package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.ObservedSchema;
import dev.hedgerow.columns.SchemaValues;
import dev.hedgerow.columns.VersionStatistics;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.embeddings.Model;
import dev.hedgerow.embeddings.Models;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.StoppableAccount;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.query.admission.SpillFiles;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteGroups;
import dev.hedgerow.query.admission.WriteTurns;
import dev.hedgerow.query.compare.Breakage;
import dev.hedgerow.query.embedding.EmbedOperation;
import dev.hedgerow.query.embedding.EmbeddingQueue;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs Cypher on any branch, commit or time. Each query reads one snapshot, which includes every
 * acknowledged commit unless a release is pinned.
 */
public final class Queries {
    /** The kind of the operation that reads a graph into memory. */
    public static final String WARM = Warm.KIND;

    /** The kind of the operation that computes vectors; {@link #VECTORS} is that of its target. */
    public static final String EMBED = EmbedOperation.KIND;

    public static final String VECTORS = EmbedOperation.TARGET;

    /** The time limit of a dry run. */
    public static final Duration PREVIEW_MAX = Duration.ofMinutes(15);

    private final Graphs graphs;
    private final Operations operations;
    private final GraphVersions versions;
    private final MaterializationLocks locks;
    private final Releases releases;
    private final Warm warm;
    private final SearchIndexes search;
    private final Models models;
    private final EmbeddingQueue embeddings;
    private final RunningQueries running;
    private final SlowQueryLog slow;
    private final QueryExecutor executor;
    private final WorkScheduler scheduler;
    private final Clock clock;

    /**
     * The resources that all queries share.
     *
     * @param bytes the memory for graphs
     * @param files the directory for graphs and queries that exceed memory; without it, they fail
     * @param workingBytes the memory for the rows of all queries and imports; a token can use half
     * @param parallel the number of queries that run at the same time
     * @param slow the duration from which a query is logged
     * @param csv what {@code LOAD CSV} may read
     * @param models compute vectors for {@code @embed} and {@code hedgerow.embed}
     * @param bulkRows see {@link LoadRequest.Limits#bulkRows}
     * @param transactionBytes see {@link LoadRequest.Limits#transactionBytes}
     */
    public record Settings(
            long bytes,
            Optional<Path> files,
            long workingBytes,
            int parallel,
            Duration slow,
            CsvSource csv,
            Models models,
            int bulkRows,
            long transactionBytes) {
        /** Settings without {@code LOAD CSV} and embedding models. */
        public Settings(
                long bytes, Optional<Path> files, long workingBytes, int parallel, Duration slow) {
            this(
                    bytes,
                    files,
                    workingBytes,
                    parallel,
                    slow,
                    CsvSource.NONE,
                    Models.NONE,
                    LoadRequest.Limits.BULK_ROWS,
                    LoadRequest.Limits.TRANSACTION_BYTES);
        }
    }

    public Queries(
            Store store,
            Graphs graphs,
            Operations operations,
            Settings settings,
            Environment machine) {
        Environment environment = machine.withTime(store::time);
        this.graphs = graphs;
        this.operations = operations;
        this.clock = environment.clock();
        var spills = new SpillFiles(settings.files(), this::epoch);
        this.scheduler =
                new WorkScheduler(
                        environment, settings.parallel(), settings.workingBytes(), spills);
        this.search =
                new SearchIndexes(
                        new SearchIndexes.Settings(
                                settings.bytes() / 2,
                                settings.files().map(files -> files.resolve("search")),
                                scheduler.share() / 4),
                        clock,
                        (graph, work) ->
                                scheduler.startInBackground("search indexes", graph, work));
        this.versions =
                settings.files()
                        .map(files ->
                                new GraphVersions(environment, settings.bytes(), files, search))
                        .orElseGet(() -> new GraphVersions(clock, settings.bytes(), search));
        this.locks = new MaterializationLocks(store, graphs, environment);
        this.releases = new Releases(store, versions, locks, clock);
        this.warm = new Warm(graphs, versions, releases, clock);
        graphs.useIndexes((id, branch, commit) -> versions.index(graphs.open(id), branch, commit));
        graphs.hostFirstLoads(warm);
        this.running = new RunningQueries(environment);
        this.slow = new SlowQueryLog(environment, settings.slow());
        this.models = settings.models();
        this.embeddings =
                new EmbeddingQueue(
                        new EmbedOperation.Context(
                                graphs, versions, operations, models, scheduler, clock),
                        environment.threads());
        embeddings.start();
        var cypher = new Cypher(environment, settings.csv(), this::embed);
        this.executor =
                new QueryExecutor(
                        versions,
                        new GraphMarks(graphs),
                        releases,
                        running,
                        slow,
                        scheduler,
                        new WriteGroups(environment.clock(), store::isLocal),
                        cypher,
                        environment);
        store.versions()
                .onPurge(ranges ->
                        ranges.stream()
                                .flatMap(keys -> Graphs.ownerOf(keys).stream())
                                .allMatch(this::purge));
    }

    private boolean purge(GraphId graph) {
        graphs.purgeDerived(graph);
        return versions.purge(graph, scheduler.spills().purge(graph));
    }

    private long epoch(GraphId graph) {
        if (graphs.find(graph).isEmpty()) {
            return Long.MAX_VALUE;
        }
        try (GraphView view = graphs.open(graph).view(ViewAddress.MAIN)) {
            return view.lineage().epoch();
        }
    }

    private float[] embed(String text, Optional<String> model, ResourceAccount account) {
        return models.require(model).embed(List.of(text), Model.Purpose.QUERY, account).getFirst();
    }

    /**
     * The vector of a search text, outside of a query.
     *
     * @throws HedgerowException those of {@link #requireModel} and {@link Model#embed};
     *     DEADLINE_EXCEEDED
     */
    public float[] embed(String text, Optional<String> model, String owner, Duration timeout) {
        Deadline deadline = clock.deadline(timeout);
        Runnable check =
                () -> {
                    if (deadline.passed(clock)) {
                        throw HedgerowException.of(
                                Failure.DEADLINE_EXCEEDED,
                                "The embedding model '%s' did not answer within %,d ms. Try again, or allow more time."
                                        .formatted(
                                                models.require(model).name(), timeout.toMillis()));
                    }
                };
        return scheduler.run(
                owner,
                "",
                deadline,
                account -> embed(text, model, new StoppableAccount(account, check)));
    }

    /**
     * @throws HedgerowException INVALID_REQUEST unless {@link #hasModel}
     */
    public void requireModel(Optional<String> name) {
        var _ = models.require(name);
    }

    /** Whether the server has the named embedding model, or any model if the name is empty. */
    public boolean hasModel(Optional<String> name) {
        return models.find(name).isPresent();
    }

    /**
     * Waits until the state that readers of an address now see has all its computed vectors.
     *
     * @param needsModels whether to fail if the server does not have a model that is needed
     * @return the address of exactly that state
     * @throws HedgerowException the failure of the provider; DEADLINE_EXCEEDED
     */
    public ViewAddress awaitVectors(
            Graph graph, ViewAddress at, Duration timeout, boolean needsModels) {
        ViewAddress fixed;
        try (GraphView view = releases.view(graph, at)) {
            fixed = view.address();
        }
        GraphVersion version = embeddings.await(graph, fixed, clock.deadline(timeout));
        if (needsModels) {
            version.missingVectors().forEach(each -> models.require(each.property().model()));
        }
        return fixed;
    }

    public Releases releases() {
        return releases;
    }

    /** Writes the checkpoints that are due, for a few seconds, and prevents further ones. */
    public void endCheckpoints() {
        versions.endCheckpoints();
    }

    /** The full-text and vector indexes. The server closes them. */
    public SearchIndexes search() {
        return search;
    }

    public MaterializationLocks locks() {
        return locks;
    }

    /** The operation types of this module, which the runner must register. */
    public List<OperationType<?>> operationTypes() {
        return List.of(warm, embeddings.operationType());
    }

    /** Deletes the snapshot files of graphs that were deleted while this server was down. */
    public void dropDeletedGraphs() {
        versions.dropAllBut(id -> graphs.find(id).isPresent());
    }

    /**
     * Runs a query of the server itself, which only reads. The queries of callers run in a
     * {@linkplain #begin transaction}.
     *
     * @param at the branch, commit or time to read; a branch with a release is read at its commit
     * @throws HedgerowException CYPHER_INVALID; BEHIND if the result cannot contain the {@code
     *     minCommit}; DEADLINE_EXCEEDED; CANCELLED; OVERLOADED; those of {@link GraphVersions#get}
     */
    public QueryAnswer run(Graph graph, ViewAddress at, QueryRequest request) {
        try (var transaction = begin(graph, at, GraphTransaction.Options.of(request))) {
            return transaction.answer(request, WriteAccess.NONE);
        }
    }

    /**
     * Changes that were computed optimistically, and are not committed yet.
     *
     * @param read the names of the types of which anything was read; called only after a conflict
     * @param written the names of the types that change
     * @param commit returns empty after a conflict, so that the changes are to be computed again
     */
    public record WriteAttempt<T>(
            Supplier<Set<String>> read, Set<String> written, Supplier<Optional<T>> commit) {
        public WriteAttempt {
            written = ValueMap.setOf(written);
        }

        /** An attempt with nothing to commit. */
        public static <T> WriteAttempt<T> done(T result) {
            return new WriteAttempt<>(Set::of, Set.of(), () -> Optional.of(result));
        }
    }

    /**
     * Commits changes that no query has computed, with the retries and the conflict queue of
     * queries.
     *
     * @param attempts computes the changes from the newest commit, once for each attempt
     * @throws HedgerowException TRANSACTION_CONFLICT after the last attempt; OVERLOADED or
     *     DEADLINE_EXCEEDED while the write is queued
     */
    public <T> T write(
            Graph graph, String branch, Duration timeout, Supplier<WriteAttempt<T>> attempts) {
        var limit = new WriteTurns.WaitLimit(clock.deadline(timeout), () -> false);
        return executor.transactions()
                .retries()
                .run(new WriteTurns.Branch(graph.id(), branch), limit, _ -> attempts.get());
    }

    /** The number of writes in the conflict queues, which they enter after repeated conflicts. */
    public int queuedWrites() {
        return executor.transactions().retries().queued();
    }

    /** Begins a transaction. The caller closes it. */
    public GraphTransaction begin(Graph graph, ViewAddress at, GraphTransaction.Options options) {
        return new GraphTransaction(executor, graph, at, options);
    }

    /**
     * Statistics of the transactions that can write.
     *
     * @param waiting the number of statements that wait for a lock
     * @param deadlocks the number of deadlock victims since the start of the process
     */
    public record Transactions(int open, int locks, int waiting, long deadlocks) {}

    public Transactions transactions() {
        return executor.transactions().locks().statistics();
    }

    /** Finds problems in the text of a query, without running it. */
    public QueryCheck check(Graph graph, ViewAddress at, String cypher, String owner, Dbms caller) {
        return executor.check(graph, at, cypher, owner, caller);
    }

    /**
     * Returns two versions to compare. A branch is read at its head, even if it has a release.
     *
     * @throws HedgerowException those of {@link GraphVersions#get}
     */
    public Comparison.Versions versions(
            Graph graph, ViewAddress from, ViewAddress to, Duration timeout) {
        return executor.pair(graph, from, to, clock.deadline(timeout));
    }

    /**
     * Returns a version and the result of a previewed merge. Each branch of the merge is read once.
     *
     * @param from if empty, the target branch as the merge reads it
     * @throws HedgerowException those of {@link GraphVersions#merged}
     */
    public Comparison.Versions versions(
            Graph graph, Optional<ViewAddress> from, MergeRequest merge, Duration timeout) {
        return executor.pair(graph, from, merge, clock.deadline(timeout));
    }

    /**
     * Runs a query on both versions and compares the results.
     *
     * @param limit the maximum number of listed rows of each kind of difference
     * @throws HedgerowException those of {@link #run}; INVALID_REQUEST for a query that changes the
     *     graph
     */
    public Comparison compare(
            Graph graph, Comparison.Versions versions, QueryRequest request, int limit) {
        return executor.compare(graph, versions, request, limit);
    }

    /**
     * Plans a query for the newest commit of a view, and runs nothing.
     *
     * @throws HedgerowException CYPHER_INVALID
     */
    public PreparedQuery prepare(Graph graph, ViewAddress at, QueryRequest request) {
        return executor.prepare(graph, at, request);
    }

    /**
     * {@link Cypher#isTransactional} for any labels and properties, charged to the current account.
     */
    public boolean isTransactional(String cypher) {
        return executor.cypher()
                .isTransactional(
                        cypher,
                        SchemaValues.vocabulary(Schemas.open(List.of())),
                        ResourceAccount.current());
    }

    /** The names of the parameters in a Cypher text, in their order. */
    public List<String> parameters(String cypher) {
        return executor.cypher().parameters(cypher);
    }

    /**
     * Explains why a query that is valid under one schema is invalid under another. The result is
     * empty if the query stays valid, or was invalid before. No graph is read into memory.
     *
     * @param account the account of a caller that was {@linkplain #admit admitted}
     */
    public Optional<String> breakage(
            QueryRequest request, Schema before, Schema after, ResourceAccount account) {
        Deadline deadline = clock.deadline(request.limits().timeout());
        return Breakage.of(
                schema ->
                        executor.cypher()
                                .analyze(
                                        request.text(),
                                        request.language(),
                                        SchemaValues.vocabulary(schema),
                                        deadline,
                                        account),
                before,
                after);
    }

    /**
     * Rejects a check with a part that the schema of the second version makes impossible. Such a
     * check would pass for ever.
     *
     * @throws HedgerowException CYPHER_INVALID
     */
    public void requirePossible(Graph graph, Comparison.Versions versions, QueryRequest check) {
        executor.requirePossible(graph, versions.to(), check);
    }

    /** Rejects a check with a part that the schema of a view makes impossible. */
    public void requirePossible(Graph graph, ViewAddress at, QueryRequest check) {
        executor.requirePossible(graph, at, check);
    }

    /**
     * Runs a read-only query on main together with its deleted rows, which the current account pays
     * for.
     */
    public QueryAnswer runWithDeleted(Graph graph, QueryRequest request) {
        return executor.readWithDeleted(graph, request);
    }

    /** Whether a query has rows on the second version. The query stops early once it has a row. */
    public boolean hasRows(Graph graph, Comparison.Versions versions, QueryRequest request) {
        return executor.hasRows(graph, versions, request);
    }

    /**
     * Runs other long work, such as an import, with the CPU slots and the working memory of
     * queries.
     *
     * @param owner the token that the work is charged to
     * @throws HedgerowException DEADLINE_EXCEEDED if the work still needs a slot after the timeout;
     *     OVERLOADED
     */
    public <T> T admit(String owner, Duration timeout, Function<ResourceAccount, T> work) {
        return scheduler.run(owner, "", clock.deadline(timeout), work);
    }

    /**
     * Runs work like {@link #admit} that also waits for I/O and locks. It takes turns with queries
     * at its checkpoints.
     */
    public <T> T withMemory(String owner, Function<ResourceAccount, T> work) {
        return scheduler.runBorrowing(new WorkScheduler.Job(owner), work);
    }

    /**
     * Runs an operation like {@link #withMemory}, charged to its actor. Each checkpoint can stop
     * it.
     */
    public void runCharged(Steps steps, Runnable work) {
        var _ =
                withMemory(
                        FairShare.account(
                                steps.origin().tenant(),
                                "operations of " + Actors.person(steps.origin().actor())),
                        account ->
                                new StoppableAccount(account, steps.progress()::check)
                                        .bind(() -> {
                                            work.run();
                                            return true;
                                        }));
    }

    /**
     * Runs the handler of a request like {@link #withMemory}, as the {@linkplain
     * ResourceAccount#current current} account, once it is its owner's turn.
     *
     * @throws HedgerowException OVERLOADED if the turn does not come within 30 seconds
     */
    public <T> T serve(String owner, Supplier<T> handler) {
        return scheduler.runRequest(owner, account -> account.bind(handler));
    }

    /**
     * Work on a graph that is no query, as {@link #running} lists it.
     *
     * @param title such as {@code preview of a merge}
     * @param isPreview whether it has a deadline, because nothing is lost if it ends
     */
    public record Task(
            Origin origin, String owner, GraphId graph, String title, boolean isPreview) {}

    /**
     * Runs work like {@link #withMemory}, as the {@linkplain ResourceAccount#current current}
     * account, and lists it so that it can be cancelled until it commits.
     *
     * @param work receives the policy for its commits, which a cancellation also prevents
     * @throws HedgerowException CANCELLED; DEADLINE_EXCEEDED for a preview after 15 minutes
     */
    public <T> T run(Task task, CommitPolicy policy, Function<CommitPolicy, T> work) {
        var cancellation = new Cancellation();
        Deadline deadline = clock.deadline(PREVIEW_MAX);
        Runnable check =
                () -> {
                    if (cancellation.isRequested()) {
                        throw cancellation
                                .reason()
                                .orElseGet(() ->
                                        HedgerowException.of(
                                                Failure.CANCELLED,
                                                "The %s was cancelled; nothing was written"
                                                        .formatted(task.title())));
                    }
                    if (task.isPreview() && deadline.passed(clock)) {
                        throw HedgerowException.of(
                                Failure.DEADLINE_EXCEEDED,
                                "The %s timed out after %d minutes: try it on fewer rows"
                                        .formatted(task.title(), PREVIEW_MAX.toMinutes()));
                    }
                };
        Supplier<T> guarded = () -> work.apply(policy.and(_ -> check.run()));
        return running.during(
                task.origin().tenant(),
                task.origin().actor(),
                task.owner(),
                task.graph(),
                "// " + task.title(),
                cancellation,
                () ->
                        withMemory(
                                task.owner(),
                                account -> new StoppableAccount(account, check).bind(guarded)));
    }

    /**
     * Takes working memory for data that outlasts all transactions.
     *
     * @return gives the memory back
     * @throws HedgerowException OVERLOADED
     */
    public Runnable retain(String owner, long bytes) {
        return scheduler.retain(owner, bytes);
    }

    public QueryLoad load() {
        return scheduler.load();
    }

    /** The number of helper threads that long queries have started on idle CPUs. */
    public long helpers() {
        return scheduler.helpers();
    }

    /** The number of times that a query has found its plan in the cache. */
    public long planHits() {
        return executor.plans().hits();
    }

    /** The number of times that a query had to be planned. */
    public long planMisses() {
        return executor.plans().misses();
    }

    /** Drops the cached plans of a graph, and returns their number. */
    public long clearPlans(GraphId graph) {
        return executor.plans().clear(graph);
    }

    /** The transactions that are open now. */
    public RunningQueries running() {
        return running;
    }

    /** Statistics of the queries that have ended. */
    public SlowQueryLog slow() {
        return slow;
    }

    /** Reads a graph into memory, as a background operation. */
    public OperationId warm(GraphId graph, Origin origin) {
        return operations.enqueue(warm, new Warm.Request(graph.value()), origin);
    }

    /**
     * Reads a branch into memory if a load has written much of it. It blocks, and does not fail.
     *
     * @param begins runs before that work, if there is any
     * @return a warning if the branch is too large to query
     */
    public Optional<String> warmAfterLoad(
            Graph graph, String branch, WriteOutcome.Committed load, Runnable begins) {
        return warm.afterLoad(graph, branch, load.counts().total(), begins);
    }

    public Warm warmOperation() {
        return warm;
    }

    /** Compares what readers of a branch see with its newest commit. */
    public Freshness freshness(Graph graph, String branch) {
        CommitTimestamp head = graph.head(branch);
        CommitTimestamp visible = releases.find(graph, branch).map(Release::commit).orElse(head);
        if (!head.isAfter(visible)) {
            return new Freshness(Freshness.State.FRESH, head, visible, 0, Duration.ZERO);
        }
        List<Commit> missing =
                graph.log(branch, Optional.empty(), Freshness.BEHIND_MAX).stream()
                        .filter(commit -> commit.id().isAfter(visible))
                        .toList();
        Duration lag = Duration.between(missing.getLast().time(), clock.instant());
        return new Freshness(
                Freshness.State.BEHIND,
                head,
                visible,
                missing.size(),
                lag.isNegative() ? Duration.ZERO : lag);
    }

    /** The approximate size of all graphs in memory. */
    public long bytes() {
        return versions.bytes();
    }

    /** See {@link GraphVersions#clearChunkCache}. */
    public void clearChunkCache() {
        versions.clearChunkCache();
    }

    /** How many versions are cached, and how many were scanned or derived. */
    public VersionStatistics versionStatistics() {
        return versions.statistics();
    }

    /** Lets the target of a merge share the version of the merged branch, if both are equal now. */
    public void merged(Graph graph, String target, MergeOutcome.Merged merge) {
        versions.adopt(graph, target, merge);
    }

    /** Removes the release and the cached versions of a deleted branch. */
    public void drop(GraphId graph, String branch) {
        releases.drop(graph, branch);
        versions.drop(graph, branch);
    }

    /** Frees the memory and the files of a graph on this server. Its releases stay. */
    public void unload(GraphId graph) {
        versions.drop(graph);
    }

    /** Removes the releases, versions and files of a permanently deleted graph. */
    public void drop(GraphId graph) {
        releases.drop(graph);
        slow.forget(graph);
        versions.drop(graph);
    }

    /** Computes something from the version that readers of an address see, as admitted work. */
    public <T> T inspect(
            Graph graph,
            ViewAddress at,
            String owner,
            Duration timeout,
            BiFunction<GraphVersion, ResourceAccount, T> work) {
        GraphVersion version =
                releases.read(
                        graph,
                        at,
                        address -> versions.get(graph, address, clock.deadline(timeout)));
        return admit(owner, timeout, account -> work.apply(version, account));
    }

    /** Infers the schema of an open graph from the entities that readers of an address see. */
    public ObservedSchema observe(
            Graph graph, ViewAddress at, HiddenProperties hidden, String owner, Duration timeout) {
        return inspect(
                graph,
                at,
                owner,
                timeout,
                (version, account) ->
                        ObservedSchema.of(
                                graph.id(), version.masked(hidden), graphs.derived(), account));
    }

    /** Caps the working memory of each token at the supplied bytes, unless they are 0. */
    public void limitMemory(LongSupplier bytes) {
        scheduler.cap(bytes);
    }

    /**
     * Lets a tenant use all working memory and temporary disk space only while the supplier says
     * that it is the only one.
     */
    public void shareByTenant(BooleanSupplier hasOneTenant) {
        scheduler.shareByTenant(hasOneTenant);
        DiskBudget.of(graphs.temporaryFolder()).shareByTenant(hasOneTenant);
    }
}
