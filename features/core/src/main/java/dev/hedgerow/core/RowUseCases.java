package dev.hedgerow.core;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.History;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowChange;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.Queries.WriteAttempt;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads and writes rows in the store. */
public final class RowUseCases {
    /** How long a mutation waits for the turns of conflicting writes. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private static final long LOAD_BYTES_MAX = 64 << 20;
    private static final int LARGE_LOADS = 4;
    private static final int BUFFER_FACTOR = 4;
    private static final Duration ANALYSIS_MAX = Duration.ofHours(1);

    private final Engine engine;
    private final Authorizer authorizer;

    RowUseCases(Engine engine, Authorizer authorizer) {
        this.engine = engine;
        this.authorizer = authorizer;
    }

    /** A request to change rows. */
    public record Mutation(
            String branch,
            List<RowChange> changes,
            Optional<CommitTimestamp> ifHead,
            String message,
            Optional<String> key) {
        public Mutation {
            changes = List.copyOf(changes);
        }
    }

    /** A request to load rows. */
    public record Load(
            String branch,
            List<RowSource> sources,
            String message,
            Optional<String> key,
            LoadRequest.Progress progress,
            LoadRequest.Mode mode) {
        public Load {
            sources = List.copyOf(sources);
        }
    }

    /**
     * Writes mixed rows as one atomic commit. If rows are invalid, the failure lists all problems.
     */
    public WriteResult mutate(Principal principal, String graph, Mutation mutation) {
        Graph open = authorizer.commit(principal, "write rows", graph, mutation.branch());
        WriteOutcome outcome =
                authorizer
                        .guard(principal, open, mutation.branch())
                        .around(() -> write(principal, open, mutation));
        return RowViews.written(open, mutation.branch(), outcome.orThrow());
    }

    private WriteOutcome write(Principal principal, Graph graph, Mutation mutation) {
        Optional<IdempotencyKey> key = idempotency(principal, mutation.key());
        boolean searches =
                mutation.changes().stream().anyMatch(RowChange.MatchingRows.class::isInstance);
        Supplier<WriteAttempt<WriteOutcome>> attempts;
        if (searches) {
            String text = mutation.changes().toString();
            Optional<WriteOutcome.Committed> earlier =
                    key.flatMap(each -> graph.replay(each, mutation.branch(), text));
            if (earlier.isPresent()) {
                return earlier.get();
            }
            attempts =
                    () -> {
                        try (GraphView view = graph.view(new ViewAddress.Head(mutation.branch()))) {
                            var found =
                                    engine.charged(
                                            principal.account(),
                                            () -> MatchingRowSearch.find(view, mutation.changes()));
                            return attempt(
                                    graph,
                                    request(principal, graph, mutation, found.rows(), key)
                                            .computedBy(new Statement(text, found.reads())));
                        }
                    };
        } else {
            List<Row> rows =
                    mutation.changes().stream()
                            .map(change -> ((RowChange.OneRow) change).row())
                            .toList();
            attempts = () -> attempt(graph, request(principal, graph, mutation, rows, key));
        }
        return engine.charged(
                principal.account(),
                () -> engine.queries().write(graph, mutation.branch(), WAIT_MAX, attempts));
    }

