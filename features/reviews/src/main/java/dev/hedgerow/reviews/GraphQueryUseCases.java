package dev.hedgerow.reviews;

import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.GraphQueries;
import dev.hedgerow.core.Permissions;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.SavedQuery;
import dev.hedgerow.core.SavedQuery.Kind;
import dev.hedgerow.core.SavedQuery.Parameters;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Declaration;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The queries that belong to a graph, and comparisons of query results on two versions of it. A
 * query is versioned with the branch on which it was saved, as nodes are.
 */
final class GraphQueryUseCases {
    private final Core core;
    private final Authorizer authorizer;
    private final ReviewUseCases reviews;
    private final Queries queries;
    private final QueryValidator validator;

    GraphQueryUseCases(Core core, Authorizer authorizer, ReviewUseCases reviews) {
        this.core = core;
        this.authorizer = authorizer;
        this.reviews = reviews;
        this.queries = core.queries();
        this.validator = new QueryValidator(queries);
    }

    /** Queries at a commit, with the name of the graph. */
    public record QueryPage(
            String graph, CommitTimestamp commit, List<SavedQuery> queries, boolean hasMore) {
        public QueryPage {
            queries = List.copyOf(queries);
        }
    }

    /**
     * The queries after the given one, ordered by name. A token that is limited to queries gets the
     * signatures of its own.
     */
    public QueryPage list(
            Principal principal, String graph, ViewAddress at, Optional<String> after, int limit) {
        Graph open = authorizer.graph(principal, Privilege.RUN, "list queries", graph);
        Optional<NavigableSet<String>> allowed = Permissions.queries(principal, open.entry());
        try (GraphView view = open.view(readable(principal, allowed, at))) {
            List<SavedQuery> found =
                    allowed.map(names ->
                                    names.tailSet(after.orElse(""), false).stream()
                                            .flatMap(name -> GraphQueries.find(view, name).stream())
                                            .limit(limit)
                                            .map(SavedQuery::signature)
                                            .toList())
                            .orElseGet(() -> GraphQueries.list(view, after, limit));
            return new QueryPage(
                    open.entry().name(),
                    view.commit(),
                    found,
                    found.size() == limit
                            && allowed.map(names -> names.higher(found.getLast().name()) != null)
                                    .orElse(true));
        }
    }

