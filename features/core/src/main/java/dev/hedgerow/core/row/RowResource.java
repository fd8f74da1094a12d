package dev.hedgerow.core.row;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.History;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Row.Mutate;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.DiffRequest;
import dev.hedgerow.api.RowEndpoints.MutateRequest;
import dev.hedgerow.api.RowEndpoints.NodeHistoryRequest;
import dev.hedgerow.api.RowEndpoints.ShowNodeRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.columns.VisibleChanges;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.RestrictedTokens;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.files.MigrationLine;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowChange;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MaskedRows;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries.WriteAttempt;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Writes, reads and compares the rows of a graph in the store, without Cypher. */
public final class RowResource {
    private static final String WRITE_ROWS = "write rows";
    public static final String COMPARE = "compare";
    public static final String EXPORT_ROWS = "export rows";
    public static final String READ_ROWS = "read rows";
    public static final String READ_HISTORY = "read the history";

    private static final int OPS_MAX = 10_000;

    /** The maximum number of changes that a mutation returns. Its counts have all. */
    private static final int DIFF_MAX = 100_000;

    /** How long a mutation waits for the turns of conflicting writes. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final FeedResource feed;

    public RowResource(Engine engine, Authorizer authorizer, IdempotentExecutor once) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.once = once;
        this.feed = new FeedResource(engine, authorizer);
    }

    public FeedResource feed() {
        return feed;
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(RowEndpoints.MUTATE, this::mutate)
                        .needs(Privilege.WRITE, WRITE_ROWS)
                        .onlyCommits(),
                Route.of(RowEndpoints.SHOW_NODE, this::node),
                Route.of(RowEndpoints.NODE_HISTORY, this::history).costs(Route.Cost.SCAN),
                Route.of(RowEndpoints.RELATIONSHIP_HISTORY, this::relationshipHistory)
                        .costs(Route.Cost.SCAN),
                Route.of(RowEndpoints.DIFF, this::diff).costs(Route.Cost.SCAN),
                new BlameResource(engine, authorizer).route(),
                feed.route());
    }

    /**
     * Writes mixed rows as one atomic commit. If rows are invalid, the failure lists all problems.
     */
    private Reply mutate(Call call, MutateRequest request) {
        Principal principal = call.principal();
        Mutate body = request.body();
        if (body.ops().isEmpty() || body.ops().size() > OPS_MAX) {
            throw Call.invalid("A mutation needs 'ops', a list of 1 to %d rows".formatted(OPS_MAX));
        }
        var changes = new ArrayList<RowChange>(body.ops().size());
        for (Map<String, @Nullable Object> op : body.ops()) {
            changes.add(RowChanges.read(new SourceLocation("ops", changes.size() + 1L), op));
        }
        String branch = Parameters.branch(body.on());
        Optional<CommitTimestamp> ifHead = body.ifHead().map(Parameters::commit);
        Optional<IdempotencyKey> key = once.commitKey(principal, call.key());
        Graph graph = authorizer.commit(principal, WRITE_ROWS, request.graph(), branch);
        Function<List<Row>, WriteRequest> requests =
                rows -> {
                    new IdGuard(principal, graph, branch, false).check(rows);
                    return new WriteRequest(
                                    branch,
                                    rows,
                                    ifHead,
                                    body.message().orElse(""),
                                    principal.actor(),
                                    key)
                            .mappingIds(RestrictedTokens.includes(principal));
                };
        try (var listed =
                engine.queries()
                        .running()
                        .openWrite(
                                Parameters.queryId(request.id()),
                                graph,
                                Optional.of(branch),
                                principal.account(),
                                principal.actor(),
                                "// a write of rows")) {
            CommitPolicy policy =
                    authorizer.guard(principal, graph, branch).ofRows().and(listed.notCancelled());
            WriteOutcome outcome =
                    write(policy, principal, graph, branch, changes, body.ops(), key, requests);
            return written(graph, branch, body, outcome.orThrow());
        }
    }

