package dev.hedgerow.core;

import dev.hedgerow.api.Graph.Deleted;
import dev.hedgerow.api.Graph.Storage;
import dev.hedgerow.api.NodeStatus.Backup;
import dev.hedgerow.database.host.CompactGraph;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.Erase;
import dev.hedgerow.database.host.GraphDeletion;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.LocalPaths;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.lang.System.Logger.Level;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What the store keeps: the retention, compaction and erasure of graphs, and backups. */
public final class StorageUseCases {
    /** The target of all erasures. */
    public static final Target ERASURES = Erase.ERASURES;

    private static final System.Logger LOG = System.getLogger(StorageUseCases.class.getName());

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final GraphSizes sizes;
    private final GraphDeletion deletion;

    /** The name of this member of a cluster; empty if the node runs alone. */
    private final Optional<String> member;

    StorageUseCases(
            Engine engine,
            Authorizer authorizer,
            IdempotentExecutor idempotentExecutor,
            GraphSizes sizes,
            Optional<String> member) {
        this.sizes = sizes;
        this.deletion = engine.deletion();
        this.member = member;
        this.engine = engine;
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
    }

    /** Measures a graph. The sizes of a large one can be some minutes old. */
    public Storage show(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read a graph", graph);
        Store store = engine.store();
        Store.Scope scope = store.transact(tx -> scope(tx, open));
        Store.Usage usage = sizes.usage(open.id());
        return new Storage(
                open.entry().name(),
                scope.retention().map(retention -> Math.toIntExact(retention.toDays())),
                Optional.of(scope.horizon())
                        .filter(horizon -> horizon.isAfter(open.entry().created()))
                        .map(horizon -> ResponseFormats.time(horizon.instant())),
                usage.state(),
                usage.history(),
                store.versions().bytes(open.keys()));
    }

