package dev.hedgerow.core;

import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cells.CatalogChanges;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphDeletion;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.database.host.TypeCounts;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graph.CatalogEntry;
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
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Freshness;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/** Creates, lists, renames and deletes graphs. */
public final class GraphUseCases {
    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final GraphDeletion deletion;
    private final GraphCreation creation;
    private final RankedGraphs ranking;
    private volatile BiFunction<Reader, GraphId, Optional<Outline>> hibernated =
            (_, _) -> Optional.empty();

    GraphUseCases(Engine engine, Authorizer authorizer, IdempotentExecutor idempotentExecutor) {
        this.creation = new GraphCreation(engine, authorizer, idempotentExecutor);
        this.engine = engine;
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
        this.deletion = engine.deletion();
        this.ranking =
                new RankedGraphs(engine.graphs(), engine.environment().clock(), this::summary);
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
            boolean isHibernated) {}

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
        authorizer.checkCreate(principal, "create a graph", name);
        var graph = new CreateGraph(principal.tenant(), name, schema, source, principal.actor());
        var request =
                new GraphCreation.Request(
                        principal,
                        name,
                        wanted,
                        key,
                        "create graph %s %s\n%s".formatted(name, wanted, schema),
                        "create a graph");
        return summary(creation.create(request, graph));
    }

    /** A request to copy a view of a graph as a new graph. */
    public record Fork(String graph, ViewAddress at, String name, Optional<String> key) {}

    /**
     * Creates an independent graph with the schema and the rows that readers of a view see.
     *
     * @param progress an exception from it ends the fork, and there is no new graph
     */
    public WriteResult fork(Principal principal, Fork fork, MergeRequest.Progress progress) {
        authorizer.checkCreate(principal, "fork a graph", fork.name());
        Graph source = authorizer.graph(principal, Privilege.READ, "fork a graph", fork.graph());
        String act = "fork %s@%s as %s".formatted(source.id(), fork.at(), fork.name());
        // The key of the creation stays in this cell. Either graph can move, and a retry follows
        // the source, so the answer is kept with that.
        IdempotentExecutor answers = idempotentExecutor.of(source.id());
        Optional<String> earlier = answers.previousResult(principal, fork.key(), act);
        if (earlier.isPresent()) {
            return JsonMapper.shared().readValue(earlier.get(), WriteResult.class);
        }
        return firstCommit(
                RequestOperation.ofNewGraph(
                        engine.operations(),
                        principal.origin(),
                        RequestOperation.FORK,
                        fork.name(),
                        Optional.of(source.id()),
                        operation -> {
                            Graph made =
                                    creation.publish(
                                            principal,
                                            fork.name(),
                                            fork.key(),
                                            act,
                                            Optional.of(source.id()),
                                            () ->
                                                    stageFork(
                                                            source, fork.at(), operation,
                                                            progress));
                            if (fork.key().isPresent()) {
                                String answer =
                                        JsonMapper.shared().writeValueAsString(firstCommit(made));
                                var _ = answers.execute(principal, fork.key(), act, _ -> answer);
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

    /** Authorizes a dump. The result writes it to a consumer of lines. */
    public Consumer<Consumer<byte[]>> dump(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.ADMINISTER, "dump a graph", graph);
        authorizer.audit().announce(principal, "dump a graph", open.entry().name(), "");
        Copies.recordDump(engine.store(), open.id(), principal.actor());
        return lines -> engine.graphs().dump(open, engine.parts().attachments(), lines);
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

    /** The same for what a function stages. The act identifies the request for its key. */
    public Summary load(
            Principal principal,
            String name,
            Optional<String> key,
            String act,
            Function<RequestOperation, Graphs.Staged> stage) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "load a dump");
        return summary(
                RequestOperation.ofNewGraph(
                        engine.operations(),
                        principal.origin(),
                        "load-dump",
                        name,
                        Optional.empty(),
                        operation ->
                                creation.publish(
                                        principal,
                                        name,
                                        key,
                                        act,
                                        Optional.empty(),
                                        () -> stage.apply(operation))));
    }

    /**
     * The caller's graphs after the given name, ordered by name.
     *
     * @param pattern of their names, in which {@code *} stands for any characters
     */
    public List<CatalogEntry> list(
            Principal principal, String pattern, Optional<String> after, int limit) {
        authorizer.check(principal, Privilege.READ, "list graphs");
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

    /** What comes first in a list of graphs. */
    public enum Order {
        /** Failed operations, then readers that are far behind. */
        ATTENTION,
        /** Readers that are far behind. */
        BEHIND,
        /** Many nodes and edges. */
        SIZE
    }

    /**
     * The caller's graphs in an order that looks at all of them. It can be some seconds old.
     *
     * @param pattern as in {@link #list}
     * @param from the number of graphs on the pages before
     */
    public Page<Summary> ordered(
            Principal principal, String pattern, Order order, int from, int limit) {
        authorizer.check(principal, Privilege.READ, "list graphs");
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
        return new Page<>(
                all.stream().limit(limit).flatMap(rank -> summary(rank.id()).stream()).toList(),
                all.size() > limit ? Optional.of(String.valueOf(from + limit)) : Optional.empty());
    }

    /** Empty for a graph that was deleted. */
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
        return summary(authorizer.entry(principal, Privilege.READ, "read a graph", graph));
    }

    private Summary summary(Graph graph) {
        return summary(graph.entry());
    }

    private Summary summary(CatalogEntry entry) {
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
        return new Summary(
                entry,
                outline.schemaVersion(),
                outline.head(),
                outline.counts(),
                outline.freshness(),
                last,
                stored.isPresent());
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

    /**
     * Deletes a graph. It disappears at once, and its operations are cancelled. It can be undeleted
     * for seven days. The new operation frees its memory.
     */
    public OperationId delete(Principal principal, String graph, Optional<String> key) {
        String what = "delete a graph";
        authorizer.check(principal, Privilege.ADMINISTER, what);
        BiFunction<Transaction, CatalogChanges.Change, String> delete =
                (tx, change) -> {
                    CatalogEntry entry = authorizer.whole(tx, principal, what, graph);
                    String id = deletion.delete(tx, change, entry, principal.origin()).value();
                    authorizer
                            .audit()
                            .record(tx, principal, what, entry.name(), entry.id().value(), id);
                    return id;
                };
        return new OperationId(change(principal, key, "delete graph " + graph, delete));
    }

    private String change(
            Principal principal,
            Optional<String> key,
            String act,
            BiFunction<Transaction, CatalogChanges.Change, String> work) {
        try (var change = engine.cells().catalog().begin()) {
            return idempotentExecutor
                    .execute(principal, key, act, tx -> work.apply(tx, change))
                    .text();
        }
    }

    /**
     * Brings a deleted graph back, with its id, history, releases and reviews. Tokens for it work
     * again. Cancelled operations stay cancelled.
     *
     * @param graph its id, or its name if no other deleted graph had it
     * @param name another name, for example because its own is taken
     */
    public Summary undelete(
            Principal principal, String graph, Optional<String> name, Optional<String> key) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "undelete a graph");
        BiFunction<Transaction, CatalogChanges.Change, String> undelete =
                (tx, change) -> {
                    CatalogEntry entry =
                            deletion.require(tx.snapshot(), principal.tenant(), _ -> true, graph);
                    deletion.undelete(tx, change, entry, name.orElse(entry.name()));
                    authorizer
                            .audit()
                            .record(
                                    tx,
                                    principal,
                                    "undelete a graph",
                                    name.orElse(entry.name()),
                                    entry.id().value(),
                                    "");
                    return entry.id().value();
                };
        String act = "undelete graph %s\n%s".formatted(graph, name);
        return show(principal, change(principal, key, act, undelete));
    }

    /**
     * Deletes a graph that the caller has just created, if it has no commit since. So a first load
     * that fails leaves nothing. This needs only the right to create graphs.
     */
    public void discard(Principal principal, Summary created) {
        authorizer.checkCreate(principal, "create a graph", created.entry().name());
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
    public Summary rename(Principal principal, String graph, String name, Optional<String> key) {
        authorizer.checkName(principal, "rename a graph", name);
        BiFunction<Transaction, CatalogChanges.Change, String> rename =
                (tx, change) -> {
                    CatalogEntry entry =
                            authorizer.graph(
                                    tx, principal, Privilege.WRITE, "rename a graph", graph);
                    GraphId id = entry.id();
                    authorizer.checkName(principal, "rename a graph", entry.name());
                    if (engine.graphs().open(id).hasProtectedBranch(tx)) {
                        var _ =
                                authorizer.checkAllBranches(
                                        principal, "rename a graph with a protected branch", entry);
                    }
                    authorizer
                            .audit()
                            .record(
                                    tx,
                                    principal,
                                    "rename a graph",
                                    entry.name(),
                                    id.value(),
                                    name);
                    CatalogEntry renamed = engine.graphs().rename(tx, id, name);
                    change.record(tx, GraphDeletion.intent(renamed, name, Placement.State.ACTIVE));
                    return id.value();
                };
        String id = change(principal, key, "rename graph %s\n%s".formatted(graph, name), rename);
        return summary(engine.graphs().open(new GraphId(id)));
    }

    /** The graph's catalog entry. */
    public CatalogEntry entry(Principal principal, String graph) {
        return authorizer.entry(principal, Privilege.READ, "read a graph", graph);
    }

    /** Parses a commit id of a request. */
    public static CommitTimestamp commit(String text) {
        return CommitTimestamp.parse(text)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.INVALID_REQUEST,
                                "'%s' is not a commit id: expected co_ and 13 characters"
                                        .formatted(text)));
    }
}
