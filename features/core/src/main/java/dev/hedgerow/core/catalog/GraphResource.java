package dev.hedgerow.core.catalog;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.Graph.Deleted;
import dev.hedgerow.api.Graph.DeletedGraphPage;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphEndpoints.DeleteGraphRequest;
import dev.hedgerow.api.GraphEndpoints.ForkGraphRequest;
import dev.hedgerow.api.GraphEndpoints.ListGraphsRequest;
import dev.hedgerow.api.GraphEndpoints.RenameGraphRequest;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StorageEndpoints.UndeleteGraphRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cells.CatalogChanges;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphResource.Order;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.core.usage.UsageLog;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphDeletion;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.database.host.TypeCounts;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Freshness;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/** The catalog of graphs: creates, forks, lists, renames, dumps, deletes and undeletes them. */
public final class GraphResource {
    private static final String CREATE_GRAPH = "create a graph";
    private static final String DELETE_GRAPH = "delete a graph";
    private static final String REPLACE_GRAPH = "replace a graph";
    private static final String RENAME_GRAPH = "rename a graph";
    private static final String FORK_GRAPH = "fork a graph";
    private static final String LOAD_DUMP = "load a dump";
    private static final String UNDELETE_GRAPH = "undelete a graph";
    private static final String DUMP_GRAPH = "dump a graph";
    private static final String LIST_GRAPHS = "list graphs";
    private static final String READ_GRAPH = "read a graph";
    private static final String PURGE_GRAPH = "purge a graph";

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final OperationResource operations;
    private final GraphDeletion deletion;
    private final GraphCreation creation;
    private final RankedGraphs ranking;
    private volatile BiFunction<Reader, GraphId, Optional<Outline>> hibernated =
            (_, _) -> Optional.empty();
    private volatile BiFunction<Reader, CatalogEntry, Optional<Source.Period>> sourceLag =
            (_, _) -> Optional.empty();

    public GraphResource(
            Engine engine,
            Authorizer authorizer,
            IdempotentExecutor once,
            OperationResource operations) {
        this.operations = operations;
        this.creation = new GraphCreation(engine, authorizer, once);
        this.engine = engine;
        this.authorizer = authorizer;
        this.once = once;
        this.deletion = engine.deletion();
        this.ranking =
                new RankedGraphs(
                        new UsageLog(engine.store()),
                        engine.graphs(),
                        engine.environment().clock(),
                        this::summary);
    }

    /**
     * The current state of a graph.
     *
     * @param head of main
     * @param counts the entities that readers see, by the name of their type, in the order of the
     *     schema
     */
    public record Summary(
            CatalogEntry entry,
            int schemaVersion,
            CommitTimestamp head,
            Map<String, Long> counts,
            Freshness freshness,
            Optional<Operation> lastOperation,
            boolean isHibernated,
            Optional<Source.Period> behindSource) {}

    /** What comes first in a list of graphs. */
    public enum Order {
        /** Failed operations, then as {@link #BEHIND}. */
        ATTENTION,
        /** Graphs that are far behind their source, then readers that are far behind. */
        BEHIND,
        /** Many nodes and relationships. */
        SIZE,
        /** Much execution time in the last seven days. */
        USAGE
    }

    public List<Route> routes() {
        return List.of(
                Route.of(GraphEndpoints.LIST_GRAPHS, this::list),
                Route.of(GraphEndpoints.CREATE_GRAPH, this::create)
                        .needs(Privilege.CREATE, CREATE_GRAPH)
                        .auditedByItself(),
                Route.of(
                        GraphEndpoints.SHOW_GRAPH,
                        (call, request) ->
                                GraphViews.graph(show(call.principal(), request.graph()))),
                Route.of(GraphEndpoints.DELETE_GRAPH, this::delete)
                        .needs(Privilege.ADMINISTER, DELETE_GRAPH)
                        .auditedByItself(),
                Route.of(GraphEndpoints.RENAME_GRAPH, this::rename)
                        .needs(Privilege.WRITE, RENAME_GRAPH)
                        .auditedByItself(),
                Route.replying(GraphEndpoints.FORK_GRAPH, this::fork)
                        .needs(Privilege.CREATE, FORK_GRAPH)
                        .auditedByItself(),
                Route.replying(GraphEndpoints.DUMP_GRAPH, this::dump).costs(Route.Cost.SCAN),
                Route.of(GraphEndpoints.LOAD_DUMP, this::loadDump)
                        .needs(Privilege.ADMINISTER, LOAD_DUMP),
                Route.of(StorageEndpoints.UNDELETE_GRAPH, this::undelete)
                        .needs(Privilege.ADMINISTER, UNDELETE_GRAPH)
                        .auditedByItself(),
                Route.of(StorageEndpoints.LIST_DELETED_GRAPHS, this::deleted));
    }