    private Reply written(
            Graph graph, String branch, Mutate body, WriteOutcome.Committed committed) {
        WriteResult result = RowViews.written(graph, branch, committed);
        Reply brief = Reply.ok(result);
        if (body.wanted().filter("diff"::equals).isEmpty()
                || committed.counts().total() > DIFF_MAX) {
            return brief;
        }
        try {
            List<History.Change> diff =
                    RowViews.changes(
                            changes(graph, branch, committed.commit()),
                            new Captions(Map.of()),
                            List.of());
            return new Reply.Committed(Reply.ok(result.withDiff(diff)), 0, brief);
        } catch (HedgerowException _) {
            // The client would take an error for a write that has not happened.
            return brief;
        }
    }

    private WriteOutcome write(
            CommitPolicy policy,
            Principal principal,
            Graph graph,
            String branch,
            List<RowChange> changes,
            List<?> ops,
            Optional<IdempotencyKey> key,
            Function<List<Row>, WriteRequest> requests) {

        boolean searches = changes.stream().anyMatch(RowChange.MatchingRows.class::isInstance);
        Supplier<WriteAttempt<WriteOutcome>> attempts;
        if (searches) {
            // JSON tells 1 from "1", which toString does not.
            String text = JsonMapper.shared().writeValueAsString(ops);
            Optional<WriteOutcome.Committed> earlier =
                    key.flatMap(each -> graph.replay(each, branch, text));
            if (earlier.isPresent()) {
                return earlier.get();
            }
            attempts =
                    () -> {
                        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
                            var found =
                                    engine.charged(
                                            principal.account(),
                                            () -> MatchingRowSearch.find(view, changes));
                            return attempt(
                                    policy,
                                    graph,
                                    requests.apply(found.rows())
                                            .computedBy(new Statement(text, found.reads())));
                        }
                    };
        } else {
            List<Row> rows =
                    changes.stream().map(change -> ((RowChange.OneRow) change).row()).toList();
            attempts = () -> attempt(policy, graph, requests.apply(rows));
        }
        return engine.charged(
                principal.account(),
                () -> engine.queries().write(graph, branch, WAIT_MAX, attempts));
    }

    private static WriteAttempt<WriteOutcome> attempt(
            CommitPolicy policy, Graph graph, WriteRequest request) {
        Set<String> written = new HashSet<>();
        for (Row row : request.rows()) {
            switch (row) {
                case Row.NodeRow node -> written.add(node.type());
                case Row.EdgeRow edge -> written.add(edge.type());
                case Row.BadRow _ -> {}
            }
        }
        return new WriteAttempt<>(
                () -> request.statement().orElseThrow().reads().touchedTypes(),
                written,
                () -> {
                    WriteOutcome outcome = graph.write(policy, request);
                    boolean stale =
                            outcome instanceof WriteOutcome.Conflict conflict && conflict.stale();
                    return stale ? Optional.empty() : Optional.of(outcome);
                });
    }

    /** The changes of one commit; empty if the branch does not have the commit. */
    private List<Change> changes(Graph open, String branch, CommitTimestamp commit) {

        List<Commit> commits =
                open.log(branch, Optional.of(new CommitTimestamp(commit.value() + 1)), 2);
        if (commits.size() < 2 || !commits.getFirst().id().equals(commit)) {
            return List.of();
        }
        var before = new ViewAddress.AtCommit(commits.getLast().id());
        var selection = Difference.Selection.first(DIFF_MAX);
        return open.diff(before, new ViewAddress.AtCommit(commit), selection).changes();
    }

    private FindResult.NodeAt node(Call call, ShowNodeRequest request) {
        ViewAddress at = Parameters.view(request.at());
        boolean safe = Parameters.safeNumbers(request.numbers());
        Graph open = authorizer.graph(call.principal(), Privilege.READ, READ_ROWS, request.graph());
        try (GraphView view = released(open, at)) {
            var hidden = authorizer.hidden(call.principal(), open);
            // Fails if a key is hidden, because whether the node exists would reveal its value.
            var _ = hidden.mask(view.schema());
            Node stored = node(view, request.type(), request.key(), open.entry().name() + "@" + at);
            Node node = new MaskedRows(hidden).node(stored);
            return new FindResult.NodeAt(
                    open.entry().name(),
                    at.toString(),
                    view.commit().toString(),
                    RowViews.node(node, safe),
                    new Captions(GraphSettings.captions(engine.store(), open.id()))
                            .name(ChangedRow.State.of(node.type(), node.values())),
                    VisibleChanges.elementId(view.schema(), node.entity()));
        }
    }

    /** Reads a node, or fails with ENTITY_NOT_FOUND and the address of the view. */
    static Node node(GraphView view, String type, String key, String address) {
        EntityKey.NodeKey entity = nodeKey(type, key, view.schema());
        return view.node(stored(view.schema(), entity))
                .filter(found -> isOf(type, found))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.ENTITY_NOT_FOUND,
                                "There is no %s in %s".formatted(entity, address)));
    }

    /** A composite key is a JSON array, or its values with commas between them. */
    static EntityKey.NodeKey nodeKey(String type, String key, Schema schema) {
        boolean hasParts =
                key.contains(",")
                        && !key.startsWith("[")
                        && schema.node(type).filter(found -> found.key().size() > 1).isPresent();
        return new EntityKey.NodeKey(
                type, hasParts ? List.of((Object[]) key.split(",", -1)) : List.of(key));
    }

    /** In an open graph, a label can stand where the type is expected. */
    private static EntityKey.NodeKey stored(Schema schema, EntityKey.NodeKey node) {
        return schema.isOpen() ? new EntityKey.NodeKey(OpenRow.NODE, node.key()) : node;
    }

    static boolean isOf(String type, Node node) {
        return !OpenRow.isOpen(node.type())
                || type.equals(OpenRow.NODE)
                || OpenRow.of(node.values()).labels().contains(type);
    }

    /**
     * Changes with the captions of the nodes at the ends of an open graph's relationships, from the
     * first view that has them.
     */
    public List<History.Change> captioned(
            Principal principal, String graph, List<Change> changes, List<CommitTimestamp> views) {
        Graph open = authorizer.graph(principal, Privilege.READ, READ_ROWS, graph);
        var opened = new ArrayList<GraphView>();
        try {
            if (changes.stream().anyMatch(Change.OfEdge.class::isInstance)) {
                views.forEach(commit -> opened.add(open.view(new ViewAddress.AtCommit(commit))));
            }
            return RowViews.changes(
                    changes,
                    new Captions(GraphSettings.captions(engine.store(), open.id())),
                    opened);
        } finally {
            opened.forEach(GraphView::close);
        }
    }

    /** The commits before the given one that changed a node, newest first. */
    private History.NodeHistory history(Call call, NodeHistoryRequest request) {
        String branch = Parameters.branch(request.on());
        PageRequest page = request.page();
        Optional<CommitTimestamp> before = page.after().map(Parameters::commit);
        Graph open =
                authorizer.graph(call.principal(), Privilege.READ, READ_HISTORY, request.graph());
        ViewAddress.AtCommit at;
        Schema schema;
        try (GraphView view = open.view(ViewAddress.parse(branch))) {
            at = view.address();
            schema = view.schema();
        }
        EntityKey.NodeKey node = nodeKey(request.type(), request.key(), schema);
        List<Commit.Revision> changes =
                open.history(at, schema, stored(schema, node), before, page.limit());
        boolean isKnown =
                changes.stream()
                        .map(Commit.Revision::change)
                        .map(Change.OfNode.class::cast)
                        .flatMap(each ->
                                Stream.concat(each.before().stream(), each.after().stream()))
                        .anyMatch(each -> isOf(node.type(), each));
        if (before.isEmpty() && (changes.isEmpty() || (!isKnown && schema.isOpen()))) {
            throw HedgerowException.of(
                    Failure.ENTITY_NOT_FOUND,
                    "The node %s has never existed in %s@%s; %s"
                            .formatted(
                                    node,
                                    open.entry().name(),
                                    branch,
                                    schema.isOpen()
                                            ? "an open graph finds a node by its elementId(), not by a property"
                                            : "name a node type and a key"));
        }
        return historyPage(open, branch, page, changes);
    }

    private History.NodeHistory relationshipHistory(
            Call call, RowEndpoints.RelationshipHistoryRequest request) {
        String on = Parameters.branch(request.on());
        PageRequest page = request.page();
        Graph open =
                authorizer.graph(call.principal(), Privilege.READ, READ_HISTORY, request.graph());
        var named =
                new RowEndpoints.BlameRequest(
                        request.graph(),
                        request.type(),
                        request.key(),
                        Optional.of(request.from()),
                        Optional.of(request.to()),
                        request.on());
        try (GraphView view = open.view(ViewAddress.parse(on))) {
            EntityKey edge =
                    BlameResource.edge(
                                    view,
                                    named,
                                    open.entry().name() + "@" + on,
                                    (_, _) -> Optional.empty())
                            .entity();
            return historyPage(
                    open,
                    on,
                    page,
                    open.history(
                            view.address(),
                            view.schema(),
                            edge,
                            page.after().map(Parameters::commit),
                            page.limit()));
        }
    }

    private static History.NodeHistory historyPage(
            Graph open, String branch, PageRequest page, List<Commit.Revision> changes) {
        return new History.NodeHistory(
                open.entry().name(),
                branch,
                changes.stream().map(RowViews::nodeChange).toList(),
                changes.stream().allMatch(Commit.Revision::complete),
                page.next(changes, last -> last.commit().id().toString()));
    }

    /** Opens what readers of an address see: the release of a branch that has one. */
    private GraphView released(Graph graph, ViewAddress at) {
        return engine.queries().releases().view(graph, at);
    }

    /**
     * Resolves an address, so that several reads see one commit.
     *
     * @param released whether a branch stands for its release; otherwise for its head
     */
    public ViewAddress.AtCommit pin(
            Principal principal, String graph, ViewAddress at, boolean released) {
        Graph open = authorizer.graph(principal, Privilege.READ, READ_ROWS, graph);
        try (GraphView view = released ? released(open, at) : open.view(at)) {
            return view.address();
        }
    }

    /** Writes every row of a commit, after the records of its migrations. */
    public void export(
            Principal principal, String graph, ViewAddress.AtCommit at, RowWriter writer) {
        Graph open = authorizer.graph(principal, Privilege.READ, EXPORT_ROWS, graph);
        try (GraphView view = open.view(at)) {
            List<AppliedMigration> records = view.migrations();
            if (!records.isEmpty()) {
                writer.write(MigrationLine.of(records));
            }
            var _ = view.export(writer);
        }
    }

    /**
     * The difference between two views, also of different branches, with both versions of each row.
     * The cost depends on the number of changes.
     */
    private History.Diff diff(Call call, DiffRequest request) {
        Principal principal = call.principal();
        ViewAddress given = ViewAddress.parse(request.from());
        ViewAddress to = Parameters.view(request.to());
        Difference.Selection selection = selection(request.selection());
        Graph open = authorizer.graph(principal, Privilege.READ, COMPARE, request.graph());
        ViewAddress from =
                request.mergeBase()
                        ? mergeBase(open, Parameters.branch(request.to()), request.from())
                        : given;
        if (MaskedCallers.includes(principal, open.entry())) {
            return new MaskedDiff(engine.store(), engine.graphs(), open)
                    .between(from, to, selection);
        }
        Difference found = open.diff(from, to, selection);
        return new History.Diff(
                open.entry().name(),
                found.from().toString(),
                found.to().toString(),
                GraphViews.counts(found.counts()),
                found.counted(),
                captioned(
                        principal,
                        request.graph(),
                        found.changes(),
                        List.of(found.to(), found.from())),
                found.truncated(),
                found.next(),
                Optional.of(RowViews.schemaSteps(open, from, to))
                        .filter(steps -> !steps.isEmpty()));
    }

    private static ViewAddress mergeBase(Graph graph, String branch, String other) {
        return graph.mergeBase(branch, other)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "Cannot list the changes of '%s' alone: it has no single merge base with '%s'. A review shows what its merge would change"
                                        .formatted(branch, other)));
    }

    /** The page of changes that the query selects. */
    public static Difference.Selection selection(RowEndpoints.Selection given) {
        return new Difference.Selection(
                given.type(),
                given.op().map(RowResource::kind),
                Parameters.nonEmpty(given.after()),
                given.limit());
    }

    private static Change.Kind kind(String op) {
        return switch (op) {
            case "insert" -> Change.Kind.INSERTED;
            case "update" -> Change.Kind.UPDATED;
            case "delete" -> Change.Kind.DELETED;
            default ->
                    throw Call.invalid(
                            "Invalid value '%s' for 'op': expected insert, update or delete"
                                    .formatted(op));
        };
    }
}