    private static WriteAttempt<WriteOutcome> attempt(Graph graph, WriteRequest request) {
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
                    WriteOutcome outcome = graph.write(request);
                    boolean stale =
                            outcome instanceof WriteOutcome.Conflict conflict && conflict.stale();
                    return stale ? Optional.empty() : Optional.of(outcome);
                });
    }

    private static WriteRequest request(
            Principal principal,
            Graph graph,
            Mutation mutation,
            List<Row> rows,
            Optional<IdempotencyKey> key) {
        rows.forEach(new RetiredIdGuard(principal, graph, mutation.branch())::check);
        return new WriteRequest(
                mutation.branch(),
                rows,
                mutation.ifHead(),
                mutation.message(),
                principal.actor(),
                key);
    }

    /** Loads inputs as one atomic commit. */
    public WriteResult load(Principal principal, String graph, Load load) {
        Graph open = authorizer.commit(principal, "load rows", graph, load.branch());
        CommitGuard guard = authorizer.guard(principal, open, load.branch());
        Function<LoadRequest, WriteOutcome> write =
                request -> guard.around(() -> open.load(request));
        WriteOutcome.Committed committed =
                RequestOperation.run(
                        engine.operations(),
                        principal.origin(),
                        "load",
                        open,
                        load.branch(),
                        run -> charged(principal, open, load, run::progress, write).orThrow());
        return RowViews.written(open, load.branch(), committed);
    }

    /** Previews a load. Writes nothing. Fails if the load would be refused. */
    public WriteResult previewLoad(Principal principal, String graph, Load load) {
        Graph open = authorizer.commit(principal, "load rows", graph, load.branch());
        return RowViews.previewed(
                open, load.branch(), charged(principal, open, load, _ -> {}, open::previewLoad));
    }

    /**
     * Runs a load with working memory for its buffers. They grow with the input until they spill,
     * and a token can have a few such loads.
     */
    private <T> T charged(
            Principal principal,
            Graph graph,
            Load load,
            LongConsumer read,
            Function<LoadRequest, T> work) {
        Queries queries = engine.queries();
        long max = Math.min(LOAD_BYTES_MAX, queries.load().share() / LARGE_LOADS);
        return queries.withMemory(
                principal.account(),
                account -> {
                    long[] reserved = {0};
                    LoadRequest.Progress progress =
                            (rows, bytes) -> {
                                long more = Math.min(max, BUFFER_FACTOR * bytes) - reserved[0];
                                if (more > 0) {
                                    account.reserve(more);
                                    reserved[0] += more;
                                }
                                read.accept(rows);
                                load.progress().at(rows, bytes);
                            };
                    return account.bind(
                            () -> work.apply(request(principal, graph, load, progress)));
                });
    }

    /**
     * Runs the analysis of files for an import with the CPU slots and the working memory of
     * queries.
     *
     * @throws HedgerowException OVERLOADED; LIMIT_EXCEEDED; DEADLINE_EXCEEDED
     */
    public <T> T analyze(Principal principal, Function<ResourceAccount, T> work) {
        return engine.queries().admit(principal.account(), ANALYSIS_MAX, work);
    }

    private LoadRequest request(
            Principal principal, Graph graph, Load load, LoadRequest.Progress progress) {
        var guard = new RetiredIdGuard(principal, graph, load.branch());
        return new LoadRequest(
                        load.branch(),
                        guard.checked(load.sources(), load.mode()),
                        load.message(),
                        principal.actor(),
                        idempotency(principal, load.key()),
                        progress)
                .mode(load.mode());
    }

    /** A node by its key, whose values can be text. */
    public FindResult.NodeAt node(
            Principal principal,
            String graph,
            String type,
            List<Object> key,
            ViewAddress at,
            boolean safe) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read rows", graph);
        var entity = new EntityKey.NodeKey(type, key);
        try (GraphView view = released(open, at)) {
            Node node =
                    view.node(stored(view.schema(), entity))
                            .filter(found -> isOf(type, found))
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.ENTITY_NOT_FOUND,
                                            "There is no %s in %s@%s"
                                                    .formatted(entity, open.entry().name(), at)));
            return new FindResult.NodeAt(
                    open.entry().name(),
                    at.toString(),
                    view.commit().toString(),
                    RowViews.node(node, safe));
        }
    }

    /** In an open graph, a label can stand where the type is expected. */
    private static EntityKey.NodeKey stored(Schema schema, EntityKey.NodeKey node) {
        return schema.isOpen() ? new EntityKey.NodeKey(OpenRow.NODE, node.key()) : node;
    }

    private static boolean isOf(String type, Node node) {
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
        Graph open = authorizer.graph(principal, Privilege.READ, "read rows", graph);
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

    /**
     * Gives the nodes of a branch the ids of their duplicates in the target branch, with one commit
     * on the former. It takes a limited number, so callers repeat it until it changes nothing.
     *
     * @throws HedgerowException PRECONDITION_FAILED if the branch gets a commit meanwhile
     */
    public WriteResult unify(
            Principal principal,
            String graph,
            String from,
            String into,
            Optional<String> message,
            Optional<String> key) {
        Graph open = authorizer.commit(principal, "unify duplicates", graph, from);
        var request =
                new WriteRequest(
                        from,
                        List.of(),
                        Optional.empty(),
                        message.orElse("Unify duplicates with " + into),
                        principal.actor(),
                        idempotency(principal, key));
        return RowViews.written(
                open,
                from,
                authorizer
                        .guard(principal, open, from)
                        .around(() -> engine.unify(principal.account(), open, into, request)));
    }

    /** The commits before the given one that changed a node, newest first. */
    public History.NodeHistory history(
            Principal principal,
            String graph,
            String branch,
            EntityKey.NodeKey node,
            PageRequest page) {
        Optional<CommitTimestamp> before = page.after().map(GraphUseCases::commit);
        Graph open = authorizer.graph(principal, Privilege.READ, "read the history", graph);
        List<Commit.NodeChange> changes =
                engine.charged(
                        principal.account(),
                        () ->
                                open.history(
                                        branch,
                                        stored(open.schema(Branch.MAIN), node),
                                        before,
                                        page.limit()));
        boolean isKnown =
                changes.stream()
                        .map(Commit.NodeChange::change)
                        .flatMap(each ->
                                Stream.concat(each.before().stream(), each.after().stream()))
                        .anyMatch(each -> isOf(node.type(), each));
        if (before.isEmpty()
                && (changes.isEmpty() || (!isKnown && open.schema(Branch.MAIN).isOpen()))) {
            throw HedgerowException.of(
                    Failure.ENTITY_NOT_FOUND,
                    "There is no node %s in %s@%s, and there was none; only nodes have a history"
                            .formatted(node, open.entry().name(), branch));
        }
        return new History.NodeHistory(
                open.entry().name(),
                branch,
                changes.stream().map(RowViews::nodeChange).toList(),
                changes.stream().allMatch(Commit.NodeChange::complete),
                page.next(changes, last -> last.commit().id().toString()));
    }

    static final String READ_ROWS = "read rows";

    /** What readers of an address see: the release of a branch that has one. */
    private GraphView released(Graph graph, ViewAddress at) {
        return engine.queries().releases().view(graph, at);
    }

    /** A commit, and an address that shows it while the store keeps it. */
    public record Pinned(CommitTimestamp commit, ViewAddress address) {}

    /**
     * Resolves an address, so that several reads see one commit.
     *
     * @param released whether a branch stands for its release; otherwise for its head
     */
    public Pinned pin(Principal principal, String graph, ViewAddress at, boolean released) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read rows", graph);
        try (GraphView view = released ? released(open, at) : open.view(at)) {
            return new Pinned(view.commit(), view.address());
        }
    }

    /** Writes every row of a commit. */
    public void export(Principal principal, String graph, Pinned at, RowWriter writer) {
        Graph open = authorizer.graph(principal, Privilege.READ, "export rows", graph);
        try (GraphView view = open.view(at.address(), at.commit())) {
            var _ = view.export(writer);
        }
    }

    /**
     * Complete commits after the given one, oldest first. Waits up to the time limit for the first
     * one.
     */
    public List<Commit.Changes> feed(
            Principal principal,
            String graph,
            String branch,
            CommitTimestamp after,
            int limit,
            Duration patience) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read the feed", graph);
        try (var now = engine.store().snapshot()) {
            LostCommits.requireKept(now, after);
            if (after.isAfter(now.stamp())) {
                // the feed would skip every commit until then
                throw HedgerowException.of(
                        Failure.COMMIT_NOT_FOUND,
                        "%s is after the newest commit of this server, so it comes from another one"
                                .formatted(after));
            }
        }
        try (Store.Watch watch = open.watch(branch)) {
            List<Commit.Changes> commits =
                    engine.charged(principal.account(), () -> open.feed(branch, after, limit));
            return commits.isEmpty() && patience.isPositive() && watch.await(patience)
                    ? engine.charged(principal.account(), () -> open.feed(branch, after, limit))
                    : commits;
        }
    }

    /**
     * The difference between two views, also of different branches, with both versions of each row.
     * The cost depends on the number of changes.
     */
    public History.Diff diff(
            Principal principal,
            String graph,
            ViewAddress from,
            ViewAddress to,
            Difference.Selection selection) {
        Graph open = authorizer.graph(principal, Privilege.READ, "compare", graph);
        Difference found =
                engine.charged(principal.account(), () -> open.diff(from, to, selection));
        return new History.Diff(
                open.entry().name(),
                found.from().toString(),
                found.to().toString(),
                GraphViews.counts(found.counts()),
                found.counted(),
                captioned(principal, graph, found.changes(), List.of(found.to(), found.from())),
                found.truncated(),
                found.next());
    }

    /** The changes of one commit; empty if the branch does not have the commit. */
    public List<Change> changes(
            Principal principal, String graph, String branch, CommitTimestamp commit) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read the feed", graph);
        List<Commit> commits =
                open.log(branch, Optional.of(new CommitTimestamp(commit.value() + 1)), 2);
        if (commits.size() < 2 || !commits.getFirst().id().equals(commit)) {
            return List.of();
        }
        var before = new ViewAddress.AtCommit(commits.getLast().id());
        var selection = Difference.Selection.first(Commit.Changes.LISTED_MAX);
        return engine.charged(
                        principal.account(),
                        () -> open.diff(before, new ViewAddress.AtCommit(commit), selection))
                .changes();
    }

    private Optional<IdempotencyKey> idempotency(Principal principal, Optional<String> key) {
        return principal
                .own(key)
                .map(text -> new IdempotencyKey(text, engine.environment().clock().instant()));
    }
}