    private dev.hedgerow.api.Graph create(Call call, dev.hedgerow.api.Graph.CreateGraph body) {
        return GraphViews.graph(
                create(
                        call.principal(),
                        body.name(),
                        body.schema().orElse(Schemas.OPEN),
                        body.file().orElse(body.name() + ".pg"),
                        requirements(body.placement()),
                        call.key()));
    }

    /** Converts what a request says about the cell of a new graph. */
    public static Requirements requirements(Optional<Cell.Requirements> given) {
        return given.map(each ->
                        new Requirements(each.tier(), each.zone(), each.cell(), each.parent()))
                .orElse(Requirements.NONE);
    }

    /**
     * Creates a graph in this cell.
     *
     * @param source the name of the schema's file, for messages
     * @throws HedgerowException NO_CAPACITY if this cell does not meet the requirements, or takes
     *     no graphs
     */
    public Summary create(
            Principal principal,
            String name,
            String schema,
            String source,
            Requirements wanted,
            Optional<String> key) {
        authorizer.checkCreate(principal, CREATE_GRAPH, name);
        var graph = new CreateGraph(principal.tenant(), name, schema, source, principal.actor());
        var request =
                new GraphCreation.Request(
                        principal,
                        name,
                        wanted,
                        key,
                        "create graph %s %s\n%s".formatted(name, wanted, schema),
                        CREATE_GRAPH);
        return summary(creation.create(request, graph));
    }

    private Reply fork(Call call, ForkGraphRequest request) {
        ViewAddress at = Parameters.view(request.body().at());
        Optional<String> key = call.key();
        return Progress.written(
                call,
                progress ->
                        fork(
                                call.principal(),
                                request.graph(),
                                at,
                                request.body().name(),
                                key,
                                progress));
    }

    /**
     * Creates an independent graph with the schema and the rows that readers of a view see.
     *
     * @param progress an exception from it ends the fork, and there is no new graph
     */
    private WriteResult fork(
            Principal principal,
            String graph,
            ViewAddress at,
            String name,
            Optional<String> key,
            MergeRequest.Progress progress) {
        authorizer.checkCreate(principal, FORK_GRAPH, name);
        Graph source = authorizer.graph(principal, Privilege.READ, FORK_GRAPH, graph);
        String act = "fork %s@%s as %s".formatted(source.id(), at, name);
        // The key of the creation stays in this cell. Either graph can move, and a retry follows
        // the source, so the answer is kept with that.
        IdempotentExecutor answers = once.of(source.id());
        Optional<String> earlier = answers.previousResult(principal, key, act);
        if (earlier.isPresent()) {
            return JsonMapper.shared().readValue(earlier.get(), WriteResult.class);
        }
        return firstCommit(
                RequestOperation.ofNewGraph(
                        engine.operations(),
                        principal.origin(),
                        RequestOperation.FORK,
                        name,
                        Optional.of(source.id()),
                        operation -> {
                            Graph made =
                                    creation.publish(
                                            new GraphCreation.Request(
                                                    principal,
                                                    name,
                                                    Requirements.NONE,
                                                    key,
                                                    act,
                                                    FORK_GRAPH),
                                            Optional.of(source.id()),
                                            () -> stageFork(source, at, operation, progress));
                            if (key.isPresent()) {
                                String answer =
                                        JsonMapper.shared().writeValueAsString(firstCommit(made));
                                var _ = answers.execute(principal, key, act, _ -> answer);
                            }
                            return made;
                        }));
    }

    private static WriteResult firstCommit(Graph made) {
        Commit first =
                made.log(Branch.MAIN, Optional.of(made.entry().created().next()), 1).getFirst();
        return RowViews.written(
                made, Branch.MAIN, new WriteOutcome.Committed(first.id(), first.counts(), false));
    }

