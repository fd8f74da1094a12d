package dev.hedgerow.database.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cells.CatalogChanges;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.database.DatabaseOptions;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.query.RunningQueries;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The program that embeds a database, and is its only caller. The program has all rights until the
 * database closes. Thread-safe.
 */
public final class Program implements Access, Dbms.Catalog, AutoCloseable {
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);
    private static final int PAGE = 1_000;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final DataDirectory.Opened directory;
    private final Engine engine;
    private final DatabaseOptions options;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();

    @GuardedBy("lock")
    private int calls;

    private volatile boolean isClosed;

    private Program(DataDirectory.Opened directory, DatabaseOptions options) {
        this.directory = directory;
        this.engine = directory.engine();
        this.options = options;
    }

    /** Opens or creates a data directory, even on an interrupted thread. */
    public static Program open(Path directory, DatabaseOptions options, Environment environment) {
        Path data = directory.toAbsolutePath().normalize();
        return new Program(
                new Shield<>(
                                environment,
                                "database-open",
                                () -> DataDirectory.open(data, options, environment))
                        .result(),
                options);
    }

    public Engine engine() {
        return engine;
    }

    public Duration timeout() {
        return options.timeout();
    }

    /** Runs a call of the API, for which {@link #close} waits. */
    public <T> T call(Supplier<T> work) {
        count(1);
        try {
            requireOpen();
            if (Thread.currentThread().isInterrupted()) {
                throw HedgerowException.of(
                        Failure.CANCELLED, "The thread was interrupted; nothing was done");
            }
            return work.get();
        } finally {
            count(-1);
        }
    }

    private void count(int change) {
        lock.lock();
        try {
            calls += change;
            idle.signalAll();
        } finally {
            lock.unlock();
        }
    }

    public void requireOpen() {
        if (isClosed) {
            throw Engine.closed();
        }
    }

    /** Rejects new calls, cancels the running calls, and releases the directory. */
    @Override
    public void close() {
        isClosed = true;
        engine.close(this::awaitCalls, directory::release);
    }

    private void awaitCalls() {
        Clock clock = engine.environment().clock();
        Deadline deadline = clock.deadline(CLOSE_WAIT);
        lock.lock();
        try {
            while (calls > 0 && !deadline.passed(clock)) {
                var _ = clock.await(lock, idle, deadline.left(clock));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits for an operation to end, and throws its failure. */
    public Operation await(OperationId id) {
        Operation operation;
        try {
            do {
                requireOpen();
                operation = engine.operations().await(id, POLL);
            } while (!operation.state().ended());
        } catch (HedgerowException e) {
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "Stopped waiting for operation %s: %s. The operation continues, if necessary at the next start."
                            .formatted(id, e.failure().sentence()));
        }
        if (operation.state() != State.SUCCEEDED) {
            throw operation
                    .fault()
                    .map(fault -> HedgerowException.of(fault.code(), fault.sentence()))
                    .orElseGet(() ->
                            HedgerowException.of(
                                    Failure.CANCELLED,
                                    "The operation %s was cancelled".formatted(id)));
        }
        return operation;
    }

    /** Runs one transaction that changes both the catalog and the placements. */
    public <T> T changeCatalog(BiFunction<Transaction, CatalogChanges.Change, T> work) {
        try (var change = engine.cells().catalog().begin()) {
            return engine.store().transact(tx -> work.apply(tx, change));
        }
    }

    public GraphId createGraph(String name, String schema) {
        // The registry places graphs only in a cell that has reported its free space.
        File disk = engine.graphs().temporaryFolder().toFile();
        var load =
                new Cell.Load(
                        engine.store().bytes(),
                        disk.getUsableSpace(),
                        disk.getTotalSpace(),
                        engine.queries().bytes());
        engine.cells().membership().beat(Optional.of(new Cell.Report(List.of(), "", load)));
        var request = new Graphs.CreateGraph(OPERATOR, name, schema, "schema", options.actor());
        return changeCatalog((tx, change) -> {
            GraphId id = engine.graphs().create(tx, request, Branch.Rules.NONE);
            change.record(
                    tx, Intent.create(id, OPERATOR, options.actor(), name, Requirements.NONE));
            return id;
        });
    }

    public Optional<Graph> find(String nameOrId) {
        return GraphId.matches(nameOrId)
                ? engine.graphs()
                        .find(new GraphId(nameOrId))
                        .filter(entry -> entry.tenant().equals(OPERATOR))
                        .map(engine.graphs()::open)
                : engine.graphs().find(OPERATOR, nameOrId);
    }

    public Graph graph(String nameOrId) {
        return find(nameOrId).orElseThrow(() -> missing(nameOrId));
    }

    public static HedgerowException missing(String graph) {
        return HedgerowException.of(
                Failure.GRAPH_NOT_FOUND,
                "There is no graph '%s'; graphs() lists them".formatted(graph));
    }

    @Override
    public Origin origin() {
        return Origin.of(options.actor(), OPERATOR);
    }

    @Override
    public String account() {
        return "embedded";
    }

    @Override
    public Optional<String> commitKey() {
        return Optional.empty();
    }

    @Override
    public void checkRead(Reader reader, Graph graph) {
        requireOpen();
        var _ = engine.graphs().entry(reader, graph.id());
    }

    @Override
    public void checkCommit(GraphId graph, String branch) {
        requireOpen();
    }

    @Override
    public void confirmCommit(Transaction tx, Graph committed, String branch) {
        // The program has all rights, so nothing can have been revoked.
    }

    @Override
    public void checkSchemaChange(GraphId graph, String branch, boolean addsRule) {
        requireOpen();
    }

    @Override
    public Dbms.Catalog catalog() {
        return this;
    }

    @Override
    public VersionControl versionControl(Graph graph) {
        return new ProgramVersions(this, graph);
    }

    @Override
    public String right() {
        return "administer";
    }

    @Override
    public Optional<String> home() {
        return Optional.empty();
    }

    @Override
    public List<String> graphs(Optional<String> after) {
        return engine.graphs().list(OPERATOR, after, PAGE).stream()
                .map(CatalogEntry::name)
                .toList();
    }

    @Override
    public List<Dbms.Transaction> transactions() {
        return engine.queries().running().list(OPERATOR).stream().map(this::shown).toList();
    }

    @Override
    public Optional<Dbms.Transaction> terminate(String id) {
        Optional<RunningQueries.RunningQuery> found =
                engine.queries().running().list(OPERATOR).stream()
                        .filter(each -> each.id().equals(id))
                        .findAny();
        found.ifPresent(engine.queries().running()::cancel);
        return found.map(this::shown);
    }

    private Dbms.Transaction shown(RunningQueries.RunningQuery query) {
        return query.on(engine.graphs().lastEntry(query.graph()).name());
    }

    @Override
    public void drop(String address) {
        var parsed = ViewAddress.OfGraph.parse(address);
        Graph graph = graph(parsed.graph());
        if (address.contains("@")) {
            deleteBranch(graph, Commands.branch(parsed));
        } else {
            var _ = deleteGraph(graph.entry());
        }
    }

    @Override
    public void replace(String name) {
        CatalogEntry graph = graph(name).entry();
        engine.replacement()
                .replaceWithEmpty(
                        graph.name(),
                        Branch.Rules.NONE,
                        origin(),
                        (tx, _) -> engine.graphs().entry(tx, graph.id()));
    }

    public OperationId deleteGraph(CatalogEntry graph) {
        return changeCatalog((tx, change) -> engine.deletion().delete(tx, change, graph, origin()));
    }

    public void createTag(Graph graph, String name, ViewAddress at, String message) {
        var request = CreateBranch.of(name, options.actor()).from(at);
        var _ =
                engine.store()
                        .transact(tx -> {
                            graph.createTag(tx, request, message, Engine.TAGS);
                            return name;
                        });
    }

    public void deleteBranch(Graph graph, String name) {
        var _ =
                engine.store()
                        .transact(tx -> {
                            engine.deleteBranch(tx, graph, name, options.actor());
                            return name;
                        });
        engine.freeBranch(graph, name);
    }

    @Override
    public boolean exists(String address) {
        var parsed = ViewAddress.OfGraph.parse(address);
        return find(parsed.graph())
                .flatMap(graph -> graph.findBranch(Commands.branch(parsed)))
                .isPresent();
    }

    @Override
    public void create(String address) {
        var parsed = ViewAddress.OfGraph.parse(address);
        if (address.contains("@")) {
            var _ =
                    graph(parsed.graph())
                            .createBranch(
                                    CreateBranch.of(Commands.branch(parsed), options.actor()));
        } else {
            var _ = createGraph(address, Schemas.OPEN);
        }
    }
}