    /**
     * Others may be able to write any other branch, and older commits have texts that were
     * withdrawn.
     */
    private static ViewAddress readable(
            Principal principal, Optional<?> allowed, ViewAddress definitions) {
        if (allowed.isPresent() && !definitions.equals(ViewAddress.MAIN)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s has only the queries of main, not those of '%s'"
                            .formatted(principal.actor(), definitions),
                    Map.of("actor", principal.actor()));
        }
        return definitions;
    }

    /** A query to run, with the id of its graph, whose name can change before it runs. */
    public record Found(GraphId graph, SavedQuery query, Principal runner) {}

    /**
     * Finds a query that the caller may run. A branch has that of its newest commit, also if a
     * release is pinned.
     *
     * @param at the view on which it will run
     * @param definedAt the view that has its text; if empty {@code at}, or main for a token that is
     *     limited to queries
     * @throws HedgerowException NOT_FOUND; FORBIDDEN
     */
    public Found find(
            Principal principal,
            String graph,
            String name,
            ViewAddress at,
            Optional<ViewAddress> definedAt) {
        Graph open = authorizer.graph(principal, Privilege.RUN, "query", graph);
        GraphQueries.checkName(name);
        Optional<NavigableSet<String>> allowed = Permissions.queries(principal, open.entry());
        if (allowed.filter(names -> !names.contains(name)).isPresent()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not run the query '%s'; 'hedgerow token self' names those that it may"
                            .formatted(principal.actor(), name),
                    Map.of("actor", principal.actor()));
        }
        ViewAddress definitions =
                readable(
                        principal,
                        allowed,
                        definedAt.orElse(allowed.isPresent() ? ViewAddress.MAIN : at));
        try (GraphView view = open.view(definitions)) {
            return new Found(
                    open.id(),
                    GraphQueries.find(view, name)
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.NOT_FOUND,
                                            "The graph %s has no query '%s' at %s; 'hedgerow stored list' shows its queries"
                                                    .formatted(
                                                            open.entry().name(),
                                                            name,
                                                            definitions))),
                    // a grant for a name is one for the text on main
                    definitions.equals(ViewAddress.MAIN) ? principal.running(name) : principal);
        }
    }

    /**
     * One query of a {@code .gq} file, which is not stored. Its errors have positions in the file.
     *
     * @param name may be empty if the file has only one
     * @throws HedgerowException CYPHER_INVALID; INVALID_REQUEST; NOT_FOUND
     */
    public Found find(
            Principal principal, String graph, String text, int edition, Optional<String> name) {
        Graph open = authorizer.graph(principal, Privilege.READ, "query", graph);
        Declaration declaration = GqFiles.select(parse(principal, text, edition), name);
        return new Found(
                open.id(), GqFiles.query(declaration, declaration.placedText()), principal);
    }

    private List<Declaration> parse(Principal principal, String text, int edition) {
        return queries.admit(
                principal.account(),
                QueryRequest.Limits.INTERACTIVE.timeout(),
                _ -> GqFiles.parse(text, edition));
    }

    /**
     * Saves a query as one commit of a branch, or replaces it.
     *
     * @param query its commit has no meaning
     * @throws HedgerowException CYPHER_INVALID; INVALID_REQUEST for a wrong kind or parameter;
     *     LIMIT_EXCEEDED
     */
    public QueryPage put(
            Principal principal,
            String graph,
            String branch,
            SavedQuery query,
            Optional<String> key) {
        Graph open = authorizer.commit(principal, "save a query", graph, branch);
        QueryValidator.checkRoom(open, branch, List.of(query));
        validator.check(principal, open, branch, query);
        return saved(principal, open, branch, List.of(query), key);
    }

    /**
     * Saves all queries of a {@code .gq} file as one commit, or none. They replace those with their
     * names.
     *
     * @throws HedgerowException as {@link #put}, with positions in the file
     */
    public QueryPage putFile(
            Principal principal,
            String graph,
            String branch,
            String text,
            int edition,
            Optional<String> key) {
        Graph open = authorizer.commit(principal, "save a query", graph, branch);
        List<Declaration> declarations = parse(principal, text, edition);
        List<SavedQuery> all =
                declarations.stream().map(each -> GqFiles.query(each, each.text())).toList();
        QueryValidator.checkRoom(open, branch, all);
        declarations.forEach(each ->
                validator.check(principal, open, branch, GqFiles.query(each, each.placedText())));
        return saved(principal, open, branch, all, key);
    }

    private QueryPage saved(
            Principal principal,
            Graph graph,
            String branch,
            List<SavedQuery> all,
            Optional<String> key) {
        List<Row> rows = all.stream().map(GraphQueries::upsert).toList();
        String message =
                all.size() == 1
                        ? "Save the query '%s'".formatted(all.getFirst().name())
                        : "Save %d queries".formatted(all.size());
        CommitTimestamp commit =
                written(principal, graph, branch, rows, message, key).orThrow().commit();
        try (GraphView view = graph.view(new ViewAddress.AtCommit(commit))) {
            return new QueryPage(
                    graph.entry().name(),
                    commit,
                    all.stream()
                            .map(SavedQuery::name)
                            .sorted()
                            .flatMap(name -> GraphQueries.find(view, name).stream())
                            .toList(),
                    false);
        }
    }

    /**
     * Deletes a query as one commit of a branch.
     *
     * @throws HedgerowException NOT_FOUND
     */
    public QueryPage delete(
            Principal principal, String graph, String branch, String name, Optional<String> key) {
        Graph open = authorizer.commit(principal, "delete a query", graph, branch);
        String message = "Delete the query '%s'".formatted(name);
        Row row = GraphQueries.deletion(name);
        WriteOutcome outcome = written(principal, open, branch, List.of(row), message, key);
        if (outcome instanceof WriteOutcome.Rejected) {
            throw missing(open, name);
        }
        return new QueryPage(open.entry().name(), outcome.orThrow().commit(), List.of(), false);
    }

    private static HedgerowException missing(Graph graph, String name) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "The graph %s has no query '%s'".formatted(graph.entry().name(), name));
    }

    private WriteOutcome written(
            Principal principal,
            Graph graph,
            String branch,
            List<Row> rows,
            String message,
            Optional<String> key) {
        var clock = core.environment().clock();
        var request =
                new WriteRequest(
                        branch,
                        rows,
                        Optional.empty(),
                        message,
                        principal.actor(),
                        principal.own(key).map(text -> new IdempotencyKey(text, clock.instant())));
        return authorizer.guard(principal, graph, branch).around(() -> graph.write(request));
    }

    /** The second version of a comparison. */
    public sealed interface Target {
        record OfView(ViewAddress view) implements Target {}

        /** The result of a merge that is not made. */
        record OfMerge(MergeRequest merge) implements Target {}

        /** The result of the merge that a review asks for, with its decisions. */
        record OfReview(String review) implements Target {}
    }

    /**
     * A request to compare query results on two versions.
     *
     * @param text a query that does not belong to the graph
     * @param names of queries of the graph; its checks and watched queries if both are empty
     * @param from the target branch of the merge, or main, if empty
     */
    public record ComparisonRequest(
            Optional<SavedQuery> text,
            Optional<List<String>> names,
            Optional<ViewAddress> from,
            Target to) {}

    /** The two versions and the queries to run, with the caller and the graph. */
    public record ComparisonPlan(
            Principal principal,
            Graph graph,
            Comparison.Versions versions,
            List<SavedQuery> queries) {
        public ComparisonPlan {
            queries = List.copyOf(queries);
        }
    }

    /**
     * Reads both versions. They stay as they are, whatever is committed before the queries run. The
     * queries are those of the target branch, so that a branch cannot weaken its own checks.
     */
    public ComparisonPlan plan(Principal principal, String graph, ComparisonRequest request) {
        Graph open = authorizer.graph(principal, Privilege.READ, "compare", graph);
        Duration timeout = QueryRequest.Limits.INTERACTIVE.timeout();
        ViewAddress address;
        Comparison.Versions versions;
        if (request.to() instanceof Target.OfView(ViewAddress view)) {
            address = request.from().orElse(ViewAddress.MAIN);
            versions = queries.versions(open, address, view, timeout);
        } else {
            MergeRequest merge = merge(open, request.to());
            address = new ViewAddress.Head(merge.into());
            versions =
                    queries.withMemory(
                            principal.account(),
                            account ->
                                    account.bind(() ->
                                            queries.versions(
                                                    open,
                                                    before(request, merge),
                                                    merge,
                                                    ReviewEffects.MERGE_TIMEOUT)));
        }
        return new ComparisonPlan(
                principal, open, versions, selected(open, address, versions, request));
    }

    private MergeRequest merge(Graph graph, Target target) {
        return switch (target) {
            case Target.OfMerge(MergeRequest merge) -> merge;
            case Target.OfReview(String id) -> {
                var review = ReviewUseCases.requireOpen(reviews.find(graph, id));
                yield ReviewUseCases.merge(review, reviews.decisions(graph, review));
            }
            case Target.OfView _ -> throw new IllegalArgumentException("a view is no merge");
        };
    }

    /** The target branch is read once, also if the request names it. */
    private static Optional<ViewAddress> before(ComparisonRequest request, MergeRequest merge) {
        return request.from().filter(view -> !view.equals(new ViewAddress.Head(merge.into())));
    }

    private static List<SavedQuery> selected(
            Graph graph,
            ViewAddress address,
            Comparison.Versions versions,
            ComparisonRequest request) {
        if (request.text().isPresent()) {
            return List.of(request.text().get());
        }
        CommitTimestamp commit =
                versions.merge().map(MergePreview::into).orElse(versions.fromCommit());
        List<SavedQuery> all = GraphQueries.all(graph, address, commit);
        if (request.names().isEmpty()) {
            return all.stream()
                    .filter(query -> query.kind() == Kind.CHECK || query.kind() == Kind.WATCHED)
                    .sorted(Comparator.comparing(SavedQuery::kind).reversed())
                    .toList();
        }
        return request.names().get().stream()
                .map(name ->
                        all.stream()
                                .filter(query -> query.name().equals(name))
                                .findFirst()
                                .orElseThrow(() -> missing(graph, name)))
                .toList();
    }

    /**
     * Compares the results of one query.
     *
     * @param limit the maximum number of listed rows of each kind of difference
     */
    public Comparison compare(ComparisonPlan plan, SavedQuery query, int limit) {
        return queries.compare(
                plan.graph(),
                plan.versions(),
                ReviewEffects.request(plan.principal(), query),
                limit);
    }

    /** A query that does not belong to the graph. */
    public static SavedQuery text(String cypher, Map<String, @Nullable Object> parameters) {
        return new SavedQuery(
                "",
                Kind.SAVED,
                Cypher.Language.CYPHER,
                cypher,
                new Parameters(Map.of(), parameters),
                Optional.empty(),
                CommitTimestamp.ZERO);
    }
}