    private Graphs.Staged stageFork(
            Graph source,
            ViewAddress view,
            RequestOperation operation,
            MergeRequest.Progress progress) {
        operation.progress(0);
        Graphs graphs = engine.graphs();
        return engine.queries()
                .releases()
                .read(source, view, at -> graphs.stageFork(source, at, operation.and(progress)));
    }

    private Reply dump(Call call, OfGraph request) {
        Principal principal = call.principal();
        // A dump has the graph's secret key, which a token for some branches must not learn.
        Graph open = authorizer.whole(principal, DUMP_GRAPH, request.graph());
        authorizer.audit().announce(principal, DUMP_GRAPH, open.entry().name(), "");
        Copies.recordDump(engine.store(), open.id(), principal.actor());
        return Reply.lines(lines ->
                engine.graphs()
                        .dump(
                                open,
                                engine.parts().attachments(),
                                line -> {
                                    // A dump ends when its token becomes invalid.
                                    var _ = call.reauthenticate();
                                    lines.raw(line);
                                }));
    }

    private dev.hedgerow.api.Graph loadDump(Call call, OfGraph request) {
        return GraphViews.restored(
                loadDump(call.principal(), request.graph(), call.stream(), call.key()),
                Optional.empty(),
                List.of());
    }

    /**
     * Creates a graph from a dump. Its commits name any actors and times, so this needs the right
     * to administer.
     */
    public Summary loadDump(
            Principal principal, String name, InputStream dump, Optional<String> key) {
        List<Graphs.Attachment> parts = engine.parts().attachments();
        return load(
                principal,
                name,
                key,
                "load dump " + name,
                run -> engine.graphs().stageDump(run.counted(dump), parts));
    }

