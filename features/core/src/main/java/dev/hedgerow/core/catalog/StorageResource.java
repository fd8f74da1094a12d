package dev.hedgerow.core.catalog;

import dev.hedgerow.api.Graph.Storage;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.ServerStatus.Backup;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StorageEndpoints.RetainGraphRequest;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.Actions;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.CompactGraph;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.LocalPaths;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.lang.System.Logger.Level;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** What the store keeps: the retention and compaction of graphs, and backups of the server. */
public final class StorageResource {
    private static final String CHANGE_RETENTION = "change a retention";

    private static final String BACK_UP_SERVER = "back up the server";

    private static final int DAYS_MAX = 36_500;
    private static final System.Logger LOG = System.getLogger(StorageResource.class.getName());

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final OperationResource operations;
    private final GraphSizes sizes;

    /** The name of this member of a cluster; empty if the server runs alone. */
    private final Optional<String> member;

    private volatile BiFunction<Reader, GraphId, Optional<Storage>> hibernated =
            (_, _) -> Optional.empty();

    public StorageResource(
            Engine engine,
            Authorizer authorizer,
            IdempotentExecutor once,
            OperationResource operations,
            GraphSizes sizes,
            Optional<String> member) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.once = once;
        this.operations = operations;
        this.sizes = sizes;
        this.member = member;
    }

    /** The consumer throws if the server would not keep a backup in that directory. */
    public List<Route> routes(Consumer<Path> checkPlace) {
        return List.of(
                Route.of(
                        StorageEndpoints.SHOW_GRAPH_STORAGE,
                        (call, request) -> show(call.principal(), request.graph())),
                Route.of(StorageEndpoints.RETAIN_GRAPH, this::retain)
                        .needs(Privilege.ADMINISTER, CHANGE_RETENTION)
                        .announced(
                                RetainGraphRequest.class,
                                request ->
                                        request.body()
                                                .days()
                                                .map(days -> days + " days")
                                                .orElse("the whole history")),
                Route.of(StorageEndpoints.COMPACT_GRAPH, this::compact)
                        .needs(Privilege.ADMINISTER, Actions.COMPACT),
                Route.of(
                                StorageEndpoints.BACK_UP_LOCALLY,
                                (call, body) -> backup(call, body.directory(), checkPlace))
                        .needs(Privilege.ADMINISTER, BACK_UP_SERVER));
    }

    /** Sets where the sizes of a graph are whose rows are not in the store. */
    public void onHibernated(BiFunction<Reader, GraphId, Optional<Storage>> sizes) {
        hibernated = sizes;
    }

    /** The approximate bytes of a graph on disk, now or before its hibernation. */
    public long diskBytes(Reader reader, GraphId graph) {
        Optional<Storage> last = hibernated.apply(reader, graph);
        Store.Versions versions = engine.store().versions();
        long estimate =
                last.map(Storage::diskBytes).orElseGet(() -> versions.bytes(Graphs.keys(graph)));
        if (estimate > 0) {
            return estimate;
        }
        // The estimate counts whole blocks, so this graph is small enough to be read.
        Store.Usage exact =
                last.map(each -> new Store.Usage(each.stateBytes(), each.historyBytes()))
                        .orElseGet(() -> versions.usage(Graphs.keys(graph)));
        return exact.state() + exact.history();
    }

    private Storage show(Principal principal, String graph) {
        CatalogEntry entry = authorizer.entry(principal, Privilege.READ, "read a graph", graph);
        return engine.store()
                .transact(tx -> hibernated.apply(tx, entry.id()))
                .map(last ->
                        new Storage(
                                entry.name(),
                                last.retentionDays(),
                                last.readableSince(),
                                last.stateBytes(),
                                last.historyBytes(),
                                0))
                .orElseGet(() -> measure(entry));
    }

    /** Measures a graph that is awake. The sizes of a large one can be some minutes old. */
    public Storage measure(CatalogEntry entry) {
        Graph open = engine.graphs().peek(entry);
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

    public static Store.Scope scope(Reader reader, Graph graph) {
        return Store.Scope.find(reader, graph.keys())
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.GRAPH_NOT_FOUND,
                                "The graph '%s' was deleted".formatted(graph.entry().name())));
    }

    /** Sets how long the commits of a graph stay readable after the next one. */
    private Storage retain(Call call, RetainGraphRequest request) {
        Optional<Integer> days = request.body().days();
        if (days.filter(each -> each < 1 || each > DAYS_MAX).isPresent()) {
            throw Call.invalid(
                    "The retention must be between 1 and %d days, or unlimited (in a request: omit 'days')"
                            .formatted(DAYS_MAX));
        }
        Principal principal = call.principal();
        Optional<Duration> retention = days.map(Duration::ofDays);
        Graph open = authorizer.whole(principal, CHANGE_RETENTION, request.graph());
        var _ =
                once.of(open.id())
                        .execute(
                                call,
                                "retain %s\n%s".formatted(open.id(), retention),
                                tx -> {
                                    // These reads conflict with a move and a hibernation.
                                    var _ = engine.graphs().entry(tx, open.id());
                                    var _ = open.findBranch(tx, Branch.MAIN);
                                    scope(tx, open).retain(tx, retention);
                                    return "";
                                });
        return show(principal, open.id().value());
    }

    /** Starts to remove what the retention of a graph does not keep. */
    private Operation compact(Call call, OfGraph request) {
        Principal principal = call.principal();
        authorizer.check(principal, Privilege.ADMINISTER, Actions.COMPACT);
        return operations.start(
                call,
                "compact " + request.graph(),
                tx -> {
                    GraphId id =
                            authorizer.whole(tx, principal, Actions.COMPACT, request.graph()).id();
                    return engine.operations()
                            .enqueue(
                                    tx,
                                    engine.compaction(),
                                    new CompactGraph.Request(id.value()),
                                    principal.origin());
                });
    }

    /**
     * Backs up the store at one timestamp into an empty or new directory, while the server runs.
     */
    private Backup backup(Call call, String folder, Consumer<Path> checkPlace) {
        Principal principal = call.principal();
        authorizer.checkOperator(principal, Privilege.ADMINISTER, BACK_UP_SERVER);
        String act = "backup " + folder;
        Optional<String> earlier = once.previousResult(principal, call.key(), act);
        if (earlier.isPresent()) {
            return decode(folder, earlier.orElseThrow());
        }
        Path target = path(folder);
        checkPlace.accept(target);
        engine.store().catchUp();
        if (PrivateFolders.isEmpty(target)) {
            // A backup has all secrets of the store.
            var _ = PrivateFolders.make(target);
        }
        var backup = engine.store().backup(target);
        LOG.log(
                Level.INFO,
                "backup up to {0} in {1} created by {2}",
                backup.stamp(),
                folder,
                principal.actor());
        var result =
                once.execute(
                        call,
                        act,
                        tx -> {
                            Copies.recordBackup(
                                    tx,
                                    backup.stamp(),
                                    member.map(name -> folder + " on " + name).orElse(folder));
                            return backup.stamp() + " " + backup.bytes();
                        });
        return decode(folder, result.text());
    }

    private static Backup decode(String folder, String result) {
        int space = result.indexOf(' ');
        CommitTimestamp stamp = Parameters.commit(result.substring(0, space));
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
            // It is reported below, like a path that is not absolute.
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "The backup directory must be an absolute path on the server, got '%s'"
                        .formatted(folder));
    }
}