    private static Store.Scope scope(Reader reader, Graph graph) {
        return Store.Scope.find(reader, graph.keys())
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.GRAPH_NOT_FOUND,
                                "The graph '%s' was deleted".formatted(graph.entry().name())));
    }

    /**
     * Sets how long the commits of a graph stay readable after the next one.
     *
     * @param retention empty for ever. A longer one brings nothing back.
     */
    public Storage retain(
            Principal principal, String graph, Optional<Duration> retention, Optional<String> key) {
        Graph open = authorizer.whole(principal, "change a retention", graph);
        var _ =
                idempotentExecutor
                        .of(open.id())
                        .execute(
                                principal,
                                key,
                                "retain %s\n%s".formatted(open.id(), retention),
                                tx -> {
                                    // conflicts with a move and a hibernation
                                    var _ = engine.graphs().entry(tx, open.id());
                                    var _ = open.findBranch(tx, Branch.MAIN);
                                    scope(tx, open).retain(tx, retention);
                                    return "";
                                });
        return show(principal, open.id().value());
    }

    /** Those of the commits whose state is older than the retention, and not protected. */
    public Set<CommitTimestamp> unreadable(
            Principal principal, String graph, List<Commit> commits) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read the history", graph);
        CommitTimestamp horizon = engine.store().transact(tx -> scope(tx, open)).horizon();
        return commits.stream()
                .map(Commit::id)
                .filter(commit -> horizon.isAfter(commit) && !isReadable(open, commit))
                .collect(Collectors.toSet());
    }

    private static boolean isReadable(Graph graph, CommitTimestamp commit) {
        try (var _ = graph.view(new ViewAddress.AtCommit(commit))) {
            return true;
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE) {
                return false;
            }
            throw e;
        }
    }

    /** Starts to remove what the retention of a graph does not keep. */
    public OperationId compact(Principal principal, String graph, Optional<String> key) {

        return start(
                principal,
                "compact a graph",
                key,
                "compact " + graph,
                (tx, origin) -> {
                    GraphId id = authorizer.whole(tx, principal, "compact a graph", graph).id();
                    return engine.operations()
                            .enqueue(
                                    tx,
                                    engine.compaction(),
                                    new CompactGraph.Request(id.value()),
                                    origin);
                });
    }

    /** Starts to erase a node with its edges from every commit and every file. */
    public OperationId erase(
            Principal principal, String graph, EntityKey.NodeKey node, Optional<String> key) {
        // wakes it
        var _ = authorizer.graph(principal, Privilege.ADMINISTER, "erase a node", graph);
        return start(
                principal,
                "erase a node",
                key,
                "erase %s\n%s".formatted(graph, node),
                (tx, origin) -> {
                    CatalogEntry entry = authorizer.whole(tx, principal, "erase a node", graph);
                    String id = new Ids(engine.environment()).body();
                    return audited(
                            tx,
                            principal,
                            "erase a node",
                            entry,
                            engine.erase().start(tx, entry, node, id, origin));
                });
    }

    /**
     * Deletes a graph permanently, and starts to erase it from every file.
     *
     * @param graph a name means a deleted graph only if no graph has it now
     */
    public OperationId purge(Principal principal, String graph, Optional<String> key) {

        try (var change = engine.cells().catalog().begin()) {
            return start(
                    principal,
                    "purge a graph",
                    key,
                    "purge graph " + graph,
                    (tx, origin) -> {
                        Optional<CatalogEntry> deleted =
                                engine.graphs().find(tx, principal.tenant(), graph).isPresent()
                                        ? Optional.empty()
                                        : deletion.find(
                                                tx.snapshot(),
                                                principal.tenant(),
                                                each ->
                                                        Authorizer.allows(
                                                                principal,
                                                                Privilege.ADMINISTER,
                                                                each),
                                                graph);
                        CatalogEntry entry =
                                deleted.orElseGet(() ->
                                        authorizer.graph(
                                                tx,
                                                principal,
                                                Privilege.ADMINISTER,
                                                "purge a graph",
                                                graph));

                        var _ = authorizer.checkAllBranches(principal, "purge a graph", entry);
                        return audited(
                                tx,
                                principal,
                                "purge a graph",
                                entry,
                                deletion.purge(tx, change, entry, origin));
                    });
        }
    }

    private OperationId audited(
            Transaction tx,
            Principal principal,
            String what,
            CatalogEntry graph,
            OperationId operation) {
        authorizer
                .audit()
                .record(tx, principal, what, graph.name(), graph.id().value(), operation.value());
        return operation;
    }

    private OperationId start(
            Principal principal,
            String what,
            Optional<String> key,
            String act,
            BiFunction<Transaction, Origin, OperationId> enqueue) {
        authorizer.check(principal, Privilege.ADMINISTER, what);
        var origin = principal.origin();
        return new OperationId(
                idempotentExecutor
                        .execute(principal, key, act, tx -> enqueue.apply(tx, origin).value())
                        .text());
    }

    /** The caller's deleted graphs after the one with the given id, ordered by id. */
    public List<Deleted> deleted(Principal principal, Optional<String> after, int limit) {
        authorizer.check(principal, Privilege.ADMINISTER, "list deleted graphs");
        try (var now = engine.store().snapshot()) {
            return deletion.list(
                            now,
                            principal.tenant(),
                            each -> Authorizer.allows(principal, Privilege.ADMINISTER, each))
                    .filter(each -> each.entry().id().value().compareTo(after.orElse("")) > 0)
                    .limit(limit)
                    .map(each ->
                            new Deleted(
                                    each.entry().id().value(),
                                    each.entry().name(),
                                    ResponseFormats.time(each.entry().created().instant()),
                                    ResponseFormats.time(each.deleted()),
                                    ResponseFormats.time(each.deleted().plus(GraphDeletion.KEPT))))
                    .toList();
        }
    }

    /**
     * Backs up the store at one timestamp into a folder of the node's machine, while the node runs.
     *
     * @param folder an absolute path; empty or new
     * @param checkPlace throws if the node would not keep a backup in that directory
     * @throws HedgerowException INVALID_REQUEST, ALREADY_EXISTS, DISK_FULL, INPUT_OUTPUT
     */
    public Backup backup(
            Principal principal, String folder, Consumer<Path> checkPlace, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "back up the node");
        String act = "backup " + folder;
        Optional<String> earlier = idempotentExecutor.previousResult(principal, key, act);
        if (earlier.isPresent()) {
            return decode(folder, earlier.orElseThrow());
        }
        Path target = path(folder);
        checkPlace.accept(target);
        engine.store().catchUp();
        if (PrivateFolders.isEmpty(target)) {
            // a backup has all secrets of the store
            var _ = PrivateFolders.make(target);
        }
        var backup = engine.store().backup(target);
        LOG.log(
                Level.INFO,
                "backup up to {0} in {1} created by {2}",
                backup.stamp(),
                folder,
                principal.actor());
        IdempotentExecutor.IdempotentResult idempotentResult =
                idempotentExecutor.execute(
                        principal,
                        key,
                        act,
                        tx -> {
                            Copies.recordBackup(
                                    tx,
                                    backup.stamp(),
                                    member.map(name -> folder + " on " + name).orElse(folder));
                            return backup.stamp() + " " + backup.bytes();
                        });
        return decode(folder, idempotentResult.text());
    }

    private static Backup decode(String folder, String result) {
        int space = result.indexOf(' ');
        CommitTimestamp stamp = GraphUseCases.commit(result.substring(0, space));
        return new Backup(
                folder,
                stamp.toString(),
                ResponseFormats.time(stamp.instant()),
                Long.parseLong(result.substring(space + 1)));
    }

    private static Path path(String folder) {
        try {
            Path path = Path.of(folder);
            if (path.isAbsolute()) {
                return LocalPaths.requireLocal(path.normalize());
            }
        } catch (InvalidPathException e) {
            // reported below, like a path that is not absolute
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "'%s' is not an absolute path of a directory on the node's machine"
                        .formatted(folder));
    }
}