    /** Creates a graph from what a function stages. The act identifies the request for its key. */
    public Summary load(
            Principal principal,
            String name,
            Optional<String> key,
            String act,
            Function<RequestOperation, Graphs.Staged> stage) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, LOAD_DUMP);
        return summary(
                RequestOperation.<Graph>ofNewGraph(
                        engine.operations(),
                        principal.origin(),
                        "load-dump",
                        name,
                        Optional.empty(),
                        operation ->
                                creation.publish(
                                        new GraphCreation.Request(
                                                principal,
                                                name,
                                                Requirements.NONE,
                                                key,
                                                act,
                                                "create a graph from a dump"),
                                        Optional.empty(),
                                        () -> stage.apply(operation))));
    }

    private dev.hedgerow.api.Graph.Page list(Call call, ListGraphsRequest request) {
        Principal principal = call.principal();
        String pattern = request.match().orElse("*");
        PageRequest page = request.page();
        Optional<Order> order = order(request.sort().orElse("name"));
        if (order.isPresent()) {
            return ordered(principal, pattern, order.get(), page);
        }
        List<CatalogEntry> entries = list(principal, pattern, page.after(), page.limit());
        return new dev.hedgerow.api.Graph.Page(
                entries.stream()
                        .map(each -> GraphViews.graph(show(principal, each.id().value())))
                        .toList(),
                page.next(entries, CatalogEntry::name));
    }

    /** Returns empty for the order by name, whose pages need not look at other graphs. */
    private static Optional<Order> order(String word) {
        return switch (word) {
            case "name" -> Optional.empty();
            case "attention" -> Optional.of(Order.ATTENTION);
            case "behind" -> Optional.of(Order.BEHIND);
            case "usage" -> Optional.of(Order.USAGE);
            case "size" -> Optional.of(Order.SIZE);
            default ->
                    throw Call.invalid(
                            "'sort' must be name, attention, behind, size or usage, got '%s'"
                                    .formatted(word));
        };
    }

    /**
     * The caller's graphs after the given name, ordered by name.
     *
     * @param pattern of their names, in which {@code *} stands for any characters
     */
    public List<CatalogEntry> list(
            Principal principal, String pattern, Optional<String> after, int limit) {
        authorizer.check(principal, Privilege.READ, LIST_GRAPHS);
        var matching = new GraphPattern(pattern);
        return principal
                .onlyIds()
                .map(ids -> named(principal, matching, ids, after.orElse(""), limit))
                .orElseGet(() ->
                        matching.scan(engine.graphs(), principal.tenant(), after, limit)
                                .filter(entry ->
                                        Authorizer.allows(principal, Privilege.READ, entry))
                                .limit(limit)
                                .toList());
    }

    /** The graphs of the ids that still exist, with their names. */
    private List<CatalogEntry> named(
            Principal principal,
            GraphPattern pattern,
            NavigableSet<GraphId> ids,
            String after,
            int limit) {
        return ids.stream()
                .flatMap(id -> engine.graphs().find(id).stream())
                .filter(entry -> entry.tenant().equals(principal.tenant()))
                .filter(entry ->
                        pattern.matches(entry.name())
                                && Authorizer.allows(principal, Privilege.READ, entry))
                .filter(entry -> entry.name().compareTo(after) > 0)
                .sorted(Comparator.comparing(CatalogEntry::name))
                .limit(limit)
                .toList();
    }

    /**
     * Lists the caller's graphs in an order that looks at all of them. It can be some seconds old.
     */
    private dev.hedgerow.api.Graph.Page ordered(
            Principal principal, String pattern, Order order, PageRequest page) {
        int limit = page.limit();
        int from = Parameters.integer("after", page.after(), 0, Integer.MAX_VALUE - limit, 0);
        authorizer.check(principal, Privilege.READ, LIST_GRAPHS);
        var matching = new GraphPattern(pattern);
        List<RankedGraphs.Rank> all =
                ranking.of(principal.tenant()).stream()
                        .filter(rank ->
                                Authorizer.allows(
                                        principal, Privilege.READ, rank.id(), rank.name()))
                        .filter(rank -> matching.matches(rank.name()))
                        .sorted(RankedGraphs.comparator(order))
                        .skip(from)
                        .limit(limit + 1L)
                        .toList();
        return new dev.hedgerow.api.Graph.Page(
                all.stream()
                        .limit(limit)
                        .flatMap(rank ->
                                summary(rank.id())
                                        .map(graph -> GraphViews.shownTo(principal, graph))
                                        .map(graph ->
                                                GraphViews.graph(
                                                        graph,
                                                        Optional.of(rank.executionMs())
                                                                .filter(_ -> order == Order.USAGE)))
                                        .stream())
                        .toList(),
                all.size() > limit ? Optional.of(String.valueOf(from + limit)) : Optional.empty());
    }

    /** Returns empty for a graph that was deleted or has moved. */
    private Optional<Summary> summary(GraphId id) {
        try {
            return Optional.of(summary(engine.graphs().entry(id)));
        } catch (HedgerowException e) {
            if (e.failure() == Failure.GRAPH_NOT_FOUND || e.failure() == Failure.MOVED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public Summary show(Principal principal, String graph) {
        return GraphViews.shownTo(principal, summary(entry(principal, graph)));
    }

    private Summary summary(Graph graph) {
        return summary(graph.entry());
    }

    /** The summary of a graph to which the caller has checked the access. */
    public Summary summary(CatalogEntry entry) {
        Optional<Outline> stored = Optional.empty();
        Outline outline;
        try {
            outline = outline(entry);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.MOVED) {
                throw e;
            }
            stored = engine.store().transact(tx -> hibernated.apply(tx, entry.id()));
            outline = stored.orElseGet(() -> outline(entry));
        }
        Optional<Operation> last =
                engine.operations().latest(Target.shared("graph", entry.id().value()));
        try (var now = engine.store().snapshot()) {
            return new Summary(
                    entry,
                    outline.schemaVersion(),
                    outline.head(),
                    outline.counts(),
                    outline.freshness(),
                    last,
                    stored.isPresent(),
                    sourceLag.apply(now, entry));
        }
    }

    /** Sets the function that tells since when and why a graph is behind its source. */
    public void setSourceLag(BiFunction<Reader, CatalogEntry, Optional<Source.Period>> lag) {
        sourceLag = lag;
    }

    /** Sets where the outline of a graph is whose rows are not in the store. */
    public void onHibernated(BiFunction<Reader, GraphId, Optional<Outline>> outlines) {
        hibernated = outlines;
    }

    /** Reads the outline of a graph that is awake. */
    public Outline outline(CatalogEntry entry) {
        Graph graph = engine.graphs().peek(entry);
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            return new Outline(
                    view.schema().version(),
                    view.commit(),
                    TypeCounts.of(engine.queries().releases(), graph, ViewAddress.MAIN, view),
                    engine.queries().freshness(graph, Branch.MAIN));
        }
    }

    private dev.hedgerow.api.Operation delete(Call call, DeleteGraphRequest request) {
        return request.purge()
                ? purge(call, request.graph())
                : operations.show(
                        call.principal(), delete(call.principal(), request.graph(), call.key()));
    }

    /**
     * Deletes a graph. It disappears at once, and its operations are cancelled. It can be undeleted
     * for seven days. The new operation frees its memory.
     */
    public OperationId delete(Principal principal, String graph, Optional<String> key) {

        authorizer.check(principal, Privilege.ADMINISTER, DELETE_GRAPH);
        BiFunction<Transaction, CatalogChanges.Change, String> delete =
                (tx, change) -> {
                    CatalogEntry entry = authorizer.whole(tx, principal, DELETE_GRAPH, graph);
                    String id = deletion.delete(tx, change, entry, principal.origin()).value();
                    authorizer
                            .audit()
                            .record(
                                    tx,
                                    principal,
                                    DELETE_GRAPH,
                                    entry.name(),
                                    entry.id().value(),
                                    id);
                    return id;
                };
        return new OperationId(change(principal, key, "delete graph " + graph, delete));
    }

    /**
     * Replaces a graph with an empty open one. That needs the rights to delete it and to create it.
     */
    public void replace(Principal principal, String graph) {
        // This wakes a hibernated graph, whose protections are in its rows.
        String name = authorizer.whole(principal, REPLACE_GRAPH, graph).entry().name();
        authorizer.checkCreate(principal, REPLACE_GRAPH, name);
        authorizer.checkStorage(principal);
        engine.replacement()
                .replaceWithEmpty(
                        name,
                        GraphCreation.rules(authorizer.protectionOfNewGraphs(principal), true),
                        principal.origin(),
                        (tx, successor) -> {
                            CatalogEntry entry =
                                    authorizer.whole(tx, principal, REPLACE_GRAPH, name);
                            authorizer
                                    .audit()
                                    .record(
                                            tx,
                                            principal,
                                            REPLACE_GRAPH,
                                            name,
                                            successor.value(),
                                            "replacing " + entry.id());
                            return entry;
                        });
    }

    /**
     * Deletes a graph permanently, and starts to erase it from every file.
     *
     * @param graph a name means a deleted graph only if no graph has it now
     */
    private dev.hedgerow.api.Operation purge(Call call, String graph) {
        Principal principal = call.principal();
        authorizer.check(principal, Privilege.ADMINISTER, PURGE_GRAPH);
        try (var change = engine.cells().catalog().begin()) {
            return operations.start(
                    call,
                    "purge graph " + graph,
                    tx -> {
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
                                                PURGE_GRAPH,
                                                graph));
                        var _ = authorizer.checkAllBranches(principal, PURGE_GRAPH, entry);
                        OperationId id = deletion.purge(tx, change, entry, principal.origin());
                        authorizer
                                .audit()
                                .record(
                                        tx,
                                        principal,
                                        PURGE_GRAPH,
                                        entry.name(),
                                        entry.id().value(),
                                        id.value());
                        return id;
                    });
        }
    }

    private String change(
            Principal principal,
            Optional<String> key,
            String act,
            BiFunction<Transaction, CatalogChanges.Change, String> work) {
        try (var change = engine.cells().catalog().begin()) {
            return once.execute(principal, key, act, tx -> work.apply(tx, change)).text();
        }
    }

    /**
     * Brings a deleted graph back, with its id, history, releases and reviews. Tokens for it work
     * again. Cancelled operations stay cancelled.
     */
    private dev.hedgerow.api.Graph undelete(Call call, UndeleteGraphRequest request) {
        Principal principal = call.principal();
        Optional<String> name = request.body().name();
        authorizer.checkTenant(principal, Privilege.ADMINISTER, UNDELETE_GRAPH);
        BiFunction<Transaction, CatalogChanges.Change, String> undelete =
                (tx, change) -> {
                    CatalogEntry entry =
                            deletion.require(
                                    tx.snapshot(), principal.tenant(), _ -> true, request.graph());
                    deletion.undelete(tx, change, entry, name.orElse(entry.name()));
                    authorizer
                            .audit()
                            .record(
                                    tx,
                                    principal,
                                    UNDELETE_GRAPH,
                                    name.orElse(entry.name()),
                                    entry.id().value(),
                                    "");
                    return entry.id().value();
                };
        String act = "undelete graph %s\n%s".formatted(request.graph(), name);
        return GraphViews.graph(show(principal, change(principal, call.key(), act, undelete)));
    }

    private DeletedGraphPage deleted(Call call, PageRequest page) {
        Principal principal = call.principal();
        authorizer.check(principal, Privilege.ADMINISTER, "list deleted graphs");
        try (var now = engine.store().snapshot()) {
            List<Deleted> found =
                    deletion.list(
                                    now,
                                    principal.tenant(),
                                    each ->
                                            Authorizer.allows(
                                                    principal, Privilege.ADMINISTER, each))
                            .filter(each ->
                                    each.entry().id().value().compareTo(page.after().orElse(""))
                                            > 0)
                            .limit(page.limit())
                            .map(each ->
                                    new Deleted(
                                            each.entry().id().value(),
                                            each.entry().name(),
                                            ResponseFormats.time(each.entry().created().instant()),
                                            ResponseFormats.time(each.deleted()),
                                            ResponseFormats.time(
                                                    each.deleted().plus(GraphDeletion.KEPT))))
                            .toList();
            return new DeletedGraphPage(found, page.next(found, Deleted::id));
        }
    }

    /**
     * Deletes a graph that the caller has just created, if it has no commit since. So a first load
     * that fails leaves nothing. This needs only the right to create graphs.
     */
    public void discard(Principal principal, Summary created) {
        authorizer.checkCreate(principal, CREATE_GRAPH, created.entry().name());
        GraphId id = created.entry().id();
        var _ =
                change(
                        principal,
                        Optional.empty(),
                        "discard graph " + id,
                        (tx, change) -> {
                            Graph graph = engine.graphs().open(id);
                            if (!graph.head(Branch.MAIN).equals(created.head())) {
                                return "";
                            }
                            authorizer
                                    .audit()
                                    .record(
                                            tx,
                                            principal,
                                            "discard a graph",
                                            graph.entry().name(),
                                            id.value(),
                                            "");
                            return deletion.discard(tx, change, graph.entry(), principal.origin())
                                    .value();
                        });
    }

    /**
     * Renames a graph. Its id, its history and its placement stay. With a protected branch, this
     * needs the right to administer, because another graph can then take the name.
     */
    private dev.hedgerow.api.Graph rename(Call call, RenameGraphRequest request) {
        Principal principal = call.principal();
        String name = request.body().name();
        authorizer.checkName(principal, RENAME_GRAPH, name);
        BiFunction<Transaction, CatalogChanges.Change, String> rename =
                (tx, change) -> {
                    CatalogEntry entry =
                            authorizer.graph(
                                    tx, principal, Privilege.WRITE, RENAME_GRAPH, request.graph());
                    GraphId id = entry.id();
                    authorizer.checkName(principal, RENAME_GRAPH, entry.name());
                    if (engine.graphs().open(id).hasProtectedBranch(tx)) {
                        var _ =
                                authorizer.checkAllBranches(
                                        principal, "rename a graph with a protected branch", entry);
                    }
                    authorizer
                            .audit()
                            .record(tx, principal, RENAME_GRAPH, entry.name(), id.value(), name);
                    CatalogEntry renamed = engine.graphs().rename(tx, id, name);
                    change.record(tx, GraphDeletion.intent(renamed, name, Placement.State.ACTIVE));
                    return id.value();
                };
        String id =
                change(
                        principal,
                        call.key(),
                        "rename graph %s\n%s".formatted(request.graph(), name),
                        rename);
        return GraphViews.graph(summary(engine.graphs().open(new GraphId(id))));
    }

    /** The graph's catalog entry. */
    public CatalogEntry entry(Principal principal, String graph) {
        return authorizer.entry(principal, Privilege.READ, READ_GRAPH, graph);
    }
}
